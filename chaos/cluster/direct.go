package cluster

import (
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// direct are links with nothing in between, for those who measure.
type direct struct{}

// Direct returns links on loopback that have no faults, and cost nothing.
func Direct() Links { return direct{} }

// Place finds ports.
func (direct) Place(p *driver.Place) error {
	if err := bind(p); err != nil {
		return err
	}
	p.Public = p.Listen
	return nil
}

// bind finds the ports that a node listens on.
func bind(p *driver.Place) error {
	for _, a := range []*string{&p.Listen.HTTP, &p.Listen.GRPC, &p.Listen.Etcd, &p.Listen.Peer, &p.Admin} {
		var err error
		if *a, err = FreeAddress(); err != nil {
			return err
		}
	}
	return nil
}

func (direct) Run(_ int, f func() error) error { return process.OnThread(f) }

func (direct) Reboot(int) error { return nil }

// Can says that no fault can be made here.
func (direct) Can(network.Condition) error { return driver.ErrUnsupported }

// Set takes clear weather only.
func (direct) Set(w network.Weather) error {
	if len(w) > 0 {
		return driver.ErrUnsupported
	}
	return nil
}

func (direct) Reset(int) error { return driver.ErrUnsupported }

func (direct) Close() error { return nil }
