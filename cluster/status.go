package cluster

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// Status is a copy of what a node knows of itself.
type Status struct {
	Cluster string
	ID      uint64
	Role    Role
	Epoch   uint64

	FirstIndex, LastIndex, Commit, Applied, Snapshot uint64

	Membership Membership
	Peers      []PeerStatus // of a leader, by id
	Pending    int          // proposals without an answer
	Reads      int          // reads without an answer
	// Ready: a leader is known and the node keeps up with it, see readiness.
	Ready        bool
	DataBytesMax int64
	DiskLow      bool
	// AppendNanos is for how long the append in progress has waited for the disk, 0 if there is none. DiskHangs: for so long that the node does not lead,
	// unless the others can't do without it.
	AppendNanos int64
	DiskHangs   bool
	// LeaseUntil: until then, on the clock that Tick events carry, the leader answers reads without asking anybody; 0: it asks.
	LeaseUntil int64
	// Founding: the cluster is new, and is about to switch to Config.FoundingVersion.
	Founding bool
}

// PeerStatus is a leader's view of a peer.
type PeerStatus struct {
	ID           uint64
	State        string // probe, replicate, snapshot
	Match, Next  uint64
	RecentActive bool
	Learner      bool
}

// Rejection is a Reply that is not Done, as an error.
type Rejection struct {
	Outcome Outcome // Refused or Unknown
	Reason  Reason
	Leader  uint64
	Behind  []uint64 // as Reply.Behind
}

func (r *Rejection) Error() string {
	return fmt.Sprintf("%v: %v", r.Outcome, r.Reason)
}

// Status is a copy; only the goroutine that steps the node may call it.
func (n *Node) Status() Status {
	first, _ := n.log.FirstIndex()
	queues := n.Queues()
	s := Status{
		ID: n.config.ID, Role: n.role, Epoch: n.config.Epoch,
		FirstIndex: first, LastIndex: n.log.last(), Commit: n.commit, Applied: n.machine.Applied(), Snapshot: n.log.snapshot.Index,
		Membership: n.members.clone(), Pending: queues.Proposals, Reads: queues.Reads,
		Ready: n.isReady(), DataBytesMax: n.config.DataBytesMax, DiskLow: n.diskLow,
		AppendNanos: int64(n.appendTicks()) * n.config.TickNanos, DiskHangs: n.isDiskHung(),
		Founding: n.isFounding(),
	}
	if n.role.State == Leader {
		s.Peers, s.LeaseUntil = n.peers(), n.leaderLease.until
	}
	return s
}

// LeaseUntil is Status.LeaseUntil, and costs nothing; only the goroutine that steps the node may call it.
func (n *Node) LeaseUntil() int64 { return n.leaderLease.until }

// peers tells a leader's view of the others, by id: raft visits them in that order.
func (n *Node) peers() (list []PeerStatus) {
	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		if id == n.config.ID {
			return
		}
		list = append(list, PeerStatus{
			ID: id, State: peerState(pr.State), Match: pr.Match, Next: pr.Next, RecentActive: pr.RecentActive,
			Learner: kind == raft.ProgressTypeLearner,
		})
	})
	return list
}

func peerState(s tracker.StateType) string {
	switch s {
	case tracker.StateReplicate:
		return "replicate"
	case tracker.StateSnapshot:
		return "snapshot"
	default:
		return "probe"
	}
}

// Marks are the numbers that show a node's progress.
type Marks struct{ Term, Vote, Commit, Applied, Last uint64 }

// Marks costs nothing, unlike Status; only the goroutine that steps the node may call it.
func (n *Node) Marks() Marks {
	return Marks{Term: n.term, Vote: n.vote, Commit: n.commit, Applied: n.machine.Applied(), Last: n.log.last()}
}

// Snapshot is the newest one of which this node has the file; zero for none. Only the goroutine that steps the node may call it.
func (n *Node) Snapshot() SnapshotMark { return n.log.snapshot }

// Queues counts what a node holds. Each has a bound in Config.
type Queues struct {
	Proposals int // changes without an answer; PendingMax
	Reads     int // without an answer; PendingMax
	Transfers int // of leadership, without an answer; 1
	Appends   int // not reported durable; AppendsInflightMax of a leader, InflightMax of a follower, and one for each term or vote
	Tail      int // entries in memory; TailEntries, except those not applied and what a snapshot pins
}

// Queues costs nothing, unlike Status; only the goroutine that steps the node may call it.
func (n *Node) Queues() Queues {
	q := Queues{Proposals: n.proposals.open + len(n.proposals.queue), Reads: n.reads.count(), Appends: len(n.appends.pending), Tail: len(n.log.entries)}
	if t := &n.transfer; t.waiting || t.active && t.cause != transferDiskHangs {
		q.Transfers = 1
	}
	return q
}
