package bench

import (
	"context"
	"net"

	"github.com/lockstepdb/lockstep/chaos/driver"
)

// opaqueDriver is a store of which only the command is known, and that a node listens once it serves.
type opaqueDriver struct {
	name    string
	command func(driver.Place) (line, environ []string)
}

var _ driver.Driver = (*opaqueDriver)(nil)

// Claims are none: nothing is checked by them.
func (p *opaqueDriver) Claims() driver.Claims { return driver.Claims{Store: p.name} }

// Command starts a node.
func (p *opaqueDriver) Command(at driver.Place) (line, environ []string) { return p.command(at) }

// State says that a node that listens serves. Which one leads is not known; the harness needs one.
func (p *opaqueDriver) State(ctx context.Context, at driver.Place) (driver.State, error) {
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", at.Listen.HTTP)
	if err != nil {
		return driver.State{}, err
	}
	return driver.State{Ready: true, Leads: true, Term: 1}, conn.Close()
}

// Ways are none: package bench has clients of its own.
func (p *opaqueDriver) Ways() []string { return nil }

// Open is for faults.
func (p *opaqueDriver) Open(string, []driver.Addresses) (driver.Client, error) {
	return nil, driver.ErrUnsupported
}

// Alarms: other people's logs say what they like.
func (p *opaqueDriver) Alarms() []string { return nil }
