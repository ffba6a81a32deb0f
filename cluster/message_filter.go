package cluster

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// The filters in this file drop or shorten a message because of its content, so they would treat
// each repetition of it alike. That is safe only because of what etcd's library sends next, and so
// they leave the messages of other engines alone. See engine.Raft for what all engines tolerate.

// usesEtcdRaft reports whether the node's engine is etcd's library.
func (n *Node) usesEtcdRaft() bool {
	_, etcd := n.raw.(*raft.RawNode)
	return etcd
}

// probeBytesMax is the largest append that is sent to a follower whose log is not known to match.
const probeBytesMax = 64 << 10

// shortenProbe removes the entries of a large probe, an append to a follower whose log is not known
// to match. Raft repeats a probe after each heartbeat until it is answered, so the copies would
// occupy a slow link much longer than a single one. An empty probe finds the matching index as
// well, and raft then sends the entries once.
func (n *Node) shortenProbe(m *raftpb.Message) {
	if m.GetType() != raftpb.MsgApp || MessageSize(m) <= n.knobs.ProbeBytes.Or(probeBytesMax) || !n.usesEtcdRaft() {
		return
	}
	if pr, found := n.progressOf(m.GetTo()); found && pr.State == tracker.StateProbe {
		m.Entries = nil
	}
}

// canSkipCommitNotice reports whether the append message m can be dropped because it carries only a
// commit index while entries are in flight to the peer. A later message will carry that index too.
// The result is false if a heartbeat response arrived in this Step, because raft then uses an empty
// append to find out whether the entries in flight were lost.
func (n *Node) canSkipCommitNotice(m *raftpb.Message) (skip bool) {
	if m.GetType() != raftpb.MsgApp || len(m.GetEntries()) > 0 || m.GetIndex() <= m.GetCommit() || n.gotHeartbeatResp {
		return false
	}
	if !n.usesEtcdRaft() {
		return false // the message may be the engine's only probe for lost entries
	}
	if n.proposals.confChangeTerm == n.term {
		// Send every commit index while a membership change is pending. If this leader died now, a
		// follower that missed the commit of a removal would need the removed member's vote.
		return false
	}
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		skip = skip || id == m.GetTo() && pr.State == tracker.StateReplicate
	})
	return skip
}

// admitAppend reports whether an append may be passed to raft. A follower without memory drops
// entries. It also drops an empty append beyond its log, with which the leader tests for lost
// entries after each heartbeat. A rejection would make the leader resend all entries in flight,
// only for them to be dropped again.
func (n *Node) admitAppend(m *raftpb.Message) bool {
	causesResend := m.GetIndex() > n.log.lastCached() && n.usesEtcdRaft()
	return (len(m.GetEntries()) == 0 && !causesResend) || n.canAcceptEntries()
}

// isRejectionOfMatch reports whether a follower rejects the append that directly follows its
// acknowledged index. Either it has lost entries, or the response is stale. Raft never probes below
// an acknowledged index, so it would resend the same entries at once, in an endless loop. The
// caller drops the response instead, and raft waits for the follower's next heartbeat response.
func (n *Node) isRejectionOfMatch(m *raftpb.Message) bool {
	if !m.GetReject() || m.GetTerm() != n.term || !n.usesEtcdRaft() {
		return false
	}
	pr, _ := n.progressOf(m.GetFrom())
	return pr.State == tracker.StateProbe && pr.Match > 0 && pr.Match == m.GetIndex()
}

// admitRejection reports whether an append response may be passed to raft. A rejection makes raft
// resend all entries after the follower's acknowledged index, which is admitted once in a tick for
// each such index. If the first of those entries is lost every time, the follower rejects the
// others but accepts the empty probe (see shortenProbe). Raft would then resend them in each round
// trip, and ever more often if the responses are reordered. A dropped rejection is repeated after
// the next heartbeat.
func (n *Node) admitRejection(m *raftpb.Message) bool {
	if !m.GetReject() || m.GetTerm() != n.term || !n.usesEtcdRaft() {
		return true
	}
	pr, _ := n.progressOf(m.GetFrom())
	if pr.State != tracker.StateReplicate || m.GetIndex() <= pr.Match {
		return true
	}
	f := n.peers.follower(m.GetFrom())
	if f.resentFrom == pr.Match+1 && f.resentAt == n.clock.ticks {
		return false
	}
	f.resentFrom, f.resentAt = pr.Match+1, n.clock.ticks
	return true
}
