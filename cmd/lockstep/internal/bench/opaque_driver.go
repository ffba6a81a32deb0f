package bench

import (
	"context"
	"net"

	"github.com/lockstepdb/lockstep/chaos/driver"
)

// opaqueDriver runs the nodes of a store of which only the start command is known. It assumes that
// a node is ready as soon as it accepts connections.
type opaqueDriver struct {
	name    string
	command func(driver.Place) (line, environ []string)
}

var _ driver.Driver = (*opaqueDriver)(nil)

// Claims names the store and claims no guarantees, since no check uses them.
func (p *opaqueDriver) Claims() driver.Claims { return driver.Claims{Store: p.name} }

// Command returns the command line and environment of a node.
func (p *opaqueDriver) Command(at driver.Place) (line, environ []string) { return p.command(at) }

// State reports a node as ready if it accepts a connection. The real leader is unknown, but the
// wait for a new cluster ends only when there is a leader, so State reports every node as the
// leader.
func (p *opaqueDriver) State(ctx context.Context, at driver.Place) (driver.State, error) {
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", at.Listen.HTTP)
	if err != nil {
		return driver.State{}, err
	}
	return driver.State{Ready: true, Leads: true, Term: 1}, conn.Close()
}

// Ways returns no client protocols, because the benchmark has its own clients.
func (p *opaqueDriver) Ways() []string { return nil }

// Open always fails. It is part of driver.Driver for `lockstep chaos`, but the benchmark has its
// own clients.
func (p *opaqueDriver) Open(string, []driver.Addresses) (driver.Client, error) {
	return nil, driver.ErrUnsupported
}

// Alarms returns no log patterns, because the log format of the store is unknown.
func (p *opaqueDriver) Alarms() []string { return nil }
