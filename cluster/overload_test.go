package cluster

import (
	"cmp"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

const (
	ticksPerSecond = 20
	loadValueBytes = 10_000 // ten values fill a batch
)

// loadScenario has the default timings, and a tenth of the default sizes. Node 1 leads, node 3 is
// down, and node 2 has a narrow link or a slow disk.
type loadScenario struct {
	*hangScenario
	tick int

	linkBytes int // that reach node 2 in a tick; 0: any number
	linkUsed  int // by onLink[0] so far
	onLink    []*raftpb.Message
	syncTicks int // of node 2
	syncing   int // the appends in its current sync
	syncEnds  int
	paused    bool // its disk hangs

	writes   []*loadWrite
	open     []*loadWrite
	closedBy int // the number of callers that write again as soon as they have a reply
	// closedPatience is how many seconds those callers wait; default 20.
	closedPatience int

	hidesCancellations bool
}

type loadWrite struct {
	id                     uint64
	began, ended, patience int // in ticks
	keepAlive              bool
	reply                  Reply
}

// newLoadScenario returns a scenario whose link carries that many values a second.
func newLoadScenario(t *testing.T, linkValues, syncTicks int) *loadScenario {
	t.Parallel()
	s := &loadScenario{linkBytes: linkValues * loadValueBytes / ticksPerSecond, syncTicks: syncTicks}
	s.hangScenario = &hangScenario{hangs: map[uint64]bool{}, scenario: newScenario(t, 3, func(c *Config) {
		c.TickNanos, c.ElectionTicks, c.RequestTicks = 1e9/ticksPerSecond, 10, 20*ticksPerSecond
		c.MessageBytesMax, c.EntryBytesMax = 10*loadValueBytes, 11*loadValueBytes
	})}
	s.campaign(1)
	for peer := uint64(2); peer <= 3; peer++ {
		s.step(1, Event{Kind: EventMemberVersion, Peer: peer, Index: kv.BatchVersion})
	}
	s.nodes[3].crashed = true
	s.lost = func(m *raftpb.Message) bool {
		delayed := s.linkBytes > 0 && m.GetType() == raftpb.MsgApp && m.GetTo() == 2
		if delayed {
			s.onLink = append(s.onLink, m)
		}
		return delayed
	}
	return s
}

func (s *loadScenario) send(c *kv.Command, patienceSeconds int) *loadWrite {
	s.request++
	w := &loadWrite{
		id: s.request, began: s.tick, patience: patienceSeconds * ticksPerSecond, keepAlive: c.Kind == kv.KeepAlive,
	}
	s.writes, s.open = append(s.writes, w), append(s.open, w)
	s.step(1, Event{Kind: EventPropose, ID: w.id, Command: c})
	return w
}

func (s *loadScenario) sendPuts(count, bytes, patienceSeconds int) {
	for range count {
		s.send(&kv.Command{Kind: kv.Put, Key: []byte("k"), Value: make([]byte, bytes)}, patienceSeconds)
	}
}

// offer sends puts at a steady rate, whose callers wait for 5 s, and a keep-alive each second.
func (s *loadScenario) offer(perSecond, seconds int) {
	for i := range seconds * ticksPerSecond {
		s.sendPuts((i+1)*perSecond/ticksPerSecond-i*perSecond/ticksPerSecond, loadValueBytes, 5)
		if i%ticksPerSecond == 0 {
			s.send(&kv.Command{Kind: kv.KeepAlive, Lease: 1}, 20)
		}
		s.advance()
	}
}

// advance lets a tick pass.
func (s *loadScenario) advance() {
	s.tick++
	for s.linkUsed += s.linkBytes; len(s.onLink) > 0 && MessageSize(s.onLink[0]) <= s.linkUsed; {
		s.linkUsed -= MessageSize(s.onLink[0])
		s.deliverOne(s.onLink[0])
		s.onLink = s.onLink[1:]
	}
	if len(s.onLink) == 0 {
		s.linkUsed = 0
	}
	if s.hangs[2] = s.syncTicks > 0 || s.paused; s.syncTicks > 0 && !s.paused && s.tick >= s.syncEnds {
		if s.syncing > 0 {
			s.persistFirst(2, s.syncing)
		}
		if s.syncing = len(s.nodes[2].appends); s.syncing > 0 {
			s.syncEnds = s.tick + s.syncTicks
		}
	}
	for id := uint64(1); id <= 2; id++ {
		s.tickOnce(id)
		s.exchange()
	}
	open := s.open
	s.open = nil
	for _, w := range open {
		if s.tick-w.began == w.patience && !s.hidesCancellations {
			s.step(1, Event{Kind: EventCancel, ID: w.id})
		}
		var answered bool
		if w.reply, answered = s.replies[w.id]; answered {
			w.ended = s.tick
		} else {
			s.open = append(s.open, w)
		}
	}
	s.sendPuts(s.closedBy-len(s.open), loadValueBytes, cmp.Or(s.closedPatience, 20))
}

type loadResult struct{ done, overloaded, failed, keepAliveTicksMax int }

// result ends the load, and counts the puts that began in a range of seconds.
func (s *loadScenario) result(from, to int) (r loadResult) {
	for s.closedBy = 0; len(s.open) > 0; {
		s.advance()
	}
	for _, w := range s.writes {
		switch {
		case w.keepAlive:
			require.Equal(s.t, Done, w.reply.Outcome, "a keep-alive")
			r.keepAliveTicksMax = max(r.keepAliveTicksMax, w.ended-w.began)
		case w.began < from*ticksPerSecond || w.began >= to*ticksPerSecond:
		case w.reply.Outcome == Done:
			r.done++
		case w.reply.Outcome == Refused && w.reply.Reason == ReasonOverloaded:
			r.overloaded++
		default:
			r.failed++
		}
	}
	return r
}

func TestOverloadIsRefusedAndEndsWithTheLoad(t *testing.T) {
	for name, c := range map[string]struct{ linkValues, syncTicks, capacity, offered, batches int }{
		"link":                             {10, 0, 10, 20, 2},
		"link with many batches in flight": {10, 0, 10, 20, 64},
		"link at ten times":                {10, 0, 10, 100, 2},
		"link of less than a batch":        {4, 0, 4, 8, 2},
		"disk":                             {0, 16, 24, 50, 2},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLoadScenario(t, c.linkValues, c.syncTicks)
			s.nodes[1].node.config.AppendsInflightMax = c.batches
			s.offer(c.offered, 45)
			s.offer(min(c.capacity*3/4, 12), 6) // at most a batch for each sync
			s.sendPuts(5*c.capacity, loadValueBytes, 20)

			r := s.result(15, 45)
			require.GreaterOrEqual(t, r.done, 30*c.capacity*9/10)
			require.Zero(t, r.failed)
			require.Positive(t, r.overloaded)
			require.LessOrEqual(t, r.keepAliveTicksMax, 3*ticksPerSecond)
			r = s.result(47, 60)
			require.Zero(t, r.overloaded+r.failed, "of a load that fits, and of a burst after it")
		})
	}
}

