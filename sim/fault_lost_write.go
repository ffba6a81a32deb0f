package sim

import (
	"errors"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// lostWrite is the last entry that a process acknowledged and then lost, because the last synced
// frame of its log was corrupted.
type lostWrite struct {
	index uint64
	id    entryID
}

// corruptLastFrame corrupts the last log frame that a stopped process synced, and reports whether
// it did. No later frame proves that this frame was durable, so recovery cannot distinguish the
// damage from a torn write, and drops the frame. The exception is a sealed log, which ends with an
// extra frame as that proof: there a start without the corrupted frame fails the run. For an
// unsealed log the fault is skipped if losing the frame could make a correct cluster vote twice in
// a term or commit two entries at one index.
func (f *faultInjector) corruptLastFrame(fault *plan.Fault, p *process) bool {
	r := f.pickLastFrameByte(p)
	if r == nil {
		return false
	}
	if r.part == plan.PartLog { // a later frame proves that this one was synced
		p.corrupt(r, 1+f.random().Below(255))
		return true
	}
	before := p.durable
	before.entries = slices.Clone(before.entries)
	mask := 1 + f.random().Below(255)
	r.flipBits(p.disk.mem, mask)
	p.durable.reset()
	p.readDurable()
	p.lostWrite = p.durable.lastLostEntry(&before)
	if !p.sealed && !fault.Beyond && !f.w.toleratesLostWrite(p, &before) {
		p.lostWrite = nil
		r.flipBits(p.disk.mem, mask)
		p.durable.reset()
		p.readDurable()
		return false
	}
	p.corruption = r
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

// toleratesLostWrite reports whether a correct cluster stays safe although p has lost acknowledged
// writes. That requires that p has lost no term, vote or record of a snapshot, that all lost
// entries are committed, and that the nodes that lack them are not a quorum. before is p's log
// without the loss.
func (w *World) toleratesLostWrite(p *process, before *durableLog) bool {
	now := &p.durable
	if now.term != before.term || now.vote != before.vote || now.snapshotIndex != before.snapshotIndex {
		return false
	}
	if p.lostWrite == nil {
		return true
	}
	for i, id := range before.entries {
		index := before.first + uint64(i)
		if !now.contains(index, id) && (index >= uint64(len(w.checks.committed)) ||
			w.checks.committed[index].id != id) {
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

// stopForLostWrite reports whether the injected loss of an acknowledged entry explains a node's
// fatal error or failed start. If so, the process exits and stays down until an operator replaces
// it.
func (p *process) stopForLostWrite(err error) bool {
	var lost *cluster.LostEntriesError  // reported by a running node
	var damage *storage.CorruptionError // reported at each later start
	if p.lostWrite == nil || !errors.As(err, &lost) && !errors.As(err, &damage) {
		return false
	}
	p.w.probe(probeStopForLostWrite)
	p.dataLost = true
	p.exitOrApply(err, false)
	return true
}
