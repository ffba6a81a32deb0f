package cluster

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// slowCluster is a cluster of three nodes whose drivers report made-up delays. An interval of its
// windows lasts 500 ms, as by default. Node 1 leads at first.
type slowCluster struct {
	*scenario
	now time.Duration
	// late and sync return how late a node's tick comes, and how long its sync takes.
	late, sync      func(id uint64) time.Duration
	leaders         []uint64 // each new one
	messages        int
	syncs           int
	writes          bool
	lostTimeoutNows int    // how many further MsgTimeoutNow are lost
	stalled         uint64 // a node that gets no ticks
}

const slowTick = 100 * time.Millisecond

func newSlowCluster(t *testing.T) *slowCluster {
	none := func(uint64) time.Duration { return time.Millisecond }
	c := &slowCluster{late: none, sync: none, leaders: []uint64{1}}
	c.scenario = newScenario(t, 3, func(c *Config) { c.TickNanos, c.IgnoreSlowNodes = int64(slowTick), false })
	c.campaign(1)
	c.settleAll()
	c.now = time.Duration(c.nodes[1].now)
	return c
}

// only returns a function that gives one node a delay.
func only(slow uint64, delay time.Duration) func(uint64) time.Duration {
	return func(id uint64) time.Duration {
		if id == slow {
			return delay
		}
		return time.Millisecond
	}
}

func (c *slowCluster) leader() uint64 { return c.leaders[len(c.leaders)-1] }

// run lets time pass. Messages arrive at once.
func (c *slowCluster) run(d time.Duration) {
	for end := c.now + d; c.now < end; {
		c.now += slowTick
		for id := uint64(1); id <= 3; id++ {
			if id != c.stalled {
				c.drive(id, Event{Kind: EventTick, Now: int64(c.now), Index: uint64(slowTick + c.late(id))})
			}
		}
		if c.writes {
			c.put(c.leader(), uint64(c.now), "v")
		}
		for len(c.network) > 0 {
			m := c.network[0]
			c.network, c.messages = c.network[1:], c.messages+1
			if m.GetType() == raftpb.MsgTimeoutNow && c.lostTimeoutNows > 0 {
				c.lostTimeoutNows--
				continue
			}
			c.drive(m.GetTo(), Event{Kind: EventReceive, Message: m})
		}
	}
}

// drive steps a node, and completes its appends.
func (c *slowCluster) drive(id uint64, e Event) {
	a := c.nodes[id]
	effects := a.node.Step(e)
	require.NoError(c.t, effects.Fatal)
	c.network = append(c.network, effects.Messages...)
	if r := effects.Role; r != nil && r.State == Leader {
		c.leaders = append(c.leaders, id)
	}
	if a.appends = append(a.appends, effects.Appends...); len(a.appends) > 0 {
		last := a.appends[len(a.appends)-1].ID
		a.appends, c.syncs = nil, c.syncs+1
		c.drive(id, Event{Kind: EventPersisted, ID: last, Index: uint64(c.sync(id))})
	}
}

func (c *slowCluster) status(id uint64) Status { return c.nodes[id].node.Status() }

func TestSaturationCostsOneHandOverIn30Minutes(t *testing.T) {
	c, random := newSlowCluster(t), rand.New(rand.NewPCG(1, 1))
	c.late = func(id uint64) time.Duration {
		if id == c.leader() {
			return time.Duration(random.Int64N(int64(200 * time.Millisecond)))
		}
		return time.Duration(random.Int64N(int64(10 * time.Millisecond)))
	}
	c.run(10 * time.Second)
	require.Len(t, c.leaders, 2)
	c.run(29*time.Minute + 50*time.Second)
	require.Len(t, c.leaders, 2)
	require.Equal(t, SlowCPU, c.status(3).Slow[0].Cause)
	require.Positive(t, c.status(3).HandOverPauseNanos)
	c.run(15 * time.Second)
	require.Len(t, c.leaders, 3, "the pause has an end")
}

