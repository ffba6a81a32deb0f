package cluster

import (
	"bytes"
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// snapshotState holds the state of snapshots: one that is being saved, one that was received, the followers that need one.
type snapshotState struct {
	saving        *snapshotSave
	since         snapshotTrigger
	retryAt       uint64 // clock.ticks before which no save is tried; 0 for none
	urgentRetryAt uint64 // the same for one that somebody waits for
	failures      int    // saves in a row
	replaceAt     uint64 // clock.ticks until which another file that can't be read is not replaced; 0 for none
	ticks         uint64
	laggards      []laggard
	// installers are the followers of this leader that install a snapshot, by what they last said.
	installers []uint64
	staged     *Staged // of the MsgSnap that is being stepped
	// install is the accepted snapshot whose machine is being built; zero for none. Until it is there nothing is applied and no read is answered.
	install SnapshotMark
}

// snapshotSave is a snapshot whose file is being written.
type snapshotSave struct {
	mark     SnapshotMark
	conf     *raftpb.ConfState
	machine  *kv.Machine // that is frozen: a received snapshot may have taken its place since
	logBytes uint64      // of the entries since the snapshot before
}

// snapshotTrigger counts what was applied since the last snapshot.
type snapshotTrigger struct {
	index, entries, bytes uint64
	unsaved               bool // the last one failed, so the next one is due
}

func newSnapshotTrigger(index uint64) snapshotTrigger { return snapshotTrigger{index: index} }

func (c *snapshotTrigger) add(e *raftpb.Entry) {
	c.entries++
	c.bytes += uint64(len(e.GetData())) + entryOverheadBytes
}

const (
	snapshotEntriesDefault = 1_000_000
	snapshotBytesDefault   = 256 << 20
	// snapshotLogRatio is how many bytes of snapshots the defaults write for one byte of log. A
	// smaller ratio would mean a longer log, which a restart reads into memory and applies.
	snapshotLogRatio = 2
	// appendOverheadBytes is about what the log writes for an append besides its entries.
	appendOverheadBytes = 64
)

// isDue says whether enough was applied for the next snapshot, which would have stateBytes.
func (c *snapshotTrigger) isDue(config *Config, stateBytes uint64) bool {
	logBytes := c.bytes + c.entries*appendOverheadBytes
	// A restart holds the state and the log in memory, so an almost full store has a shorter log.
	crowded := config.MemoryLimit > 0 && stateBytes+logBytes >= config.MemoryLimit/3*2
	worthwhile := logBytes*snapshotLogRatio >= stateBytes || crowded
	byEntries, byBytes := c.entries >= config.SnapshotEntries, c.bytes >= config.SnapshotBytes
	if config.SnapshotEntries == 0 {
		byEntries = worthwhile && c.entries >= snapshotEntriesDefault
	}
	if config.SnapshotBytes == 0 {
		byBytes = worthwhile && logBytes >= config.fitMemory(snapshotBytesDefault)
	}
	return byEntries || byBytes || c.unsaved
}

// onTick lets a failed save be tried again in time.
func (s *snapshotState) onTick(ticks uint64, _ int) { s.ticks = ticks }

// startSnapshot freezes the machine when enough was applied since the last snapshot, or a peer needs a newer one.
func (n *Node) startSnapshot() {
	s := &n.snapshots
	due, retry := s.since.isDue(&n.config, uint64(n.machine.SnapshotBytes())), s.retryAt
	if n.log.snapshotWanted {
		due, retry = true, s.urgentRetryAt
	}
	applied := n.machine.Applied()
	if !due || !n.canFreeze() || s.ticks < retry || applied <= n.log.snapshot.Index {
		return
	}
	mark := SnapshotMark{Index: applied, Term: n.applies.term}
	frozen := n.machine.Freeze(kv.Meta{Index: mark.Index, Term: mark.Term, Cluster: n.members.encode(n.conf)})
	if frozen == nil {
		n.config.Logger.Errorf("no snapshot at %d: the membership, with %d removed members, does not fit into one", applied, len(n.members.Removed))
		s.backOff(uint64(n.config.SnapshotRetryTicks), uint64(n.config.SnapshotRetryTicks))
		return
	}
	n.log.snapshotWanted = false
	s.saving = &snapshotSave{mark: mark, conf: n.conf, machine: n.machine, logBytes: s.since.bytes}
	n.effects.Snapshot = frozen
	s.since = newSnapshotTrigger(applied)
}

// onSnapshotSaved ends a save.
func (n *Node) onSnapshotSaved(index uint64, failed bool) {
	s := n.snapshots.saving
	if s == nil || (!failed && index != s.mark.Index) {
		panic(fmt.Sprintf("cluster: snapshot %d saved without a request", index))
	}
	n.snapshots.saving = nil
	if s.machine == n.machine && !n.isInstalling() {
		s.machine.Thaw()
	} else if failed {
		return // it was given up for a received one
	}
	if failed {
		n.snapshots.backOff(n.snapshotBackoffTicks(), uint64(urgentRetryElections*n.config.ElectionTicks))
		n.snapshots.failures++
		n.snapshots.since.unsaved = true
		return
	}
	n.snapshots.failures = 0
	if s.mark.Index > n.log.snapshot.Index {
		n.log.snapshot, n.log.snapshotConfState = s.mark, s.conf
		n.effects.Compact = s.mark.Index
	}
	n.log.snapshotWanted = false // raft asked again while this one was being saved; if it does not do, raft will ask once more
}

// urgentRetryElections is for how many elections at most a snapshot that somebody waits for is not tried again. A follower that needs one can't go on, and what
// has kept the node from saving may be over.
const urgentRetryElections = 4

// backOff puts off the next save, and one that somebody waits for by no more than neededMax.
func (s *snapshotState) backOff(ticks, neededMax uint64) {
	s.retryAt, s.urgentRetryAt = s.ticks+ticks, s.ticks+min(ticks, neededMax)
}

// snapshotBackoffTicks is the time from a failed save to the next attempt, in ticks. It starts short, since this node may soon lead followers that need a
// snapshot, and doubles with each failure.
func (n *Node) snapshotBackoffTicks() uint64 {
	const doublingsMax = 16
	return uint64(min(n.config.ElectionTicks<<min(n.snapshots.failures, doublingsMax), n.config.SnapshotRetryTicks))
}

// onSnapshotWanted starts a snapshot, unless there is one of that index. roomy says that the last save failed for lack of disk space and that there
// is space now: then it does not wait for the next attempt.
func (n *Node) onSnapshotWanted(index uint64, roomy bool) {
	if index <= n.log.snapshot.Index {
		return
	}
	n.log.snapshotWanted = true
	if roomy {
		n.snapshots.retryAt, n.snapshots.urgentRetryAt = 0, 0
	}
}

// onSnapshotUnreadable replaces the newest snapshot if its file can't be read. Otherwise an idle cluster, which takes no new snapshot, would try to send
// it again and again. If the disk can't read any file, this happens once every SnapshotRetryTicks.
func (n *Node) onSnapshotUnreadable(index uint64) {
	s := &n.snapshots
	if index == 0 || index != n.log.snapshot.Index {
		return // there is a newer one
	}
	n.log.snapshot, n.log.snapshotWanted = SnapshotMark{}, true
	s.retryAt = max(s.retryAt, s.replaceAt)
	s.urgentRetryAt = s.retryAt
	s.replaceAt = max(s.retryAt, n.clock.ticks) + uint64(n.config.SnapshotRetryTicks)
}

// stageSnapshot keeps a received snapshot until raft has checked its message.
func (n *Node) stageSnapshot(m *raftpb.Message, staged *Staged) bool {
	meta := m.GetSnapshot().GetMetadata()
	if staged == nil || staged.Meta.Index != meta.GetIndex() || staged.Meta.Term != meta.GetTerm() ||
		staged.Machine != nil && staged.Machine.Applied() != staged.Meta.Index {
		return false
	}
	// Raft takes the configuration from the message, the node from the snapshot.
	members, conf, err := DecodeMembership(staged.Meta.Cluster)
	if err != nil || !members.matches(conf) || !bytes.Equal(appendConfState(nil, conf), appendConfState(nil, meta.GetConfState())) {
		return false
	}
	n.drainReady() // what an earlier MsgSnap of this Step left is taken before this one is stepped
	n.snapshots.staged = staged
	return true
}

// takeStaged is called when raft accepted the snapshot.
func (n *Node) takeStaged(snapshot *raftpb.Snapshot) *Staged {
	s := n.snapshots.staged
	if s == nil || s.Meta.Index != snapshot.GetMetadata().GetIndex() {
		panic(fmt.Sprintf("cluster: raft restores snapshot %d, which is not staged", snapshot.GetMetadata().GetIndex()))
	}
	n.snapshots.staged = nil
	return s
}

// dropStaged forgets a snapshot that raft had no use for.
func (n *Node) dropStaged() { n.snapshots.staged = nil }

// dropApplies forgets committed entries that the snapshot covers; raft still hears of each message.
func (n *Node) dropApplies() {
	for len(n.applies.messages) > 0 {
		n.popApply()
	}
	n.applies.blocked, n.applies.paused = false, false
}

// onSnapshotSent ends a transfer to a peer.
func (n *Node) onSnapshotSent(peer uint64, failed bool) {
	status := raft.SnapshotFinish
	if failed {
		status = raft.SnapshotFailure
	}
	n.raw.ReportSnapshot(peer, status)
}
