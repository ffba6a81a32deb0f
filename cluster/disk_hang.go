package cluster

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// A disk may hang: an append is neither done nor failed. Raft does not notice, since heartbeats need no disk. But a leader applies only what is
// stable on its own disk, so it answers no write. The other voters do without it, if they are enough: it hands leadership over, and does
// not campaign until its disk has answered.

const (
	// hangElections is how many election timeouts an append may take before the disk counts as one that hangs. A disk that is slow but answers
	// sooner changes nothing.
	hangElections = 3
	// hangOffersMax bounds the voters to which a leader whose disk hangs offers leadership. Each offer takes up to an election timeout, and a voter that
	// does not accept may have a disk that hangs too. After the last offer the leader steps down, and the others elect.
	hangOffersMax = 2
)

// appendTicks is for how long the append in progress has been, in ticks; 0 if there is none.
func (n *Node) appendTicks() uint64 {
	if len(n.appends.pending) == 0 {
		return 0
	}
	return n.clock.ticks - n.appends.since
}

// isDiskHung reports whether the disk has owed an answer for too long.
func (n *Node) isDiskHung() bool {
	return n.appendTicks() >= hangElections*uint64(n.config.ElectionTicks)
}

// probeDisk writes what the disk has already, if this node leads, has had nothing to write for a while, and sends a snapshot. Followers would wait for that
// without end if the disk hangs, and if they are needed for each commit, no other write would ever show it.
func (n *Node) probeDisk() {
	if !n.isLeader() || len(n.appends.pending) > 0 || n.clock.ticks-n.appends.since < uint64(n.config.ElectionTicks) {
		return
	}
	sends := false
	n.raw.WithProgress(func(_ uint64, _ raft.ProgressType, pr tracker.Progress) {
		sends = sends || pr.State == tracker.StateSnapshot && pr.RecentActive
	})
	if sends {
		n.startAppend(pendingAppend{hardState: n.appends.written})
	}
}

// resignIfDiskHangs ends this node's leadership if its disk hangs and the other voters can write without it. Otherwise it keeps leading, since
// reads still work. When it steps down, the next leader decides about pending proposals. This node can't apply them, so their callers get an unknown outcome at once.
func (n *Node) resignIfDiskHangs() {
	if !n.isDiskHung() {
		n.offered = n.offered[:0]
		return
	}
	if n.role.State != Leader {
		n.settleAllUnknown(ReasonExpired)
	}
	if !n.isLeader() || n.transfer.active {
		return
	}
	to, quorate := n.pickHealthyVoter()
	switch {
	case !quorate && n.mustWithholdEntries(n.term):
		n.stepDown() // no voter can show a working disk, and reads wait for those entries, too
	case !quorate:
	case to != 0 && len(n.offered) < hangOffersMax:
		n.offered = append(n.offered, to)
		n.beginTransfer(leaderTransfer{cause: transferDiskHangs, to: to})
	case len(n.offered) > 0:
		n.stepDown()
	}
}

// pickHealthyVoter returns the first voter that could lead now and was not offered leadership before (0: none), and whether the voters
// with working disks are a quorum without this node. A disk works if its voter has acknowledged this whole log, which was sent to all voters when this
// node's own append began. A voter that needs a snapshot can't acknowledge it, and counts as one with a working disk: this node can't write a snapshot for it.
func (n *Node) pickHealthyVoter() (to uint64, quorate bool) {
	last, voters, healthy := n.lastIndex(), 0, 0
	first, _ := n.log.FirstIndex()
	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) { // in the order of ids
		if kind == raft.ProgressTypeLearner {
			return
		}
		voters++
		current, behindLog := pr.Match >= last, pr.State == tracker.StateSnapshot || pr.Next < first
		if id == n.config.ID || !pr.RecentActive || !current && !behindLog {
			return
		}
		healthy++
		if to == 0 && current && !n.isPeerInstalling(id) && !slices.Contains(n.offered, id) {
			to = id
		}
	})
	return to, 2*healthy > voters
}

// lastIndex is that of a leader's last entry, durable or not.
func (n *Node) lastIndex() uint64 {
	for i := len(n.appends.pending) - 1; i >= 0; i-- {
		if e := n.appends.pending[i].entries; len(e) > 0 {
			return e[len(e)-1].GetIndex()
		}
	}
	return n.log.last()
}

// stepDown makes a leader a follower without a leader, in the same term. Raft has no call for that, but steps down when no quorum has answered since
// its last check. Of two checks in a row, the first one clears the answers.
func (n *Node) stepDown() {
	for range 2 {
		n.stepRaft(&raftpb.Message{Type: raftpb.MsgCheckQuorum.Enum(), From: new(uint64(raft.LocalAppendThread))})
	}
}

// addUniqueResponses adds the responses that say something new. A leader asks a node whose disk hangs again with every heartbeat: the answers would pile up
// for as long as that lasts.
func (p *pendingAppend) addUniqueResponses(responses []*raftpb.Message) {
	for _, m := range responses {
		if !slices.ContainsFunc(p.responses, func(earlier *raftpb.Message) bool { return proto.Equal(m, earlier) }) {
			p.responses = append(p.responses, m)
		}
	}
}
