package bench

import (
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/bench/driver"
)

// subjectSpec is a parsed SUBJECT argument, [NAME=]DRIVER[@WHERE]: a store, and the client protocol
// by which it is measured.
type subjectSpec struct {
	Name   string
	Driver *driver.Driver
	// Where is either the addresses of a running store, or a way to start the store: the path of
	// another lockstep or etcd binary, or the shell command that starts a node. If it is empty, the
	// store is started in the default way.
	Where string
}

// parseSubject parses an argument of the form [NAME=]DRIVER[@WHERE], which names a store to measure
// and its client protocol.
func parseSubject(text string) (s subjectSpec, err error) {
	way, where, placed := strings.Cut(text, "@")
	name, driverName, named := strings.Cut(way, "=")
	if !named {
		name, driverName = way, way
	}
	if s.Driver, err = driver.Named(driverName); err != nil {
		return s, err
	}
	s.Name, s.Where = name, where
	switch {
	case name == "":
		return s, fmt.Errorf("%q has an empty name", text)
	case placed && where == "":
		return s, fmt.Errorf("%q ends with @: add addresses, or how the store is started", text)
	case s.Driver.Server == driver.Foreign && where == "":
		return s, fmt.Errorf(
			"%s needs a store: use %s@HOST:PORT,HOST:PORT if it runs, or %s@'COMMAND' to start its nodes",
			driverName, driverName, driverName)
	}
	return s, nil
}

// parseSubjects parses the arguments that name the stores to measure, each [NAME=]DRIVER[@WHERE].
// Their names must differ.
func parseSubjects(words []string) ([]subjectSpec, error) {
	var all []subjectSpec
	for _, word := range words {
		s, err := parseSubject(word)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(all, func(o subjectSpec) bool { return o.Name == s.Name }) {
			return nil, fmt.Errorf("two subjects are called %s: name one, as in other=%s", s.Name, word)
		}
		all = append(all, s)
	}
	return all, nil
}

// addresses returns the addresses in s.Where if it names a store that is already running, or nil if
// the store must be started.
func (s *subjectSpec) addresses() []driver.Address {
	var all []driver.Address
	for _, a := range strings.Split(s.Where, ",") {
		if host, port, err := net.SplitHostPort(a); err != nil || port == "" || strings.ContainsAny(host, " /") {
			return nil
		}
		all = append(all, driver.Address{HTTP: a, GRPC: a})
	}
	return all
}

// hasKillableLeader reports whether this command starts the store and can find out its leader.
func (s *subjectSpec) hasKillableLeader() bool {
	return (s.Driver.Server == driver.Lockstep || s.Driver.Server == driver.LockstepEtcd ||
		s.Driver.Server == driver.Etcd) && len(s.addresses()) == 0
}
