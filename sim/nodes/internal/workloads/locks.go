package workloads

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// lock is what the clients of one lock know together.
type lock struct {
	c        *Clients
	name     string
	pauseMax time.Duration // before each write of a holder
	moved    atomic.Int64  // when a client last got the lock, released it or gave up waiting
	holders  atomic.Int64  // the clients that have got it, and not released it
	observed atomic.Value  // the leader's value, if it has an observer
	// goWaiters counts the calls of the Go client that wait. Each has a watch, and a client whose
	// watches reach server.streams-max can make no other call.
	goWaiters atomic.Int64
}

func (c *Clients) newLock(pauseMax time.Duration) *lock {
	return &lock{c: c, name: fmt.Sprintf("%slock-%x", tenantPrefix, rand.Uint32()), pauseMax: pauseMax}
}

// runLocks lets the programs take turns at one lock, which is also an election with an observer.
// One of them logs in with a password.
func (c *Clients) runLocks(ctx context.Context) {
	l := c.newLock(pick(100*time.Millisecond, 400*time.Millisecond))
	l.observed.Store("")
	observing, stop := context.WithCancel(context.Background())
	defer stop()
	go func() {
		for p := pick(c.programs...); pause(observing, 100*time.Millisecond); {
			err := p.observe(observing, l.name, func(value []byte) { l.observed.Store(string(value)) })
			if observing.Err() == nil {
				c.checkError("an observer", err)
			}
		}
	}()
	c.inPrograms(func(i int, p *program) {
		etcd := p.etcd.client(0)
		config := etcdConfig(c.addresses(p.caller))
		if i == 0 && config.Token != "" {
			config.Username, config.Password, config.Token, config.DialTimeout = p.caller, config.Token, "", callTimeout
			etcd = nil
		}
		c.repeat(ctx, "locks", "a lock", time.Second, func() (err error) {
			if etcd == nil {
				if etcd, err = clientv3.New(config); err != nil {
					return err
				}
				context.AfterFunc(observing, func() { etcd.Close() })
			}
			return l.takeTurn(p, etcd)
		})
	})
}

// runLockQueue makes many clients ask for one lock at once, on all nodes, during the faults and
// after them.
func (c *Clients) runLockQueue(ctx context.Context) {
	c.spawn(1, func(int) {
		l := c.newLock(50 * time.Millisecond)
		pause(ctx, 10*time.Second)
		l.queueUp(pick(12, 24))
		<-ctx.Done()
		l.queueUp(8)
	})
}

func (l *lock) queueUp(waiters int) {
	// The calls that wait have their own connections, so that they leave streams for the holder.
	p, holders := l.c.connect(&program{caller: Admin}), newEtcdClient(l.c.addresses(Admin), false)
	defer p.Close()
	defer holders.Close()
	var waiting sync.WaitGroup
	for range waiters {
		waiting.Go(func() {
			time.Sleep(rand.N(300 * time.Millisecond))
			l.c.checkError("a lock", l.takeTurn(p, holders.client(0)))
		})
	}
	waiting.Wait()
}

var errGaveUp = errors.New("the client has given up")

// acquire waits for the lock, on a random API. Some clients give up, and get neither a holder nor
// an error. The others wait until the lock is provably stuck: it is free, and has not moved for
// longer than the faults explain.
func (l *lock) acquire(p *program, etcd *clientv3.Client) (*holder, error) {
	c, ttl := l.c, 2*time.Second
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	if rand.N(4) == 0 {
		time.AfterFunc(logUniform(time.Millisecond, 2*time.Second), func() { cancel(errGaveUp) })
	}
	if c.strict.Load() { // a key that is left in the queue then blocks it
		ttl = pick(ttl, lockTTL)
	}
	go func() {
		for since := time.Now(); pause(ctx, 200*time.Millisecond); {
			patience := c.patience()
			if c.SmallQueues { // a refused release leaves a key until its TTL has passed
				patience = recoveryMax
			}
			if !c.calm.Load() || l.holders.Load() > 0 {
				since = time.Now()
			}
			if idle := min(time.Since(since), time.Since(time.Unix(0, l.moved.Load()))); idle > patience {
				c.missf("locks", "a client still waits for %s, which has been free for %v", l.name, idle)
				cancel(errGaveUp)
			}
		}
	}()
	c.operations.Add(1)
	var h *holder
	var err error
	if rand.N(3) == 0 && l.goWaiters.Load() < int64(c.Config.Server.StreamsMax/2) {
		l.goWaiters.Add(1)
		h, err = p.lockWithGo(ctx, l.name, ttl)
		l.goWaiters.Add(-1)
	} else {
		h, err = lockWithEtcd(ctx, etcd, pick(p.etcd, p.gateway).conn(0), l.name, ttl)
	}
	l.moved.Store(time.Now().UnixNano())
	if err != nil && ctx.Err() != nil && !errors.As(err, new(wrongAnswer)) {
		return nil, nil
	}
	return h, err
}

