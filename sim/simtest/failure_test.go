package simtest_test

import (
	"context"
	cryptorand "crypto/rand"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/portable"
	"github.com/lockstepdb/lockstep/sim"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/simtest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type function = func(context.Context, *portable.Client) error

var key = []byte("key")

// brief returns the options of short runs.
func brief(t *testing.T) simtest.Options {
	return simtest.Options{
		Seeds: 4, Nodes: 1, Duration: 100 * time.Millisecond, FinishWithin: 5 * time.Second, Dir: t.TempDir(),
	}
}

func one(f function) func(*simtest.Sim) { return func(s *simtest.Sim) { s.Client("alice", f) } }

func idle(context.Context, *portable.Client) error { return nil }

func mustFail(t *testing.T, o simtest.Options, setup func(*simtest.Sim)) *simtest.Failure {
	t.Helper()
	f, err := simtest.Find(o, setup)
	require.NoError(t, err)
	require.NotNil(t, f, "no seed fails")
	require.FileExists(t, filepath.Join(f.Dir, "plan.yaml"))
	return f
}

const here = ` at failure_test\.go:\d+`

func TestWhatFailsASeedIsShrunkAndSaved(t *testing.T) {
	for want, setup := range map[string]func(*simtest.Sim){
		`^alice returns an error: no luck$`: one(func(context.Context, *portable.Client) error {
			return errors.New("no luck")
		}),
		`^alice panics` + here + `: assignment to entry in nil map$`: one(func(ctx context.Context, c *portable.Client) error {
			var maps [1]map[int]int
			return c.Parallel(ctx, func(context.Context) error { maps[0][1] = 1; return nil })
		}),
		`^alice still runs` + here + `, 5s after .* with Service$`: one(func(ctx context.Context, c *portable.Client) error {
			return c.Sleep(ctx, 1<<63-1)
		}),
		`^worker still runs` + here + `, .* when its context is cancelled$`: func(s *simtest.Sim) {
			s.Service("worker", func(_ context.Context, c *portable.Client) error {
				return c.Sleep(context.Background(), time.Hour)
			})
		},
		`^an invariant fails: two$`: func(s *simtest.Sim) {
			n := 0
			s.Client("alice", func(ctx context.Context, c *portable.Client) error {
				n = 2
				defer func() { n = 0 }()
				return c.Sleep(ctx, time.Second)
			})
			s.Invariant(func() error { return map[int]error{2: errors.New("two")}[n] })
		},
		`^alice` + here + `: Not equal: expected: 1 actual : 2`: func(s *simtest.Sim) {
			s.Client("alice", func(context.Context, *portable.Client) error { require.Equal(s, 1, 2); return nil })
		},
		`^final check` + here + `: Should be true`: func(s *simtest.Sim) {
			s.Client("alice", idle)
			s.Finally(func(ctx context.Context, c *portable.Client) error {
				assert.True(s, false)
				return c.Sleep(ctx, time.Second)
			})
		},
		`^alice` + here + `: clients and checks can be added only by the setup`: func(s *simtest.Sim) {
			s.Client("alice", func(context.Context, *portable.Client) error { s.Client("bob", idle); return nil })
		},
	} {
		f := mustFail(t, brief(t), setup)
		require.Regexp(t, want, f.Message)
		require.Equal(t, []string{}, f.Faults, want)
		require.FileExists(t, filepath.Join(f.Dir, "timeline.html"))
	}
}

func TestAnErrorIsReportedWithTheLineOfTheLastCall(t *testing.T) {
	f := mustFail(t, brief(t), one(func(ctx context.Context, c *portable.Client) error {
		_, err := c.Put(ctx, nil, nil)
		return err
	}))
	require.Regexp(t, `^seed 0 failed .*\nalice last waited`+here, f.String())
}

func TestMisuseIsReportedWithItsLine(t *testing.T) {
	var stop atomic.Bool
	release := make(chan struct{})
	defer func() { stop.Store(true); close(release) }()
	for _, c := range []struct {
		want  string
		stuck bool
		setup func(*simtest.Sim)
	}{
		{`^alice is blocked \(chan receive\)` + here, true, one(func(ctx context.Context, c *portable.Client) error {
			<-release
			return c.Sleep(ctx, time.Second) // after the run
		})},
		{`^alice is blocked \(sync.Mutex.Lock\)` + here, true, one(func(ctx context.Context, c *portable.Client) error {
			var mu sync.Mutex
			hold := func(ctx context.Context) error {
				mu.Lock()
				defer mu.Unlock()
				return c.Sleep(ctx, time.Second)
			}
			return c.Parallel(ctx, hold, hold)
		})},
		{`^alice is blocked \(sleep\)` + here, false, one(func(context.Context, *portable.Client) error {
			time.Sleep(time.Hour) // the misuse under test
			return nil
		})},
		{`^a deferred function of alice is blocked`, true, one(func(ctx context.Context, c *portable.Client) error {
			c.Go(func() {
				defer func() { <-release }()
				_ = c.Sleep(ctx, time.Hour)
			})
			return c.Sleep(ctx, time.Second)
		})},
		{`^a goroutine` + here + ` calls a simulated client`, false, one(func(ctx context.Context, c *portable.Client) error {
			done := make(chan error)
			for range 3 {
				go func() { _, err := c.Get(ctx, key); done <- err }()
			}
			select {
			case <-done:
			case <-release:
			}
			return nil
		})},
		{`^alice` + here + ` makes calls endlessly`, false, one(func(_ context.Context, c *portable.Client) error {
			for end := c.Now().Add(time.Second); c.Now().Before(end); {
			}
			return nil
		})},
		{`^alice` + here + ` uses a context with a deadline on the real clock`, false,
			one(func(ctx context.Context, c *portable.Client) error {
				ctx, cancel := context.WithTimeout(ctx, time.Hour)
				defer cancel()
				_, err := c.Get(ctx, key)
				return err
			})},
		{`^alice` + here + ` calls Members, which the simulator does not offer`, false,
			one(func(ctx context.Context, c *portable.Client) error { _, err := c.Members(ctx); return err })},
		{`^alice` + here + ` sends to a channel without a buffer`, false,
			one(func(ctx context.Context, c *portable.Client) error {
				return portable.Send(ctx, c, make(chan int), 1)
			})},
		{`^alice ends its goroutine` + here + `, as t.Fatal does`, false,
			one(func(context.Context, *portable.Client) error { runtime.Goexit(); return nil })},
		{`^an invariant` + here + ` calls a client`, false, func(s *simtest.Sim) {
			var alice *portable.Client
			s.Client("alice", func(_ context.Context, c *portable.Client) error { alice = c; return nil })
			s.Invariant(func() error { _, err := alice.Get(context.Background(), key); return err })
		}},
		{`^final check` + here + ` uses a client, lease or watch of another process`, false, func(s *simtest.Sim) {
			var alice *portable.Client
			s.Client("alice", func(_ context.Context, c *portable.Client) error { alice = c; return nil })
			s.Finally(func(ctx context.Context, _ *portable.Client) error { return alice.Sleep(ctx, 1) })
		}},
		{`^alice has computed for 500ms`, true, one(func(context.Context, *portable.Client) error {
			for !stop.Load() {
			}
			return nil
		})},
	} {
		o := brief(t)
		if o.Watchdog = time.Minute; c.stuck {
			o.Watchdog = 500 * time.Millisecond
		}
		f := mustFail(t, o, c.setup)
		require.Regexp(t, c.want, f.Message)
		require.Nil(t, f.Faults)
	}
	stop.Store(true)
	simtest.Run(t, brief(t), one(read)) // the simulator still works
}

func TestCodeThatIsNotDeterministicIsReported(t *testing.T) {
	put := func(value func() any) function {
		return func(ctx context.Context, c *portable.Client) error {
			_, _ = c.Put(ctx, key, fmt.Append(nil, value()))
			return nil
		}
	}
	large, runs := map[int]bool{}, 0
	for i := range 1000 {
		large[i] = true
	}
	for name, f := range map[string]function{
		"clock":       put(func() any { return time.Now().UnixNano() }),
		"math/rand":   put(func() any { return rand.Uint64() }),
		"crypto/rand": put(func() any { return strings.Repeat("-", 100) + cryptorand.Text() }),
		"old state":   put(func() any { runs++; return runs }),
		"map order": put(func() any {
			for i := range large {
				return i
			}
			return nil
		}),
	} {
		require.Regexp(t, "^the code is not deterministic: .*alice calls `put key = .*`"+here,
			mustFail(t, brief(t), one(f)).Message, name)
	}
	fails := false
	f := mustFail(t, brief(t), one(func(context.Context, *portable.Client) error {
		fails = !fails
		return map[bool]error{true: errors.New("sometimes")}[fails]
	}))
	require.Contains(t, f.Message,
		`the same calls, but one fails with "alice returns an error: sometimes", and the other passes`)
}

// Each seed of the runs is compared with its repetition, while other goroutines read random
// numbers.
func TestParallelTestsAndRealRandomNumbersDisturbNoRun(t *testing.T) {
	for i := range 3 {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			var stop atomic.Bool
			var reader sync.WaitGroup
			reader.Go(func() {
				for !stop.Load() {
					_ = cryptorand.Text()
					time.Sleep(50 * time.Microsecond) // leaves the CPU to the simulator
				}
			})
			defer reader.Wait()
			defer stop.Store(true)
			simtest.Run(t, simtest.Options{Seeds: 4, Duration: 4 * time.Second, Dir: t.TempDir()},
				one(func(ctx context.Context, c *portable.Client) error {
					_, _ = c.Put(ctx, key, fmt.Append(nil, len(cryptorand.Text())))
					return nil
				}))
		})
	}
}

