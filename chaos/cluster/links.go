package cluster

import (
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/chaos/proxy"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// Links is the network that connects the nodes and their clients, and decides where the nodes'
// processes run.
type Links interface {
	network.Network
	// Place assigns the addresses of the node at position p.Slot in the cluster, and stores them in
	// p. It is called once per position.
	Place(p *driver.Place) error
	// Run calls f on the OS thread that must start the node's processes. That thread exists until
	// Close, because the kernel kills the processes when it exits.
	Run(slot int, f func() error) error
	// Reboot is called while a node is down. It resets whatever state of the node's machine the
	// links simulate, such as connections and clocks.
	Reboot(slot int) error
}

// proxiedLinks runs all nodes on loopback, with TCP proxies in front of them. It needs no
// privileges.
type proxiedLinks struct {
	*proxy.Network
	// threads holds, for each node, the OS thread that starts its processes, because a process
	// inherits its time namespace from that thread. Only Place writes the map, before any node
	// runs.
	threads map[int]*process.Thread
}

func newProxiedLinks(identify proxy.Identify) *proxiedLinks {
	return &proxiedLinks{proxy.New(identify), map[int]*process.Thread{}}
}

// Place assigns free ports, and puts a proxy in front of each except the admin port.
func (l *proxiedLinks) Place(p *driver.Place) error {
	l.threads[p.Slot] = process.NewThread()
	if err := assignPorts(p); err != nil {
		return err
	}
	for _, a := range []struct {
		public *string
		listen string
		peers  bool
	}{{&p.Public.HTTP, p.Listen.HTTP, false}, {&p.Public.GRPC, p.Listen.GRPC, false},
		{&p.Public.Etcd, p.Listen.Etcd, false}, {&p.Public.Peer, p.Listen.Peer, true}} {
		var err error
		if *a.public, err = l.Add(p.Slot, a.listen, a.peers); err != nil {
			return err
		}
	}
	return nil
}

func (l *proxiedLinks) Run(slot int, f func() error) error { return l.threads[slot].Run(f) }

// Close stops the proxies, and the OS threads that start the nodes' processes.
func (l *proxiedLinks) Close() error {
	for _, t := range l.threads {
		t.Close()
	}
	return l.Network.Close()
}

// Reboot does nothing: with proxies, the connections that a killed node's peers still hold are
// reset anyway.
func (l *proxiedLinks) Reboot(int) error { return nil }
