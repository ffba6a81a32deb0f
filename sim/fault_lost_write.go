package sim

import (
	"errors"
	"path"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

// lostWrite is the last entry that a process had synced, and that a fault has destroyed.
type lostWrite struct {
	index uint64
	id    entryID
}

// corruptLastFrame corrupts the last log frame that a stopped process synced, and reports whether
// it did. No later frame proves that this frame was durable, so recovery may take the damage for a
// torn write, and drop the frame.
func (f *faultInjector) corruptLastFrame(p *process) bool {
	r := f.pickLastFrameByte(p)
	if r == nil {
		return false
	}
	if r.part == plan.PartLog { // a later frame proves that this one was synced
		p.corrupt(r, 1+f.random().Below(255))
		return true
	}
	r.flipBits(p.disk.mem, 1+f.random().Below(255))
	r.excused = !p.sealed && p.isInLastSecond(r)
	p.recordLoss(r)
	p.w.probe(probeCorruptLastFrame)
	return true
}

// pickLastFrameByte picks a byte of the log's last frame to corrupt. If that frame is a seal, which
// only proves that the frame before it was synced, it usually picks a byte of that earlier frame.
func (f *faultInjector) pickLastFrameByte(p *process) *corruption {
	c := readLogLayout(p.disk.mem)
	if len(c) == 0 {
		return nil
	}
	s := &c[len(c)-1]
	frames := s.frames[1:] // the first frame is the checkpoint
	if len(frames) == 0 {
		return nil
	}
	last := len(frames) - 1
	from, end := frames[last], s.end
	if p.sealed && last > 0 && f.random().Below(4) > 0 {
		from, end = frames[last-1], frames[last]
	}
	r := s.corruptionAt(plan.PartEnd, f.random().Between(from, end-1))
	if r.off < s.provenEnd {
		r.part = plan.PartLog
	}
	return r
}

// lastLostEntry returns the last entry that is in before but not in d, or nil.
func (d *durableLog) lastLostEntry(before *durableLog) *lostWrite {
	for i := len(before.entries) - 1; i >= 0; i-- {
		if index := before.first + uint64(i); !d.contains(index, before.entries[i]) {
			return &lostWrite{index, before.entries[i]}
		}
	}
	return nil
}

// isInLastSecond reports whether damage has hit only log frames that were written after the process
// last recorded the end of its log. Recovery can't notice their loss.
func (p *process) isInLastSecond(r *corruption) bool {
	name := path.Base(r.name)
	return name == p.durable.segment && (name > p.recordedEnd.segment || r.off >= p.recordedEnd.off)
}

// recordLoss records damage whose effect only the next start shows. Until then p.durable remains
// the log from before the damage.
func (p *process) recordLoss(r *corruption) {
	before := p.durable
	before.entries = slices.Clone(before.entries)
	r.before = &before
	p.corruption, p.dataLost, p.recordedEnd = r, true, logOffset{}
	if path.Dir(r.name) != logDir {
		p.saved, p.alarms = promises{}, nil
	}
}

// toleratesLostWrite reports whether Raft stays safe if p takes part, although it has lost synced
// writes. That requires that p has lost no term, vote, record of a snapshot or change of members,
// that all lost entries are committed, and that the nodes that lack them are not a quorum. before
// is p's log without the loss.
func (w *World) toleratesLostWrite(p *process, before *durableLog) bool {
	now := &p.durable
	if now.term != before.term || now.vote != before.vote || now.snapshotIndex != before.snapshotIndex {
		return false
	}
	for i := now.commit + 1; i <= min(before.commit, w.checks.commitIndex()); i++ {
		if e := w.checks.committed[i].entry; e.GetType() != raftpb.EntryNormal {
			return false
		}
	}
	for i, id := range before.entries {
		index := before.first + uint64(i)
		if !now.contains(index, id) && (index > w.checks.commitIndex() || w.checks.committed[index].id != id) {
			return false
		}
	}
	return w.canLose(nil)
}

// clearLostWrite resets p.lostWrite once the lost entry is on the process's disk again.
func (p *process) clearLostWrite() {
	if p.lostWrite != nil && p.durable.contains(p.lostWrite.index, p.lostWrite.id) {
		p.lostWrite = nil
	}
}

// stopForLostWrite reports whether the injected loss of synced writes explains a node's fatal error
// or failed start. If so, the process exits and stays down until an operator replaces it.
func (p *process) stopForLostWrite(err error) bool {
	var lost *cluster.LostEntriesError  // reported by a running node
	var damage *storage.CorruptionError // reported at each later start
	if p.beforeLoss == nil || !errors.As(err, &lost) && !errors.As(err, &damage) {
		return false
	}
	p.w.probe(probeStopForLostWrite)
	p.dataLost, p.outdated = true, true
	// A start also reads a stop whose sync has failed. A power loss may still undo that one.
	if !storage.IsLostEntries(err) || p.isStopDurable() {
		p.stopped = true
	}
	p.exitOrApply(err, false)
	return true
}

// isStopDurable reports whether the durable log has a commit index beyond its end, which is how a
// node records that it has lost entries.
func (p *process) isStopDurable() bool {
	p.readDurable()
	return p.durable.commit >= p.durable.first+uint64(len(p.durable.entries))
}
