package simtest_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/simtest"
	"github.com/stretchr/testify/require"
)

// mirror is a controller that keeps a key actual/X for each key wanted/X. If gap is set, it has the
// usual bug: its watch does not begin at the revision of its list.
func mirror(gap bool) function {
	reconcile := func(ctx context.Context, c *portable.Client, item client.KeyValue) error {
		// The compare keeps a late write from replacing a newer one.
		_, err := c.Txn().If(client.CompareModRevision(item.Key, "=", item.ModRevision)).
			Then(client.OpPut(append([]byte("actual"), item.Key[len("wanted"):]...), item.Value)).Commit(ctx)
		return err
	}
	listAndWatch := func(ctx context.Context, c *portable.Client) error {
		page, err := c.Range(ctx, []byte("wanted/"))
		for i := 0; err == nil && i < len(page.Items); i++ {
			err = reconcile(ctx, c, page.Items[i])
		}
		if err != nil {
			return err
		}
		since := page.Revision + 1
		if gap {
			since = 0
		}
		for change, err := range c.Watch(ctx, []byte("wanted/"), client.Since(since)) {
			if err == nil {
				err = reconcile(ctx, c, change.KeyValue)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
	return func(ctx context.Context, c *portable.Client) error {
		for c.Sleep(ctx, 100*time.Millisecond) == nil {
			c.Logf("starting over: %v", listAndWatch(ctx, c))
		}
		return nil
	}
}

func mirrored(gap bool) func(*simtest.Sim) {
	return func(s *simtest.Sim) {
		s.Service("controller", mirror(gap))
		s.Client("writer", func(ctx context.Context, c *portable.Client) error {
			for range 12 {
				_, _ = c.Put(ctx, fmt.Append(nil, "wanted/", c.Rand().IntN(8)), fmt.Append(nil, c.Rand().IntN(100)))
				_ = c.Sleep(ctx, time.Duration(c.Rand().IntN(1000))*time.Millisecond)
			}
			return nil
		})
		s.Finally(func(ctx context.Context, c *portable.Client) error {
			_ = c.Sleep(ctx, 10*time.Second)
			r, err := c.Txn().Then(client.OpList([]byte("wanted/")), client.OpList([]byte("actual/"))).Commit(ctx)
			require.NoError(s, err)
			wanted, actual := r.Results[0].Items, r.Results[1].Items
			for i := range wanted {
				if i >= len(actual) || string(wanted[i].Value) != string(actual[i].Value) {
					return fmt.Errorf("%s is not mirrored", wanted[i].Key)
				}
			}
			return nil
		})
	}
}

func TestAControllerWithAWatch(t *testing.T) {
	o := simtest.Options{Duration: 10 * time.Second, Dir: t.TempDir()}
	f := mustFail(t, o, mirrored(true))
	require.Contains(t, f.Message, "is not mirrored")
	require.Regexp(t, `lines with "wanted/\d":\n.* writer: put wanted/\d`, f.String())
	o.Seeds = short.Pick(4, 20)
	simtest.Run(t, o, mirrored(false))
}

// The real recipes keep their guarantees: terms rise, no two leaders rely on their leases at once,
// and an observer learns of the last leader.
func TestTheElectionOfPackageRecipes(t *testing.T) {
	o := simtest.Options{Seeds: short.Pick(4, 20), Duration: 12 * time.Second, Dir: t.TempDir()}
	simtest.Run(t, o, func(s *simtest.Sim) {
		var written uint64
		observed := ""
		for _, name := range []string{"a", "b", "c"} {
			s.Client(name, func(ctx context.Context, c *portable.Client) error {
				for range 3 {
					wait, cancel := c.WithTimeout(ctx, 5*time.Second)
					l, err := recipes.Campaign(wait, c.Client, "leader", recipes.Options{TTL: 2 * time.Second})
					if cancel(); err != nil {
						require.ErrorIs(s, err, context.DeadlineExceeded)
						continue
					}
					work, cancel := l.Context(ctx)
					_ = c.Sleep(work, time.Second)
					r, err := c.Txn().If(l.Holds()).Then(client.OpPut(key, fmt.Append(nil, l.Revision()))).Commit(ctx)
					if cancel(); err == nil && r.Succeeded && !r.ReadsUnavailable && r.Results[0].Previous != nil {
						_, _ = fmt.Sscan(string(r.Results[0].Previous.Value), &written)
						require.Less(s, written, l.Revision())
					}
					_ = l.Release()
				}
				return nil
			})
		}
		s.Service("observer", func(ctx context.Context, c *portable.Client) error {
			for leader, err := range recipes.Observe(ctx, c.Client, "leader") {
				if err != nil {
					return err
				}
				observed = string(leader.Value)
			}
			return errors.New("the observation has ended")
		})
		s.Finally(func(ctx context.Context, c *portable.Client) error {
			_, err := recipes.Campaign(ctx, c.Client, "leader", recipes.Options{Value: []byte("last")})
			for err == nil && observed != "last" {
				err = c.Sleep(ctx, 100*time.Millisecond)
			}
			return err
		})
	})
}

// The work takes a hundredth of the time of the faults. They must meet it nevertheless, and in all
// three ways.
func TestFaultsMeetShortWork(t *testing.T) {
	var crashed, delayed, failed bool
	o := simtest.Options{Seeds: 30, Dir: t.TempDir(), Config: client.Config{Timeout: time.Second}}
	simtest.Run(t, o, func(s *simtest.Sim) {
		starts := 0
		s.Client("alice", func(ctx context.Context, c *portable.Client) error {
			starts++
			crashed = crashed || starts > 1
			for range 10 {
				began := s.Now()
				_, err := c.Put(ctx, key, nil)
				delayed = delayed || s.Now().Sub(began) > 2*o.Config.Timeout // only by a pause
				failed = failed || errors.Is(err, client.ErrUnknown)
			}
			return nil
		})
	})
	require.Equal(t, []bool{true, true, true}, []bool{crashed, delayed, failed})
}

// The faults end while the cluster has no leader, and an election takes longer than the timeout.
func TestTheFinalCheckNeedsNoRetries(t *testing.T) {
	o := savedPlan(t, plan.Fault{At: 3400e6, For: 1e9, Do: plan.CrashAll})
	o.Config.Timeout = 500 * time.Millisecond
	simtest.Run(t, o, func(s *simtest.Sim) {
		s.Client("alice", read)
		s.Finally(func(ctx context.Context, c *portable.Client) error {
			_, err := c.Put(ctx, key, nil)
			return err
		})
	})
}

// A resource outside the cluster is changed directly after a check of the lease. Only a pause
// between these two lines shows the bug.
func TestAPauseSeparatesACheckFromTheNextLine(t *testing.T) {
	o := simtest.Options{Seeds: 500, Nodes: 1, Duration: 8 * time.Second, Dir: t.TempDir()}
	f := mustFail(t, o, func(s *simtest.Sim) {
		var highest uint64
		for _, name := range []string{"a", "b"} {
			s.Service(name, func(ctx context.Context, c *portable.Client) error {
				for {
					lock, err := recipes.Lock(ctx, c.Client, "lock", recipes.Options{TTL: time.Second})
					if err != nil {
						return err
					}
					for lock.Err() == nil && ctx.Err() == nil {
						require.GreaterOrEqual(s, lock.Revision(), highest)
						highest = lock.Revision()
						_ = c.Sleep(ctx, 100*time.Millisecond)
					}
				}
			})
		}
	})
	require.Regexp(t, `is paused for .* at workloads_test\.go:\d+`, fmt.Sprint(f.Faults))
}
