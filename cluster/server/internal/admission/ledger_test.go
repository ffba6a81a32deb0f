package admission

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/stretchr/testify/require"
)

const (
	testTimeout = 30 * time.Second
	testGrace   = 2 * time.Second
)

// manualBudget returns a budget whose time passes only by elapse.
func manualBudget(limit int64) *Budget {
	b := NewBudget("tests", limit, testTimeout, testGrace)
	b.ticking = true
	return b
}

func (b *Budget) elapse(d time.Duration) {
	b.mu.Lock()
	defer b.unlock()
	b.ledger.advance(d, b.stopping)
}

// testHolder records what the budget decides about its claim.
type testHolder struct {
	Claim
	waiting, granted bool
	evicted          int
}

func (h *testHolder) Evict(bool, bool) { h.evicted++ }

func (b *Budget) holder(connection any) *testHolder {
	h := new(testHolder)
	h.Init(b, h, connection)
	return h
}

func (h *testHolder) request(size Size) *testHolder {
	h.Request(size, func(granted bool) { h.waiting, h.granted = false, granted })
	h.waiting = h.queued != nil
	h.granted = h.granted && !h.waiting
	return h
}

// transfer begins a timed transfer on a connection of its own.
func (b *Budget) transfer(bytes int64) *testHolder {
	h := b.holder(new(int)).request(Size{Own: bytes})
	h.Progress(0, 0, true)
	return h
}

func TestAClaimIsEvictedOnlyForSilenceWhileNoneWaits(t *testing.T) {
	b := manualBudget(8 << 20)
	trickling, silent, idle := b.transfer(1<<20), b.transfer(1<<20), b.holder(1).request(Size{Own: 1 << 20})
	for i := range 100 {
		trickling.Progress(1, 0, true)
		b.elapse(time.Second)
		require.Equal(t, (i+1)/31, silent.evicted, "after %d s; again after each timeout", i+1)
	}
	require.True(t, silent.stalled)
	require.Zero(t, trickling.evicted+idle.evicted)
}

func TestTheSlowestClaimYieldsToAWaiter(t *testing.T) {
	b := manualBudget(6 << 20)
	fast, slow, slowest := b.transfer(1<<20), b.transfer(1<<20), b.transfer(1<<20)
	small := b.transfer(10 << 10)
	for range 10 {
		fast.Progress(rateMin, 0, true)
		slow.Progress(rateMin/2, 0, true)
		slowest.Progress(rateMin/4, 0, true)
		b.elapse(time.Second)
	}
	waiter := b.transfer(1 << 20)
	require.True(t, waiter.waiting)
	b.elapse(time.Millisecond)
	require.Equal(t, []int{0, 0, 1, 0}, []int{fast.evicted, slow.evicted, slowest.evicted, small.evicted})
	require.True(t, waiter.waiting, "the memory is in use until it is released")
	small.Close()
	newer := b.transfer(1 << 20)
	slowest.Close()
	require.True(t, newer.granted, "the memory of an evicted claim goes to the newest waiter")
	newest := b.transfer(1 << 20)
	fast.Close()
	require.True(t, waiter.granted && newest.waiting, "all other memory goes to the oldest")
}

func TestAConnectionDoesNotEvictItself(t *testing.T) {
	b := manualBudget(2 << 20)
	holder := b.holder(1).request(Size{Own: 1 << 20})
	holder.Progress(0, 0, true)
	require.True(t, b.holder(1).request(Size{Own: 1 << 20}).waiting)
	b.elapse(testTimeout)
	require.Zero(t, holder.evicted)
	holder.Progress(1, 0, true)
	b.holder(2).request(Size{Own: 1 << 20})
	b.elapse(time.Millisecond)
	require.Equal(t, 1, holder.evicted)
}

// transfersOn begins n timed transfers on one connection.
func (b *Budget) transfersOn(connection any, n int, bytes int64) (all []*testHolder) {
	for range n {
		h := b.holder(connection).request(Size{Own: bytes})
		h.Progress(0, 0, true)
		all = append(all, h)
	}
	return all
}

// The streams of a connection take turns, also if one rotation is longer than the grace period.
func TestTheMinimumRateIsThatOfAConnection(t *testing.T) {
	b := manualBudget(200 << 20)
	all := b.transfersOn(1, 100, 1<<20)
	require.True(t, b.transfer(1<<20).waiting)
	read, unread := all[1:], all[0]
	for i := range 5 * len(read) {
		b.elapse(100 * time.Millisecond)
		read[i%len(read)].Progress(16<<10, 0, true)
	}
	require.Positive(t, unread.evicted)
	for _, h := range read {
		require.Zero(t, h.evicted)
	}
}

