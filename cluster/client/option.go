package client

import (
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Option goes with any call.
type Option interface {
	ReadOption
	WriteOption
	WatchOption
	callOption()
}

// WatchOption goes with a Watch.
type WatchOption interface{ watchOption() }

// BoundOption goes with a Range, a List or a Watch.
type BoundOption interface {
	RangeOption
	WatchOption
}

// RangeOption goes with a Range or a List.
type RangeOption interface{ rangeOption() }

// ReadOption goes with a Get, a Range or a List.
type ReadOption interface {
	RangeOption
	readOption()
}

// WriteOption goes with a Put or a Delete.
type WriteOption interface{ writeOption() }

type nodeOption string

func (nodeOption) rangeOption() {}
func (nodeOption) readOption()  {}
func (nodeOption) writeOption() {}
func (nodeOption) watchOption() {}
func (nodeOption) callOption()  {}

// Node sends the call to one node and to no other, even when that node says who leads: it is refused instead. The
// address is one of those that the client knows or can reach. Only a write's session may be opened elsewhere.
func Node(address string) Option { return nodeOption(address) }

type consistencyOption kvpb.Consistency

func (consistencyOption) rangeOption() {}
func (consistencyOption) readOption()  {}

// Linearizable reads what every write that was acknowledged before the call left. This is the default.
func Linearizable() ReadOption {
	return consistencyOption(kvpb.Consistency_CONSISTENCY_LINEARIZABLE)
}

// Stale reads what the node that answers has applied so far, however old. It works without a leader.
func Stale() ReadOption { return consistencyOption(kvpb.Consistency_CONSISTENCY_STALE) }

type conditionOption struct {
	condition kvpb.Condition
	revision  uint64
}

func (conditionOption) writeOption() {}

type leaseOption uint64

func (leaseOption) writeOption() {}
func (leaseOption) putOption()   {}

// PutOption goes with a Put or an OpPut.
type PutOption interface {
	WriteOption
	putOption()
}

// WithLease deletes the key when the lease ends, unless another Put comes first. Without it a Put takes the key out of any lease.
func WithLease(id uint64) PutOption { return leaseOption(id) }

type ttlOption time.Duration

func (ttlOption) writeOption() {}

// WithTTL makes a Put attach its key to a new lease with this time to live: PutResult.Lease. The
// store removes that lease when the key is written again or deleted, so a key can be refreshed as
// often as needed. An upgraded cluster that has not switched to version 4 of the data refuses the
// put with policy.ReasonUnsupported; use Grant and WithLease there.
func WithTTL(ttl time.Duration) WriteOption { return ttlOption(ttl) }

// IfAbsent lets the write take effect only if the key does not exist.
func IfAbsent() WriteOption {
	return conditionOption{condition: kvpb.Condition_CONDITION_MUST_NOT_EXIST}
}

// IfExists lets the write take effect only if the key exists.
func IfExists() WriteOption {
	return conditionOption{condition: kvpb.Condition_CONDITION_MUST_EXIST}
}

// IfRevision lets the write take effect only if the key's mod revision is the given one: Item.ModRevision of the Get on
// which the write is based.
func IfRevision(revision uint64) WriteOption {
	return conditionOption{condition: kvpb.Condition_CONDITION_REVISION_EQUALS, revision: revision}
}

type fromOption []byte
type toOption []byte

func (fromOption) rangeOption() {}
func (toOption) rangeOption()   {}
func (fromOption) watchOption() {}
func (toOption) watchOption()   {}

// From leaves out the keys before this one.
func From(key []byte) BoundOption { return fromOption(key) }

// To leaves out this key and those after it.
func To(key []byte) BoundOption { return toOption(key) }

// keyOption makes the prefix of a watch the one key.
type keyOption struct{}

func (keyOption) watchOption() {}

// watchChange changes a field of the request.
type watchChange func(*kvpb.WatchRequest)

func (watchChange) watchOption() {}

// Since begins a watch with the changes of this revision, instead of those after the call. For what changed since a List or Get, give its Revision plus one.
func Since(revision uint64) WatchOption {
	return watchChange(func(q *kvpb.WatchRequest) { q.Revision = revision })
}

// WithPrevious has each change say what the key had before.
func WithPrevious() WatchOption { return watchChange(func(q *kvpb.WatchRequest) { q.Previous = true }) }

// PutsOnly leaves deletes out.
func PutsOnly() WatchOption { return watchChange(func(q *kvpb.WatchRequest) { q.NoDeletes = true }) }

// DeletesOnly leaves puts out.
func DeletesOnly() WatchOption { return watchChange(func(q *kvpb.WatchRequest) { q.NoPuts = true }) }

// changeOption changes a field of the request.
type changeOption func(*kvpb.RangeRequest)

func (changeOption) rangeOption() {}

// Limit returns n keys at most; 0: no limit.
func Limit(n int) RangeOption {
	return changeOption(func(q *kvpb.RangeRequest) { q.Limit = uint64(max(n, 0)) })
}

// Reverse returns the last keys first.
func Reverse() RangeOption { return changeOption(func(q *kvpb.RangeRequest) { q.Reverse = true }) }

// KeysOnly leaves the values out.
func KeysOnly() RangeOption { return changeOption(func(q *kvpb.RangeRequest) { q.KeysOnly = true }) }

// CountOnly returns no keys: a Range then has only Page.Count.
func CountOnly() RangeOption { return changeOption(func(q *kvpb.RangeRequest) { q.CountOnly = true }) }

// AtRevision reads the keys as they were at a revision of the store. If it is no longer readable, the error is ErrCompacted.
func AtRevision(revision uint64) RangeOption {
	return changeOption(func(q *kvpb.RangeRequest) { q.Revision = revision })
}

// pageOption continues after a key, at the revision at which it was read.
type pageOption struct {
	after    []byte
	revision uint64
}

func (pageOption) rangeOption() {}

func (o *pageOption) apply(q *kvpb.RangeRequest) {
	q.Revision = o.revision
	switch {
	case len(o.after) == 0:
	case q.Reverse:
		q.RangeEnd = o.after
	default:
		q.Key = append(o.after[:len(o.after):len(o.after)], 0)
	}
}
