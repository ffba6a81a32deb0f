package coordination

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// probeKey never exists, so that its delete goes through the log and takes no revision.
	probeKey   = ownPrefix + "probe"
	probePause = 250 * time.Millisecond
	// batchTimeMax is the most that one batch adds to the time of leases (docs/format/command.md).
	batchTimeMax = 2 * time.Second
)

// probe is a write that the leader of a term proposed between two times.
type probe struct {
	term        uint64
	sent, acked time.Duration
}

// probeLeaders writes at the node that leads. If it leads in the same term before and after, the write is of that term.
func (l *Load) probeLeaders(c *client.Client) {
	term := uint64(0) // in which the node was last seen to lead; 0: none
	for node := 0; wait.For(l.working, probePause); {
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
			l.locked(func() { l.probes = append(l.probes, p) })
		}
	}
}

// uptime is the time that provably counted for leases. The store drops time between leaders, and when a leader is held up between two batches. So it
// consists of runs of probes of one term that are close to each other.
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

// between is how much time the store has counted at least, by batches that were proposed and committed between two times.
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