// takeTurn acquires the lock, uses it, and releases it.
func (l *lock) takeTurn(p *program, etcd *clientv3.Client) error {
	h, err := l.acquire(p, etcd)
	for h == nil && err == nil {
		h, err = l.acquire(p, etcd)
	}
	if err != nil {
		return err
	}
	l.holders.Add(1)
	defer l.holders.Add(-1)
	defer h.close()
	fence, err := l.checkPlace(h, etcd)
	for i := 0; i < 2 && err == nil; i++ {
		time.Sleep(rand.N(l.pauseMax))
		err = l.write(h, etcd, fence)
	}
	if err == nil && h.proclaim != nil && l.observed.Load() != nil {
		err = l.proclaim(h, p)
	}
	if err != nil {
		return err
	}
	return l.c.try(func(ctx context.Context) error {
		// During the faults, a delayed call may write the key again.
		if err := h.release(ctx); err != nil || !l.c.strict.Load() {
			return err
		}
		r, err := etcd.Get(ctx, h.key)
		if err == nil && r.Count > 0 {
			err = fmt.Errorf("%s exists after its release", h.key)
		}
		return err
	})
}

// checkPlace verifies that the holder's key is the oldest, and returns its fencing token.
func (l *lock) checkPlace(h *holder, etcd *clientv3.Client) (fence int64, err error) {
	err = l.c.try(func(ctx context.Context) error {
		queue, err := etcd.Get(ctx, l.name+"/", clientv3.WithPrefix(),
			clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend))
		if err != nil {
			return err
		}
		switch place := slices.IndexFunc(queue.Kvs, func(k *mvccpb.KeyValue) bool { return string(k.Key) == h.key }); {
		case place < 0:
			return h.lost(ctx)
		case place > 0:
			l.c.failf("locks", "%s has got the lock with %d keys before it", h.key, place)
		}
		fence = queue.Kvs[0].CreateRevision
		return nil
	})
	return fence, err
}

// lost returns the error for a holder whose key is gone. It is a wrongAnswer unless the lease can
// have expired.
func (h *holder) lost(ctx context.Context) error {
	return errors.Join(fmt.Errorf("the holder's key %s is gone", h.key), h.mayBeLost(ctx))
}

// write writes the holder's fencing token if it still has the lock. That token must never decrease.
func (l *lock) write(h *holder, etcd *clientv3.Client, fence int64) error {
	return l.c.try(func(ctx context.Context) error {
		r, err := etcd.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(h.key), "=", fence)).
			Then(clientv3.OpPut(l.name+"-fence", strconv.FormatInt(fence, 10), clientv3.WithPrevKV())).Commit()
		if err != nil {
			return err
		} else if !r.Succeeded {
			return h.lost(ctx)
		}
		before := r.Responses[0].GetResponsePut().GetPrevKv().GetValue()
		if other, _ := strconv.ParseInt(string(before), 10, 64); other > fence {
			l.c.failf("locks", "the holder with fencing token %d wrote after the one with %d", fence, other)
		}
		return nil
	})
}

// proclaim publishes a value as the leader. After the faults, other clients must see the holder
// and its value, for as long as it leads.
func (l *lock) proclaim(h *holder, p *program) error {
	err := l.c.try(func(ctx context.Context) error { return h.proclaim(ctx, h.key) })
	if err != nil || !l.c.calm.Load() {
		return err
	}
	for began := time.Now(); l.observed.Load() != h.key && time.Since(began) < l.c.patience(); {
		time.Sleep(20 * time.Millisecond)
	}
	observed := l.observed.Load()
	return l.c.try(func(ctx context.Context) error {
		switch leader, err := p.leader(ctx, l.name); {
		case err != nil:
			return err
		case leader != h.key:
			return h.lost(ctx)
		case observed != h.key:
			return lateAnswer{fmt.Errorf("an observer still sees %q instead of %q", observed, h.key)}
		}
		return nil
	})
}
