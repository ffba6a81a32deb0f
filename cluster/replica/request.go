package replica

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// Kind says what a Request asks for.
type Kind uint8

const (
	// Write proposes Request.Command.
	Write Kind = iota + 1
	// Read is a linearizable read. Once it is Done, the driver reads the keys from the local state
	// machine.
	Read
	// ChangeMember proposes Request.Change.
	ChangeMember
	// Transfer transfers leadership to Request.Peer, or to the best voter if that is 0.
	Transfer
	// HandOver is the leader transfer of a stopping node; see Inbox.Stop.
	HandOver
	// Backup requests a copy of this node's state, once it has applied the log up to Request.Index;
	// see Response.Backup.
	Backup
)

// Request is a client's request, received directly or forwarded by another node. The memory that it
// points to must not change before its Response.
type Request struct {
	Kind Kind
	// Stays prevents forwarding: this node handles the request itself, or refuses it if that needs
	// the leader.
	Stays bool
	// WaitForLeader makes the request wait until its deadline while no leader is known, unless the
	// node stops. Without it, a node that has had no leader for Config.ElectionNanos refuses it.
	WaitForLeader bool
	Get           bool // a Read that only gets single keys; see cluster.EventGet
	Command       *kv.Command
	Change        *cluster.MemberChange
	Peer          uint64
	Index         uint64
	Deadline      int64 // on the clock that is passed to Turn; 0: none
	// Owner tells the driver where to deliver the Response. It should be a pointer, because any
	// other value costs an allocation.
	Owner any
}

// Response is the final result of a Request.
type Response struct {
	Request
	Reply     cluster.Reply
	Began     int64                // when the replica accepted the request; 0 if it never did
	Forwarded bool                 // the last attempt was forwarded to another node
	Snapshot  cluster.SnapshotMark // index and term of the state in Backup
	// Backup is the frozen state for a Backup request that is Done. The driver writes it to a file,
	// and aborts the writing if Driver.Install is called. Whether it completes or not, the driver
	// must report cluster.EventBackupWritten.
	Backup *kv.Snapshot
}

// Forward is a request to send to the leader. The driver passes the reply, with the same ID, to
// Inbox.Answer.
type Forward struct {
	To, ID  uint64
	Timeout int64 // nanoseconds until the deadline; 0: no deadline
	Request Request
}

// Received adapts a forwarded request for the node that receives it. Its deadline is timeout
// nanoseconds after now on that node's clock, or none if timeout is 0. The request is not forwarded
// again: if this node refuses it, the sender decides where to retry.
func (r Request) Received(now, timeout int64) Request {
	r.Stays, r.Deadline = true, 0
	if timeout > 0 {
		r.Deadline = now + timeout
	}
	return r
}

// event converts the request to an event for the node, whose reply will carry the given id.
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
	return cluster.Event{Kind: cluster.EventPropose, ID: id, Command: r.Command, Deadline: r.Deadline}
}

// work returns the node's effort to accept the request, in the unit of kv.Machine.Work.
func (r *Request) work() int {
	if r.Command == nil {
		return kv.Cost{Operations: 1}.Work()
	}
	return r.Command.Cost().Work()
}

// check returns the reason to refuse a request that is invalid on every node, and otherwise
// ReasonNone.
func (r *Request) check() (reason cluster.Reason) {
	// A new member must have an instance, the random id of its data directory. Without one, the
	// node could lose its directory unnoticed and vote twice in a term.
	if r.Kind == ChangeMember && r.Change.Kind == cluster.AddLearner &&
		r.Change.Member.Instance == (cluster.Instance{}) {
		return cluster.ReasonMembership
	}
	return cluster.ReasonNone
}