func TestMistakesInTheArgumentsAreErrors(t *testing.T) {
	find := func(want string, o simtest.Options, setup func(*simtest.Sim)) {
		t.Helper()
		_, err := simtest.Find(o, setup)
		require.ErrorContains(t, err, want)
	}
	o, calls := brief(t), 0
	find("setup function is nil", o, nil)
	find("adds no client", o, func(*simtest.Sim) {})
	find("is nil", o, one(nil))
	find("in the setup function: no", o, func(s *simtest.Sim) { s.Fatalf("no") })
	find("has no name", o, func(s *simtest.Sim) { s.Client("", idle) })
	find(`two clients have the name "a"`, o, func(s *simtest.Sim) { s.Client("a", idle); s.Service("a", idle) })
	find("the same ones each time", o, func(s *simtest.Sim) { calls++; s.Client(fmt.Sprint(calls), idle) })
	find("must not be negative", simtest.Options{Seeds: -1}, one(idle))
	find("give 1 to 7", simtest.Options{Nodes: 8}, one(idle))
	find("give its unit", simtest.Options{Duration: 20}, one(idle))
	find("no such file", simtest.Options{Plan: filepath.Join(o.Dir, "absent")}, one(idle))
	o.Dir = filepath.Join(os.DevNull, "dir")
	find("failed: alice returns an error: x; the run can't be saved, so set Options.Dir", o,
		one(func(context.Context, *portable.Client) error { return errors.New("x") }))
}

