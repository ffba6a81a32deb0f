package replica

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// Kind says what a Request asks for.
type Kind uint8

const (
	Write        Kind = iota + 1 // Command is proposed
	Read                         // a linearizable read: when it is Done, the driver reads the machine
	ChangeMember                 // Change
	Transfer                     // of leadership, to Peer; 0: to the best voter
	HandOver                     // as Transfer, of a node that stops: see Inbox.Stop
	Backup                       // of this node's state at Index or later: see Response.Backup
)

// Request is a client's, or that of another node's client. What it points to must not change before its Response.
type Request struct {
	Kind Kind
	// Stays says that this node answers the request itself, and refuses it if it does not lead.
	Stays    bool
	Get      bool // a Read after which the driver only gets single keys: see cluster.EventGet
	Command  *kv.Command
	Change   *cluster.MemberChange
	Peer     uint64
	Index    uint64
	Deadline int64 // on the clock that Turn is given; 0: none
	Owner    any   // whom the driver answers. A pointer, or each request costs an allocation
}

// Response ends a request.
type Response struct {
	Request
	Reply     cluster.Reply
	Began     int64                // when the replica took the request in; 0: it never did
	Forwarded bool                 // another node had it last
	Snapshot  cluster.SnapshotMark // of a Backup
	// Backup is the frozen state of a Backup that is Done. The driver writes it to a file, gives it
	// up on Install as it does a snapshot, and in any case ends it with cluster.EventBackupWritten.
	Backup *kv.Snapshot
}

// Forward is a request that goes to the node that leads. The driver gives the reply to Inbox.Answer, under the same ID.
type Forward struct {
	To, ID  uint64
	Timeout int64 // nanoseconds that are left; 0: no deadline
	Request Request
}

// Received makes a forwarded request this node's. It is not sent on again: the other node may ask whom this one takes for the leader.
func (r Request) Received(now, timeout int64) Request {
	r.Stays, r.Deadline = true, 0
	if timeout > 0 {
		r.Deadline = now + timeout
	}
	return r
}

// event is the request as the node takes it.
func (r *Request) event(id uint64) cluster.Event {
	switch r.Kind {
	case Read:
		if r.Get {
			return cluster.Event{Kind: cluster.EventGet, ID: id}
		}
		return cluster.Event{Kind: cluster.EventRead, ID: id}
	case ChangeMember:
		return cluster.Event{Kind: cluster.EventChangeMember, ID: id, Change: r.Change}
	case Transfer, HandOver:
		return cluster.Event{Kind: cluster.EventTransfer, ID: id, Peer: r.Peer}
	}
	return cluster.Event{Kind: cluster.EventPropose, ID: id, Command: r.Command}
}

// work is what it takes the node to accept the request.
func (r *Request) work() int {
	if r.Command == nil {
		return kv.Cost{Operations: 1}.Work()
	}
	return r.Command.Cost().Work()
}

// check says that no node could make anything of the request.
func (r *Request) check() (reason cluster.Reason) {
	// A member that is added must name its instance: without it the node could lose its directory and vote again.
	if r.Kind == ChangeMember && r.Change.Kind == cluster.AddLearner && r.Change.Member.Instance == (cluster.Instance{}) {
		return cluster.ReasonMembership
	}
	return cluster.ReasonNone
}
