package up

import (
	"net"
	"slices"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// defaultEtcdPort is where etcd's clients look by default. Unlike the other ports it gives way when it is taken: a machine may well run etcd, and a command
// line that moves the other four for a second cluster must not fail for an API that it never asked for.
const defaultEtcdPort = 2379

const (
	// etcdPortsStep is from one range of ports to the next that is tried, and etcdRangesMax how many are.
	etcdPortsStep = nodesMax + 1
	etcdRangesMax = 60
)

// withEtcd is the plan with etcd's API on a port and those after it.
func (p clusterPlan) withEtcd(first int) clusterPlan {
	p.Nodes = slices.Clone(p.Nodes)
	for i := range p.Nodes {
		p.Nodes[i].Etcd = process.Loopback(first + i)
	}
	return p
}

// findEtcdPorts gives the nodes the first free range from a port on, and keeps other runs of `up` from choosing it until release.
//
// The TCP ports can't do that: they are free until the nodes have started, and while one is down. So the UDP port of the same number serves as a lock.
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
	return p, nil, exit.New(exit.Unavailable, "choose others with --etcd-port", "no ports for etcd's API are free from %d to %d", from, from+etcdRangesMax*etcdPortsStep-1)
}
