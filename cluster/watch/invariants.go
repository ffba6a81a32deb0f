package watch

import (
	"bytes"
	"math"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
)

// recountedWatchersMax is the size of the largest hub whose assertions visit every watcher.
const recountedWatchersMax = 64

// assertStep checks the batches and the state that a Step has produced.
func (h *Hub) assertStep() {
	if !invariant.Enabled() {
		return
	}
	for _, s := range h.sends {
		w := h.watchers[s.Watcher]
		invariant.Equal(w == nil, s.Batch.Compacted != 0, "a watcher is removed exactly if its batch ends the watch")
		if len(s.Batch.Changes) > 0 {
			w.assertBatch(s.Batch, h.options.BatchBytesMax)
		}
	}
	// A released machine interrupts the readers anywhere, and Serve opens them again.
	if len(h.list) == 0 || len(h.list)+len(h.queue) > recountedWatchersMax || h.machine.Released() {
		return
	}
	held, needed := 0, h.completeRevision
	for _, w := range h.list {
		h.assertWatcher(w)
		held += w.held
		if w.behind && !w.compacted && w.reminders < stalledReminders {
			needed = min(needed, max(w.from, w.readRevision)-1)
		}
	}
	invariant.Equal(h.held, held, "the hub's held bytes are those of its watchers")
	awaitsUpdate := h.retained < needed && 0 < h.steps && h.steps < len(h.list)
	invariant.Assert(h.retained == needed || awaitsUpdate,
		"the retained changes (after %d) are those that readers need (after %d)", h.retained, needed)
	invariant.Assert(len(h.building) == 0 || h.completeRevision < h.readRevision,
		"%d batches wait only while revision %d is partly read", len(h.building), h.readRevision)
}

func (h *Hub) assertWatcher(w *watcher) {
	needsService := !w.started || w.behind || w.progressWanted
	invariant.Assert(w.queued || !w.ready || !needsService, "ready watcher %d is queued if it needs service", w.id)
	invariant.Equal(w.queued, slices.Contains(h.queue, w), "a watcher is marked as queued while it is in the queue")
	invariant.Assert(!w.ready || w.reminders == 0, "ready watcher %d has no reminders (%d)", w.id, w.reminders)
	if !w.behind {
		invariant.Assert(w.sent == 0 && w.skip == 0 && w.reader == kv.ChangeReader{},
			"synced watcher %d has no position of its own (%d sent, %d to skip)", w.id, w.sent, w.skip)
		invariant.Equal(slices.Contains(h.building, w), len(w.batch.changes) > 0, "the hub lists the unsent batches")
	}
}

// assertBatch checks a batch with changes that was just sent.
func (w *watcher) assertBatch(b *Batch, bytesMax int) {
	size, last := 0, w.request.From
	for _, c := range b.Changes {
		invariant.Assert(c.ModRevision >= last, "revision %d of a batch is at or after %d", c.ModRevision, last)
		invariant.Assert(c.Previous == nil || w.request.Previous, "watcher %d has asked for previous values", w.id)
		size, last = size+changeBytes(c), c.ModRevision
	}
	invariant.Assert(size <= bytesMax || len(b.Changes) == 1, "a batch of %d bytes fits into %d", size, bytesMax)
	invariant.Equal(b.More, last > b.Revision, "More is set exactly if a batch's last revision is incomplete")
	invariant.Assert(!b.More || b.Changes[0].ModRevision == last, "split revision %d has its own batches", last)
}

// assertIndex checks that the map, the list and the index hold the same watchers.
func (h *Hub) assertIndex() {
	if !invariant.Enabled() || len(h.list) > recountedWatchersMax {
		return
	}
	groups, ranges, grouped := 0, 0, 0
	for i, w := range h.list {
		invariant.Equal(w.listIndex, i, "a watcher has its position in the list")
		invariant.Assert(w.group.watchers[w.groupIndex] == w, "watcher %d is at %d in its group", w.id, w.groupIndex)
		if w.groupIndex == 0 {
			groups, grouped = groups+1, grouped+len(w.group.watchers)
			ranges += min(len(w.request.End), 1)
		}
	}
	invariant.Equal(len(h.watchers), len(h.list), "the map has the listed watchers")
	invariant.Equal(grouped, len(h.list), "the groups have the listed watchers")
	invariant.Equal(len(h.index.groups), groups, "each group has a watcher")
	invariant.Equal(h.index.root.assertTreap(), ranges, "the treap has the groups of ranges")
	invariant.Equal(h.retained == math.MaxUint64, len(h.list) == 0, "only a hub without watchers retains nothing")
}

// assertTreap checks the subtree of g, and returns its size.
func (g *group) assertTreap() (groups int) {
	if g == nil {
		return 0
	}
	end := g.end
	for _, child := range [...]*group{g.left, g.right} {
		if child != nil {
			invariant.Assert(child.priority < g.priority, "group %q has a lower priority than %q", child.key, g.key)
			invariant.Assert(child.isBefore(g) == (child == g.left), "group %q is on its side of %q", child.key, g.key)
			end = furthest(end, child.furthest)
		}
	}
	invariant.Assert(bytes.Equal(g.furthest, end), "the furthest end %q is that of the subtree, %q", g.furthest, end)
	return 1 + g.left.assertTreap() + g.right.assertTreap()
}
