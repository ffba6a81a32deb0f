package admission

import (
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// Quota bounds the memory of things that are many and small, such as calls and watches. Unlike a
// Budget it has no queue and evicts no one: waiting would take the memory that is asked for. What
// does not fit is refused.
type Quota struct {
	Holders string // names the users of the memory in error messages
	Limit   int64  // in bytes
	Gate    *Gate  // at which the holders may wait, for metrics; may be nil
	used    atomic.Int64
}

// Usage returns the quota's current state.
func (q *Quota) Usage() Usage {
	u := Usage{Limit: q.Limit, Bytes: q.used.Load()}
	if q.Gate != nil {
		u.Waiting = q.Gate.Waiting()
	}
	return u
}

// IsHalfUsed reports whether more than half of the quota is in use.
func (q *Quota) IsHalfUsed() bool { return q.used.Load() > q.Limit/2 }

// Hold is what one call or watch holds of a Quota. Its methods are safe for concurrent use, and
// have no effect after Close.
type Hold struct {
	Quota *Quota
	// Urgent lets the hold exceed the limit by a quarter, so that a lease is renewed even if others
	// have filled the quota.
	Urgent bool
	// ReadOnly keeps the hold out of the last eighth of the quota, which is left for writes.
	ReadOnly bool

	mu      sync.Mutex
	bytes   int64
	covered int64 // the part of bytes that Cover has added
	closed  bool
}

// Grow adds bytes to the hold unless the quota is full, and reports whether it did. Their number
// does not matter, or small holds could starve a large one.
func (h *Hold) Grow(bytes int64) bool {
	limit := h.Quota.Limit
	if h.Urgent {
		limit += limit / 4
	} else if h.ReadOnly {
		limit -= limit / 8
	}
	if h.Quota.used.Load() >= limit {
		return false
	}
	h.Add(bytes)
	return true
}

// Cover is Grow for the keys that a response refers to. A call has one response at a time, so only
// the largest counts, and a small one is part of the call. One goroutine at a time may call it.
func (h *Hold) Cover(bytes int64) bool {
	if bytes <= max(h.covered, SmallBytesMax) {
		return true
	}
	if !h.Grow(bytes - h.covered) {
		return false
	}
	h.covered = bytes
	return true
}

// CoverIfSpare is Cover for a read that can wait for other memory. It leaves half of the quota to
// the calls that can't.
func (h *Hold) CoverIfSpare(bytes int64) bool {
	if bytes <= max(h.covered, SmallBytesMax) {
		return true
	}
	return h.Quota.used.Load()+bytes-h.covered <= h.Quota.Limit/2 && h.Cover(bytes)
}

// ShrinkCover frees what Cover has added beyond bytes, for a response that is smaller than its
// estimate.
func (h *Hold) ShrinkCover(bytes int64) {
	if bytes < h.covered {
		h.Add(bytes - h.covered)
		h.covered = bytes
	}
}

// Add adds bytes, which may be negative, even beyond the limit.
func (h *Hold) Add(bytes int64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.closed {
		h.bytes += bytes
		invariant.Assert(h.bytes >= 0, "a hold frees only what it has (%d bytes are left)", h.bytes)
		h.Quota.used.Add(bytes)
	}
}

// Close frees the hold's memory. It may be called on a hold without a quota.
func (h *Hold) Close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.bytes != 0 {
		h.Quota.used.Add(-h.bytes)
	}
	h.bytes, h.closed = 0, true
}
