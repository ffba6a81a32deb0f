package service

import (
	"github.com/lockstepdb/lockstep/kv"
)

// InstallingDetail explains FailNoLeader where read reports no state.
const InstallingDetail = "This node has no state at the moment: it is starting, or installing a snapshot. Another node can answer."

// Get looks a key up. ok is false while the node has no complete state, and then nothing else counts.
func (s *Service) Get(key []byte) (item kv.Item, revision uint64, found, ok bool) {
	m := s.Backend.Machine()
	item, revision, found = m.Get(key)
	return item, revision, found, !m.Released()
}
