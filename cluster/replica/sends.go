package replica

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// SendsMax is how many snapshots are sent at a time; the node asks again for others.
const SendsMax = 2

// sends bounds the snapshots that a leader sends, and when one that failed goes again: the node would try at once.
type sends struct {
	underWay []transfer
	failed   []unsent
}

// transfer is a snapshot on its way to a peer.
type transfer struct {
	peer, index uint64
	reported    bool // the node knows that its file can't be read
}

// unreadable says whether it is news that a snapshot's file can't be read. A second transfer may still read the old file when a new one of the same
// index has replaced it; the node would give that one up, too, and wait long before the next.
func (s *sends) unreadable(index uint64) bool {
	if slices.ContainsFunc(s.underWay, func(t transfer) bool { return t.index == index && t.reported }) {
		return false
	}
	for i := range s.underWay {
		if t := &s.underWay[i]; t.index == index {
			t.reported = true
		}
	}
	return true
}

// unsent is a snapshot that did not get to its peer.
type unsent struct {
	peer uint64
	due  int64 // when the node hears of it
}

// ended takes in the end of a transfer. It is false if the node is to hear of it later.
func (s *sends) ended(now int64, e *cluster.Event) bool {
	if i := slices.IndexFunc(s.underWay, func(t transfer) bool { return t.peer == e.Peer }); i >= 0 {
		s.underWay = slices.Delete(s.underWay, i, i+1)
	}
	if e.Failed {
		s.failed = append(s.failed, unsent{e.Peer, now + ResendNanos})
	}
	return !e.Failed
}

// begin says whether the snapshot of a message may be sent.
func (s *sends) begin(now int64, m *raftpb.Message) bool {
	if len(s.underWay) == SendsMax {
		s.failed = append(s.failed, unsent{m.GetTo(), now})
		return false
	}
	s.underWay = append(s.underWay, transfer{peer: m.GetTo(), index: m.GetSnapshot().GetMetadata().GetIndex()})
	return true
}

// due returns what the node is to hear of now.
func (s *sends) due(now int64) (events []cluster.Event) {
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
