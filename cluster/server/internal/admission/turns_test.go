package admission

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/stretchr/testify/require"
)

const kib = 1 << 10

// turnEvent is something that happens to an upload; its client is the name's first letter.
type turnEvent struct {
	after  time.Duration // since the event before
	upload string
	what   func(*turns, *Upload, time.Time)
	then   string // who may read on, and with a minus who ends
}

func sends(n int64) func(*turns, *Upload, time.Time) {
	return func(t *turns, u *Upload, now time.Time) { t.came(u, n, now) }
}

func asks(n int64) func(*turns, *Upload, time.Time) {
	return func(t *turns, u *Upload, _ time.Time) { t.ask(u, n) }
}

func arrives(t *turns, u *Upload, _ time.Time)  { t.arrived(u) }
func finishes(t *turns, u *Upload, _ time.Time) { t.finish(u) }
func passes(*turns, *Upload, time.Time)         {}

// Of 1,600 KiB turns take at most 800, and 600 for one client.
func TestWhoMayReadOn(t *testing.T) {
	for name, events := range map[string][]turnEvent{
		"those of one client take turns": {
			{0, "a1", asks(300 * kib), "a1"},
			{0, "a2", asks(300 * kib), "a2"},
			{0, "a3", asks(300 * kib), ""},
			{0, "a4", asks(300 * kib), ""},
			{0, "a1", arrives, ""},
			{0, "a1", finishes, "a3"},
			{0, "a3", finishes, "a4"},
		},
		"another client does not wait for them": {
			{0, "a1", asks(300 * kib), "a1"},
			{0, "a2", asks(300 * kib), "a2"},
			{0, "a3", asks(300 * kib), ""},
			{0, "b1", asks(200 * kib), "b1"},
			{0, "b2", asks(200 * kib), ""},
			{0, "a1", finishes, "b2"},
		},
		"a beginning does not wait for them": {
			{0, "a1", asks(600 * kib), "a1"},
			{0, "a2", asks(600 * kib), ""},
			{0, "a3", asks(64 * kib), "a3"},
		},
		"the rest after a beginning takes a turn, however short it is": {
			{0, "a1", asks(600 * kib), "a1"},
			{0, "a2", asks(64 * kib), "a2"},
			{0, "a2", sends(64 * kib), ""},
			{0, "a2", asks(1), ""},
			{0, "a1", finishes, "a2"},
		},
		"one that asks again gives up its turn": {
			{0, "a1", asks(300 * kib), "a1"},
			{0, "a2", asks(300 * kib), "a2"},
			{0, "a1", sends(300 * kib), ""},
			{0, "a2", sends(300 * kib), ""},
			{0, "a1", asks(400 * kib), ""},
			{0, "a2", asks(400 * kib), "a1"},
			{0, "a1", finishes, "a2"},
		},
		"one that asks again may end while it waits": {
			{0, "a1", asks(300 * kib), "a1"},
			{0, "a2", asks(300 * kib), "a2"},
			{0, "a1", sends(300 * kib), ""},
			{0, "a1", asks(400 * kib), ""},
			{0, "a1", arrives, ""},
			{0, "a3", asks(300 * kib), "a3"},
		},
		"a silent one ends when another waits": {
			{0, "a1", asks(600 * kib), "a1"},
			{time.Hour, "a1", passes, ""},
			{0, "a1", sends(1), ""},
			{0, "a2", asks(600 * kib), ""},
			{silentMax - 1, "a1", passes, ""},
			{1, "a1", passes, "-a1 a2"},
		},
		"one that sends does not": {
			{0, "a1", asks(600 * kib), "a1"},
			{0, "a2", asks(600 * kib), ""},
			{silentMax - 1, "a1", sends(1), ""},
			{silentMax - 1, "a1", sends(1), ""},
			{silentMax - 1, "a1", sends(1), ""},
			{0, "a1", finishes, "a2"},
		},
		"waiting is no silence": {
			{0, "a2", sends(64 * kib), ""},
			{0, "a1", asks(600 * kib), "a1"},
			{0, "a2", asks(600 * kib), ""},
			{0, "a3", asks(600 * kib), ""},
			{0, "a1", arrives, ""},
			{time.Hour, "a1", finishes, "a2"},
			{silentMax - 1, "a2", passes, ""},
			{1, "a2", passes, "-a2 a3"},
		},
		"one that has arrived is not silent": {
			{0, "a1", asks(600 * kib), "a1"},
			{0, "a1", arrives, ""},
			{0, "a2", asks(600 * kib), ""},
			{time.Hour, "a1", passes, ""},
		},
		"one larger than all room gets what there is": {
			{0, "a1", asks(9000 * kib), "a1"},
			{0, "a1", sends(1600 * kib), ""},
			{0, "a1", sends(1), "-a1"},
		},
		"when too many begin, one of the client with most ends": {
			{0, "b1", sends(64 * kib), ""},
			{0, "c1", asks(600 * kib), "c1"},
			{0, "c1", arrives, ""},
			{0, "a1", sends(500 * kib), ""},
			{0, "a1", asks(300 * kib), ""}, // 1,464 KiB would fit, but not what is kept for turns
			{0, "a2", sends(500 * kib), "-a1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			rule, now, all, names := newTurns(1600*kib, 300*kib), time.Now(), map[string]*Upload{}, map[*Upload]string{}
			for i, e := range events {
				u := all[e.upload]
				if u == nil {
					u = &Upload{from: client{name: e.upload[:1]}, line: new(Line)}
					all[e.upload], names[u] = u, e.upload
				}
				now = now.Add(e.after)
				e.what(rule, u, now)
				may, ended, _ := rule.settle(now)
				var then []string
				for _, u := range ended {
					then = append(then, "-"+names[u])
				}
				for _, u := range may {
					then = append(then, names[u])
				}
				require.Equal(t, e.then, strings.Join(then, " "), "event %d", i)
			}
		})
	}
}

