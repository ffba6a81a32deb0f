package client_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const patience = time.Minute

// awaitQueueLength waits until so many clients are in a queue.
func awaitQueueLength(t *testing.T, c *client.Client, name string, n int) {
	t.Helper()
	require.Eventually(t, func() bool {
		page, err := c.Range(client.Within(t, patience), []byte(name+"/"))
		return err == nil && len(page.Items) == n
	}, patience, time.Millisecond)
}

// Clients get the lock in the order in which they came, one at a time, each under a higher
// revision, and a release wakes one of them only.
func TestALockIsFair(t *testing.T) {
	f := client.NewFake(t, 3)
	c, ctx := f.Connect(t), client.Within(t, patience)
	first, err := recipes.Lock(ctx, c, "jobs", recipes.Options{Value: []byte("alice")})
	require.NoError(t, err)
	_, err = recipes.TryLock(ctx, c, "jobs", recipes.Options{})
	require.ErrorIs(t, err, recipes.ErrHeld)
	require.EqualError(t, err, `lockstep: the lock "jobs" is held by alice`)

	const waiting = 12
	var all sync.WaitGroup
	var mu sync.Mutex
	var order []int
	revision := first.Revision()
	for i := range waiting {
		all.Go(func() {
			held, err := recipes.Lock(ctx, c, "jobs", recipes.Options{})
			if !assert.NoError(t, err) {
				return
			}
			mu.Lock()
			order = append(order, i)
			rising := held.Revision() > revision
			revision = held.Revision()
			mu.Unlock()
			require.True(t, rising)
			assert.NoError(t, held.Release())
		})
		awaitQueueLength(t, c, "jobs", i+2)
	}
	require.Empty(t, order)
	require.NoError(t, first.Release())
	all.Wait()
	for i, one := range order {
		require.Equal(t, i, one)
	}
	require.Less(t, f.Watches(), 2*waiting, "nobody watches more than the key before its own")
	leader, err := recipes.Leader(ctx, c, "jobs")
	require.NoError(t, err)
	require.False(t, leader.Found)
}

// The holder does not respond any more: the next one has the lock when the lease ends, and what the
// first one still writes is refused.
func TestALockEndsWithItsHolder(t *testing.T) {
	f := client.NewFake(t, 1)
	ctx := client.Within(t, patience)
	gone, next := f.Connect(t), f.Connect(t)
	old, err := recipes.Lock(ctx, gone, "jobs", recipes.Options{TTL: time.Hour})
	require.NoError(t, err)
	r, err := gone.Txn().If(old.Holds()).Then(client.OpPut([]byte("result"), []byte("old"))).Commit(ctx)
	require.NoError(t, err)
	require.True(t, r.Succeeded)

	held := make(chan recipes.Held)
	waited := make(chan client.KeyValue, 1)
	go func() {
		h, err := recipes.Lock(ctx, next, "jobs",
			recipes.Options{TTL: 3 * time.Hour, Waiting: func(holder client.KeyValue) { waited <- holder }})
		assert.NoError(t, err)
		held <- h
	}()
	require.Equal(t, old.Key(), (<-waited).Key)
	f.Pass(2 * time.Hour)
	now := <-held
	require.Greater(t, now.Revision(), old.Revision())
	r, err = gone.Txn().If(old.Holds()).Then(client.OpPut([]byte("result"), []byte("late"))).Commit(ctx)
	require.NoError(t, err)
	require.False(t, r.Succeeded, "the fence holds, although the old holder does not know")
	require.NoError(t, now.Err())
	require.NoError(t, now.Release())
	select {
	case <-now.Lost():
	default:
		t.Error("Lost is still open after Release")
	}
}

// Who waits and gives up is no obstacle for those after it.
func TestAWaitingClientGivesUp(t *testing.T) {
	f := client.NewFake(t, 1)
	c, ctx := f.Connect(t), client.Within(t, patience)
	first, err := recipes.Lock(ctx, c, "jobs", recipes.Options{})
	require.NoError(t, err)
	short, giveUp := context.WithCancel(ctx)
	ended := make(chan error)
	go func() {
		_, err := recipes.Lock(short, c, "jobs", recipes.Options{})
		ended <- err
	}()
	awaitQueueLength(t, c, "jobs", 2)
	last := make(chan recipes.Held)
	go func() {
		h, err := recipes.Lock(ctx, c, "jobs", recipes.Options{})
		assert.NoError(t, err)
		last <- h
	}()
	awaitQueueLength(t, c, "jobs", 3)
	giveUp()
	require.ErrorIs(t, <-ended, context.Canceled)
	awaitQueueLength(t, c, "jobs", 2)
	select {
	case <-last:
		t.Fatal("the first one still has it")
	case <-time.After(20 * time.Millisecond):
	}
	require.NoError(t, first.Release())
	require.NoError(t, (<-last).Release())
}

