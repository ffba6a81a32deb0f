package host

import (
	"fmt"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster"
)

// descriptors divides the files that the process may have open, connections included. Without a bound, clients could take those that the log
// needs for its next segment, which would end the node.
type descriptors struct {
	limit   int // of the process
	clients int // connections on each listener for clients
	admin   int // connections
	peers   int // connections that other nodes open, and as many that this one opens
}

const (
	// filesMax is above what a node has open besides connections: listeners and what they turn away (8), log and snapshots (16), the runtime's and
	// standard ones (8), and what is open for a moment, such as certificates, /proc and queries for names (8).
	filesMax = 40
	// peerConnectionsEach: a node keeps three to each other one, and one more for a snapshot.
	peerConnectionsEach = 4
	// The fewest connections that are worth starting a node for.
	clientConnectionsMin, adminConnectionsMin = 4, 4
	adminConnectionsMax                       = 64
	// Of what is left, other nodes may take one part in peersPart twice, and the admin address one in adminPart.
	peersPart, adminPart = 8, 16
)

// divideDescriptors bounds connections for a limit, a cluster of so many nodes and a configured bound of clients.
func divideDescriptors(limit, nodes, clientsMax int) (descriptors, error) {
	nodes = min(nodes, cluster.MembersMax)
	least := filesMax + 2*peerConnectionsEach*nodes + adminConnectionsMin + 2*clientConnectionsMin
	if limit < least {
		return descriptors{}, fmt.Errorf("this process may open %d files, connections included, and the node needs at least %d: raise the limit "+
			"(`ulimit -n` in a shell, LimitNOFILE= in a systemd unit, --ulimit nofile= for a container)", limit, least)
	}
	left := limit - least
	d := descriptors{
		limit: limit,
		admin: min(adminConnectionsMin+left/adminPart, adminConnectionsMax),
		peers: peerConnectionsEach * min(nodes+left/peersPart/peerConnectionsEach, cluster.MembersMax),
	}
	d.clients = min((limit-filesMax-d.admin-2*d.peers)/2, clientsMax)
	return d, nil
}

// withEtcd divides what the two listeners for clients would have among three. One more file is the listener itself.
func (d descriptors) withEtcd() descriptors {
	d.clients = min(d.clients, (d.limit-filesMax-1-d.admin-2*d.peers)/3)
	return d
}

// raiseDescriptorLimit raises the soft limit to the hard one, and returns what holds then.
func raiseDescriptorLimit() (int, error) {
	var l syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &l); err != nil {
		return 0, fmt.Errorf("the limit of open files can't be read: %w", err)
	}
	if raised := (syscall.Rlimit{Cur: l.Max, Max: l.Max}); l.Cur < l.Max && syscall.Setrlimit(syscall.RLIMIT_NOFILE, &raised) == nil {
		l = raised // macOS refuses some: then the runtime has raised it as far as possible
	}
	return int(min(l.Cur, 1<<30)), nil
}
