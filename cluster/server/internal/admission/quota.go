package admission

import (
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// Quota bounds the memory of things that are many and small, such as calls and watches. Unlike a
// Budget it has no queue and evicts no one: waiting would take the memory that is asked for. What
// does not fit is refused.
//
// Beyond its limit a quota has a reserve of a tenth, for connections that hold little of it. So a
// client that leaks watches locks out only itself. The reserve is counted apart: if it were a
// higher limit, its users would take the room that is left for writes and for keep-alives.
type Quota struct {
	Holders string // names the users of the memory in error messages
	Limit   int64  // in bytes
	Gate    *Gate  // at which the holders may wait, for metrics; may be nil
	Index   int    // of its counter in each Connection; see Connection.held
	OnFull  func() // called whenever a hold does not fit within the limit; may be nil

	used     atomic.Int64
	borrowed atomic.Int64 // the part of used that is from the reserve
}

// A connection may use the reserve while it holds at most a hundredth of the limit, or
// littleBytesMin if that is more. That is enough for the streams of a lock and a few watches.
const littleBytesMin = 128 << 10

// Use returns the bytes that count against the limit, and the limit.
func (q *Quota) Use() (used, limit int64) { return q.used.Load() - q.borrowed.Load(), q.Limit }

// HeldBy returns the bytes that a connection holds.
func (q *Quota) HeldBy(c *Connection) int64 { return c.held[q.Index].Load() }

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
	// Connection is that of the hold's client. If it is nil, the hold can't use the reserve.
	Connection *Connection
	// Urgent lets the hold exceed the limit by a quarter, so that a lease is renewed even if others
	// have filled the quota.
	Urgent bool
	// ReadOnly keeps the hold out of the last eighth of the quota, which is left for writes.
	ReadOnly bool

	mu       sync.Mutex
	bytes    int64
	covered  int64 // the part of bytes that Cover has added
	borrowed int64 // the part of bytes that is from the reserve
	closed   bool
}

// Grow adds bytes to the hold unless the quota is full, and reports whether it did. Within the
// limit their number does not matter, or small holds could starve a large one.
func (h *Hold) Grow(bytes int64) bool {
	q := h.Quota
	used, limit := q.Use()
	if h.Urgent {
		limit += limit / 4
	} else if h.ReadOnly {
		limit -= limit / 8
	}
	if used < limit {
		h.Add(bytes)
		return true
	}
	if q.OnFull != nil {
		q.OnFull()
	}
	holdsLittle := h.Connection != nil && q.HeldBy(h.Connection)+bytes <= max(q.Limit/100, littleBytesMin)
	if !holdsLittle || q.borrowed.Load()+bytes > q.Limit/10 {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.add(bytes, bytes)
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
	h.add(bytes, max(min(bytes, 0), -h.borrowed)) // the reserve is freed first
}

// add adds bytes, of which borrowed are from the reserve. The caller holds h.mu.
func (h *Hold) add(bytes, borrowed int64) {
	if h.closed || bytes == 0 {
		return
	}
	h.bytes += bytes
	invariant.Assert(h.bytes >= 0, "a hold frees only what it has (%d bytes are left)", h.bytes)
	h.Quota.used.Add(bytes)
	if borrowed != 0 {
		h.borrowed += borrowed
		h.Quota.borrowed.Add(borrowed)
	}
	if h.Connection != nil {
		h.Connection.held[h.Quota.Index].Add(bytes)
	}
}

// Close frees the hold's memory. It may be called on a hold without a quota.
func (h *Hold) Close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.add(-h.bytes, -h.borrowed)
	h.closed = true
}