func TestIdleStreamsDoNotExcuseASlowConnection(t *testing.T) {
	b := manualBudget(32 << 20)
	b.transfersOn(1, 1000, 5<<10)
	large := b.transfersOn(1, 1, 8<<20)[0]
	require.True(t, b.transfer(8<<20).waiting)
	for range 3 {
		large.Progress(1<<10, 0, true)
		b.elapse(time.Second)
	}
	require.Equal(t, 1, large.evicted)
}

// Ranges whose revision is compacted grow without waiting. Slow ones must not pile up.
func TestSlowClaimsThatGrewBeyondTheLimitAreEvicted(t *testing.T) {
	b := manualBudget(64 << 20)
	var all []*testHolder
	for i := range 40 {
		h := b.transfer(1 << 20)
		h.Resize(Size{Own: 20 << 20})
		all = append(all, h)
		for _, h := range all {
			h.Progress(1, 0, true)
		}
		b.elapse(testGrace + 1)
		all = slices.DeleteFunc(all, func(h *testHolder) bool {
			if h.evicted > 0 {
				h.Close()
			}
			return h.evicted > 0
		})
		require.Len(t, all, min(i+1, 4))
	}
}

func TestStreamsMayWaitForTheirTurnOnASlowLink(t *testing.T) {
	b := manualBudget(1 << 30)
	all, dead := b.transfersOn(1, 500, 100<<10), b.transfersOn(2, 500, 100<<10)
	read, unread := all[1:], all[0]
	for second := range 5 * len(read) { // one frame a second, in rotation
		b.elapse(time.Second)
		read[second%len(read)].Progress(16<<10, 0, true)
		require.Equal(t, second >= 30, dead[0].evicted > 0, "a silent connection has only the timeout")
	}
	require.Positive(t, unread.evicted)
	for _, h := range read {
		require.Zero(t, h.evicted)
	}
}

func TestTheLastMessageOfAPinnedClaimIsCounted(t *testing.T) {
	b := manualBudget(64 << 20)
	pinned := func() *testHolder {
		h := b.holder(new(int))
		require.True(t, h.Pin(t.Context(), 8<<20, 0))
		return h
	}
	last := func(h *testHolder, bytes int64) *testHolder {
		h.EndPin(Size{Own: bytes})
		return h.request(Size{Own: bytes})
	}
	smaller, larger := pinned(), pinned()
	later := b.transfer(100 << 20)
	require.True(t, last(smaller, 5<<20).granted)
	require.True(t, last(larger, 200<<20).waiting)
	require.Equal(t, Usage{Limit: b.Limit, Bytes: 5<<20 + 8<<20, Waiting: 2}, b.Usage())
	smaller.Close()
	require.True(t, larger.granted && later.waiting)
	require.Equal(t, Usage{Limit: b.Limit, Bytes: 200 << 20, Waiting: 1}, b.Usage())
}

func TestAClaimAboveTheLimitGoesAloneAndDelaysNoSmallerOne(t *testing.T) {
	b := manualBudget(8 << 20)
	first, second := b.transfer(100<<20), b.transfer(100<<20)
	require.True(t, first.granted && second.waiting)
	for _, bytes := range []int64{1, 10 << 10, 100 << 10, 1 << 20} {
		require.True(t, b.transfer(bytes).granted, bytes)
	}
	first.Close()
	require.True(t, second.granted)
}

func TestSharedBytesCountOnce(t *testing.T) {
	b := manualBudget(2 << 20)
	blocker := b.transfer(1 << 20)
	var watchers []*testHolder
	for i := range 500 {
		watchers = append(watchers, b.holder(i).request(Size{Own: 100, Shared: 1 << 20, Key: 7}))
	}
	blocker.Close()
	require.Equal(t, Usage{Limit: b.Limit, Bytes: 1<<20 + 500*100}, b.Usage())
	for _, w := range watchers {
		w.Close()
	}
	require.Equal(t, Usage{Limit: b.Limit}, b.Usage())
}

