package watch

import (
	"errors"
	"fmt"
	"math"

	"github.com/lockstepdb/lockstep/kv"
)

// Options bound what a Hub takes. Zero fields mean the defaults.
type Options struct {
	WatchersMax int // default 100,000
	// BatchBytesMax bounds the keys and values of a batch, with a fixed cost for each, unless a single change has more; default 1 MiB.
	BatchBytesMax int
	// RetainedBytesMax is how many bytes may be put after a change that the hub still has to read
	// before the store may forget it, if the floor has passed it; default 32 MiB.
	RetainedBytesMax int
}

// WithDefaults returns the options in effect.
func (o Options) WithDefaults() Options {
	if o.WatchersMax == 0 {
		o.WatchersMax = 100_000
	}
	if o.BatchBytesMax == 0 {
		o.BatchBytesMax = 1 << 20
	}
	if o.RetainedBytesMax == 0 {
		o.RetainedBytesMax = 32 << 20
	}
	return o
}

// Hub serves the watchers of one node. It is for one goroutine at a time. Whoever drives it says what happened, and then calls Step until there is no
// more to do:
//
//	hub.Serve(machine)      first, and whenever another machine takes its place
//	hub.Subscribe(7, r)     the driver gives each watcher a number of its own
//	hub.Ready(7)            watcher 7 takes another batch
//	hub.Ask(7)              watcher 7 wants to know how far it is
//	hub.Remind()            every ProgressNanos
//	hub.Cancel(7)
//	                        after the machine has applied entries there is nothing to say, but there are Steps to do
//	for more := true; more; {
//		var sends []watch.Send
//		sends, more = hub.Step()
//		deliver(sends)
//	}
//
// One reader, the tip, goes through all changes once and looks up who wants them. A watcher that can't take a batch when one of its changes comes by, or
// that begins in the past, falls behind and catches up by a reader of its own.
//
// One large delete or a compaction can raise the floor above changes that no reader has seen yet.
// So the hub has the machine retain what its readers still need: see retain.
type Hub struct {
	options  Options
	machine  *kv.Machine
	watchers map[uint64]*watcher
	list     []*watcher // the same in an order that is no matter of chance
	index    index

	tip              kv.ChangeReader
	completeRevision uint64 // the tip has read everything up to this revision
	readRevision     uint64 // the revision of the last change that the tip has read, or complete

	retained uint64 // the machine keeps the changes after it; no reader needs an earlier one
	steps    int    // since retained was last computed

	building []*watcher // at the tip, with a batch that is not complete
	queue    []*watcher // with something to do of their own
	sends    []Send

	stepChanges int
}

// ProgressNanos pass between two calls of Remind. A quiet watcher with Request.Progress hears after one to two of them.
const ProgressNanos = 5_000_000_000

const (
	// stepChanges is how many changes one Step reads for all, and as many for those that are behind: 50 to 500 µs.
	stepChanges = 2048
	// stepWatchers is how many watchers one Step serves that are behind or asked.
	stepWatchers = 256
	// retainWatchers: retain looks at every watcher, so it runs in one Step for each so many.
	retainWatchers = 64
	// stalledReminders is after how many reminders a watcher that takes no batch retains nothing.
	stalledReminders = 2
)

// Send is a batch for a watcher. If the batch has Compacted, the watcher is gone.
type Send struct {
	Watcher uint64
	Batch   *Batch
}

// New returns a Hub without watchers.
func New(o Options) *Hub {
	return &Hub{options: o.WithDefaults(), watchers: map[uint64]*watcher{}, stepChanges: stepChanges}
}

// Len is the number of watchers.
func (h *Hub) Len() int { return len(h.list) }

// Serve has changes read from another machine. Watchers continue at their revisions.
func (h *Hub) Serve(m *kv.Machine) {
	h.machine = m
	if len(h.list) == 0 {
		return // the next Subscribe places the tip
	}
	h.retainAfter(h.retained)
	for _, w := range h.building {
		if !w.canceled {
			h.markBehind(w, w.batch.changes[0].ModRevision)
		}
	}
	h.building = h.building[:0]
	for _, w := range h.list {
		if w.behind && !w.compacted {
			h.markBehind(w, w.from)
		}
	}
	var err error
	if h.tip, err = m.Changes(h.completeRevision); err != nil {
		h.resetTip()
	}
	h.readRevision = h.completeRevision
}

