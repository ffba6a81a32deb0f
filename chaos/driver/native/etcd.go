package native

import "github.com/lockstepdb/lockstep/chaos/driver"

// Etcd is Lockstep with clients that use etcd's API. Nodes are started, observed and replaced as by Native.
type Etcd struct {
	*Native
	// Clients is a driver for etcd whose clients are Transactors. It starts no node here.
	Clients driver.Driver
}

// Claims are what etcd's clients can rely on.
func (e Etcd) Claims() driver.Claims {
	c := e.Clients.Claims()
	c.Store, c.Orderly = e.Native.Claims().Store, true
	c.Transactions, c.Coordination, c.EtcdAPI = true, true, true
	return c
}

// Command adds the address for etcd's API.
func (e Etcd) Command(p driver.Place) (line, environ []string) {
	line, environ = e.Native.Command(p)
	return append(line, "--etcd-address", p.Listen.Etcd), environ
}

// Ways are those of the clients.
func (e Etcd) Ways() []string { return e.Clients.Ways() }

// Open makes a client that knows only the addresses for etcd's API.
func (e Etcd) Open(way string, all []driver.Addresses) (driver.Client, error) {
	var etcd []driver.Addresses
	for _, a := range all {
		etcd = append(etcd, driver.Addresses{HTTP: a.Etcd})
	}
	return e.Clients.Open(way, etcd)
}
