package host

import (
	"log/slog"
	"slices"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/peering"
)

// ignoredPeers warns of entries in the setting peers that have no effect. Without it, nodes that
// have each run alone once would stay separate clusters unnoticed.
type ignoredPeers struct {
	configured []cluster.Member
	numbers    []uint64 // the last result of peering.IgnoredPeers; only the event loop uses it
	warning    atomic.Pointer[string]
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
	warning := peering.IgnoredPeersWarning(numbers, &s.Membership)
	p.warning.Store(&warning)
	log.Warn(warning)
}
