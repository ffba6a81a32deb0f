package replica_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
)

// A write that arrives at any node at any moment of a leader transfer waits for no timer: it is
// done although no time passes.
func TestAWriteDuringATransferWaitsForNoTick(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := newLeaseGroup(t)
		leader := g.members[0].replica.Role().Leader
		g.submit(g.members[leader-1], replica.Request{Kind: replica.Transfer, Peer: leader%3 + 1})
		arrives, forwardsFrom := rapid.IntRange(0, 8).Draw(t, "arrives"), rapid.IntRange(0, 12).Draw(t, "forwards")
		var write *clientRequest
		for round := range 40 {
			if round == arrives {
				write = g.any(t).write(kv.Put)
			}
			for _, m := range g.members {
				m.persist()
				m.turn()
			}
			g.deliver(false)
			for round >= forwardsFrom && len(g.forwards) > 0 {
				g.pass(2)
			}
		}
		require.NotNil(t, write.reply)
		require.Equal(t, cluster.Done, write.reply.Outcome)
	})
}
