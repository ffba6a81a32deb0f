package httpapi

import (
	"bytes"
	"encoding/base64"
	"slices"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// This file bounds the length of the JSON that package form writes, so that a response can reserve
// its memory before it is encoded.

const (
	// objectBytesMax bounds the names, numbers and punctuation of a key, of a watch's line, or of a
	// response's outermost object.
	objectBytesMax = 192
	// elementBytesMax bounds the same for a transaction's result, a lease's key, or a lease's id.
	elementBytesMax = 64
)

// escapedBytes has the length of each byte of UTF-8 text in a JSON string: 1, 2 or 6.
var escapedBytes = func() (lengths [256]uint8) {
	for c := range lengths {
		if lengths[c] = 1; c < utf8.RuneSelf {
			lengths[c] = uint8(len(form.AppendText(nil, string(rune(c)))) - len(`""`))
		}
	}
	return lengths
}()

// stringBytes returns the exact length of what form.AppendBytes writes between a value's quotes.
func stringBytes(b []byte, forceBase64 bool) int {
	if forceBase64 || !utf8.Valid(b) {
		return base64.StdEncoding.EncodedLen(len(b))
	}
	// These two characters are the only ones beyond ASCII that are escaped, from 3 bytes to 6.
	n := 3 * (bytes.Count(b, []byte("\u2028")) + bytes.Count(b, []byte("\u2029")))
	for _, c := range b {
		n += int(escapedBytes[c])
	}
	return n
}

// keyBytesMax bounds the length of what form.AppendKey writes.
func keyBytesMax(key, value []byte, forceBase64 bool) int {
	return objectBytesMax + stringBytes(key, forceBase64) + stringBytes(value, forceBase64)
}

// txnBytesMax bounds the length of what form.AppendTxn writes.
func txnBytesMax(r *kvpb.TxnResponse) int {
	n := objectBytesMax + len(r.Results)*elementBytesMax
	for _, result := range r.Results {
		for _, k := range slices.Concat(result.GetRange().GetItems(), result.GetDelete().GetPrevious()) {
			n += keyBytesMax(k.Key, k.Value, false)
		}
		if k := result.GetPut().GetPrevious(); k != nil {
			n += keyBytesMax(k.Key, k.Value, false)
		}
		if nested := result.GetTransaction(); nested != nil {
			n += txnBytesMax(nested)
		}
	}
	return n
}