func TestThePauseAllowsOneHandOverForASlowDisk(t *testing.T) {
	c := newSlowCluster(t)
	c.writes, c.late = true, only(1, 50*time.Millisecond)
	c.run(5 * time.Second) // too short to prove the hand-over useful
	c.late = only(0, 0)
	c.run(30 * time.Second)
	require.Len(t, c.leaders, 2)

	old := c.leader()
	c.sync = func(id uint64) time.Duration { return only(c.leader(), 300*time.Millisecond)(id) }
	c.run(10 * time.Second)
	require.Len(t, c.leaders, 3)
	want := SlowNode{ID: old, Cause: SlowDisk, Nanos: 300e6, UsualNanos: 1e6}
	require.Equal(t, HandOver{To: c.leader(), Slow: want}, c.status(old).LastHandOver)

	c.run(time.Minute)
	require.Len(t, c.leaders, 3, "a slow disk that follows the leader is no reason to move again")
}

func TestAFailedHandOverIsRepeatedAFewTimes(t *testing.T) {
	for lost, leaders := range map[int]int{handOverAttemptsMax - 1: 2, handOverAttemptsMax: 1} {
		c := newSlowCluster(t)
		c.run(10 * time.Second)
		c.late, c.lostTimeoutNows = only(1, 80*time.Millisecond), lost
		c.run(10 * time.Second)
		require.Len(t, c.leaders, leaders)
		require.EqualValues(t, handOverAttemptsMax, c.status(1).HandOvers)
	}
}

func TestASlowLeaderAvoidsAVoterThatWouldRefusePuts(t *testing.T) {
	c := newSlowCluster(t)
	c.writes, c.sync = true, only(1, 30*time.Millisecond)
	c.drive(2, Event{Kind: EventDiskReserve, Failed: true})
	c.run(10 * time.Second)
	require.Equal(t, []uint64{1, 3}, c.leaders)
}

func TestAnIdleClusterStaysNearlyIdleAndFindsASlowDisk(t *testing.T) {
	c := newSlowCluster(t)
	c.run(5 * time.Minute)
	c.messages, c.syncs = 0, 0
	c.run(2 * time.Minute)
	require.LessOrEqual(t, c.syncs, 2*3, "one for each node and minute")
	const ticks = 1200
	require.LessOrEqual(t, c.messages, 4*ticks+6*ticks/5+ticks, "heartbeats, reports and readiness checks")

	c.sync = only(1, 300*time.Millisecond)
	c.run(70 * time.Second)
	require.NotEqual(t, uint64(1), c.leader())
	require.Equal(t, []SlowNode{{ID: 1, Cause: SlowDisk, Nanos: 300e6, UsualNanos: 1e6}}, c.status(3).Slow)
	c.syncs = 0
	c.run(2 * time.Minute)
	require.LessOrEqual(t, c.syncs, 2*3, "a disk that stays slow is not tested more often")

	c.sync = only(0, 0)
	c.run(80 * time.Second)
	require.Empty(t, c.status(3).Slow)
}

func TestASlowNodeCampaignsLastAfterTheLeaderExits(t *testing.T) {
	c := newSlowCluster(t)
	c.late = only(2, 50*time.Millisecond)
	c.run(10 * time.Second)
	for id := uint64(2); id <= 3; id++ {
		c.drive(id, Event{Kind: EventUnreachable, Peer: 1, Failed: true})
		c.drive(id, Event{Kind: EventTick, Now: int64(c.now + slowTick)})
	}
	var campaigning []uint64
	for _, m := range c.network {
		if m.GetType() == raftpb.MsgPreVote && m.GetTo() != 1 {
			campaigning = append(campaigning, m.GetFrom())
		}
	}
	require.Equal(t, []uint64{3}, campaigning)
}

// Each fault hits the leader of the moment, and is healed before the next. Without a gap the next
// hand-over takes up to 9 s, because the windows still hold the last fault.
func TestSuccessiveSlowLeadersEachHandOverInTime(t *testing.T) {
	for _, seconds := range [][2]time.Duration{{10, 5}, {12, 0}, {13, 2}, {20, 0}} {
		lasts, gap := seconds[0]*time.Second, seconds[1]*time.Second
		c := newSlowCluster(t)
		c.writes = true
		for i, delay := range []*func(uint64) time.Duration{&c.late, &c.late, &c.sync, &c.sync, &c.sync, &c.late} {
			*delay = only(c.leader(), 30*time.Millisecond)
			c.run(10 * time.Second)
			require.Len(t, c.leaders, i+2, "faults of %v, with gaps of %v", lasts, gap)
			c.run(lasts - 10*time.Second)
			*delay = only(0, 0)
			c.run(gap)
		}
	}
}

