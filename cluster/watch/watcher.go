package watch

import (
	"errors"

	"github.com/lockstepdb/lockstep/kv"
)

// watcher is a place in the history and a range. It holds changes only while a batch for it is made.
//
// At the tip it has everything that the hub has read, and costs nothing until something of its range changes. Otherwise it is behind: it reads the
// history by itself, a part at a time, until it has reached the end.
type watcher struct {
	id         uint64
	request    Request
	group      *group
	groupIndex int // in the group
	listIndex  int // in Hub.list

	from         uint64 // the first revision that was not sent completely, or is wanted; at the tip it may be older than that
	sent         int    // changes of revision from that were sent; 0 at the tip
	behind       bool
	reader       kv.ChangeReader // of a watcher that is behind: where it continues
	skip         int             // wanted changes that the reader comes to, and that were sent
	readRevision uint64          // revision of the last change that the reader came to
	compacted    bool            // what follows is compacted

	ready          bool // it takes a batch
	started        bool // it got the first one
	progressWanted bool // it gets a batch at the tip, though there may be no change
	quiet          bool // since the last reminder it got nothing
	queued         bool
	canceled       bool

	reminders int // since it last took a batch, while it takes none

	batch pendingBatch
}

// pendingBatch are changes that were not sent yet.
type pendingBatch struct {
	changes []*kv.Change
	bytes   int
	// Where the last revision begins: in changes, and in the history.
	begin int
	start kv.ChangeReader
}

// openReader has a watcher that is behind continue in the history of a machine.
func (w *watcher) openReader(m *kv.Machine) {
	var err error
	w.batch, w.skip, w.readRevision = pendingBatch{}, w.sent, 0
	requested := m.CompactedByRequest()
	ended := w.from <= requested
	if w.request.AtFloor {
		w.reader, err = m.RetainedChanges(w.from - 1)
		ended = w.from < requested
	} else {
		w.reader, err = m.Changes(w.from - 1)
	}
	// A client that compacts expects older watches to end, as they do in etcd.
	w.compacted = isCompacted(err) && (ended || len(w.request.End) > 0 || !w.openBelowFloor(m))
}

// openBelowFloor has the watcher of one key continue, if the key proves that it misses no change.
func (w *watcher) openBelowFloor(m *kv.Machine) (ok bool) {
	first, reader, err := m.KeyChanges(w.request.Key, w.from)
	w.reader = reader
	if first == nil || w.request.NoPuts {
		return !isCompacted(err)
	}
	if w.request.Previous && first.Version > 1 {
		return false // the value that it replaced is gone
	}
	w.batch, w.readRevision = pendingBatch{changes: []*kv.Change{first}, bytes: changeBytes(first)}, w.from
	return true
}

// needsRetention says whether the watcher is behind, and is expected to read on soon.
func (w *watcher) needsRetention() bool {
	return w.behind && !w.compacted && w.reminders < stalledReminders
}

func isCompacted(err error) bool {
	var compacted *kv.CompactedError
	return errors.As(err, &compacted)
}

// wants says whether a change of the range is wanted.
func (w *watcher) wants(r *kv.ChangeReader) bool {
	if r.Deleted() {
		return !w.request.NoDeletes
	}
	return !w.request.NoPuts
}

// add adds the change that the reader is at. If there is no room, the batch is complete, and the watcher is behind.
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
	if b.begin > 0 { // the last revision goes into the next batch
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

// takeBatch returns the batch, and begins the next one.
func (w *watcher) takeBatch() *Batch {
	b := &Batch{Revision: w.from - 1, Changes: w.batch.changes, More: w.sent > 0}
	w.batch = pendingBatch{}
	w.ready, w.quiet = false, false
	return b
}

// changeBytes is what a change counts for.
func changeBytes(c *kv.Change) int {
	bytes := kv.ItemOverheadBytes + len(c.Key) + len(c.Value)
	if c.Previous != nil {
		bytes += kv.ItemOverheadBytes + len(c.Key) + len(c.Previous.Value)
	}
	return bytes
}
