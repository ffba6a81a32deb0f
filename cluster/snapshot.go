package cluster

import (
	"bytes"
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// snapshotState tracks the snapshot that is being saved, the one that is being received or
// installed, and the followers that need one.
type snapshotState struct {
	saving *snapshotSave
	// since counts the entries that were applied since the last snapshot.
	since   snapshotTrigger
	retryAt uint64 // tick before which no save is attempted, or 0
	// urgentRetryAt is the tick before which no save is attempted of a snapshot that a follower or
	// the driver waits for. For such a snapshot it applies instead of retryAt.
	urgentRetryAt uint64
	failures      int // consecutive failed saves
	// replaceAt is the earliest tick at which another unreadable snapshot file may be replaced by a
	// new snapshot, or 0.
	replaceAt         uint64
	compacted         uint64 // the last Effects.Compact
	compactedForSpace uint64 // the last one that dropped entries which a laggard needed
	lastSeen          uint64 // the newest snapshot's index when compactLog last ran
	// catchingUp is set from the install of a received snapshot until this node is ready.
	catchingUp bool

	laggards []laggard
	staged   *Staged // the snapshot of the MsgSnap that raft is processing
	// install identifies the received snapshot from which the driver is building a state machine,
	// or is zero. Until that machine arrives, no entry is applied and no read is answered.
	install SnapshotMark
}

// snapshotSave is a snapshot whose file is being written, or is about to be.
type snapshotSave struct {
	mark SnapshotMark
	conf *raftpb.ConfState
	// machine is the state machine that was frozen for this snapshot. The node may since have
	// switched to another one, built from a received snapshot.
	machine *kv.Machine
	// logBytes is the size of the log entries between the previous snapshot and this one.
	logBytes uint64
	// waiting is the frozen state until the driver gets it; see saveSnapshotIfDurable.
	waiting *kv.Snapshot
}

// snapshotTrigger counts the entries that were applied since the last snapshot, to decide when the
// next one is due.
type snapshotTrigger struct {
	entries, bytes uint64
	saveFailed     bool // the last save failed, so another is due
}

func (t *snapshotTrigger) add(e *raftpb.Entry) {
	t.entries++
	t.bytes += uint64(len(e.GetData())) + entryOverheadBytes
}

const (
	snapshotEntriesDefault = 1_000_000
	snapshotBytesDefault   = 256 << 20
	// snapshotLogRatio delays a snapshot, under the default settings, until the log since the last
	// one has at least 1/snapshotLogRatio of the new snapshot's size. A smaller ratio would mean a
	// longer log, which a restart reads into memory and applies.
	snapshotLogRatio = 2
	// All nodes apply the same log, so with equal thresholds all would write their snapshots at the
	// same time, and every quorum would be slow. Under the default settings a node therefore counts
	// its log as zero, one or two eighths larger than it is, depending on its number.
	snapshotStaggerGroups = 3
	snapshotStaggerPart   = 8
	// appendOverheadBytes is about what the log writes for an append besides its entries.
	appendOverheadBytes = 64
)

// isSnapshotDue reports whether enough log entries were applied to take another snapshot, or the
// last save failed. stateBytes is the size that the new snapshot would have.
func (t *snapshotTrigger) isSnapshotDue(config *Config, stateBytes uint64) bool {
	logBytes := t.bytes + t.entries*appendOverheadBytes
	// A restart holds both the state and the log in memory. So once the two take two thirds of the
	// memory limit, don't wait for the log to grow in proportion to the state.
	crowded := config.MemoryLimit > 0 && stateBytes+logBytes >= config.MemoryLimit/3*2
	logBytes += logBytes / snapshotStaggerPart * (NodeNumber(config.ID) % snapshotStaggerGroups)
	worthwhile := logBytes*snapshotLogRatio >= stateBytes || crowded
	byEntries, byBytes := t.entries >= config.SnapshotEntries, t.bytes >= config.SnapshotBytes
	k := config.Machine.Knobs.Value()
	if config.SnapshotEntries == 0 {
		byEntries = worthwhile && t.entries >= uint64(k.SnapshotEntries.Or(snapshotEntriesDefault))
	}
	if config.SnapshotBytes == 0 {
		byBytes = worthwhile && logBytes >= config.fitMemory(uint64(k.SnapshotBytes.Or(snapshotBytesDefault)))
	}
	return byEntries || byBytes || t.saveFailed
}

// maybeStartSnapshot freezes the machine for a snapshot if enough was applied since the last one,
// or if a follower or the driver needs a newer one.
func (n *Node) maybeStartSnapshot() {
	s := &n.snapshots
	due, retry := s.since.isSnapshotDue(&n.config, uint64(n.machine.SnapshotBytes())), s.retryAt
	if n.log.snapshotWanted {
		due, retry = true, s.urgentRetryAt
	}
	applied := n.machine.Applied()
	if !due || !n.canFreeze() || n.clock.ticks < retry || applied <= n.log.snapshot.Index {
		return
	}
	mark := SnapshotMark{Index: applied, Term: n.applies.term}
	frozen := n.machine.Freeze(kv.Meta{Index: mark.Index, Term: mark.Term, Cluster: n.members.encode(n.conf)})
	if frozen == nil {
		n.config.Logger.Errorf("no snapshot at %d: the membership, with %d removed members, does not fit into one",
			applied, len(n.members.Removed))
		n.backOffSnapshots(uint64(n.config.SnapshotRetryTicks), uint64(n.config.SnapshotRetryTicks))
		return
	}
	n.log.snapshotWanted = false
	s.saving = &snapshotSave{mark: mark, conf: n.conf, machine: n.machine, logBytes: s.since.bytes}
	s.saving.waiting = frozen
	s.since = snapshotTrigger{}
	n.backups.frozenLast = false
}

// saveSnapshotIfDurable passes a frozen state to the driver once this node's log is durable up to
// its index. Recovery uses only a snapshot from which the log continues, so one that is ahead of
// the log could not replace the entries before it.
func (n *Node) saveSnapshotIfDurable() {
	if s := n.snapshots.saving; s != nil && s.waiting != nil && s.mark.Index <= n.log.lastDurable {
		n.effects.Snapshot, s.waiting = s.waiting, nil
	}
}

// onSnapshotSaved handles the driver's report that writing the snapshot at index has ended. If
// failed is set, it schedules a retry, unless the save was aborted for a received snapshot.
// Otherwise the log may now be compacted up to that index; see compactLog.
func (n *Node) onSnapshotSaved(index uint64, failed bool) {
	s := n.snapshots.saving
	if s == nil || (!failed && index != s.mark.Index) {
		panic(fmt.Sprintf("cluster: snapshot %d saved without a request", index))
	}
	n.snapshots.saving = nil
	if s.machine == n.machine && !n.isInstalling() {
		s.machine.Thaw()
	} else if failed {
		return // the save was aborted for a received snapshot
	}
	if failed {
		n.backOffSnapshots(n.snapshotBackoffTicks(), uint64(urgentRetryElections*n.config.ElectionTicks))
		n.snapshots.failures++
		n.snapshots.since.saveFailed = true
		return
	}
	n.snapshots.failures = 0
	if s.mark.Index > n.log.snapshot.Index {
		n.log.snapshot, n.log.snapshotConfState = s.mark, s.conf
	}
	// Raft may have asked for a snapshot again during the save. If this one is not recent enough,
	// raft will ask once more.
	n.log.snapshotWanted = false
}

// urgentRetryElections bounds the backoff, in election timeouts, for a snapshot that a follower or
// the driver waits for. The follower is stuck until then, and the cause of the failure may have
// passed.
const urgentRetryElections = 4

// backOffSnapshots delays the next attempt to save a snapshot by the given number of ticks. A
// snapshot that a follower or the driver waits for is delayed by at most urgentMax ticks.
func (n *Node) backOffSnapshots(ticks, urgentMax uint64) {
	s, now := &n.snapshots, n.clock.ticks
	s.retryAt, s.urgentRetryAt = now+ticks, now+min(ticks, urgentMax)
}

// snapshotBackoffTicks returns how long to wait before retrying a snapshot that could not be saved.
// The wait starts at one election timeout, because this node may soon lead followers that need a
// snapshot, and doubles with each failure up to Config.SnapshotRetryTicks.
func (n *Node) snapshotBackoffTicks() uint64 {
	const doublingsMax = 16
	return uint64(min(n.config.ElectionTicks<<min(n.snapshots.failures, doublingsMax), n.config.SnapshotRetryTicks))
}

// onSnapshotWanted requests a snapshot, unless one at or after index exists. spaceFreed means that
// the last save ran out of disk space and that there is enough now, so the backoff is skipped.
func (n *Node) onSnapshotWanted(index uint64, spaceFreed bool) {
	if index <= n.log.snapshot.Index {
		return
	}
	n.log.snapshotWanted = true
	if spaceFreed {
		n.snapshots.retryAt, n.snapshots.urgentRetryAt = 0, 0
	}
}

// onSnapshotUnreadable handles the report that the snapshot file at index cannot be read. If that
// is the newest snapshot, it requests a new one. Otherwise an idle cluster, which takes no
// snapshots by itself, would keep trying to send the unreadable file. If the disk cannot read any
// file, this repeats, but with a pause between the starts of two replacements.
func (n *Node) onSnapshotUnreadable(index uint64) {
	s := &n.snapshots
	if index == 0 || index != n.log.snapshot.Index {
		return // there is a newer snapshot
	}
	n.log.snapshot, n.log.snapshotWanted = SnapshotMark{}, true
	s.retryAt = max(s.retryAt, s.replaceAt)
	s.urgentRetryAt = max(s.urgentRetryAt, s.replaceAt)
	pause := min(urgentRetryElections*n.config.ElectionTicks, n.config.SnapshotRetryTicks)
	s.replaceAt = max(s.urgentRetryAt, n.clock.ticks) + uint64(pause)
}

// stageSnapshot checks that a received snapshot matches its MsgSnap, and holds it until raft has
// processed the message. It reports whether the message may be passed to raft.
func (n *Node) stageSnapshot(m *raftpb.Message, staged *Staged) bool {
	meta := m.GetSnapshot().GetMetadata()
	if staged == nil || staged.Meta.Index != meta.GetIndex() || staged.Meta.Term != meta.GetTerm() ||
		staged.Machine != nil && staged.Machine.Applied() != staged.Meta.Index {
		return false
	}
	// Raft takes the membership from the message and the node takes it from the snapshot, so the
	// two must agree.
	members, conf, err := DecodeMembership(staged.Meta.Cluster)
	if err != nil || !members.matches(conf) ||
		!bytes.Equal(appendConfState(nil, conf), appendConfState(nil, meta.GetConfState())) {
		return false
	}
	n.drainReady() // first handle any earlier MsgSnap of this Step
	n.snapshots.staged = staged
	return true
}

// takeStaged returns the received snapshot that stageSnapshot was holding, after raft has accepted
// it.
func (n *Node) takeStaged(snapshot *raftpb.Snapshot) *Staged {
	s := n.snapshots.staged
	if s == nil || s.Meta.Index != snapshot.GetMetadata().GetIndex() {
		panic(fmt.Sprintf("cluster: raft restores snapshot %d, which is not staged", snapshot.GetMetadata().GetIndex()))
	}
	n.snapshots.staged = nil
	return s
}

// dropStaged discards the received snapshot that stageSnapshot was holding, if raft did not accept
// it.
func (n *Node) dropStaged() { n.snapshots.staged = nil }

// dropApplies discards the committed entries that a received snapshot covers. It still reports them
// to raft as applied.
func (n *Node) dropApplies() {
	for len(n.applies.messages) > 0 {
		n.popApply()
	}
	n.applies.blocked, n.applies.paused = false, false
}

// onSnapshotSent reports to raft that sending a snapshot to a peer has ended.
func (n *Node) onSnapshotSent(peer uint64, failed bool) {
	status := raft.SnapshotFinish
	if failed {
		status = raft.SnapshotFailure
		n.uncountSnapshot(peer)
	}
	n.raw.ReportSnapshot(peer, status)
}
