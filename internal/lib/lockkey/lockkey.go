// Package lockkey defines which keys belong to the queue of a lock. The Go client and the store
// must agree on that: if a node left out a key that a client counts, the lock would have two
// holders. Builds of different ages work together, so the definition must not change.
package lockkey

import (
	"bytes"
	"strconv"
)

// IsEntry reports whether a key belongs to the queue with the given prefix. Such a key is named
// after its own lease, in 16 hexadecimal digits; etcd's clients write that number without leading
// zeros. Other keys are ignored, because they may never be deleted, and a client would then wait
// for them permanently.
func IsEntry(prefix, key []byte, lease uint64) bool {
	name, found := bytes.CutPrefix(key, prefix)
	if len(name) == 16 {
		name = bytes.TrimLeft(name, "0")
	}
	var digits [16]byte
	return found && lease != 0 && bytes.Equal(name, strconv.AppendUint(digits[:0], lease, 16))
}
