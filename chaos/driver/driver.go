// Package driver says what the harness needs to know of a store: how a node is started, what a client can ask, and what the
// store promises.
//
// Driver is what each store has. Meter, Replacer and Corrupter are parts that it may have in addition; faults that need a part that is
// missing are reported as not run. Package native is Lockstep's own driver; kvhttp speaks HTTP with any store, and program
// lets a program speak for one, in any language.
package driver

import (
	"context"
	"errors"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// ErrUnsupported says that a part is missing on this system.
var ErrUnsupported = errors.New("not supported here")

// ErrBroken says that the driver itself has failed: what it was asked says nothing of the store.
var ErrBroken = errors.New("the driver failed")

// Addresses are those of one node, each host:port. A store with one address for clients has it in HTTP, whatever it speaks.
type Addresses struct {
	HTTP, GRPC, Peer string
	// Own is what the node itself calls HTTP, where the harness could not tell it otherwise. Empty: the same.
	Own string
	// Etcd is for a store that serves etcd's API next to its own.
	Etcd string
}

// Place is where a node runs. Slots are numbered from 1 and stay; the id changes when a node is replaced.
type Place struct {
	Slot   int
	ID     uint64
	Listen Addresses // what the process binds
	Public Addresses // what everybody else connects to, be it a proxy
	Admin  string    // reached directly
	Dir    string
	// Founders are the founding nodes by their public addresses, this one too. Join says that the node is none of them.
	Founders []Founder
	Join     bool
}

// Founder is a founding node.
type Founder struct {
	ID     uint64
	Public Addresses
}

// Claims are what a store promises. Clients ask for nothing else, and the history is checked by them.
type Claims struct {
	Store      string
	Revisions  history.Revisions
	Conditions bool // conditional writes; those on revisions only where results tell them
	Stale      bool // reads that may be old
	// Transactions: ranges and changes of several keys at once, by the clients that are a Transactor.
	Transactions bool
	// ExactlyOnce: a write takes effect once however often it is sent. Without it a Client never sends one again that may have
	// taken effect, and its outcome is unknown.
	ExactlyOnce bool
	// Orderly: a node that is asked to stop ends with 0, and one whose disk fails says so and does not panic.
	Orderly bool
	// EtcdAPI: clients use Lockstep through etcd's API, and the history is written in etcd's format, too. So transactions have only what that has:
	// comparisons of mod revisions for equality, no nesting, no deletes of ranges.
	EtcdAPI bool
	// Coordination: Lockstep's Go client can use watches, leases and locks at the gRPC addresses.
	Coordination bool
}

// String lists them.
func (c Claims) String() string {
	text := c.Store
	for _, part := range []struct {
		claimed bool
		name    string
	}{
		{c.Revisions == history.Contract, "revisions"}, {c.Conditions, "conditional writes"}, {c.Stale, "stale reads"}, {c.ExactlyOnce, "exactly-once writes"}, {c.Transactions, "ranges and transactions"},
	} {
		if part.claimed {
			text += ", " + part.name
		}
	}
	return text
}

// State is what a node says of itself. What a store does not tell is zero.
type State struct {
	Leads    bool // or takes writes as a leader does, for all that can be seen
	Term     uint64
	Leader   uint64 // id; 0: it knows none
	Ready    bool
	Commit   uint64
	Applied  uint64
	Members  []Member
	Instance string
}

// Member is a member as a node knows it.
type Member struct {
	ID      uint64
	Learner bool
}

// Driver is a store. It is safe for concurrent use.
type Driver interface {
	Claims() Claims
	// Command is the command line of a node, the binary first, and what is added to its environment.
	Command(p Place) (line, environ []string)
	// State asks a node for its state, past the proxies.
	State(ctx context.Context, p Place) (State, error)
	// Ways are the public ways in, by name.
	Ways() []string
	// Open makes a client that uses a way. The address at index i is that of slot i+1.
	Open(way string, all []Addresses) (Client, error)
	// Alarms are texts that no line of a node's log may have, whatever was done to the node.
	Alarms() []string
}

// Meter is a store with metrics.
type Meter interface {
	// Metrics reads a node's metrics, on its admin address: values by series.
	Metrics(ctx context.Context, p Place) (map[string]float64, error)
}

// Replacer is a store that does not let a node back in that has lost its data, and takes another one in its place.
type Replacer interface {
	// Leave removes a node from the membership, and Enter adds the one that runs at p and makes it a voter. They keep trying
	// until ctx ends.
	Leave(ctx context.Context, id uint64, all []Addresses) error
	Enter(ctx context.Context, p Place, all []Addresses) error
	// Refusals are the exit codes that a node ends with when it refuses its directory or is refused by the others.
	Refusals() []int
}

// Corrupter is a store that notices when its files change while a node is down.
type Corrupter interface {
	Replacer
	// Rot picks a byte to be damaged in a stopped node's directory, of its log or of a snapshot; how chooses among them.
	Rot(dir, what string, how func(n int) int) (Spot, error)
}

// Spot is a byte of a file.
type Spot struct {
	File   string
	Offset int64
}

// Client is a connection to the store, safe for concurrent use.
type Client interface {
	// Do carries out a Get, Put or Delete and returns what is known of its result, as linearizability.Recorder.Return takes it. at
	// is the slot of the node to ask, and no other; 0: any. How long it may take is said by ctx. The error says why there is no
	// result.
	Do(ctx context.Context, o history.Operation, at int) (history.Operation, error)
	Close() error
}

// Transactor is a Client that also reads ranges and changes several keys at once.
type Transactor interface {
	// Transact carries out a history.Transact, as Do carries out the others.
	Transact(ctx context.Context, o history.Operation, at int) (history.Operation, error)
}