func TestBurstsOfLoadCostOneHandOver(t *testing.T) {
	for _, burst := range []time.Duration{5 * time.Second, 6 * time.Second, 8 * time.Second, 20 * time.Second} {
		c := newSlowCluster(t)
		c.writes = true
		for range 5 {
			c.late = func(id uint64) time.Duration { return only(c.leader(), 100*time.Millisecond)(id) }
			c.run(burst)
			c.late = only(0, 0)
			c.run(15 * time.Second)
		}
		require.Len(t, c.leaders, 2, burst)
	}
}

// saturateUntilHandOver makes node 1 late until it has handed over.
func (c *slowCluster) saturateUntilHandOver() {
	c.late = only(1, 100*time.Millisecond)
	for c.leader() == 1 {
		require.Less(c.t, c.now, time.Minute)
		c.run(slowTick)
	}
	c.late = only(0, 0)
}

func TestAnOldLeadersBacklogDoesNotEndThePause(t *testing.T) {
	c := newSlowCluster(t)
	c.saturateUntilHandOver()
	for range 3 { // it works off its queue in steps of a second
		c.stalled = 1
		c.run(time.Second - slowTick)
		c.stalled, c.late = 0, only(1, time.Second-slowTick)
		c.run(slowTick)
	}
	c.late = only(0, 0)
	c.run(time.Minute)
	require.Positive(t, c.status(1).HandOverPauseNanos)
}

func TestDelaysOfASecondLeadershipDoNotEndThePause(t *testing.T) {
	c := newSlowCluster(t)
	c.saturateUntilHandOver()
	c.run(4 * time.Second)
	c.drive(c.leader(), Event{Kind: EventTransfer, ID: 1, Peer: 1})
	c.late = only(1, 100*time.Millisecond)
	c.run(6 * time.Second)
	c.drive(1, Event{Kind: EventTransfer, ID: 2, Peer: 3})
	c.late = only(0, 0)
	c.run(time.Minute)
	require.Equal(t, []uint64{1, 2, 1, 3}, c.leaders)
	require.Positive(t, c.status(3).HandOverPauseNanos)
}

func TestASuccessorThatIsNotClearlyFasterDoesNotEndThePause(t *testing.T) {
	for _, successorDelay := range []time.Duration{150 * time.Millisecond, 300 * time.Millisecond} {
		c := newSlowCluster(t)
		saturated := uint64(0)
		c.late = func(id uint64) time.Duration {
			switch {
			case id == 1 && c.now%(2*time.Second) < slowTick:
				return 200 * time.Millisecond
			case id == saturated:
				return successorDelay
			}
			return time.Millisecond
		}
		for c.leader() == 1 {
			require.Less(t, c.now, time.Minute)
			c.run(slowTick)
		}
		c.run(9 * time.Second)
		saturated = c.leader() // too late to be listed as slow when the proof begins
		c.run(time.Minute)
		require.Equal(t, []uint64{1, saturated}, c.leaders, "with a delay of %v", successorDelay)
	}
}

func TestARareDelayOfTheOldLeaderEndsThePause(t *testing.T) {
	c := newSlowCluster(t)
	c.late = func(id uint64) time.Duration {
		if id == 1 && c.now%(2*time.Second) < slowTick {
			return 200 * time.Millisecond
		}
		return time.Millisecond
	}
	for c.leader() == 1 {
		require.Less(t, c.now, time.Minute)
		c.run(slowTick)
	}
	c.run(10 * time.Second)
	require.Positive(t, c.status(3).HandOverPauseNanos)
	c.run(3 * time.Second)
	require.Zero(t, c.status(3).HandOverPauseNanos)
}

func TestAPauseContinuesIfTheOldLeaderIsNoLongerAMember(t *testing.T) {
	s := newScenario(t, 3, realTicks)
	s.campaign(1)
	n := s.nodes[1].node
	p := &n.health.pause
	p.begin(SlowNode{ID: 4, Cause: SlowDisk})
	for range proofIntervalsMax {
		p.leftNanos -= n.config.intervalNanos()
		n.endPauseIfProven(n.healthView())
	}
	require.Positive(t, p.leftNanos)
}