// A closed loop always has late writes, which alone must not keep the refusals going.
func TestRefusalsEndForAClosedLoopThatFits(t *testing.T) {
	for bottleneck, c := range map[string][2]int{"link": {10, 0}, "disk": {0, 16}} {
		t.Run(bottleneck, func(t *testing.T) {
			s := newLoadScenario(t, c[0], c[1])
			s.offer(50, 15)
			require.True(t, s.nodes[1].node.Status().Overloaded)
			s.closedBy = 60
			s.offer(0, 50)
			require.False(t, s.nodes[1].node.Status().Overloaded)
			r := s.result(25, 65)
			require.Zero(t, r.overloaded+r.failed)
		})
	}
}

func TestProbationsCostALongOverloadLittle(t *testing.T) {
	for name, c := range map[string]struct{ offered, closedBy, failedMax int }{
		"twice the capacity":    {offered: 20},
		"just above it":         {offered: 11, failedMax: 50},
		"too many closed loops": {closedBy: 100, failedMax: 200},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLoadScenario(t, 10, 0)
			s.closedBy, s.closedPatience = c.closedBy, 5
			s.offer(c.offered, 240)
			r := s.result(40, 240)
			require.GreaterOrEqual(t, r.done, 200*10*90/100)
			require.LessOrEqual(t, r.failed, c.failedMax)
			require.LessOrEqual(t, r.keepAliveTicksMax, 3*ticksPerSecond)
		})
	}
}

