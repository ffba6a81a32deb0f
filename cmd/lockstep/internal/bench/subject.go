package bench

import (
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/bench/driver"
)

// subjectSpec is what the command line says of a store and how to use it: [NAME=]DRIVER[@WHERE].
type subjectSpec struct {
	Name   string
	Driver *driver.Driver
	// Where is a list of addresses at which the store runs. Otherwise it says how to start it: the path of another lockstep binary, or for other
	// stores the command that starts a node. Empty: as it is done by default.
	Where string
}

// parseSubject reads one.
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
		return s, fmt.Errorf("%s needs a store: use %s@HOST:PORT,HOST:PORT if it runs, or %s@'COMMAND' to start its nodes", driverName, driverName, driverName)
	}
	return s, nil
}

// parseSubjects reads several, whose names must differ.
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

// addresses are those at which the store runs; none if it is to be started.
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

// hasKillableLeader says that the store is started here and can say which of its nodes leads.
func (s *subjectSpec) hasKillableLeader() bool {
	return (s.Driver.Server == driver.Lockstep || s.Driver.Server == driver.LockstepEtcd || s.Driver.Server == driver.Etcd) && len(s.addresses()) == 0
}