// recorder is a test that records its messages.
type recorder struct {
	testing.TB
	text   string
	failed bool
}

func (r *recorder) Name() string                  { return "TestX/a_(b)" }
func (r *recorder) Failed() bool                  { return r.failed }
func (r *recorder) Logf(format string, a ...any)  { r.text += fmt.Sprintf(format, a...) + "\n" }
func (r *recorder) Skipf(format string, a ...any) { r.Logf(format, a...) }
func (r *recorder) Fatal(a ...any)                { r.Logf("%v", a[0]); r.failed = true }

func record(t *testing.T, o simtest.Options, setup func(*simtest.Sim)) string {
	r := &recorder{TB: t}
	simtest.Run(r, o, setup)
	return r.text
}

func TestASavedPlanIsReplayedAndBecomesARegressionTest(t *testing.T) {
	runs := 0
	forgetful := func(s *simtest.Sim) {
		runs++
		starts := 0
		s.Service("alice", func(ctx context.Context, c *portable.Client) error {
			defer func() { starts = 0 }() // a crash must not run this
			if starts++; starts > 1 {
				c.Logf("<b>again</b>")
				return errors.New("started twice")
			}
			return c.Sleep(ctx, time.Hour)
		})
	}
	o := simtest.Options{Duration: 4 * time.Second, Nodes: 1, Dir: t.TempDir()}
	text := record(t, o, forgetful)
	require.Regexp(t, `faults that remain: 1 of \d+; nodes: 1\n  [\d.]+ s  alice crashes and is down.*`+here+
		`\nlast log lines:\n.* alice: <b>again</b>\n`, text)
	require.Contains(t, text, `/plan.yaml go test -run '^TestX$/^a_\(b\)$'`)
	files, _ := filepath.Glob(filepath.Join(o.Dir, "seed-*", "plan.yaml"))
	require.Len(t, files, 1)
	trace, err := os.ReadFile(filepath.Join(filepath.Dir(files[0]), "trace.txt"))
	require.NoError(t, err)
	require.Regexp(t, `(?s)user-crash.*<b>again</b>.*FAIL`, string(trace))

	regression := simtest.Options{Plan: files[0], Seeds: 3, Dir: t.TempDir()}
	require.Contains(t, record(t, regression, forgetful), "started twice")
	require.Contains(t, record(t, regression, one(read)), "3 seeds from 1 on passed")
	require.Contains(t, record(t, regression, func(s *simtest.Sim) { s.Client("bob", idle) }),
		`for the clients ["alice"]`)

	file, err := os.ReadFile(files[0])
	require.NoError(t, err)
	p, err := plan.Decode(file)
	require.NoError(t, err)
	require.ErrorContains(t, sim.Run(p, sim.Options{}).Failure, "needs the clients of the Go test TestX")

	t.Setenv("SIMTEST_PLAN", files[0])
	runs = 0
	require.Contains(t, record(t, o, forgetful), "started twice")
	require.Equal(t, 1, runs)
}