// Subscribe adds a watcher, or says why not: ErrFull, or a *kv.InvalidError. Its first batch is empty and says where it begins.
func (h *Hub) Subscribe(id uint64, r Request) error {
	if len(h.list) >= h.options.WatchersMax {
		return fmt.Errorf("%w, which is %d", ErrFull, h.options.WatchersMax)
	}
	o := h.machine.Bounds()
	if err := (&kv.Range{Key: r.Key, End: r.End}).Validate(&o); err != nil {
		return err
	}
	if len(h.list) == 0 { // nobody needed the tip to go on
		h.tip, h.completeRevision = h.machine.NextChanges()
		h.readRevision = h.completeRevision
		h.retainAfter(h.completeRevision)
	}
	if r.From == 0 {
		r.From = h.machine.Revision() + 1
	}
	w := &watcher{id: id, request: r, from: r.From, ready: true, listIndex: len(h.list)}
	h.watchers[id] = w
	h.list = append(h.list, w)
	h.index.add(w)
	if w.from <= h.readRevision {
		h.markBehind(w, w.from)
	}
	h.enqueue(w)
	return nil
}

// Cancel removes a watcher. It does nothing if there is none.
func (h *Hub) Cancel(id uint64) {
	w := h.watchers[id]
	if w == nil {
		return
	}
	w.canceled, w.batch = true, pendingBatch{}
	delete(h.watchers, id)
	last := len(h.list) - 1
	h.list[w.listIndex] = h.list[last]
	h.list[w.listIndex].listIndex = w.listIndex
	h.list[last] = nil
	h.list = h.list[:last]
	h.index.remove(w)
	if last == 0 {
		h.retainAfter(math.MaxUint64)
	}
}

// Ready says that a watcher takes another batch. It returns whether there may be one already, so that Step is to be called.
func (h *Hub) Ready(id uint64) (step bool) {
	w := h.watchers[id]
	if w == nil {
		return false
	}
	if w.ready, w.reminders = true, 0; w.behind {
		h.retainAfter(min(h.retained, w.from-1))
	}
	return h.enqueue(w)
}

// Ask has a watcher get a batch at the tip, even if that is empty: it then has everything that was applied before the call.
func (h *Hub) Ask(id uint64) {
	if w := h.watchers[id]; w != nil {
		w.progressWanted = true
		h.enqueue(w)
	}
}

// Remind says that it is time to tell quiet watchers how far they are.
func (h *Hub) Remind() {
	for _, w := range h.list {
		if w.request.Progress && w.quiet {
			w.progressWanted = true
			h.enqueue(w)
		}
		w.quiet = true
		if !w.ready {
			w.reminders++
		}
	}
	h.updateRetention()
}

// updateRetention lets the machine forget what the tip has read, unless a watcher that is behind needs it.
func (h *Hub) updateRetention() {
	if len(h.list) == 0 {
		return
	}
	after := h.completeRevision
	for _, w := range h.list {
		if w.needsRetention() {
			after = min(after, max(w.from, w.readRevision)-1)
		}
	}
	h.steps = 0
	h.retainAfter(after)
}

func (h *Hub) retainAfter(revision uint64) {
	h.retained = revision
	h.machine.RetainChanges(revision, uint64(h.options.RetainedBytesMax))
}

// enqueue has a watcher served if it takes a batch and there may be one.
func (h *Hub) enqueue(w *watcher) bool {
	if !w.ready || w.started && !w.behind && !w.progressWanted {
		return false
	}
	if !w.queued {
		w.queued = true
		h.queue = append(h.queue, w)
	}
	return true
}

// Step does a bounded part of what is to be done, and says whether there is more. The slice is valid until the next call.
func (h *Hub) Step() (sends []Send, more bool) {
	clear(h.sends)
	h.sends = h.sends[:0]
	if h.machine == nil || len(h.list) == 0 {
		h.queue, h.building = nil, nil
		return nil, false
	}
	more, end := h.readTip()
	h.serveQueue(end)
	if h.steps++; h.steps*retainWatchers >= len(h.list) {
		h.updateRetention()
	}
	return h.sends, more || len(h.queue) > 0 && !h.machine.Released()
}

// readTip reads what is new for all watchers, and says whether there is more, or it is at the end.
func (h *Hub) readTip() (more, end bool) {
	n, last := 0, true
	for ; n < h.stepChanges && h.tip.Next(); n++ {
		h.readRevision = max(h.readRevision, h.tip.Revision())
		h.fanOut()
		if last = h.tip.Last(); last {
			h.completeRevision = h.readRevision
		}
	}
	if err := h.tip.Err(); err != nil {
		if errors.Is(err, kv.ErrReleased) {
			return false, false
		}
		h.resetTip()
		return false, true
	}
	waiting := h.building[:0]
	for _, w := range h.building {
		switch {
		case w.canceled || w.behind || len(w.batch.changes) == 0: // it was full, and is sent; it may have caught up by itself since
		case !last && w.batch.changes[len(w.batch.changes)-1].ModRevision == h.readRevision:
			waiting = append(waiting, w)
		default:
			w.from = max(w.from, h.completeRevision+1)
			h.send(w)
		}
	}
	clear(h.building[len(waiting):])
	h.building = waiting
	return n == h.stepChanges, n < h.stepChanges
}

