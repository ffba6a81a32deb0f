// Package driver speaks with the stores that are measured.
//
// Drivers lists what there is; Open connects. A client here tries each operation once, apart from looking for the leader, so that
// what is measured is the store: only Lockstep's own client tries again, as it does for its users.
package driver

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
)

// Server is what a driver needs to have on the other side.
type Server string

const (
	// Lockstep is a cluster of Lockstep.
	Lockstep Server = "lockstep"
	// LockstepEtcd is one that is reached at its addresses for etcd's API.
	LockstepEtcd Server = "lockstep-etcd"
	// GRPCEcho, HTTPEcho and TCPEcho are the servers of package echo.
	GRPCEcho Server = "grpc-echo"
	HTTPEcho Server = "http-echo"
	TCPEcho  Server = "tcp-echo"
	// Etcd is a cluster of etcd.
	Etcd Server = "etcd"
	// Foreign is another project's store: its user says how it is started, or where it runs.
	Foreign Server = "foreign"
)

// Address is where a node of a store listens for clients. A store with one address has it in both.
type Address struct{ HTTP, GRPC string }

// Stores says that the server keeps what it is given. The others are there to measure the machine.
func (s Server) Stores() bool { return s != GRPCEcho && s != HTTPEcho && s != TCPEcho }

// Client is a connection to a store.
type Client interface {
	load.Client
	Close() error
}

// Driver is a way to use a store.
type Driver struct {
	Name, Text string
	Server     Server
	// Revisions says that its answers tell them, as docs/api.md describes.
	Revisions bool
	// Several says that it carries out operations on several keys.
	Several bool
	open    func(nodes []Address, timeout time.Duration) (Client, error)
}

// Drivers are all of them.
var Drivers = []Driver{
	{"lockstep-grpc", "Lockstep's Go client, one gRPC call an operation", Lockstep, true, true, openUnary},
	{"lockstep-stream", "Lockstep's Go client by the pipelined stream", Lockstep, true, true, openStream},
	{"lockstep-http", "Lockstep's HTTP API", Lockstep, true, false, openLockstepHTTP},
	{"lockstep-etcd", "Lockstep through etcd's API, by the same client as etcd", LockstepEtcd, true, true, openEtcd},
	{"lockstep-etcd-leader", "the same, always at the node that leads", LockstepEtcd, true, true, openEtcdLeader},
	{"etcd", "etcd's gRPC API; `make peers` builds the server", Etcd, true, true, openEtcd},
	{"etcd-leader", "the same, always at the node that leads", Etcd, true, true, openEtcdLeader},
	{"kv-http", "any store with PUT, GET and DELETE of /v1/KEY", Foreign, false, false, openHTTP},
	{"kvstore-grpc", "any store with the gRPC service kv_store_v1.KVStore", Foreign, false, false, openKVStore},
	{"noop-grpc", "a gRPC server that does nothing: the ceiling for unary calls", GRPCEcho, false, false, openKVStore},
	{"noop-http", "an HTTP server that does nothing", HTTPEcho, false, false, openHTTP},
	{"tcp-echo", "a TCP server that sends back what it gets: the ceiling for everything", TCPEcho, false, false, openTCP},
}

// Custom is a driver whose client is in another module.
func Custom(name string, open func(nodes []Address, timeout time.Duration) (Client, error)) *Driver {
	return &Driver{Name: name, Server: Foreign, open: open}
}

// Names are those of all drivers.
func Names() []string {
	var names []string
	for _, d := range Drivers {
		names = append(names, d.Name)
	}
	return names
}

// Named finds a driver.
func Named(name string) (*Driver, error) {
	at := slices.Index(Names(), name)
	if at < 0 {
		return nil, fmt.Errorf("unknown driver %q: use %s", name, strings.Join(Names(), ", "))
	}
	return &Drivers[at], nil
}

// Open connects so many times. Each operation may take as long as timeout.
func (d *Driver) Open(nodes []Address, connections int, timeout time.Duration) ([]Client, error) {
	if len(nodes) == 0 {
		return nil, errors.New("no address of the store is known")
	}
	var all []Client
	for range connections {
		c, err := d.open(nodes, timeout)
		if err != nil {
			return nil, errors.Join(err, Close(all))
		}
		all = append(all, c)
	}
	return all, nil
}

// Close closes clients.
func Close(all []Client) error {
	var errs []error
	for _, c := range all {
		errs = append(errs, c.Close())
	}
	return errors.Join(errs...)
}
