package replica

import (
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// Effects is what is to be done after a Step. Its slices are valid until the next one.
type Effects struct {
	// Node are the effects as the node returned them; CarryOut sees to them. Its Replies have become Responses, or are kept back.
	Node cluster.Effects
	// Unused are received snapshots that the node had no use for. The file of one that it takes is held until its mark is in the log.
	Unused      []cluster.SnapshotMark
	Forwards    []Forward
	Withdrawals []Withdrawal
	Responses   []Response
}

// Withdrawal is about a Forward whose deadline has passed. The driver takes it back if it has not left yet, and says so to Inbox.Withdrawn.
type Withdrawal struct{ To, ID uint64 }

// Driver is the world as effects meet it. No method may wait for a disk, a socket or a client.
type Driver interface {
	// Release lets the file of a received snapshot go.
	Release(cluster.SnapshotMark)
	// Serve has reads made from this machine from now on.
	Serve(*kv.Machine)
	// Install has the machine of a received snapshot built; see cluster.Effects. A snapshot that is being saved is given up for it, and so is an
	// earlier Install, see SnapshotReceiver.
	Install(cluster.SnapshotMark)
	OnRole(cluster.Role)
	OnMembers(*cluster.Membership)
	// Append has the log written, and dropped up to an index if that is not 0. The slice is valid within the call.
	Append(appends []cluster.Append, compact uint64)
	// Send sends messages to peers; the slice is valid within the call.
	Send([]*raftpb.Message)
	// SendSnapshot streams the file that a MsgSnap names, and then sends the message. It says at once how that went, with cluster.EventSnapshotSent.
	SendSnapshot(*raftpb.Message)
	// Forward and Respond may keep nothing of what they are given but what it points to.
	Forward(*Forward)
	Withdraw(Withdrawal)
	Respond(*Response)
	// Save writes a snapshot to a file.
	Save(*kv.Snapshot)
	// Fail ends the process: the node can't continue.
	Fail(error)
}

// CarryOut does what is to be done, in order. The machine goes first, since a read that is released is made from it. Peers are known before they are
// sent anything. Messages may leave before the appends of the same Step are durable: those that may not are not there yet.
func (e *Effects) CarryOut(d Driver) {
	n := &e.Node
	for _, mark := range e.Unused {
		d.Release(mark)
	}
	if n.Machine != nil {
		d.Serve(n.Machine)
	}
	if n.Install.Index > 0 {
		d.Install(n.Install)
	}
	if n.Role != nil {
		d.OnRole(*n.Role)
	}
	if n.Members != nil {
		d.OnMembers(n.Members)
	}
	if len(n.Appends) > 0 || n.Compact > 0 {
		d.Append(n.Appends, n.Compact)
	}
	send(d, n.Messages)
	for i := range e.Forwards {
		d.Forward(&e.Forwards[i])
	}
	for _, w := range e.Withdrawals {
		d.Withdraw(w)
	}
	for i := range e.Responses {
		d.Respond(&e.Responses[i])
	}
	if n.Snapshot != nil {
		d.Save(n.Snapshot)
	}
	if n.Fatal != nil {
		d.Fail(n.Fatal)
	}
}

// send separates the messages that come with a snapshot.
func send(d Driver, messages []*raftpb.Message) {
	from := 0
	for i, m := range messages {
		if m.GetType() != raftpb.MsgSnap {
			continue
		}
		if from < i {
			d.Send(messages[from:i])
		}
		d.SendSnapshot(m)
		from = i + 1
	}
	if from < len(messages) {
		d.Send(messages[from:])
	}
}

// reset keeps the slices' arrays.
func (e *Effects) reset() {
	clear(e.Forwards)
	clear(e.Responses)
	*e = Effects{Unused: e.Unused[:0], Forwards: e.Forwards[:0], Withdrawals: e.Withdrawals[:0], Responses: e.Responses[:0]}
}