func TestWritesThatWouldSucceedAreNotRefused(t *testing.T) {
	for name, load := range map[string]func(*loadScenario){
		"burst":       func(s *loadScenario) { s.sendPuts(150, loadValueBytes, 20) },
		"long burst":  func(s *loadScenario) { s.sendPuts(300, loadValueBytes, 10) },
		"closed loop": func(s *loadScenario) { s.closedBy = 100; s.offer(0, 30) },
		"impatient callers next to an import": func(s *loadScenario) {
			s.closedBy = 120
			for range 30 {
				s.sendPuts(15, 100, 2)
				s.sendPuts(1, loadValueBytes, 2)
				s.offer(0, 1)
			}
		},
		"pauses": func(s *loadScenario) {
			for range 3 {
				s.paused = true
				s.offer(5, 8)
				s.paused = false
				s.offer(5, 12)
			}
		},
	} {
		for bottleneck, c := range map[string][2]int{"link": {10, 0}, "disk": {0, 16}} {
			t.Run(name+"/"+bottleneck, func(t *testing.T) {
				s := newLoadScenario(t, c[0], c[1])
				load(s)
				r := s.result(0, 100)
				require.Zero(t, r.overloaded)
				require.Greater(t, r.done, 80)
			})
		}
	}
}

func TestOverloadIsRefusedThoughNoCancellationArrives(t *testing.T) {
	for name, queuedValues := range map[string]int{"writes expire": 1000, "the queue is full": 70} {
		t.Run(name, func(t *testing.T) {
			s := newLoadScenario(t, 10, 0)
			s.hidesCancellations = true
			config := &s.nodes[1].node.config
			config.RequestTicks, config.PendingBytesMax = 10*ticksPerSecond, queuedValues*loadValueBytes
			s.offer(20, 30)
			s.writes = nil
			s.offer(20, 10)
			require.Greater(t, s.result(0, 100).done, 90)
			for _, w := range s.writes {
				require.Less(t, w.ended-w.began, 3*ticksPerSecond)
			}
		})
	}
}

func TestASlowDiskKeepsItsLargeBatches(t *testing.T) {
	s := newLoadScenario(t, 0, 2*ticksPerSecond)
	s.closedBy = 40
	for range 20 {
		s.offer(0, 1)
		require.Zero(t, s.nodes[1].node.proposals.batchLimit.bytes)
	}
}

func TestBatchesGrowAgainOnceTheLinkIsFast(t *testing.T) {
	s := newLoadScenario(t, 4, 0)
	s.closedBy = 20
	s.offer(0, 10)
	limit := &s.nodes[1].node.proposals.batchLimit
	require.InDelta(t, 2*loadValueBytes, limit.bytes, loadValueBytes)
	s.linkBytes *= 100
	s.offer(0, 1)
	require.Zero(t, limit.bytes)
}

func TestABatchIsInFlightAfterItsCallersHaveGone(t *testing.T) {
	s := newLoadScenario(t, 0, 0)
	s.paused = true
	for range 5 {
		s.sendPuts(1, 1, 1)
		s.result(0, 0)
	}
	for i, want := range []Outcome{Unknown, Unknown, Refused, Refused, Refused} {
		require.Equal(t, want, s.writes[i].reply.Outcome, "write %d", i)
	}
	s.paused = false
	s.sendPuts(1, 1, 1)
	require.Equal(t, 1, s.result(0, 100).done)
}

func TestAKeepAliveThatOvertakesIsNotBackdated(t *testing.T) {
	const ttlSeconds = 10
	s := newLoadScenario(t, 10, 0)
	s.send(&kv.Command{Kind: kv.GrantLease, Lease: 1, TTLMillis: 1000 * ttlSeconds}, 20)
	s.sendPuts(100, loadValueBytes, 20)
	for range 5 * ticksPerSecond {
		s.advance()
	}
	keepAlive := s.send(&kv.Command{Kind: kv.KeepAlive, Lease: 1}, 20)
	for s.nodes[1].node.machine.LeaseCount() > 0 {
		s.advance()
	}
	require.Less(t, keepAlive.ended-keepAlive.began, 2*ticksPerSecond)
	require.GreaterOrEqual(t, s.tick-keepAlive.began, ttlSeconds*ticksPerSecond)
}

func TestKeepAlivesLeaveRoomForOtherWrites(t *testing.T) {
	n := soloNode(t)
	queue := func(id uint64, c *kv.Command) {
		n.proposals.queue = append(n.proposals.queue, queuedProposal{id: id, command: c, cost: c.Cost()})
	}
	queue(0, &kv.Command{Kind: kv.Put, Key: []byte("k")})
	for id := uint64(1); id <= 3*overtakingMax; id++ {
		queue(id, &kv.Command{Kind: kv.KeepAlive, Lease: id})
	}
	n.prioritizeKeepAlives()
	require.Greater(t, n.nextEntry(n.proposals.queue).commands, overtakingMax)
	require.Zero(t, n.proposals.queue[overtakingMax].id)
	require.EqualValues(t, overtakingMax, n.proposals.queue[overtakingMax-1].id)
	require.EqualValues(t, overtakingMax+1, n.proposals.queue[overtakingMax+1].id)
}
