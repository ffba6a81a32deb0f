package kv

import (
	"bytes"
	"fmt"
)

// KeyValue is a key with its value and metadata. Key and Value are constant for as long as they are held, and must not be changed.
type KeyValue struct {
	Key []byte
	Item
}

// Range selects keys in their order (byte by byte) at one revision. What it selects follows etcd:
//
//	End        selects
//	empty      Key alone
//	"\x00"     Key and every key after it; with Key "\x00" all keys
//	otherwise  the keys from Key up to End, without End; none if End is not above Key
//
// PrefixEnd gives the End of all keys with a prefix.
type Range struct {
	Key, End []byte
	// Revision is that at which to read; 0: the store's revision of now. Below the floor of the history, the oldest readable
	// revision, it is a *CompactedError, above the store's revision a *FutureRevisionError.
	Revision uint64
	// Limit is the most items to return; 0: no limit.
	Limit int
	// BytesMax ends a result before its keys and values take more, but never before the first item; 0: no limit.
	BytesMax int
	// Reverse returns the last keys first. KeysOnly leaves the values out. CountOnly returns no items.
	Reverse, KeysOnly, CountOnly bool
}

// RangeResult is what a Range selected, all of it at one revision.
type RangeResult struct {
	// Revision is that of the read. A next page at this revision continues the same state: its Key is the last key and "\x00",
	// or with Reverse its End is the last key.
	Revision uint64
	Items    []KeyValue
	// Count is the number of keys in the range, whatever the limits.
	Count uint64
	// More says that a limit ended the items.
	More bool
}

// PrefixEnd returns the End of the range of all keys that begin with prefix. For an empty prefix that is every key from
// the range's Key on, which then is "\x00".
func PrefixEnd(prefix []byte) []byte {
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] < 0xff {
			end := bytes.Clone(prefix[:i+1])
			end[i]++
			return end
		}
	}
	return []byte{0}
}

// Validate says why a range cannot be read (*InvalidError), nil if it can. Zero fields of o count as their defaults.
func (r *Range) Validate(o *Options) error {
	effective := o.WithDefaults()
	if why := r.check(&effective); why != nil {
		return &InvalidError{why.field, why.explain(&effective)}
	}
	return nil
}

var (
	invalidEndLong       = &validationError{"End", "too long"}
	invalidLimitNegative = &validationError{"Limit", "negative"}
	invalidBytesNegative = &validationError{"BytesMax", "negative"}
)

func (r *Range) check(o *Options) *validationError {
	switch {
	case r.Limit < 0:
		return invalidLimitNegative
	case r.BytesMax < 0:
		return invalidBytesNegative
	}
	return checkRangeBounds(r.Key, r.End, o)
}

// checkRangeBounds checks the bounds of a range. They may be one byte longer than a key, since a page starts right after the last one.
func checkRangeBounds(key, end []byte, o *Options) *validationError {
	longest := o.KeyBytesMax
	if len(end) > 0 {
		longest++
	}
	switch {
	case len(key) == 0:
		return invalidKeyEmpty
	case len(key) > longest:
		return invalidKeyLong
	case len(end) > longest:
		return invalidEndLong
	}
	return nil
}

// CompactedError says that a revision is no longer readable, since the history starts after it.
type CompactedError struct {
	Requested uint64
	Oldest    uint64 // the oldest revision that is readable
}

func (e *CompactedError) Error() string {
	return fmt.Sprintf("kv: revision %d is compacted: the oldest readable revision is %d", e.Requested, e.Oldest)
}

// FutureRevisionError says that the store has not reached a revision yet.
type FutureRevisionError struct {
	Requested uint64
	Newest    uint64 // the store's revision
}

func (e *FutureRevisionError) Error() string {
	return fmt.Sprintf("kv: revision %d does not exist yet: the newest is %d", e.Requested, e.Newest)
}