// requireConsistent recomputes the ledger's sums from the claims, and checks its invariants.
func requireConsistent(t *testing.T, l *ledger, all []*testHolder) {
	var reserved, charged int64
	shared, active := map[uint64]int64{}, 0
	for _, h := range all {
		require.Equal(t, h.waiting, h.queued != nil, "a claim is told when it stops waiting")
		size := h.size
		if h.waiting {
			size = Size{}
		}
		reserved += size.Own
		if size.Shared > 0 {
			shared[size.Key] = size.Shared
		}
		if h.evicted == 0 {
			charged += max(0, h.held-size.Own-size.Shared)
		}
		if h.timed || h.held > 0 || h.size.total() > 0 {
			active++
		}
	}
	for _, bytes := range shared {
		reserved += bytes
	}
	require.Equal(t, []int64{reserved, charged}, []int64{l.reserved, l.charged})
	require.Len(t, l.claims, active)
	require.LessOrEqual(t, charged+min(reserved, l.Limit/8*5), l.Limit)
	for i := range l.classes {
		if class := &l.classes[i]; class.queue.Len() > 0 {
			require.Positive(t, class.reserved, "claims wait only for a holder of their own class")
		}
	}
}

// Whatever the holders do, and in any order, the sums are right, waiters have a holder to wait for,
// and nothing remains at the end.
func TestEventsInAnyOrderLeaveNothingCounted(t *testing.T) {
	first := seeds.First(t, 1)
	for seed := first; seed < first+100; seed++ {
		random := rand.New(rand.NewPCG(seed, 0))
		bytes := func() int64 { return random.Int64N(1 << (8 + random.IntN(16))) }
		size := func() Size {
			key := random.Uint64N(3)
			return Size{Own: bytes(), Shared: int64(key) * 300_000, Key: key}
		}
		b := manualBudget(1<<20 + random.Int64N(16<<20))
		all := make([]*testHolder, 12)
		for i := range all {
			all[i] = b.holder(i % 3)
		}
		for range 300 {
			switch i := random.IntN(len(all)); random.IntN(12) {
			case 0, 1, 2:
				all[i].request(size())
			case 3:
				all[i].Resize(size())
			case 4:
				all[i].change(func() { all[i].pinned = all[i].queued == nil && random.IntN(4) == 0 })
				all[i].Progress(0, 0, random.IntN(2) == 0)
			case 5, 6:
				all[i].Progress(int(bytes()), bytes(), true)
			case 7:
				all[i].Unpin()
			case 8:
				all[i].Release(bytes())
			case 9:
				all[i].Close()
				all[i].Progress(1, bytes(), true) // has no effect
				all[i] = b.holder(i % 3)
			case 10:
				b.elapse(time.Duration(random.Int64N(int64(10 * time.Second))))
			case 11:
				all[i].EndPin(size())
			}
			requireConsistent(t, &b.ledger, all)
		}
		for _, h := range all {
			h.Close()
		}
		requireConsistent(t, &b.ledger, nil)
		require.Empty(t, b.ledger.shares, "seed %d", seed)
	}
}

// Clients of all sizes and rates transfer at once. All end. None at the minimum rate is evicted,
// a slower one only while another waits, and the reservations keep their bound.
func TestTransfersAtTheMinimumRateComplete(t *testing.T) {
	type client struct {
		*testHolder
		rest, rate int64
	}
	const largest, step = 6 << 20, 250 * time.Millisecond
	first := seeds.First(t, 1)
	for seed := first; seed < first+100; seed++ {
		random := rand.New(rand.NewPCG(seed, 0))
		b := manualBudget(1<<20 + random.Int64N(32<<20))
		var clients []*client
		for tick := 0; tick < 60 || len(clients) > 0; tick++ {
			require.Less(t, tick, 100_000, "seed %d never ends", seed)
			if tick < 60 {
				bytes := SmallBytesMax + 1 + random.Int64N(largest>>random.IntN(8)-SmallBytesMax)
				rate := []int64{0, rateMin / 10, rateMin, 100 * rateMin}[random.IntN(4)]
				clients = append(clients, &client{b.transfer(bytes), bytes, rate})
			}
			// Half of the limit, and for each class its guarantee or its largest reservation.
			bound := b.Limit/2 + b.Limit/8 + 64<<10 + 512<<10 + 4<<20 + largest
			usage := b.Usage()
			require.LessOrEqual(t, usage.Bytes, bound, "seed %d", seed)
			b.elapse(step)
			clients = slices.DeleteFunc(clients, func(c *client) bool {
				if c.evicted > 0 {
					require.True(t, c.rate == 0 || c.rate < rateMin && usage.Waiting > 0, "seed %d: rate %d",
						seed, c.rate)
				} else if c.granted {
					c.rest -= c.rate / 4
					c.Progress(int(c.rate/4), 0, true)
				}
				if c.evicted == 0 && c.rest > 0 {
					return false
				}
				c.Close()
				return true
			})
		}
		requireConsistent(t, &b.ledger, nil)
	}
}