func TestElection(t *testing.T) {
	f := client.NewFake(t, 1)
	c, ctx := f.Connect(t), client.Within(t, patience)
	seen, ended := make(chan string, 10), make(chan struct{})
	go func() {
		defer close(ended)
		for leader, err := range recipes.Observe(ctx, c, "primary") {
			if !assert.NoError(t, err) || string(leader.Value) == "end" {
				return
			}
			seen <- fmt.Sprintf("%v %s", leader.Found, leader.Value)
		}
	}()
	require.Equal(t, "false ", <-seen)
	a, err := recipes.Campaign(ctx, c, "primary", recipes.Options{Value: []byte("a:1")})
	require.NoError(t, err)
	require.Equal(t, "true a:1", <-seen)
	require.NoError(t, a.Announce(ctx, []byte("a:2")))
	require.Equal(t, "true a:2", <-seen)
	require.NoError(t, a.Release())
	require.Equal(t, "false ", <-seen)
	require.ErrorIs(t, a.Announce(ctx, []byte("a:3")), client.ErrLeaseLost)
	b, err := recipes.Campaign(ctx, c, "primary", recipes.Options{Value: []byte("end")})
	require.NoError(t, err)
	<-ended // who leads for a moment only may be left out
	require.NoError(t, b.Release())
}

// A copy follows, through broken streams and a history that is gone.
func TestACopyFollows(t *testing.T) {
	f := client.NewFake(t, 2)
	c, ctx := f.Connect(t), client.Within(t, patience)
	for i := range 5 { // more than a page of the fake
		_, err := c.Put(ctx, fmt.Append(nil, "c/", i), []byte("old"))
		require.NoError(t, err)
	}
	following, stop := context.WithCancel(ctx)
	copied, err := recipes.Follow(following, c, []byte("c/"))
	require.NoError(t, err)
	f.BreakStreams(2)
	for i := range 60 {
		value := fmt.Append(nil, i)
		_, err := c.Txn().Then(client.OpPut([]byte("c/1"), value), client.OpPut([]byte("c/2"), value)).Commit(ctx)
		require.NoError(t, err)
		values := map[string]string{}
		for one := range copied.All() {
			values[string(one.Key)] = string(one.Value)
		}
		require.Equal(t, values["c/1"], values["c/2"], "a revision is visible as one")
		if i%20 == 10 {
			f.Compact()
		}
	}
	deleted, err := c.Delete(ctx, []byte("c/4"))
	require.NoError(t, err)
	require.NoError(t, copied.Wait(ctx, deleted.Revision))
	require.Equal(t, "59", string(copied.Get([]byte("c/1")).Value))
	var all []string
	for one := range copied.All() {
		all = append(all, fmt.Sprintf("%s=%s", one.Key, one.Value))
	}
	require.Equal(t, []string{"c/0=old", "c/1=59", "c/2=59", "c/3=old"}, all)
	stop()
	require.ErrorIs(t, copied.Wait(ctx, ^uint64(0)), context.Canceled)
	require.Error(t, copied.Err())
}

func TestOtherKeysUnderItsNameDoNotHoldALock(t *testing.T) {
	c, ctx := client.NewFake(t, 1).Connect(t), client.Within(t, patience)
	other, err := c.Grant(ctx, patience)
	require.NoError(t, err)
	for key, lease := range map[string]uint64{
		"jobs/config": 0, "jobs/0": 0, "jobs/17": 0,
		"jobs/0000000000000000":               0,
		"jobs/2026010112000000":               0,
		"jobs/00000000deadbeef":               other.ID(),
		fmt.Sprintf("jobs/%016x", other.ID()): 0,
		fmt.Sprintf("jobs/%020x", other.ID()): other.ID(),
	} {
		var options []client.WriteOption
		if lease != 0 {
			options = append(options, client.WithLease(lease))
		}
		_, err := c.Put(ctx, []byte(key), nil, options...)
		require.NoError(t, err)
	}
	next, stop := iter.Pull2(recipes.Observe(ctx, c, "jobs"))
	observed, err, ok := next()
	stop()
	require.NoError(t, err)
	require.True(t, ok && !observed.Found, "%s", observed.Key)
	_, err = recipes.TryLock(ctx, c, "jobs/nightly", recipes.Options{TTL: patience})
	require.NoError(t, err)
	held, err := recipes.TryLock(ctx, c, "jobs", recipes.Options{TTL: patience})
	require.NoError(t, err)
	leader, err := recipes.Leader(ctx, c, "jobs")
	require.NoError(t, err)
	require.Equal(t, held.Key(), leader.Key)
}