func TestTheEnvironmentChoosesTheSeeds(t *testing.T) {
	for _, c := range [][3]string{
		{"7", "", "^7 seeds from 1 on passed"}, {"20-21", "", "^2 seeds from 20 on passed"},
		{"", "1ns", `^seeds from \d+ on\n1 seeds`}, {"many", "", "give a number"}, {"3-", "", "give a number"},
		{"", "10", "give a time"},
	} {
		t.Setenv("SIMTEST_SEEDS", c[0])
		t.Setenv("SIMTEST_FOR", c[1])
		require.Regexp(t, c[2], record(t, brief(t), one(read)))
	}
}

func TestFailingTheGoTestDirectlyStopsAtThatSeed(t *testing.T) {
	r := &recorder{TB: t}
	simtest.Run(r, brief(t), one(func(context.Context, *portable.Client) error { r.failed = true; return nil }))
	require.Regexp(t, "^seed 0 failed .* failed the Go test directly", r.text)
}

func TestARunLeavesNoGoroutine(t *testing.T) {
	var alive atomic.Int64
	simtest.Run(t, simtest.Options{Seeds: 10, Nodes: 1, Dir: t.TempDir()}, func(s *simtest.Sim) {
		s.Service("alice", func(ctx context.Context, c *portable.Client) error {
			c.Go(func() {
				alive.Add(1)
				defer alive.Add(-1)
				for { // a worker that survives panics
					func() {
						defer func() { _ = recover() }()
						_ = c.Sleep(context.Background(), time.Second)
					}()
				}
			})
			_ = read(ctx, c)
			return c.Sleep(ctx, time.Hour)
		})
	})
	require.Zero(t, alive.Load())
}
