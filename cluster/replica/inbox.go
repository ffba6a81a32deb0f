package replica

import (
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// ReceivedBytesMax bounds the raft messages that wait for a turn. Above it they are dropped, as a network would.
const ReceivedBytesMax = 128 << 20

// turnWorkMax bounds the requests of one turn, in the unit of kv.Machine.Work: 2,048 small ones, or
// two large transactions. The node checks each command, and a turn with all the requests that
// the limits admit would delay ticks and heartbeats.
const turnWorkMax = 256 * kv.KeyWork

// Batch is what a turn takes in at once.
type Batch struct {
	Events          []cluster.Event
	Requests        []Request
	Answers         []cluster.Reply // to Forwards
	Tick            bool            // time has passed, though nothing else may have happened
	stop            bool
	more            bool  // requests were left for the next turn
	canceledBackups []any // owners of backups
	bytes           int   // of the messages among Events
}

// reset keeps the arrays and drops what they point to.
func (b *Batch) reset() {
	clear(b.Events)
	clear(b.Requests)
	clear(b.canceledBackups)
	*b = Batch{Events: b.Events[:0], Requests: b.Requests[:0], Answers: b.Answers[:0], canceledBackups: b.canceledBackups[:0]}
}

// Inbox is what waits for the next turn, within limits. It refuses requests until Open.
type Inbox struct {
	batch   Batch
	backups int // that wait, or are being written or read; at most BackupsMax
	open    int // requests that were taken in and not answered; at most openMax, and a HandOver
	openMax int
	reason  cluster.Reason // not ReasonNone: requests are refused with it, and everything else is dropped
	dropped uint64
}

// NewInbox returns one that admits so many requests without a response.
func NewInbox(openMax int) Inbox {
	return Inbox{openMax: openMax, reason: cluster.ReasonNoLeader}
}

// Open lets everything in.
func (i *Inbox) Open() { i.reason = cluster.ReasonNone }

// Close refuses all further requests with the reason, and returns what was waiting, for Abandon.
func (i *Inbox) Close(reason cluster.Reason) Batch {
	rest := i.batch
	i.reason, i.batch = reason, Batch{}
	return rest
}

// Admit takes a request in, or says why it is refused (not ReasonNone).
func (i *Inbox) Admit(r Request) cluster.Reason {
	if i.reason != cluster.ReasonNone {
		return i.reason
	}
	if i.open >= cluster.QueueLimit(r.Command, i.openMax) || r.Kind == Backup && i.backups == BackupsMax {
		return cluster.ReasonOverloaded
	}
	if r.Kind == Backup {
		i.backups++
	}
	i.batch.Requests = append(i.batch.Requests, r)
	i.open++
	return cluster.ReasonNone
}

// Stop begins a graceful stop: leadership is handed over, if this node has it, and what is open gets its response. The node has drained once
// Unanswered returns 0. Later calls do nothing. It is the driver that lets no new clients in.
func (i *Inbox) Stop(now int64, owner any) {
	if i.reason != cluster.ReasonNone || i.batch.stop {
		return
	}
	i.batch.stop = true
	i.batch.Requests = append(i.batch.Requests, Request{Kind: HandOver, Stays: true, Deadline: now + HandOverNanos, Owner: owner})
	i.open++
}

// GiveUp ends the wait of a backup's owner, who still gets a Response.
func (i *Inbox) GiveUp(owner any) {
	if i.reason == cluster.ReasonNone {
		i.batch.canceledBackups = append(i.batch.canceledBackups, owner)
	}
}

// BackupEnded makes room for another one. It is called once for each Backup that was admitted: when it was refused, or its file is closed.
func (i *Inbox) BackupEnded() { i.backups-- }

// Event takes in what happened, for the node.
func (i *Inbox) Event(e cluster.Event) {
	if i.reason == cluster.ReasonNone {
		i.batch.Events = append(i.batch.Events, e)
	} else if e.Kind == cluster.EventMemberVersion || e.Kind == cluster.EventMemberMemory {
		i.keepHandshakeEvent(e)
	}
}

// keepHandshakeEvent keeps what a peer said in its handshake before there is a node: the latest of each, since it is not said again on a connection that lasts.
func (i *Inbox) keepHandshakeEvent(e cluster.Event) {
	for at := range i.batch.Events {
		if known := &i.batch.Events[at]; known.Peer == e.Peer && known.Kind == e.Kind {
			i.batch.Events[at] = e
			return
		}
	}
	i.batch.Events = append(i.batch.Events, e)
}

// Receive takes in a peer's message, or drops it.
func (i *Inbox) Receive(m *raftpb.Message) {
	if i.reason != cluster.ReasonNone {
		return // there is no node yet, or none any more
	}
	size := cluster.MessageSize(m)
	if i.batch.bytes+size > ReceivedBytesMax && i.batch.bytes > 0 {
		i.dropped++
		return
	}
	i.batch.bytes += size
	i.batch.Events = append(i.batch.Events, cluster.Event{Kind: cluster.EventReceive, Message: m})
}

// Answer takes in the reply to a Forward.
func (i *Inbox) Answer(r cluster.Reply) {
	if i.reason == cluster.ReasonNone {
		i.batch.Answers = append(i.batch.Answers, r)
	}
}

// Withdrawn takes in what became of a Withdrawal: unsent says that the Forward had not left this node, and never will.
func (i *Inbox) Withdrawn(w Withdrawal, unsent bool) {
	r := cluster.Reply{ID: w.ID, Outcome: cluster.Unknown, Reason: cluster.ReasonExpired, Leader: w.To}
	if unsent {
		r.Outcome, r.Reason = cluster.Refused, cluster.ReasonCanceled
	}
	i.Answer(r)
}

// Tick marks time as due.
func (i *Inbox) Tick() { i.batch.Tick = true }

// Take returns what waits for a turn, in exchange for the batch of an earlier one. answered is the number of responses since the last call.
// Requests beyond turnWorkMax stay, and Replica.More then asks for another turn.
func (i *Inbox) Take(spare Batch, answered int) Batch {
	spare.reset()
	out := i.batch
	i.batch = spare
	i.open -= answered
	n := 0
	for work := 0; n < len(out.Requests) && work < turnWorkMax; n++ {
		work += out.Requests[n].work()
	}
	if out.more = n < len(out.Requests); out.more {
		out.Requests, i.batch.Requests = out.Requests[:n:n], out.Requests[n:]
	}
	return out
}

// Requests is the number of those that wait for a turn.
func (i *Inbox) Requests() int { return len(i.batch.Requests) }

// Unanswered is the number of requests without a response.
func (i *Inbox) Unanswered() int { return i.open }

// Dropped counts received messages for which there was no room.
func (i *Inbox) Dropped() uint64 { return i.dropped }
