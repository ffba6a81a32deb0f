package replica

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// SendsMax is how many snapshots are sent at a time; the node asks again for others.
const SendsMax = 2

// snapshotSender bounds the snapshots that a leader sends, and when one that failed goes again: the node would try at once.
type snapshotSender struct {
	active []transfer
	failed []failedTransfer
}

// transfer is a snapshot on its way to a peer.
type transfer struct {
	peer, index uint64
	reported    bool // the node knows that its file can't be read
}

// noteUnreadable says whether it is news that a snapshot's file can't be read. A second transfer may still read the old file when a new one of the same
// index has replaced it; the node would give that one up, too, and wait long before the next.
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

// failedTransfer is a snapshot that did not get to its peer.
type failedTransfer struct {
	peer uint64
	due  int64 // when the node hears of it
}

// finish takes in the end of a transfer. It is false if the node is to hear of it later.
func (s *snapshotSender) finish(now int64, e *cluster.Event) bool {
	if i := slices.IndexFunc(s.active, func(t transfer) bool { return t.peer == e.Peer }); i >= 0 {
		s.active = slices.Delete(s.active, i, i+1)
	}
	if e.Failed {
		s.failed = append(s.failed, failedTransfer{e.Peer, now + ResendNanos})
	}
	return !e.Failed
}

// begin says whether the snapshot of a message may be sent.
func (s *snapshotSender) begin(now int64, m *raftpb.Message) bool {
	if len(s.active) == SendsMax {
		s.failed = append(s.failed, failedTransfer{m.GetTo(), now})
		return false
	}
	s.active = append(s.active, transfer{peer: m.GetTo(), index: m.GetSnapshot().GetMetadata().GetIndex()})
	return true
}

// dueFailures returns what the node is to hear of now.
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