// The first form is that of this package, the second that of etcd's clients.
func TestAKeyNamedAfterItsLeaseHoldsALock(t *testing.T) {
	c, ctx := client.NewFake(t, 1).Connect(t), client.Within(t, patience)
	for _, form := range []string{"jobs/%016x", "jobs/%x"} {
		lease, err := c.Grant(ctx, patience)
		for err == nil && lease.ID()>>60 != 0 { // the forms differ only in leading zeros
			lease, err = c.Grant(ctx, patience)
		}
		require.NoError(t, err)
		_, err = c.Put(ctx, fmt.Appendf(nil, form, lease.ID()), nil, client.WithLease(lease.ID()))
		require.NoError(t, err)
		_, err = recipes.TryLock(ctx, c, "jobs", recipes.Options{})
		require.ErrorIs(t, err, recipes.ErrHeld)
		require.NoError(t, lease.Revoke(ctx))
	}
}

// A put without the lease makes an ordinary key of the holder's: the next client gets the lock.
func TestAHolderWhoseKeyIsReplacedIsFenced(t *testing.T) {
	c, ctx := client.NewFake(t, 1).Connect(t), client.Within(t, patience)
	old, err := recipes.Lock(ctx, c, "jobs", recipes.Options{})
	require.NoError(t, err)
	_, err = recipes.Lock(ctx, c, "jobs", recipes.Options{Waiting: func(holder client.KeyValue) {
		_, err := c.Put(ctx, holder.Key, nil)
		assert.NoError(t, err)
	}})
	require.NoError(t, err)
	r, err := c.Txn().If(old.Holds()).Then(client.OpPut([]byte("result"), nil)).Commit(ctx)
	require.NoError(t, err)
	require.False(t, r.Succeeded)
}

func TestAWaitingClientOutlastsItsLease(t *testing.T) {
	t.Parallel()
	f := client.NewFake(t, 1)
	c, ctx := f.Connect(t), client.Within(t, patience)
	first, err := recipes.Lock(ctx, c, "jobs", recipes.Options{TTL: time.Hour})
	require.NoError(t, err)
	var restart func()
	_, err = recipes.Campaign(ctx, f.ConnectWithTimeout(t, 200*time.Millisecond), "jobs", recipes.Options{
		TTL:     time.Second,
		Waiting: func(client.KeyValue) { restart = f.StopFirst(t) },
		Retrying: func(err error) {
			switch {
			case restart != nil && errors.Is(err, client.ErrLeaseLost):
				restart()
				restart = nil
			case err == nil && restart == nil:
				assert.NoError(t, first.Release())
			}
		},
	})
	require.NoError(t, err)
	require.Error(t, first.Err(), "the holder has released the lock")
	awaitQueueLength(t, c, "jobs", 1) // the first place of the waiting client is gone
}

func TestRecipesStartDuringAnOutage(t *testing.T) {
	t.Parallel()
	f := client.NewFake(t, 1)
	c, ctx := f.ConnectWithTimeout(t, 200*time.Millisecond), client.Within(t, patience)
	restart := f.StopFirst(t)
	observed := make(chan error, 1)
	go func() {
		for _, err := range recipes.Observe(t.Context(), c, "jobs") {
			observed <- err
			return
		}
	}()
	failures := 0
	_, err := recipes.Lock(ctx, c, "jobs", recipes.Options{Retrying: func(error) {
		if failures++; failures == 2 {
			restart()
		}
	}})
	require.NoError(t, err)
	require.NoError(t, <-observed)
}

func TestLockReportsWhyItWaitedInVain(t *testing.T) {
	t.Parallel()
	f := client.NewFake(t, 1)
	c, ctx := f.Connect(t), client.Within(t, patience)
	_, err := recipes.Lock(ctx, c, "jobs", recipes.Options{TTL: time.Hour})
	require.NoError(t, err)
	giveUpAfter := func(event func()) error {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		_, err := recipes.Lock(ctx, c, "jobs", recipes.Options{Waiting: func(client.KeyValue) {
			event()
			cancel()
		}})
		require.ErrorIs(t, err, context.Canceled)
		return err
	}
	require.ErrorIs(t, giveUpAfter(func() {}), recipes.ErrHeld)
	require.NotErrorIs(t, giveUpAfter(func() { f.StopFirst(t) }), recipes.ErrHeld)

	_, err = recipes.Lock(ctx, c, "jobs", recipes.Options{TTL: -1})
	require.ErrorIs(t, err, client.ErrRefused)
	require.NoError(t, ctx.Err(), "a permanent refusal ends the wait at once")
}
