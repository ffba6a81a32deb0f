package up

import (
	"net"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// defaultEtcdPort is the port that etcd's clients use by default. If it is in use, `up` chooses
// another range of ports, although it fails if an HTTP, gRPC, peer or admin port is in use. There
// are two reasons. The machine may well run etcd. And a user who moves the other four ports for a
// second cluster must not get an error about an API that the user never asked for.
const defaultEtcdPort = 2379

const (
	// etcdPortsStep is the distance between the port ranges that are tried for etcd's API, and
	// etcdRangesMax is how many ranges are tried.
	etcdPortsStep = nodesMax + 1
	etcdRangesMax = 60
)

// withEtcd returns a copy of p in which the nodes serve etcd's API on consecutive ports, beginning
// with the port `first`.
func (p clusterPlan) withEtcd(first int) clusterPlan {
	p.Nodes = slices.Clone(p.Nodes)
	for i := range p.Nodes {
		p.Nodes[i].Etcd = process.Loopback(first + i)
	}
	return p
}

// findEtcdPorts returns a copy of p in which the nodes serve etcd's API on the first free range of
// ports at or above the port `from`. It reserves the range against other runs of `lockstep up`
// until the function `release` is called.
//
// The TCP ports cannot serve as the reservation, because they are free until the nodes have
// started, and while a node is down. So the UDP port with the range's first number serves as a
// lock.
func (p clusterPlan) findEtcdPorts(from int) (found clusterPlan, release func(), err error) {
	for i := range etcdRangesMax {
		found = p.withEtcd(from + i*etcdPortsStep)
		held, err := net.ListenPacket("udp", found.Nodes[0].Etcd)
		if err != nil {
			continue
		}
		if found.validatePorts() == nil && found.checkPortsFree() == nil {
			return found, func() { held.Close() }, nil
		}
		held.Close()
	}
	return p, nil, exit.New(exit.Unavailable, "choose others with --etcd-port",
		"no ports for etcd's API are free from %d to %d", from, from+etcdRangesMax*etcdPortsStep-1)
}
