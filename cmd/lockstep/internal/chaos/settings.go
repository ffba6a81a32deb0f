// Package chaos is `lockstep chaos`: it prepares a run of package chaos/run, shows how it goes, and prints and writes what
// was found.
package chaos

import (
	"io"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// What a run takes unless it is told otherwise.
const (
	defaultClients = 96
	defaultRate    = 2000
)

// settings are what the command line says.
type settings struct {
	Seed   uint64
	For    time.Duration
	Nodes  int
	Faults []plan.Kind
	File   string // a plan, "-": In; empty: drawn from the seed
	// Driver is one that is built in, or a program's name or path. Start is the command for a node, Claims what kv-http may rely on, and
	// Targets are the client addresses of a cluster that runs already.
	Driver, Start, Claims string
	Targets               []string
	// Containers are those of the Targets.
	Containers []string
	// Load.
	Clients, Rate int
	Coordination  bool // watchers, leases and locks, too
	Network       networkKind
	// PeerTransport is one of peerTransports; empty: the plan's seed decides.
	PeerTransport string
	// DiskSize gives each node a file system of its own in memory; 0: none.
	DiskSize host.Size
	// RecoveryMax is the longest recovery that is in order; 0: no bound.
	RecoveryMax time.Duration

	Dir  string // for all runs
	JSON bool

	// Binary runs the nodes, Command is how this command is called.
	Binary, Command string

	In        io.Reader // a plan, if File is "-"
	Out, Errs io.Writer
}
