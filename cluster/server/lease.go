package server

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/kv"
)

// Bounds of what is returned about leases.
const (
	leaseKeysMax = 1000 // keys of one
	leasesMax    = 1000 // leases in a list
)

// leaseState is what is returned about a lease.
type leaseState struct {
	kv.Lease
	revision uint64
	keys     [][]byte
}

// readLease reads a lease and some of its keys, of what is applied here.
func (s *Server) readLease(g *access.Grant, lease uint64, after []byte, limit int) (*leaseState, *failure) {
	m := s.o.Backend.Machine()
	one, found := m.Lease(lease)
	state := &leaseState{Lease: one, revision: m.Revision()}
	if limit > 0 {
		state.keys = m.LeaseKeys(lease, after, min(limit, leaseKeysMax))
	}
	// The keys that are returned are checked themselves: the lease may have others by now.
	hidden := func(key []byte) bool { return s.o.Access != nil && !g.AllowsKey(access.Read, key) }
	if !s.mayUseKeys(g, access.Read, lease) || slices.ContainsFunc(state.keys, hidden) {
		if limit > 0 {
			return nil, failPermissionDenied.with("the lease has keys that the caller may not read", facts{})
		}
		state.Keys = 0
	}
	switch {
	case m.Released():
		return nil, failNoLeader.with(installingDetail, facts{})
	case !found:
		return nil, failLeaseNotFound
	}
	return state, nil
}