// simulated is an upload with its client.
type simulated struct {
	Upload
	left     int64 // to send
	allowed  int64 // it may send so much now
	stopsAt  int64 // it sends nothing when so much is left; -1: it sends everything
	overHTTP bool  // it asks for its beginning too
	answered time.Time
	done     bool
}

// Every upload whose client keeps sending completes, the bound holds at any time, and a silent one keeps nobody waiting beyond its limit.
func TestUploadsThatKeepSendingComplete(t *testing.T) {
	first := seeds.First(t, 1)
	for seed := first; seed < first+100; seed++ {
		require.True(t, t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { simulateUploads(t, seed) }))
	}
}

func simulateUploads(t *testing.T, seed uint64) {
	const most, largest, step = 4096 * kib, 300 * kib, 50 * time.Millisecond
	random := rand.New(rand.NewPCG(seed, 0))
	rule, began := newTurns(most, largest), time.Unix(0, 0)
	lines := make([]Line, 1+random.IntN(8))
	all := make([]*simulated, 1+random.IntN(100))
	unasked, silent := 0, 0
	// Clients often send many requests of one size. Mixed sizes hide a deadlock among equal ones.
	smallest := random.Int64N(largest)
	spread := 1 + random.Int64N(largest-smallest)>>random.IntN(8)
	for i := range all {
		l := random.IntN(len(lines))
		u := &simulated{left: smallest + 1 + random.Int64N(spread), stopsAt: -1}
		u.Upload = Upload{from: client{name: fmt.Sprint(l % 3)}, line: &lines[l]}
		u.overHTTP = unasked == most/4/BeginningBytesMax || random.IntN(2) == 0
		if u.overHTTP {
			u.line = new(Line)
			rule.ask(&u.Upload, min(u.left, BeginningBytesMax))
		} else {
			unasked++
			u.allowed = min(u.left, BeginningBytesMax)
		}
		if seed%2 == 0 && random.IntN(4) == 0 { // evicting a silent upload would end a deadlock
			u.stopsAt = 1 + random.Int64N(u.left)
			silent++
		}
		all[i] = u
	}
	owner := map[*Upload]*simulated{}
	for _, u := range all {
		owner[&u.Upload] = u
	}
	settle := func(now time.Time) {
		may, ended, _ := rule.settle(now)
		for _, u := range ended {
			require.NotEqual(t, int64(-1), owner[u].stopsAt, "it kept sending")
		}
		for _, u := range may {
			owner[u].allowed = min(owner[u].left, u.due)
		}
		require.LessOrEqual(t, rule.used, int64(most))
		var used, begun, reading int64
		for _, u := range all {
			used += u.held + u.due
			begun += u.begun
			reading += u.turn
		}
		require.Equal(t, [3]int64{used, begun, reading}, [3]int64{rule.used, rule.begun, rule.reading})
	}
	// Each silent one costs at most its limit, and each upload some steps.
	horizon := time.Duration(silent+1)*silentOnBusyMax + time.Duration(len(all))*20*step
	for now := began; now.Sub(began) < horizon; now = now.Add(step) {
		settle(now)
		open := 0
		for _, i := range random.Perm(len(all)) {
			u := all[i]
			switch {
			case u.done || u.ended:
				continue
			case !u.answered.IsZero():
				if !now.Before(u.answered) {
					rule.finish(&u.Upload)
					u.done = true
				}
			case u.allowed > 0 && (u.stopsAt < 0 || u.left > u.stopsAt):
				n := min(u.allowed, 1+random.Int64N(100*kib))
				if u.stopsAt >= 0 {
					n = min(n, u.left-u.stopsAt)
				}
				u.left -= n
				u.allowed -= n
				rule.came(&u.Upload, n, now)
				if u.left == 0 {
					rule.arrived(&u.Upload)
					u.answered = now.Add(time.Duration(random.IntN(3)) * step)
				} else if u.allowed == 0 {
					rule.ask(&u.Upload, u.left)
				}
			}
			if u.stopsAt < 0 && !u.done {
				open++
			}
			settle(now)
		}
		if open == 0 {
			return
		}
	}
	t.Fatal("some did not complete")
}

// Frames, handlers and cancellations report from different goroutines, so events come in any order.
// No order may leave something counted after all uploads have finished.
func TestEventsInAnyOrderLeaveNothingCounted(t *testing.T) {
	first := seeds.First(t, 1)
	for seed := first; seed < first+2000; seed++ {
		random := rand.New(rand.NewPCG(seed, 0))
		rule, now := newTurns(1600*kib, 300*kib), time.Unix(0, 0)
		all := make([]*Upload, 8)
		for i := range all {
			all[i] = &Upload{from: client{name: fmt.Sprint(i % 3)}, line: new(Line)}
		}
		for range 60 {
			u, n := all[random.IntN(len(all))], random.Int64N(400*kib)>>random.IntN(4)
			switch random.IntN(10) {
			case 0:
				rule.arrived(u)
			case 1:
				rule.keep(u, n)
			case 2:
				now = now.Add(silentMax)
			case 3, 4, 5:
				rule.came(u, n, now)
			default:
				rule.ask(u, n)
			}
			require.NotPanics(t, func() { rule.settle(now) }, "seed %d", seed)
		}
		for _, u := range all {
			rule.finish(u)
		}
		require.Zero(t, [3]int64{rule.used, rule.begun, rule.reading}, "seed %d", seed)
		require.Zero(t, rule.waiting, "seed %d", seed)
		require.Empty(t, rule.senders, "seed %d", seed)
	}
}
