package service

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/tracing"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// RequestKind says what a Request is.
type RequestKind uint8

const (
	Write RequestKind = iota + 1 // Command is proposed
	Read                         // a linearizable read: once Done with outcome cluster.Done the caller reads Backend.Machine
)

// Request is one operation on its way through the node. The caller owns it before Submit and again once Done was called.
type Request struct {
	Kind    RequestKind
	Command kv.Command // Write only; key and value must stay unchanged until Done
	// DeadlineNanos, when not 0, is in the host's monotonic nanoseconds (Backend.Now): a request that was not proposed by then is
	// refused (ReasonCanceled); one that was proposed and is not answered by then is Unknown (a Write) or refused (a Read), with ReasonExpired.
	DeadlineNanos int64
	// NoForward: this node answers itself or refuses with ReasonNotLeader (Write only).
	NoForward bool
	// Get: the caller will only get single keys, so it need not wait for a large delete (Read only).
	Get bool

	// Trace is told how the request fares; nil: it is not traced.
	Trace *tracing.Request

	Reply cluster.Reply
	// Done is called exactly once, from the node's own goroutine: it must not block and must not call Submit.
	Done func(*Request)

	// Caller is the caller's own, so that one Done can serve many requests; the host leaves it alone.
	Caller any

	ID uint64 // the host's
}

// Backup is a snapshot file. Raw is what was read last, as it lies in the file: its header at first, and then what each Next adds, the one that
// ends with io.EOF too.
type Backup interface {
	Bytes() int64
	Raw() []byte
	Next() (chunk []byte, err error)
	Close() error
}

// Watcher is a watch that was begun. Close ends it; the rest is for one goroutine at a time.
type Watcher interface {
	// Next waits for the next batch. The watch has ended with an error: a *kv.CompactedError if changes are gone that it had not got, a
	// *watch.StoppedError if the node stops, a *cluster.Rejection if it has lost touch with the cluster. After the last two another node continues.
	// The error of ctx ends nothing.
	Next(ctx context.Context) (*watch.Batch, error)
	// Progress asks for a batch soon, which may be empty, that says how far the watcher is. Safe for concurrent use.
	Progress()
	Close()
}

// Backend is what the servers need of the node; the host implements it.
type Backend interface {
	// Submit hands requests to the node with one wake-up. It never blocks: beyond the queue's bound a request's Done is
	// called at once with ReasonOverloaded. Writes on a follower are forwarded to the leader unless NoForward says otherwise.
	Submit(requests ...*Request)
	// Now is the host's monotonic clock in nanoseconds.
	Now() int64
	// Machine is the serving state machine.
	Machine() *kv.Machine
	Status() cluster.Status
	// Transfer hands leadership over, to 0 for the best voter, and returns when another node leads. Called on any node.
	Transfer(ctx context.Context, to uint64) error
	// ChangeMember changes the membership, on any node. *cluster.Rejection tells refused from unknown.
	ChangeMember(ctx context.Context, change cluster.MemberChange) error
	// Backup opens a snapshot of the state at index or later. *cluster.Rejection tells why not.
	Backup(ctx context.Context, index uint64) (Backup, error)
	// Watch begins a watch. Without a first revision it begins after every write that was acknowledged before the call. It returns a
	// *kv.InvalidError for a request that is none, watch.ErrFull, watch.ErrOtherCluster,
	// or a *cluster.Rejection if no leader answered before the end of ctx, which
	// does not end the watch later.
	Watch(ctx context.Context, r watch.Request) (Watcher, error)
	// Stopping is closed when the node begins a graceful stop.
	Stopping() <-chan struct{}
}

// PeerDirectory is what a node has learned of others from their handshakes, and no membership records.
type PeerDirectory interface {
	// EtcdAddress is where a node serves etcd's API, as host:port; empty: it does not, or has not said.
	EtcdAddress(node uint64) string
	// Applicant is the node with a peer address that waits to be added.
	Applicant(peerAddress string) (cluster.Member, bool)
}
