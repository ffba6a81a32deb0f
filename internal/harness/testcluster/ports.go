package testcluster

import (
	"strconv"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// Ports are the first node's ports, as the flags of `lockstep up` take them.
type Ports struct{ HTTP, GRPC, Peer, Admin int }

// Args returns the flags that select the ports.
func (p Ports) Args() []string {
	return []string{
		"--http-port", strconv.Itoa(p.HTTP), "--grpc-port", strconv.Itoa(p.GRPC), "--peer-port", strconv.Itoa(p.Peer),
		"--admin-port", strconv.Itoa(p.Admin),
	}
}

// FreePorts finds free ports for the given number of nodes.
func FreePorts(nodes int) (Ports, error) {
	first, err := process.FreePorts(4 * nodes)
	return Ports{first, first + nodes, first + 2*nodes, first + 3*nodes}, err
}
