package run

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/workload"
	"github.com/stretchr/testify/require"
)

// Node 2 is slow from 5 s to 30 s. Its clients' reads stay slow, the writes of the other nodes'
// clients recover after 4 s, and the client with all nodes is exactly at the goal.
func TestSlowdown(t *testing.T) {
	const s, ms = time.Second, time.Millisecond
	r := &Result{FaultsAt: s, Faults: []*faults.Injected{{NotRun: "no"}, {Slots: []int{2}, From: 4 * s, To: 29 * s}}}
	require.Nil(t, r.Slowdown(), "without the open model")
	for at := time.Duration(0); at < 32*s; at += 10 * ms {
		for node := range 4 {
			write, read := 2*ms, ms
			switch {
			case at < s, at >= 30*s:
				write, read = 500*ms, 500*ms // not measured
			case at < 5*s:
			case node == 0:
				write, read = 14*ms, 12*ms
			case node == 2:
				read = 13 * ms
			case at < 9*s:
				write = 300 * ms
			}
			r.Timings = append(r.Timings, workload.Timing{At: at, Took: write, Node: node, Write: true},
				workload.Timing{At: at, Took: read, Node: node})
		}
	}
	d := r.Slowdown()
	require.Equal(t, 10*s, d.After)
	require.Equal(t, P99{2 * ms, ms, 3200}, d.Healthy)
	require.Equal(t, ClientSlowdown{P99{2 * ms, ms, 6000}, true, true, 4 * s}, d.Others)
	require.Equal(t, ClientSlowdown{P99: P99{2 * ms, 13 * ms, 3000}}, d.Own)
	require.Equal(t, ClientSlowdown{P99{14 * ms, 12 * ms, 3000}, true, true, 0}, d.AllNodes)
	require.Equal(t, []string{"of the slow nodes", "3,000", "2.0 ms", "13.0 ms", "missed", "never"}, d.Table()[3])
	r.Length = 32 * s
	require.Equal(t, []time.Duration{2 * ms, 300 * ms, 300 * ms, 300 * ms, 300 * ms, 2 * ms},
		r.OthersP99(d.Nodes)[4:10])

	r.Faults[1].Slots = []int{1, 2, 3}
	require.False(t, r.Slowdown().Others.Met, "no operation is no success")
}

func TestLeaderChanges(t *testing.T) {
	r := &Result{Leaders: []Span{{Node: 1}, {Node: 1}, {Node: 3}, {Node: 1}}}
	require.Equal(t, 2, r.LeaderChanges())
}
