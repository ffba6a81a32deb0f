package cluster

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// A disk may hang, so that an append neither completes nor fails. Raft does not notice, because
// heartbeats need no disk. But a leader proposes nothing while its appends are pending, so it would
// acknowledge no write. If the other voters form a quorum without it, such a leader transfers
// leadership, and does not campaign until its disk responds. Unlike a slow leader, it needs no
// reports and observes no pause, because any other leader is better.

const (
	// hangElections is the number of election timeouts after which a pending append counts as hung.
	hangElections = 3
	// hangTransfersMax bounds the leader transfers that a leader with a hung disk attempts. Each
	// takes up to an election timeout, and a voter that does not take over may have a hung disk
	// too. After the last attempt the leader steps down, and the others hold an election.
	hangTransfersMax = 2
	// segmentSyncsMax is how many times as long as the previous append one may take that begins a
	// new segment of the log, which needs three syncs.
	segmentSyncsMax = 4
)

// appendTicks returns for how many ticks the oldest append has been in progress, or 0 if there is
// none.
func (n *Node) appendTicks() uint64 {
	if len(n.appends.pending) == 0 {
		return 0
	}
	return n.clock.ticks - n.appends.since
}

// isDiskHung reports whether an append has been in progress for hangElections election timeouts.
func (n *Node) isDiskHung() bool {
	return n.appendTicks() >= hangElections*uint64(n.config.ElectionTicks)
}

// mayBeginSegment reports whether an append that counts as hung may only be beginning a new segment
// on a slow disk. The leader then waits up to twice as long. It would otherwise resign at every
// segment, and on such disks an election takes long enough for locks to expire.
func (n *Node) mayBeginSegment() bool {
	hangTicks, last := hangElections*uint64(n.config.ElectionTicks), n.appends.lastTicks
	return last < hangTicks && n.appendTicks() < min(segmentSyncsMax*last, 2*hangTicks)
}

// DiskHangs returns Status.DiskHangs, without the cost of a Status.
func (n *Node) DiskHangs() bool { return n.isDiskHung() }

// probeDisk tests the disk by rewriting the unchanged hard state, unless a write is in progress or
// the node has no hard state yet.
func (n *Node) probeDisk() {
	if len(n.appends.pending) == 0 && n.appends.written.Term != 0 {
		n.startAppend(pendingAppend{hardState: n.appends.written})
	}
}

// probeDiskDuringSnapshot tests the disk if this node is a leader that is sending a snapshot, or
// writing one that a follower needs, and has written nothing to its log for an election timeout. If
// the disk hangs, followers would wait for the snapshot indefinitely. And if every commit needs
// those followers, no other write would reveal the hang.
func (n *Node) probeDiskDuringSnapshot() {
	if !n.isLeader() || n.clock.ticks-n.appends.since < uint64(n.config.ElectionTicks) {
		return
	}
	sends := false
	usesDisk := n.snapshots.saving != nil || n.logReader.pending
	n.raw.WithProgress(func(_ uint64, _ raft.ProgressType, pr tracker.Progress) {
		waits := pr.State == tracker.StateSnapshot || (pr.Next <= n.log.offset && usesDisk)
		sends = sends || waits && pr.RecentActive
	})
	if sends {
		n.probeDisk()
	}
}

// resignIfDiskHangs gives up leadership if this node's disk hangs and the other voters can commit
// without it. If they cannot, the node stays leader as long as it can serve reads. Once it is not
// the leader, it reports its pending proposals as Unknown at once: the next leader may commit them,
// but this node may stop receiving entries.
func (n *Node) resignIfDiskHangs() {
	if !n.isDiskHung() {
		n.triedTransferees = n.triedTransferees[:0]
		return
	}
	if n.role.State != Leader {
		n.settleAllUnknown(ReasonExpired)
	}
	if !n.isLeader() || n.transfer.active || n.mayBeginSegment() {
		return
	}
	quorate := isQuorum(n.conf.GetVoters(), n.hasWorkingDisk)
	to := bestTransferee(n.candidates(func(c candidate) bool {
		// A voter that still lacks entries may have a hung disk too.
		return c.match >= n.lastAppended() && !slices.Contains(n.triedTransferees, c.id)
	})).id
	switch {
	case !quorate && n.mustWithholdEntries(n.term):
		// This leader withholds its new entries until they are durable (see mustBeDurableFirst), so
		// no voter can prove that its disk works by acknowledging them. Reads wait for those
		// entries too, so nothing is gained by staying leader.
		n.stepDown()
	case !quorate && n.hasUnappliedChange():
		// The others may be a quorum of the new members, which this leader applies only once its
		// disk responds. Reads wait for that too.
		n.stepDown()
	case !quorate:
	case n.transfer.waiting: // a hand-over would replace it, and its request would get no reply
	case to != 0 && len(n.triedTransferees) < hangTransfersMax:
		n.triedTransferees = append(n.triedTransferees, to)
		hung := SlowNode{ID: n.config.ID, Cause: SlowDisk, Nanos: int64(n.appendTicks()) * n.config.TickNanos}
		n.handOver(HandOver{To: to, Slow: hung})
	default:
		// No transfer has worked, or no voter is known to have the entire log. The others are a
		// quorum, so one of them has all committed entries, and can win an election.
		n.stepDown()
	}
}

// hasUnappliedChange reports whether a committed membership change is not applied yet.
func (n *Node) hasUnappliedChange() bool {
	applied := n.machine.Applied()
	return slices.ContainsFunc(n.log.entries, func(e *raftpb.Entry) bool {
		return e.GetType() == raftpb.EntryConfChangeV2 && applied < e.GetIndex() && e.GetIndex() <= n.commit
	})
}

// hasWorkingDisk reports whether a voter other than this leader responds, and its disk works.
//
// The disk works if the voter has acknowledged this node's entire log, which was sent to all voters
// when the hung append began. A voter that needs a snapshot cannot acknowledge it, and is presumed
// healthy, because this node cannot write a snapshot for it.
func (n *Node) hasWorkingDisk(voter uint64) bool {
	pr, _ := n.progressOf(voter)
	first := n.log.offset + 1 // older entries would have to come from the hung disk
	behindLog := pr.State == tracker.StateSnapshot || pr.Next < first
	return voter != n.config.ID && pr.RecentActive && (pr.Match >= n.lastAppended() || behindLog)
}

// stepDown turns a leader into a follower without a leader, in the same term. Raft has no call for
// that, but it steps down when no quorum has responded since its last quorum check. So stepDown
// runs two checks in a row: the first one clears raft's record of responses.
func (n *Node) stepDown() {
	for range 2 {
		n.stepRaft(&raftpb.Message{Type: raftpb.MsgCheckQuorum.Enum(), From: new(uint64(raft.LocalAppendThread))})
	}
}

// addUniqueResponses adds only those responses that the append does not hold yet. A leader probes a
// follower with a hung disk after every heartbeat, so duplicates would pile up for as long as the
// hang lasts.
func (p *pendingAppend) addUniqueResponses(responses []*raftpb.Message) {
	for _, m := range responses {
		if !slices.ContainsFunc(p.responses, func(earlier *raftpb.Message) bool { return proto.Equal(m, earlier) }) {
			p.responses = append(p.responses, m)
		}
	}
}
