package kv

import (
	"bytes"
	"fmt"
)

// KeyValue is a key with its value and metadata. Key and Value are constant for as long as they are
// held, and must not be changed.
type KeyValue struct {
	Key []byte
	Item
}

// Range selects keys in byte order at one revision. Key and End have the same meaning as in etcd:
//
//	End        selects
//	empty      only Key
//	"\x00"     Key and every key after it; with Key "\x00", all keys
//	otherwise  the keys from Key up to End, exclusive; none if End is not above Key
//
// PrefixEnd returns the End that selects all keys with a prefix.
type Range struct {
	Key, End []byte
	// Revision is the revision to read at; 0 means the newest. A revision below the compaction
	// floor results in a *CompactedError, and one above the store's revision in a
	// *FutureRevisionError.
	Revision uint64
	// Limit is the most items to return; 0: no limit.
	Limit int
	// BytesMax bounds the size of the returned keys and values, except that the first item is
	// always returned; 0: no limit.
	BytesMax int
	// Reverse returns the last keys first. KeysOnly leaves the values out. CountOnly returns no
	// items.
	Reverse, KeysOnly, CountOnly bool
	// QueueRevision, unless it is 0, reads the prefix NAME/ as the queue of a lock, whose keys are
	// NAME/LEASE. The range then has at most three of those keys, whatever the limits: the oldest,
	// and without their values the last one created before this revision and one created at it.
	// It has no effect on other ranges, with Reverse or CountOnly, or in a transaction.
	QueueRevision uint64

	cursor cursorRange
}

// RangeResult holds the keys that a Range selected, all read at one revision.
type RangeResult struct {
	// Revision is the revision that was read. To get the next page of the same state, read again at
	// this revision, with Range.Key set to the last key plus "\x00". For a reverse range, set
	// Range.End to the last key instead. A RangeCursor does that, and survives most compactions.
	Revision uint64
	Items    []KeyValue
	// Count is the number of keys in the range, whatever the limits.
	Count uint64
	// More is true if a limit cut the items short.
	More bool

	cursor cursorResult
}

// PrefixEnd returns the End of the range of all keys that begin with prefix. For an empty prefix it
// returns "\x00", which selects all keys if the range's Key is "\x00" too.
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

// Validate returns an *InvalidError if the range cannot be read. Zero fields of o take their
// defaults.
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

// checkRangeBounds validates the start and end of a range. They may be one byte longer than a key,
// because the next page starts at the last key plus "\x00".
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

// CompactedError reports a revision that is below the compaction floor, and therefore not readable.
type CompactedError struct {
	Requested uint64
	Oldest    uint64 // the oldest revision that is readable
}

// Error implements the error interface.
func (e *CompactedError) Error() string {
	return fmt.Sprintf("kv: revision %d is compacted: the oldest readable revision is %d", e.Requested, e.Oldest)
}

// FutureRevisionError reports a revision that the store has not reached yet.
type FutureRevisionError struct {
	Requested uint64
	Newest    uint64 // the store's revision
}

// Error implements the error interface.
func (e *FutureRevisionError) Error() string {
	return fmt.Sprintf("kv: revision %d does not exist yet: the newest is %d", e.Requested, e.Newest)
}
