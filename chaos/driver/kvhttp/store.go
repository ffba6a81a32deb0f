// Package kvhttp drives any store that keeps its keys under /v1/ by HTTP: PUT answers 200, 201 or 204, GET 200 or 404, DELETE
// 200, 204 or 404, and 307 leads to the node that can answer.
//
// New makes a driver of a start command and a Dialect, which says what else the store promises. Lockstep's is one of them, and
// package native uses the same client.
package kvhttp

import (
	"context"
	"net/http"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/driver/shell"
	"github.com/lockstepdb/lockstep/internal/harness/store"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// The ways in.
const (
	Way        = "http"         // with redirects
	SessionWay = "http-session" // writes are sent again when their answer is lost
)

// probeKey is written and read to find out how a node is. No client of the history uses it.
const probeKey = "lockstep-chaos-probe"

// Store is a store as a driver.
type Store struct {
	name    string
	dialect Dialect
	start   shell.Command
	probe   store.HTTP
}

var _ driver.Driver = (*Store)(nil)

// New returns a driver. start is the command that runs a node; empty if the harness starts none.
func New(name string, d Dialect, start shell.Command) *Store {
	return &Store{name: name, dialect: d, start: start, probe: store.HTTP{Transport: &http.Transport{DisableKeepAlives: true}, Stay: true}}
}

// Claims follow from the dialect.
func (s *Store) Claims() driver.Claims {
	c := driver.Claims{Store: s.name, Conditions: s.dialect.Conditions, Stale: s.dialect.Stale, ExactlyOnce: s.dialect.Sessions}
	if s.dialect.Revisions {
		c.Revisions = history.Contract
	}
	return c
}

// Command runs the start command.
func (s *Store) Command(p driver.Place) (line, environ []string) { return s.start.Line(p) }

// Ways are by HTTP.
func (s *Store) Ways() []string {
	if s.dialect.Sessions {
		return []string{Way, SessionWay}
	}
	return []string{Way}
}

// Open makes a client.
func (s *Store) Open(way string, all []driver.Addresses) (driver.Client, error) {
	return Open(s.dialect, all, way == SessionWay), nil
}

// Open makes a client of a store that speaks a dialect, with or without a session.
func Open(d Dialect, all []driver.Addresses, session bool) driver.Client {
	return newHTTP(d, all, session)
}

// Alarms: other people's logs say what they like.
func (s *Store) Alarms() []string { return nil }

// State is found out by trying: a node is ready if it answers a read, be it by a redirect, and leads if it takes a write. Where
// all nodes take writes none can be named the leader.
func (s *Store) State(ctx context.Context, p driver.Place) (driver.State, error) {
	read, err := s.try(ctx, history.Get, p)
	if err != nil || read != http.StatusOK && read != http.StatusNotFound && read != http.StatusTemporaryRedirect {
		return driver.State{}, err
	}
	wrote, err := s.try(ctx, history.Put, p)
	if err != nil {
		return driver.State{}, err
	}
	state := driver.State{Ready: wrote < 400}
	if wrote < 300 {
		state.Leads, state.Term = true, 1
	}
	return state, nil
}

// try asks one node for the status of its response.
func (s *Store) try(ctx context.Context, kind history.Kind, p driver.Place) (status int, err error) {
	r := s.probe.Do(ctx, p.Listen.HTTP, &store.Request{Kind: kind, Key: []byte(probeKey), Value: []byte("x")}, nil)
	if r.Status == 0 {
		return 0, r.Err
	}
	return r.Status, nil
}