// fanOut gives the change that the tip is at to those who want it.
func (h *Hub) fanOut() {
	var complete, bare *kv.Change // one for all
	h.index.each(h.tip.Key(), func(g *group) {
		for _, w := range g.watchers {
			if w.behind || h.tip.Revision() < w.from || !w.wants(&h.tip) {
				continue
			}
			if !w.ready || !w.started {
				w.behind, w.from, w.reader = true, h.tip.Revision(), h.tip.Before()
				continue
			}
			if complete == nil {
				complete = h.tip.Change()
			}
			c := complete
			if !w.request.Previous {
				if bare == nil {
					bare = withoutPrevious(complete)
				}
				c = bare
			}
			if len(w.batch.changes) == 0 {
				h.building = append(h.building, w)
			}
			if w.add(&h.tip, c, h.options.BatchBytesMax) {
				h.send(w)
			}
		}
	})
}

func withoutPrevious(c *kv.Change) *kv.Change {
	return &kv.Change{KeyValue: c.KeyValue, Deleted: c.Deleted}
}

// resetTip continues the tip at the end. Those who were there look by themselves whether anything is left for them.
func (h *Hub) resetTip() {
	tip, newest := h.machine.NextChanges()
	for _, w := range h.list {
		if w.behind {
			continue
		}
		from := max(h.completeRevision+1, w.from)
		if len(w.batch.changes) > 0 {
			from = w.batch.changes[0].ModRevision
		}
		if from <= newest {
			h.markBehind(w, from)
		}
	}
	h.building = h.building[:0]
	h.tip, h.completeRevision, h.readRevision = tip, newest, newest
}

// markBehind has a watcher continue by itself from a revision, with a new reader.
func (h *Hub) markBehind(w *watcher, from uint64) {
	w.behind, w.from = true, from
	h.retainAfter(min(h.retained, from-1))
	w.openReader(h.machine)
	h.enqueue(w)
}

// serveQueue serves watchers that are behind or asked, one after the other. Those who asked wait until the tip has read everything.
func (h *Hub) serveQueue(atEnd bool) {
	changes := h.stepChanges
	for n := min(stepWatchers, len(h.queue)); n > 0 && changes > 0; n-- {
		w := h.queue[0]
		h.queue[0] = nil
		h.queue = h.queue[1:]
		w.queued = false
		switch {
		case w.canceled || !w.ready:
		case w.compacted:
			h.sends = append(h.sends, Send{w.id, &Batch{Revision: w.from - 1, Compacted: h.machine.Compacted()}})
			h.Cancel(w.id)
		case !w.started:
			w.started, w.ready = true, false
			h.sends = append(h.sends, Send{w.id, &Batch{Revision: w.request.From - 1}})
		case w.behind:
			changes = h.catchUp(w, changes) - 1
		case w.progressWanted && atEnd:
			w.progressWanted = false
			w.from = max(w.from, h.completeRevision+1)
			h.send(w)
		default:
			h.enqueue(w)
		}
	}
}

// catchUp has a watcher read at most so many changes, and returns how many are left of them.
func (h *Hub) catchUp(w *watcher, changes int) (left int) {
	r := &w.reader
	for ; changes > 0; changes-- {
		if !r.Next() {
			h.finishCatchUp(w)
			return changes
		}
		w.readRevision = r.Revision()
		if !w.group.contains(r.Key()) || !w.wants(r) {
			continue
		}
		if w.skip > 0 {
			w.skip--
			continue
		}
		c := r.Change()
		if !w.request.Previous {
			c.Previous = nil
		}
		if w.add(r, c, h.options.BatchBytesMax) {
			h.send(w)
			return changes
		}
	}
	h.enqueue(w) // after the others
	return 0
}

// finishCatchUp has a watcher that has read everything continue at the tip.
func (h *Hub) finishCatchUp(w *watcher) {
	switch err := w.reader.Err(); {
	case isCompacted(err):
		h.markBehind(w, w.from) // which finds that it is lost, unless its key has not changed
		return
	case err != nil:
		return // Serve will bring a machine
	}
	w.behind, w.reader, w.sent, w.skip = false, kv.ChangeReader{}, 0, 0
	w.from = max(w.from, w.readRevision+1, h.completeRevision+1)
	if len(w.batch.changes) > 0 || w.progressWanted {
		w.progressWanted = false
		h.send(w)
	}
}

func (h *Hub) send(w *watcher) { h.sends = append(h.sends, Send{w.id, w.takeBatch()}) }
