package experiment

import (
	"cmp"
	"net"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/driver"
)

// subject is a SUBJECT argument, [NAME=]DRIVER[@WHERE]: a store, and the client protocol by which
// it is measured.
type subject struct {
	Name   string
	Driver *driver.Driver
	// Where is either the addresses of a running store, or a way to start the store: the path of
	// another lockstep or etcd binary, or the shell command that starts a node. If it is empty, the
	// store is started in the default way.
	Where string

	store          *store // nil until it is started
	*bench.Subject        // nil until it is connected
}

// parseSubjects parses the SUBJECT arguments. Their names must differ.
func parseSubjects(words []string) (all []*subject, _ error) {
	for _, word := range words {
		way, where, placed := strings.Cut(word, "@")
		name, driverName, named := strings.Cut(way, "=")
		if !named {
			driverName = name
		}
		d, err := driver.Named(driverName)
		if err != nil {
			return nil, err
		}
		err = cmp.Or(
			errorIf(name == "", "%q has an empty name", word),
			errorIf(placed && where == "", "%q ends with @: add addresses, or how the store is started", word),
			errorIf(d.Server == driver.Foreign && where == "", "%s needs a store: "+
				"use %[1]s@HOST:PORT,HOST:PORT if it runs, or %[1]s@'COMMAND' to start its nodes", driverName),
			errorIf(slices.ContainsFunc(all, func(o *subject) bool { return o.Name == name }),
				"two subjects are called %s: name one, as in other=%s", name, word))
		if err != nil {
			return nil, err
		}
		all = append(all, &subject{Name: name, Driver: d, Where: where})
	}
	return all, nil
}

// addresses returns the addresses in s.Where if it names a store that is already running, or nil if
// the store must be started.
func (s *subject) addresses() (all []driver.Address) {
	for a := range strings.SplitSeq(s.Where, ",") {
		if host, port, err := net.SplitHostPort(a); err != nil || port == "" || strings.ContainsAny(host, " /") {
			return nil
		}
		all = append(all, driver.Address{HTTP: a, GRPC: a})
	}
	return all
}

func (s *subject) isExternal() bool { return s.addresses() != nil }

// hasKillableLeader reports whether this command starts the store and can find out its leader.
func (s *subject) hasKillableLeader() bool {
	return s.Driver.Server.Stores() && s.Driver.Server != driver.Foreign && !s.isExternal()
}
