package watch

import (
	"errors"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
)

// watcher is one subscription: a key range and a position in the history. It holds changes only
// while its next batch is being filled.
//
// A synced watcher has all changes that the hub's shared reader has read, and costs nothing until a
// key in its range changes. Otherwise it is behind (unsynced), and reads the history with its own
// reader, a part in each Step, until it reaches the end.
type watcher struct {
	id         uint64
	request    Request
	group      *group
	groupIndex int // position in group.watchers
	listIndex  int // position in Hub.list

	// The field from is the first revision that the watcher wants and has not been sent completely.
	// For a synced watcher it may be out of date, because it advances only when a batch is sent.
	from uint64
	// sent is how many changes of the revision w.from were sent already. It is 0 for a synced
	// watcher.
	sent         int
	behind       bool
	reader       kv.ChangeReader // where a watcher that is behind continues
	skip         int             // changes to skip, which were sent before reader was reopened
	readRevision uint64          // revision of the last change that reader returned
	compacted    bool            // the next changes are compacted, so the watch must end

	fromNow        bool // the client has named no revision, and the hub has chosen request.From
	ready          bool // it can take a batch
	started        bool // it has received its first batch
	progressWanted bool // it gets a batch once it is synced, even an empty one
	quiet          bool // it got no batch since the last Remind
	queued         bool
	canceled       bool

	reminders int // Remind calls since it was last ready

	batch pendingBatch
	held  int // the memory of its batches since it was last ready; see Options.HeldBytesMax
}

// pendingBatch holds the changes that were collected for a watcher and not sent yet.
type pendingBatch struct {
	changes []*kv.Change
	bytes   int
	// The field begin is the index in changes at which the batch's last revision begins. The field
	// start is a reader at the same position in the history.
	begin int
	start kv.ChangeReader
}

// openReader opens an unsynced watcher's own reader at revision w.from. It sets w.compacted if
// changes that the watcher needs have been compacted.
func (w *watcher) openReader(m *kv.Machine) {
	var err error
	w.batch, w.skip, w.readRevision = pendingBatch{}, w.sent, 0
	requested := m.CompactedByRequest()
	ended := w.from <= requested
	if w.request.AtFloor || w.started {
		w.reader, err = m.RetainedChanges(w.from - 1)
		ended = w.from < requested
	} else {
		w.reader, err = m.Changes(w.from - 1)
	}
	// The watch of a single key may survive an automatic compaction (see openBelowFloor), but not
	// one that a client requested: such a client expects older watches to end, as they do in etcd.
	w.compacted = isCompacted(err) && (ended || len(w.request.End) > 0 || !w.openBelowFloor(m))
}

// openBelowFloor tries to open the reader of a single-key watch whose next revision, w.from, is
// compacted. That works if the key did not change between w.from and the oldest readable revision,
// so that no change is missed. It reports whether the watch can continue.
func (w *watcher) openBelowFloor(m *kv.Machine) (ok bool) {
	first, reader, err := m.KeyChanges(w.request.Key, w.from)
	w.reader = reader
	if first == nil || w.request.NoPuts {
		return !isCompacted(err)
	}
	if w.request.Previous && first.Version > 1 {
		return false // the previous value has been compacted
	}
	w.batch, w.readRevision = pendingBatch{changes: []*kv.Change{first}, bytes: changeBytes(first)}, w.from
	return true
}

// needsRetention reports whether the store must keep the watcher's unread changes even if they are
// compacted: the watcher is unsynced, has lost no change yet, and is not stalled.
func (w *watcher) needsRetention() bool {
	return w.behind && !w.compacted && w.reminders < stalledReminders
}

func isCompacted(err error) bool {
	var compacted *kv.CompactedError
	return errors.As(err, &compacted)
}

// wants reports whether the reader's current change passes the watcher's filters.
func (w *watcher) wants(r *kv.ChangeReader) bool {
	if r.Deleted() {
		return !w.request.NoDeletes
	}
	return !w.request.NoPuts
}

// add appends c, the current change of r, to the pending batch. If the batch is not empty and would
// exceed bytesMax, add returns true instead: the batch must be sent, and the watcher is unsynced
// and continues with a reader of its own. A partly added revision then moves to the next batch,
// unless it is the batch's only one.
func (w *watcher) add(r *kv.ChangeReader, c *kv.Change, bytesMax int) (full bool) {
	b := &w.batch
	size := changeBytes(c)
	if last := len(b.changes) - 1; last < 0 || b.changes[last].ModRevision != c.ModRevision {
		b.begin, b.start = last+1, r.Before()
	}
	if len(b.changes) == 0 || b.bytes+size <= bytesMax {
		b.changes = append(b.changes, c)
		b.bytes += size
		return false
	}
	w.behind = true
	if b.begin > 0 { // move the last revision to the next batch, to avoid splitting it
		clear(b.changes[b.begin:])
		b.changes = b.changes[:b.begin]
		w.from, w.sent, w.reader = c.ModRevision, 0, b.start
		return true
	}
	if w.from != c.ModRevision {
		w.from, w.sent = c.ModRevision, 0
	}
	w.sent += len(b.changes)
	w.reader = r.Before()
	return true
}

// takeBatch returns the pending batch, and starts an empty one.
func (w *watcher) takeBatch() *Batch {
	invariant.Assert(w.ready && w.started && !w.canceled,
		"watcher %d is ready (%t), started (%t) and open (%t) for a batch", w.id, w.ready, w.started, !w.canceled)
	b := &Batch{Revision: w.from - 1, Changes: w.batch.changes, More: w.sent > 0}
	w.batch = pendingBatch{}
	w.ready, w.quiet = false, false
	return b
}

// changeBytes returns the size of a change for Options.BatchBytesMax: key and value plus a fixed
// overhead, and the same again for the previous state if it is included.
func changeBytes(c *kv.Change) int {
	bytes := kv.ItemOverheadBytes + len(c.Key) + len(c.Value)
	if c.Previous != nil {
		bytes += kv.ItemOverheadBytes + len(c.Key) + len(c.Previous.Value)
	}
	return bytes
}
