package replica

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// SendsMax is the most snapshots that are sent to one peer at a time. Further ones are reported as
// failed, and raft retries them. Peers share no limit, so that a slow one keeps no other waiting.
// That costs disk space: a transfer keeps its file open, even after a newer one has replaced it.
const SendsMax = 2

// snapshotSender limits how many snapshots a leader sends to a peer at once. It also delays the
// report of a failed transfer, because raft would retry immediately.
type snapshotSender struct {
	active []transfer
	failed []failedTransfer
}

// transfer is a snapshot that is being sent to a peer.
type transfer struct {
	peer, index uint64
	reported    bool // the node was informed that the file is unreadable
}

// noteUnreadable reports whether an EventSnapshotUnreadable for the snapshot at a log index is new,
// and must be passed to the node. A second transfer may still be reading the damaged file after a
// new one with the same index has replaced it. If its failure were reported, the node would discard
// the new file too, and wait long before it writes another.
func (s *snapshotSender) noteUnreadable(index uint64) bool {
	if slices.ContainsFunc(s.active, func(t transfer) bool { return t.index == index && t.reported }) {
		return false
	}
	for i := range s.active {
		if t := &s.active[i]; t.index == index {
			t.reported = true
		}
	}
	return true
}

// failedTransfer is a failed transfer that has not been reported to the node yet.
type failedTransfer struct {
	peer uint64
	due  int64 // when to report it
}

// finish records the end of a snapshot transfer, and reports whether its EventSnapshotSent, e,
// should go to the node now. After a failure it returns false, and dueFailures reports that failure
// ResendNanos later.
func (s *snapshotSender) finish(now int64, e *cluster.Event) bool {
	if i := slices.IndexFunc(s.active, func(t transfer) bool { return t.peer == e.Peer }); i >= 0 {
		s.active = slices.Delete(s.active, i, i+1)
	}
	if e.Failed {
		s.failed = append(s.failed, failedTransfer{e.Peer, now + ResendNanos})
	}
	return !e.Failed
}

// begin registers the transfer for a MsgSnap. If its peer has SendsMax active transfers, it returns
// false and queues a failure for dueFailures instead.
func (s *snapshotSender) begin(now int64, m *raftpb.Message) bool {
	if s.activeTo(m.GetTo()) == SendsMax {
		s.failed = append(s.failed, failedTransfer{m.GetTo(), now})
		return false
	}
	s.active = append(s.active, transfer{peer: m.GetTo(), index: m.GetSnapshot().GetMetadata().GetIndex()})
	return true
}

// activeTo returns the number of active transfers to a peer.
func (s *snapshotSender) activeTo(peer uint64) int {
	count := 0
	for _, t := range s.active {
		if t.peer == peer {
			count++
		}
	}
	return count
}

// dueFailures returns the delayed failure events that are due.
func (s *snapshotSender) dueFailures(now int64) (events []cluster.Event) {
	waiting := s.failed[:0]
	for _, u := range s.failed {
		if u.due > now {
			waiting = append(waiting, u)
			continue
		}
		events = append(events, cluster.Event{Kind: cluster.EventSnapshotSent, Peer: u.peer, Failed: true})
	}
	s.failed = waiting
	return events
}
