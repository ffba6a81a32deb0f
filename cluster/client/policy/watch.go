package policy

// Watch tracks the position of a client's watch across streams, so that each change is delivered
// exactly once and in order, whichever node serves the next stream.
//
// Ask each new stream for the revision that Begin returns. For each batch, drop as many leading
// changes as Take returns, and deliver the rest. When the stream ends, call Ended.
//
// A revision that changes many keys arrives in several batches. If the stream breaks between them,
// the revision is requested again and the changes already delivered are skipped by count. That
// works because a revision's changes have the same order on every node. Buffering them until the
// revision is complete would need unbounded memory.
type Watch struct {
	// next is the first revision that was not delivered completely. It is 0 until the first batch
	// if the watch started at the current revision.
	next        uint64
	delivered   uint64 // changes of revision next that were delivered
	seen        uint64 // changes of revision next received on the current stream
	idleStreams uint8  // consecutive streams without progress
}

// NewWatch returns a watch that starts at the given revision. 0 means the store's next revision.
func NewWatch(from uint64) Watch { return Watch{next: from} }

// Next returns the first revision that was not delivered completely, or 0 if that is not known yet.
func (w *Watch) Next() uint64 { return w.next }

// IsWithinRevision reports whether some, but not all changes of the revision Next were delivered.
func (w *Watch) IsWithinRevision() bool { return w.delivered > 0 }

// Begin returns the revision to request from a new stream. 0 means the store's next revision.
func (w *Watch) Begin() uint64 {
	w.seen = 0
	return w.next
}

// Batch holds the revisions in one response of a watch stream, from which Watch.Take works out
// which changes are duplicates.
type Batch struct {
	// Revision is the revision up to which all changes were sent. If More is set, the last change's
	// revision continues in the next batch, and Revision is the revision before it.
	Revision uint64
	More     bool
	// Revisions has the revision of each change, in order.
	Revisions []uint64
}

// Take records a batch that arrived on the current stream. It returns how many of the batch's
// leading changes an earlier stream has delivered, which the caller must drop.
func (w *Watch) Take(b Batch) (old int) {
	before := *w
	for _, revision := range b.Revisions {
		if revision > w.next {
			w.next, w.delivered, w.seen = revision, 0, 0
		}
		if revision < w.next {
			// The change is older than the revision that the watch asked for, which is a bug in the
			// server. The change is delivered anyway, so that the bug does not stay hidden.
			continue
		}
		if w.seen++; w.seen <= w.delivered {
			old++
			continue
		}
		w.delivered = w.seen
	}
	if !b.More && b.Revision >= w.next {
		w.next, w.delivered, w.seen = b.Revision+1, 0, 0
	}
	if w.next != before.next || w.delivered != before.delivered {
		w.idleStreams = 0
	}
	return old
}

// Ended records that a stream has ended, and returns the delay before the next one, in nanoseconds.
// There is no delay after a stream that made progress. After other streams the delay is drawn with
// the number `random`, up to a bound that starts at `least` and doubles up to `most` (full jitter).
func (w *Watch) Ended(random uint64, least, most int64) int64 {
	w.idleStreams++
	if w.idleStreams == 1 {
		return 0
	}
	w.idleStreams = min(w.idleStreams, 62)
	bound := most
	if doublings := w.idleStreams - 2; least <= bound>>doublings {
		bound = least << doublings
	}
	return int64(random % uint64(bound+1))
}

// Left records that a watch stream, or the query that Suspect asked for, has failed because of its
// node, so that the client continues on another node.
func (c *Client) Left(now int64, node int) { c.target.markFailed(now, node) }
