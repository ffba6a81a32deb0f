package cluster

import (
	"fmt"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

const (
	nearRTT  = 200 * time.Microsecond
	fastSync = 200 * time.Microsecond
	// clientTime is the longest time that a timedLoad adds between a reply and the next put.
	clientTime = 500 * time.Microsecond
)

func TestBusyClientsShareOneBatch(t *testing.T) {
	t.Parallel()
	for _, clients := range []int{2, 4, 16} {
		r := timedLoad{rtt: nearRTT, sync: fastSync, clients: clients, duration: 200 * time.Millisecond}.run(t)
		require.InEpsilon(t, clients, r.batchSize(), 0.05)
		require.Less(t, r.quantile(0.99), nearRTT+fastSync+clientTime, "they wait for each other, not for the timer")
	}
}

func TestAHeavyLoadWaitsForAtMostTwoMilliseconds(t *testing.T) {
	t.Parallel()
	r := timedLoad{rtt: nearRTT, sync: fastSync, rate: 3000}.run(t)
	require.Greater(t, r.batchSize(), 3.0)
	require.Less(t, r.quantile(1), 2*time.Millisecond+nearRTT+fastSync+clientTime)
}

func TestNoTimerDelaysASingleClientOrALightLoad(t *testing.T) {
	t.Parallel()
	for name, l := range map[string]timedLoad{
		"one client":               {clients: 1},
		"100 a second":             {rate: 100},
		"700 a second":             {rate: 700, duration: 3 * time.Second},
		"clients that pause":       {clients: 16, pause: 20 * time.Millisecond},
		"large values":             {clients: 4, valueBytes: 64 << 10, duration: 50 * time.Millisecond},
		"a driver without a timer": {rate: 3000, configure: func(c *Config) { c.Wakes = false }},
	} {
		l.rtt, l.sync = nearRTT, fastSync
		r := l.run(t)
		require.Zero(t, r.wakes, name)
		require.Less(t, r.quantile(0.99), 2*(nearRTT+fastSync)+clientTime, name)
	}
}

func TestRareWritesOfOthersSeldomDelayABusyClient(t *testing.T) {
	t.Parallel()
	r := timedLoad{rtt: nearRTT, sync: fastSync, clients: 1, rate: 200}.run(t)
	require.Less(t, r.wakes, len(r.latencies)/100)
}

func TestAWriteBetweenDistantNodesTakesOneRoundTrip(t *testing.T) {
	t.Parallel()
	for _, rtt := range []time.Duration{10 * time.Millisecond, 200 * time.Millisecond} {
		for _, l := range []timedLoad{{rate: 40}, {rate: 900}, {rate: 2000}, {clients: 16}} {
			l.rtt, l.sync, l.duration = rtt, fastSync, max(time.Second, 20*rtt)
			r, name := l.run(t), fmt.Sprintf("%+v", l)
			require.Less(t, r.quantile(0.99), rtt+4*time.Millisecond, name)
			require.LessOrEqual(t, r.inflight, batchesPerDepth*pipelineDepthMax, name)
		}
	}
}

func TestAnExplicitLimitOfBatchesHoldsAtAnyDistance(t *testing.T) {
	t.Parallel()
	for _, limit := range []int{1, 2, 5} {
		configure := func(c *Config) { c.AppendsInflightMax = limit }
		r := timedLoad{rtt: 50 * time.Millisecond, sync: fastSync, rate: 500, configure: configure}.run(t)
		require.Equal(t, limit, r.inflight)
	}
}

func TestDistanceAddsNoBytesInFlight(t *testing.T) {
	t.Parallel()
	const full = 100_000
	configure := func(c *Config) { c.MessageBytesMax, c.EntryBytesMax = full, full }
	l := timedLoad{rtt: 50 * time.Millisecond, sync: fastSync, clients: 500, valueBytes: 1000, configure: configure}
	r := l.run(t)
	require.Greater(t, r.inflightBytes, full*19/10)
	require.Less(t, r.inflightBytes, 4*full)
}

func TestAWriteWaitsForAtMostOneOtherSync(t *testing.T) {
	t.Parallel()
	const sync = 10 * time.Millisecond
	for _, l := range []timedLoad{{rate: 100}, {rate: 500}, {clients: 4}, {clients: 16}} {
		l.rtt, l.sync, l.duration = nearRTT, sync, 3*time.Second
		r, name := l.run(t), fmt.Sprintf("%+v", l)
		require.Less(t, r.quantile(0.99), sync*5/2, name)
		require.LessOrEqual(t, r.inflight, 2, "a slow disk is no distance: %s", name)
	}
}

func TestWritesWaitForTheDiskUnlessTheyFillABatch(t *testing.T) {
	node := soloNode(t)
	var id uint64
	propose := func(valueBytes int) []Append {
		id++
		put := &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: make([]byte, valueBytes)}
		return node.Step(Event{Kind: EventPropose, ID: id, Command: put}).Appends
	}
	first := propose(1)[0].ID
	require.Empty(t, propose(1))
	require.Empty(t, propose(1))
	e := node.Step(Event{Kind: EventPersisted, ID: first})
	require.Len(t, e.Replies, 1)
	require.Len(t, e.Appends, 1)
	require.Empty(t, propose(600_000))
	require.Len(t, propose(600_000), 1)
}

func TestBatchPolicyForgetsAConcurrencyThatIsOver(t *testing.T) {
	var b batchPolicy
	write := func(now time.Duration, open int) {
		for i := range open {
			b.onArrival(int64(now), i+1)
		}
		b.onProposal(open)
	}
	for i := range 50 {
		write(time.Duration(i)*time.Millisecond, 8)
	}
	require.Equal(t, 8, b.wantedWrites(heavyLoadWrites))
	afterPause := b
	afterPause.onArrival(int64(time.Hour), 1)
	require.Equal(t, 1, afterPause.wantedWrites(heavyLoadWrites))
	write(50*time.Millisecond, 1)
	require.Equal(t, 1, b.wantedWrites(heavyLoadWrites), "the last client waits once")
}

func TestBatchPolicyEndsAWaitWhenWritesStopArriving(t *testing.T) {
	var b batchPolicy
	const ms = int64(time.Millisecond)
	b.onArrival(10*ms, 1)
	require.Equal(t, 11*ms, b.waitEnd(10*ms))
	b.onArrival(11*ms+ms/2, 2)
	require.Equal(t, 12*ms, b.waitEnd(10*ms))
	b.onCommit(20 * ms)
	require.Equal(t, 13*ms, b.waitEnd(11*ms), "between distant nodes")
}

func TestBatchPolicyFollowsTheDistanceButNoSingleDelay(t *testing.T) {
	var b batchPolicy
	require.Equal(t, 1, b.depth())
	for _, c := range []struct {
		commit time.Duration
		depth  int
	}{
		{200 * time.Millisecond, 101}, {0, 1}, {time.Second, 1}, {time.Millisecond, 1},
		{20 * time.Millisecond, 1}, {time.Minute, 11}, {time.Minute, pipelineDepthMax},
	} {
		b.onCommit(int64(c.commit))
		require.Equal(t, c.depth, b.depth(), "after %v", c.commit)
	}
}
