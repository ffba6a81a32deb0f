package simtest_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/simtest"
	"github.com/stretchr/testify/require"
)

// read makes one call, and ignores its error.
func read(ctx context.Context, c *portable.Client) error {
	_, _ = c.Get(ctx, key)
	return nil
}

func TestATestWithoutASuccessfulCallFails(t *testing.T) {
	const invalid = `the first call of alice at calls_test\.go:\d+ has the outcome refused: invalid`
	for name, c := range map[string]struct {
		want string
		f    function
	}{
		"only its session opens": {`0 done, [1-9]\d* refused, .*\nwithout faults, ` + invalid,
			func(ctx context.Context, c *portable.Client) error {
				_, _ = c.Put(ctx, nil, nil)
				return nil
			}},
		"a refused watch": {`has the outcome refused: invalid`, func(ctx context.Context, c *portable.Client) error {
			for range c.WatchKey(ctx, nil) {
			}
			return nil
		}},
		"a cancelled context": {`no call is sent`, func(ctx context.Context, c *portable.Client) error {
			ctx, cancel := context.WithCancel(ctx)
			cancel()
			return read(ctx, c)
		}},
		"no call": {`0 done, 0 refused, 0 unknown\nwithout faults, no call is sent`, idle},
	} {
		setup := func(s *simtest.Sim) { s.Client("alice", c.f); s.Finally(read) }
		require.Regexp(t, `(?s)^simtest: no call of a Client or Service succeeded.*`+c.want,
			record(t, brief(t), setup), name)
		_, err := simtest.Find(brief(t), setup)
		require.ErrorContains(t, err, "no call of a Client or Service succeeded", name)
	}
}

func TestCallsAreCountedByOutcome(t *testing.T) {
	text := record(t, savedPlan(t), one(func(ctx context.Context, c *portable.Client) error {
		_, _ = c.Put(ctx, key, nil)
		_, _ = c.Put(ctx, key, nil)
		_, _ = c.Put(ctx, nil, nil)
		hasty, cancel := c.WithTimeout(ctx, time.Microsecond)
		defer cancel()
		return read(hasty, c)
	}))
	require.Regexp(t, `^2 seeds .*\ncalls, including retries: 4 done, 2 refused, 2 unknown\n$`, text)
}

func TestAWatchOrAFailedConditionIsASuccess(t *testing.T) {
	for name, f := range map[string]function{
		"a watch without changes": func(ctx context.Context, c *portable.Client) error {
			for range c.WatchKey(ctx, key) {
			}
			return nil
		},
		"a condition": func(ctx context.Context, c *portable.Client) error {
			_, _ = c.Put(ctx, key, nil, client.IfExists())
			return nil
		},
		"a compare": func(ctx context.Context, c *portable.Client) error {
			_, _ = c.Txn().If(client.Exists(key)).Then(client.OpDelete(key)).Commit(ctx)
			return nil
		},
	} {
		require.Regexp(t, `^2 seeds .*\ncalls, including retries: 2 done`,
			record(t, savedPlan(t), func(s *simtest.Sim) { s.Service("alice", f) }), name)
	}
}

func TestFaultsMayPreventEveryCall(t *testing.T) {
	o := savedPlan(t, plan.Fault{At: 2600e6, For: 800e6, Do: plan.UserCut, Client: 1})
	o.Seeds, o.Config.Timeout = 1, 100*time.Millisecond
	late := func(ctx context.Context, c *portable.Client) error {
		_ = c.Sleep(ctx, 300*time.Millisecond)
		_, err := c.Get(ctx, key)
		return err
	}
	tolerant := one(func(ctx context.Context, c *portable.Client) error { _ = late(ctx, c); return nil })
	require.Regexp(t, `^1 seeds .*\ncalls, including retries: 0 done`, record(t, o, tolerant))

	f := mustFail(t, o, one(late))
	require.Contains(t, f.Message, "alice returns an error")
	require.Len(t, f.Faults, 1)

	t.Setenv("SIMTEST_PLAN", filepath.Join(f.Dir, "plan.yaml"))
	require.Contains(t, record(t, o, tolerant), "the plan passed")
}

