package host

import (
	"log/slog"
	"slices"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
)

// ignoredPeers warns of entries in the setting peers that have no effect.
type ignoredPeers struct {
	configured []cluster.Member
	numbers    []uint64 // the last result of peering.IgnoredPeers; only the event loop uses it
	warning    atomic.Pointer[string]
}

// checkLoneFounder refuses other nodes in the setting peers of a node that has always been its
// cluster's only member. Nodes that have each run alone would otherwise serve as separate clusters
// at the addresses of one. m is the membership after all changes in the log.
func (p *ignoredPeers) checkLoneFounder(founding, m *cluster.Membership) error {
	numbers := peering.IgnoredPeers(p.configured, m)
	if len(founding.Members) != 1 || len(m.Members) != 1 || len(m.Removed) > 0 || len(numbers) == 0 {
		return nil
	}
	return &ConfigError{Field: "peers", Value: numbers, Text: "these nodes are not members, because this node has " +
		"founded a cluster alone: list only this node in peers. To make one cluster of several such nodes, follow " +
		manual.Dir + "members.md#join-nodes-that-ran-alone"}
}

// update logs a change of the ignored peers. It waits until the node keeps up, since an outdated
// membership lacks the nodes that were added later.
func (p *ignoredPeers) update(log *slog.Logger, s *cluster.Status) {
	numbers := peering.IgnoredPeers(p.configured, &s.Membership)
	if !s.KeepsUp || slices.Equal(numbers, p.numbers) {
		return
	}
	p.numbers = numbers
	if len(numbers) == 0 {
		p.warning.Store(nil)
		log.Info("the setting peers agrees with the members now")
		return
	}
	warning := peering.IgnoredPeersWarning(numbers)
	p.warning.Store(&warning)
	log.Warn(warning)
}
