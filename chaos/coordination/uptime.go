package coordination

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// probeKey is the key that probeLeaders deletes. It never exists, so the delete goes through
	// the Raft log without creating a revision.
	probeKey      = ownPrefix + "probe"
	probeInterval = 250 * time.Millisecond
	// batchTimeMax is the most by which one batch of commands, a Raft entry, advances the clock by
	// which the store expires leases. See docs/format/command.md.
	batchTimeMax = 2 * time.Second
)

// probe is a write that the leader of the given Raft term proposed between the times sent and
// acked. It proves that this leader was serving then.
type probe struct {
	term        uint64
	sent, acked time.Duration
}

// probeLeaders periodically writes through the leader, and records each write as a probe. The
// probes prove when the store's clock for leases was running; see uptime. If the node is leader in
// the same term before and after the write, the write belongs to that term.
func (l *Load) probeLeaders(c *client.Client) {
	term := uint64(0) // the term in which the node was last seen as leader, or 0
	for node := 0; wait.For(l.working, probeInterval); {
		at := client.Node(l.o.Addresses[node])
		ctx, cancel := context.WithTimeout(l.working, batchTimeMax/2)
		p := probe{term: term, sent: l.now()}
		_, failed := c.Delete(ctx, []byte(probeKey), at)
		p.acked = l.now()
		s, err := c.Status(ctx, at)
		cancel()
		if err != nil || s.GetLeader() != s.GetNode() {
			node, term = (node+1)%len(l.o.Addresses), 0
			continue
		}
		if term = s.GetTerm(); failed == nil && term == p.term {
			l.probes = append(l.probes, p)
			if last := l.probes[max(len(l.probes), 2)-2:]; len(uptimeOf(last)[0]) == 2 {
				l.reach(leaderProbed)
			}
		}
	}
}

// uptime is the time that provably counted towards the TTL of leases. The store does not count the
// time between leaders, nor long gaps between two Raft entries of one leader. So each element is a
// series of closely spaced test writes (probes) within one term.
type uptime [][]probe

func uptimeOf(probes []probe) uptime {
	var u uptime
	for i, p := range probes {
		if i == 0 || p.term != probes[i-1].term || p.acked-probes[i-1].sent > batchTimeMax {
			u = append(u, nil)
		}
		u[len(u)-1] = append(u[len(u)-1], p)
	}
	return u
}

// between returns a lower bound on how far the store's clock for leases advanced between the times
// from and to. It counts only the probe writes that were both sent and acknowledged in that period.
func (u uptime) between(from, to time.Duration) (sum time.Duration) {
	for _, run := range u {
		for len(run) > 0 && run[0].sent < from {
			run = run[1:]
		}
		for len(run) > 0 && run[len(run)-1].acked > to {
			run = run[:len(run)-1]
		}
		if len(run) > 1 {
			sum += run[len(run)-1].sent - run[0].acked
		}
	}
	return sum
}