// jobs returns a setup in which 20 jobs are done, and the final check fails with a message.
func jobs(message string) func(*simtest.Sim) {
	return func(s *simtest.Sim) {
		s.Client("worker 1", func(ctx context.Context, c *portable.Client) error {
			for i := range 20 {
				_, _ = c.Txn().Then(client.OpPut([]byte("queue/last"), nil),
					client.OpPut(fmt.Appendf(nil, "jobs/%03d", i), nil)).Commit(ctx)
				c.Logf("did job %d", i)
			}
			return nil
		})
		s.Finally(func(context.Context, *portable.Client) error { return errors.New(message) })
	}
}

func saved(t *testing.T, f *simtest.Failure, name string) string {
	text, err := os.ReadFile(filepath.Join(f.Dir, name))
	require.NoError(t, err)
	return string(text)
}

func TestAFailureShowsTheLinesOfWhatItNames(t *testing.T) {
	const at = ` *[\d.]+ s  worker 1: `
	const call, logged = at + `txn queue/last jobs/001 -> done\n`, at + `did job 1\n`
	for message, want := range map[string]string{
		"2 workers did job 1":  `lines with "job 1":\n` + call + logged,
		"2 values at jobs/001": `lines with "jobs/001":\n` + call,
		"1 is lost":            `lines with "1":\n` + logged,
		"queue/last is wrong":  `lines with "queue/last":\n(.*\n){5}  \(10 more in related.txt\)\n(.*\n){5}`,
		"job 99 (a+ is \xff":   `nodes: 1\n`,
	} {
		require.Regexp(t, want+`last log lines:\n`, mustFail(t, brief(t), jobs(message)).String())
	}
	f := mustFail(t, brief(t), jobs("job 1 is lost"))
	require.Regexp(t, `^`+call+logged+`$`, saved(t, f, "related.txt"))
}

func TestAFailureShowsTheLinesOfALongKey(t *testing.T) {
	const key = "registry/example.com/widgets/default/the-first-widget-7"
	f := mustFail(t, brief(t), one(func(ctx context.Context, c *portable.Client) error {
		_, _ = c.Txn().Then(client.OpPut([]byte(key), nil)).Commit(ctx)
		return errors.New(key + " is wrong")
	}))
	require.Contains(t, f.String(), "alice: txn "+key)
}

func TestTheTraceHasTheNamesOfTheClients(t *testing.T) {
	f := mustFail(t, brief(t), jobs("no luck"))
	trace := saved(t, f, "trace.txt")
	require.Regexp(t, `(?s)invoke +- +worker 1 txn .*log +- +worker 1 did job 0\n`, trace)
	require.NotRegexp(t, `(?m)^ *\S+ +(log|invoke|return|request|reply) +\S+ +c\d`, trace)
	require.Contains(t, saved(t, f, "related.txt"), "worker 1: did job 19\n")
}

func TestADeadlockNamesAnotherGoroutine(t *testing.T) {
	f := mustFail(t, brief(t), one(func(ctx context.Context, c *portable.Client) error {
		wait := func(ctx context.Context) error {
			_, _, err := portable.Receive(ctx, c, make(chan int, 1))
			return err
		}
		return c.Parallel(ctx, wait, wait)
	}))
	require.Regexp(t, `another of its goroutines waits at calls_test\.go:\d+, so look for a deadlock`, f.Message)
}

// The tutorial states this limit.
func TestABranchOnTheRealClockGoesUnnoticed(t *testing.T) {
	simtest.Run(t, brief(t), one(func(ctx context.Context, c *portable.Client) error {
		began := time.Now()
		if _ = c.Sleep(ctx, time.Second); time.Since(began) > time.Hour {
			return errors.New("too late")
		}
		return read(ctx, c)
	}))
}
