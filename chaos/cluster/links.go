package cluster

import (
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/chaos/proxy"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// Links are how nodes and their clients are connected.
type Links interface {
	network.Network
	// Place finds the addresses of the node in a slot, and writes them into its place. It is called once for each.
	Place(p *driver.Place) error
	// Run calls f where the processes of the node in a slot are to be started: on a thread that lives until Close, since the
	// kernel kills them when it ends.
	Run(slot int, f func() error) error
	// Reboot is called while a node is down, and has it come back as from the start of a machine, as far as the links know machines.
	Reboot(slot int) error
}

// proxied are the links that need no privileges: all nodes on loopback, and proxies in front of them.
type proxied struct {
	*proxy.Network
	// threads start the nodes, by slot: a process has the clocks of the thread that started it. Only Place writes it, before any node runs.
	threads map[int]*process.Thread
}

func newProxied(who proxy.Identify) *proxied {
	return &proxied{proxy.New(who), map[int]*process.Thread{}}
}

// Place finds ports, and puts proxies in front of those that others use.
func (l *proxied) Place(p *driver.Place) error {
	l.threads[p.Slot] = process.NewThread()
	if err := bind(p); err != nil {
		return err
	}
	for _, a := range []struct {
		public *string
		listen string
		peers  bool
	}{{&p.Public.HTTP, p.Listen.HTTP, false}, {&p.Public.GRPC, p.Listen.GRPC, false}, {&p.Public.Etcd, p.Listen.Etcd, false},
		{&p.Public.Peer, p.Listen.Peer, true}} {
		var err error
		if *a.public, err = l.Add(p.Slot, a.listen, a.peers); err != nil {
			return err
		}
	}
	return nil
}

func (l *proxied) Run(slot int, f func() error) error { return l.threads[slot].Run(f) }

// Close ends the proxies and the threads.
func (l *proxied) Close() error {
	for _, t := range l.threads {
		t.Close()
	}
	return l.Network.Close()
}

// Reboot has nothing to do: the proxies reset what the node's peers still hold on to.
func (l *proxied) Reboot(int) error { return nil }
