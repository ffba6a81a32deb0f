package kvpb

import "bytes"

// Bounds returns the key and range_end of a RangeRequest for the keys that begin with prefix and
// are in [from, to). An empty argument does not limit the range.
func Bounds(prefix, from, to []byte) (key, rangeEnd []byte) {
	key, rangeEnd = prefix, []byte{0}
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] < 0xff {
			rangeEnd = bytes.Clone(prefix[:i+1])
			rangeEnd[i]++
			break
		}
	}
	if bytes.Compare(from, key) > 0 {
		key = from
	}
	if len(key) == 0 {
		key = []byte{0}
	}
	if len(to) > 0 && (isOpenEnded(rangeEnd) || bytes.Compare(to, rangeEnd) < 0) {
		rangeEnd = to
	}
	if bytes.Compare(key, rangeEnd) >= 0 && !isOpenEnded(rangeEnd) || isOpenEnded(to) {
		// The range is empty. Its bounds stay within the prefix, so that a caller with access to
		// the prefix gets an empty result instead of a refusal.
		key = append(bytes.Clone(prefix), 1)
		return key, key
	}
	return key, rangeEnd
}

// isOpenEnded reports whether a range with this end has no upper bound.
func isOpenEnded(end []byte) bool { return string(end) == "\x00" }
