package host

import (
	"fmt"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster"
)

// descriptorBudget divides the process's limit on open file descriptors among the listeners.
// Without it, clients could use up the descriptors that the log needs for its next segment, which
// would stop the node.
type descriptorBudget struct {
	limit   int // the process's RLIMIT_NOFILE
	clients int // connections on each listener for clients
	admin   int // connections on the admin address
	peers   int // incoming peer connections; as many outgoing ones are reserved
}

const (
	// reservedDescriptors is an upper bound on what a node has open apart from connections:
	// listeners and the connections that they reject (8), the log and snapshots (16), the runtime's
	// and the standard streams (8), and short-lived ones such as certificates, /proc and DNS
	// queries (8).
	reservedDescriptors = 40
	// peerConnectionsEach counts the connections to each peer: the transport's three permanent
	// ones, and one for a snapshot transfer.
	peerConnectionsEach = 4
	// A node does not start unless its limit on open files allows at least this many client and
	// admin connections.
	clientConnectionsMin, adminConnectionsMin = 4, 4
	adminConnectionsMax                       = 64
	// Of the file descriptors beyond those that a node needs to start, incoming and outgoing peer
	// connections may each take 1/peersDivisor, and connections to the admin address
	// 1/adminDivisor.
	peersDivisor, adminDivisor = 8, 16
)

// divideDescriptors computes the budget from the process's limit, the number of nodes, and the
// configured maximum of client connections.
func divideDescriptors(limit, nodes, clientsMax int) (descriptorBudget, error) {
	nodes = min(nodes, cluster.MembersMax)
	least := reservedDescriptors + 2*peerConnectionsEach*nodes + adminConnectionsMin + 2*clientConnectionsMin
	if limit < least {
		return descriptorBudget{}, fmt.Errorf(
			"this process may open %d files, connections included, and the node needs at least %d: raise the limit "+
				"(`ulimit -n` in a shell, LimitNOFILE= in a systemd unit, --ulimit nofile= for a container)", limit,
			least)
	}
	left := limit - least
	d := descriptorBudget{
		limit: limit,
		admin: min(adminConnectionsMin+left/adminDivisor, adminConnectionsMax),
		peers: peerConnectionsEach * min(nodes+left/peersDivisor/peerConnectionsEach, cluster.MembersMax),
	}
	d.clients = min((limit-reservedDescriptors-d.admin-2*d.peers)/2, clientsMax)
	return d, nil
}

// withEtcd returns the budget for a node that also listens for etcd's clients: the client
// connections are divided among three listeners instead of two (HTTP and gRPC). The third listener
// takes one descriptor itself.
func (d descriptorBudget) withEtcd() descriptorBudget {
	d.clients = min(d.clients, (d.limit-reservedDescriptors-1-d.admin-2*d.peers)/3)
	return d
}

// raiseDescriptorLimit raises the soft limit on open files to the hard limit, and returns the
// resulting limit.
func raiseDescriptorLimit() (int, error) {
	var l syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &l); err != nil {
		return 0, fmt.Errorf("the limit of open files can't be read: %w", err)
	}
	if raised := (syscall.Rlimit{Cur: l.Max, Max: l.Max}); l.Cur < l.Max &&
		syscall.Setrlimit(syscall.RLIMIT_NOFILE, &raised) == nil {
		// macOS may refuse the hard limit. Go's runtime has then already raised the soft limit as
		// far as possible.
		l = raised
	}
	return int(min(l.Cur, 1<<30)), nil
}
