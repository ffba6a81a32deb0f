package cluster

import (
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// directLinks connects the nodes over loopback without proxies, for benchmarks.
type directLinks struct{}

// Direct returns a network in which the nodes connect over loopback without proxies. It adds no
// overhead and supports no faults.
func Direct() Links { return directLinks{} }

// Place assigns free ports, which clients and peers use directly.
func (directLinks) Place(p *driver.Place) error {
	if err := assignPorts(p); err != nil {
		return err
	}
	p.Public = p.Listen
	return nil
}

// assignPorts picks free loopback ports for all of a node's listeners.
func assignPorts(p *driver.Place) error {
	for _, a := range []*string{&p.Listen.HTTP, &p.Listen.GRPC, &p.Listen.Etcd, &p.Listen.Peer, &p.Admin} {
		var err error
		if *a, err = FreeAddress(); err != nil {
			return err
		}
	}
	return nil
}

func (directLinks) Run(_ int, f func() error) error { return process.OnThread(f) }

func (directLinks) Reboot(int) error { return nil }

// Can returns an error for every network fault, because direct connections support none.
func (directLinks) Can(network.Condition) error { return driver.ErrUnsupported }

// Set accepts only a network without faults.
func (directLinks) Set(w network.Weather) error {
	if len(w) > 0 {
		return driver.ErrUnsupported
	}
	return nil
}

func (directLinks) Reset(int) error { return driver.ErrUnsupported }

func (directLinks) Close() error { return nil }
