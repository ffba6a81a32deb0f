package sim

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"go.etcd.io/raft/v3/raftpb"
)

// choices is what a node has learned since its start, as far as it decides between actions that
// Raft allows. A bad choice only costs time, which no check can bound while there are faults.
type choices struct {
	rounds        readRounds
	ticks, busyAt int64    // at the last step, and at the last one with a write to the log
	laggards      []uint64 // the followers that catch up from a snapshot of this leader
	firstIndex    uint64   // of the entries that a leader had in memory after the last step
	saving        bool     // it has given its driver a snapshot, and has no result yet
}

// checkChoices verifies what a node has chosen in a step, after the protocolChecker has seen it.
func (p *process) checkChoices(events []cluster.Event, e *cluster.Effects) {
	b, queues := &p.w.protocol.nodes[p.number-1], p.node.Queues()
	c, ticked, firstBefore := &b.choices, b.ticks != b.choices.ticks, b.choices.firstIndex
	c.ticks, c.firstIndex = b.ticks, p.w.checks.view(p).last()+1-uint64(queues.Tail)
	if c.rounds.checkStep(p, events, e, b.ticks); queues.Appends > 0 {
		c.busyAt = b.ticks + 1 // the write may end in a step with another tick
	}
	c.saving = e.Snapshot != nil || c.saving &&
		!slices.ContainsFunc(events, func(e cluster.Event) bool { return e.Kind == cluster.EventSnapshotSaved })
	for _, m := range e.Messages {
		if m.GetType() == raftpb.MsgSnap {
			c.laggards = append(c.laggards, m.GetTo())
		}
	}
	if p.w.failure != nil || len(c.laggards) == 0 && (!ticked || b.ticks%3 != 0) {
		return // a Status is too expensive for every step
	}
	s := p.node.Status()
	c.rounds.checkReady(p, &s, e, b.ticks)
	c.laggards = slices.DeleteFunc(c.laggards, func(id uint64) bool {
		at := slices.IndexFunc(s.Peers, func(q cluster.PeerStatus) bool { return q.ID == id && q.RecentActive })
		return at < 0 || e.Role != nil || p.checkLaggard(&s, s.Peers[at], firstBefore)
	})
	if ticked && s.DiskHangs && s.Pending > 0 && e.Role == nil && s.Role.State != cluster.Leader {
		p.w.fail("stall", "n%d does not lead and its disk hangs, but it keeps %d writes waiting", p.number, s.Pending)
	}
	if ticked && len(events) == 1 && e.Members == nil && b.ticks-c.busyAt >= int64(p.w.plan.Node.ElectionTicks) &&
		slices.ContainsFunc(s.Peers, func(q cluster.PeerStatus) bool { return q.State == "snapshot" && q.RecentActive }) {
		p.w.fail("stall", "n%d sends a snapshot, and has not tested for an election timeout if its disk hangs", p.number)
	}
}

// checkLaggard verifies that a leader keeps the entries that a follower needs after a snapshot, up
// to the bounds for that case. It reports whether the leader may take the follower for caught up.
func (p *process) checkLaggard(s *cluster.Status, q cluster.PeerStatus, firstBefore uint64) bool {
	if q.State == "replicate" {
		if q.Next = q.Match + 1; q.Match >= s.Applied || s.Applied < s.Commit {
			return true
		}
	}
	if p.reportsHeap() { // the entries may not fit
		return false
	}
	if v, bytes := p.w.checks.view(p), 0; firstBefore <= q.Next && q.Next < s.FirstIndex && v.first < s.FirstIndex {
		kept := v.entries[s.FirstIndex-1-v.first:] // with the last one that was dropped
		for i := range kept {
			bytes += len(kept[i].entry.GetData())
		}
		if len(kept) <= pinnedTail*cmp.Or(p.w.plan.Node.TailEntries, p.knobs().TailEntries.Or(defaultTail)) &&
			bytes <= min(pinnedTail*p.knobs().TailBytes.Or(4<<20), int(cmp.Or(p.config(0).MemoryLimit/2, never))) {
			p.w.fail("economy", "n%d drops entry %d, which n%d needs after its snapshot", p.number, q.Next, q.ID)
		}
	}
	return false
}
