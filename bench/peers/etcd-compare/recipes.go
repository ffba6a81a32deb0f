package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	recipe "go.etcd.io/etcd/client/v3/experimental/recipes"
	"go.etcd.io/etcd/client/v3/leasing"
	"go.etcd.io/etcd/client/v3/namespace"
	"go.etcd.io/etcd/client/v3/naming/endpoints"
)

// recipes are what programs build with clientv3. Each must have its result with etcd and with Lockstep.
var recipes = []struct {
	name string
	run  func(program) []any
	want string
}{
	{"mutex", program.mutex, "[30 mutex: Locked by another session]"},
	{"election", program.election, "[first proclaimed second election: no leader]"},
	{"STM", program.stm, "[90 -90]"},
	{"expiry of a session", program.expiry, "[true -1]"},
	{"keep-alives", program.keepAlive, "[1]"},
	{"queue", program.queue, "[0 1 2]"},
	{"read-write lock", program.readWriteLock, "[30]"},
	{"leasing", program.leasing, "[old new]"},
	{"namespace", program.namespace, "[1]"},
	{"naming", program.naming, "[somewhere true]"},
	{"Sync", program.syncEndpoints, "[true]"},
	{"fragments", program.fragments, "[4 4]"},
	{"progress during writes", program.progress, "[true 100]"},
}

// program has a client for each node, and panics with the first error.
type program struct {
	ctx context.Context
	*cluster
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func caught(f func()) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%v", v)
		}
	}()
	f()
	return nil
}

func runRecipes(ctx context.Context, _ *options, p pair, t *table) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	errs := make([][2]error, len(recipes))
	var all sync.WaitGroup // they use different keys, and some mostly wait
	for i, r := range recipes {
		for j, c := range []*cluster{p.etcd, p.lockstep} {
			all.Go(func() {
				var got string
				if err := caught(func() { got = fmt.Sprint(r.run(program{ctx, c})) }); err != nil || got != r.want {
					errs[i][j] = errors.Join(fmt.Errorf("with %s the result is %q, not %q", c.name, got, r.want), err)
				}
			})
		}
	}
	done := make(chan struct{})
	go func() { all.Wait(); close(done) }()
	select {
	case <-done:
	case <-ctx.Done(): // some take no context
		return fmt.Errorf("the recipes have not finished: %w", ctx.Err())
	}
	for i, r := range recipes {
		t.add("clientv3", r.name, works, errors.Join(errs[i][:]...))
	}
	return nil
}

func (p program) client(i int) *clientv3.Client { return p.nodes[i%len(p.nodes)].client }

func (p program) session(i int) *concurrency.Session {
	return must(concurrency.NewSession(p.client(i)))
}

// together runs work three times at once.
func together(work func(i int)) {
	var errs [3]error
	var all sync.WaitGroup
	for i := range errs {
		all.Go(func() { errs[i] = caught(func() { work(i) }) })
	}
	all.Wait()
	check(errors.Join(errs[:]...))
}

func (p program) get(c clientv3.KV, key string) string {
	if found := must(c.Get(p.ctx, key)).Kvs; len(found) > 0 {
		return string(found[0].Value)
	}
	return ""
}

func plus(number string, n int) string {
	was, _ := strconv.Atoi(number) // 0 for a key that does not exist
	return strconv.Itoa(was + n)
}

// increment loses updates unless it has a lock.
func (p program) increment(i int, key string) {
	must(p.client(i).Put(p.ctx, key, plus(p.get(p.client(i), key), 1)))
}

func (p program) mutex() []any {
	together(func(i int) {
		m := concurrency.NewMutex(p.session(i), "mutex")
		for range 10 {
			check(m.Lock(p.ctx))
			p.increment(i, "guarded")
			check(m.Unlock(p.ctx))
		}
	})
	check(concurrency.NewMutex(p.session(0), "mutex").TryLock(p.ctx))
	return []any{p.get(p.client(0), "guarded"), concurrency.NewMutex(p.session(1), "mutex").TryLock(p.ctx)}
}

func (p program) readWriteLock() []any {
	together(func(i int) {
		m := recipe.NewRWMutex(p.session(i), "rw")
		for range 10 {
			check(errors.Join(m.RLock(), m.RUnlock(), m.Lock()))
			p.increment(i, "written")
			check(m.Unlock())
		}
	})
	return []any{p.get(p.client(0), "written")}
}

func (p program) election() (seen []any) {
	first, second := concurrency.NewElection(p.session(0), "election"), concurrency.NewElection(p.session(1), "election")
	leaders := concurrency.NewElection(p.session(2), "election").Observe(p.ctx)
	observe := func(err error) {
		check(err)
		seen = append(seen, string((<-leaders).Kvs[0].Value))
	}
	observe(first.Campaign(p.ctx, "first"))
	elected := make(chan error, 1)
	go func() { elected <- second.Campaign(p.ctx, "second") }()
	observe(first.Proclaim(p.ctx, "proclaimed"))
	observe(first.Resign(p.ctx))
	check(<-elected)
	check(second.Resign(p.ctx))
	_, err := first.Leader(p.ctx)
	return append(seen, err)
}

func (p program) stm() []any {
	for _, level := range []concurrency.Isolation{concurrency.SerializableSnapshot, concurrency.Serializable, concurrency.RepeatableReads} {
		together(func(i int) {
			for range 10 {
				must(concurrency.NewSTM(p.client(i), func(s concurrency.STM) error {
					s.Put("credit", plus(s.Get("credit"), 1))
					s.Put("debit", plus(s.Get("debit"), -1))
					return nil
				}, concurrency.WithIsolation(level), concurrency.WithAbortContext(p.ctx)))
			}
		})
	}
	return []any{p.get(p.client(0), "credit"), p.get(p.client(0), "debit")}
}

// shortSeconds is a time to live that is waited for, and still long enough for a busy machine.
const shortSeconds = 6

func (p program) expiry() []any {
	began := time.Now()
	holder := must(concurrency.NewSession(p.client(0), concurrency.WithTTL(shortSeconds)))
	check(concurrency.NewMutex(holder, "orphaned").Lock(p.ctx))
	holder.Orphan()
	check(concurrency.NewMutex(p.session(1), "orphaned").Lock(p.ctx))
	return []any{time.Since(began) >= shortSeconds*time.Second, must(p.client(2).TimeToLive(p.ctx, holder.Lease())).TTL}
}

func (p program) keepAlive() []any {
	s := must(concurrency.NewSession(p.client(1), concurrency.WithTTL(shortSeconds)))
	must(p.client(0).Put(p.ctx, "kept", "1", clientv3.WithLease(s.Lease())))
	time.Sleep((shortSeconds + 2) * time.Second)
	return []any{p.get(p.client(2), "kept")}
}

func (p program) queue() (taken []any) {
	for i := range 3 {
		check(recipe.NewQueue(p.client(i), "queue").Enqueue(strconv.Itoa(i)))
	}
	for i := range 3 {
		taken = append(taken, must(recipe.NewQueue(p.client(i+1), "queue").Dequeue()))
	}
	return taken
}

func (p program) leasing() (seen []any) {
	var caches [2]clientv3.KV
	for i := range caches {
		cache, stop, err := leasing.NewKV(p.client(i), "leasing/")
		check(err)
		defer stop()
		caches[i] = cache
	}
	for _, value := range []string{"old", "new"} {
		must(caches[0].Put(p.ctx, "cached", value))
		seen = append(seen, p.get(caches[1], "cached"))
	}
	return seen
}

func (p program) namespace() []any {
	inner := namespace.NewKV(p.client(0), "namespace/")
	must(inner.Put(p.ctx, "k", "1"))
	return []any{must(inner.Delete(p.ctx, "", clientv3.WithFromKey())).Deleted}
}

func (p program) naming() []any {
	updates := must(must(endpoints.NewManager(p.client(0), "service")).NewWatchChannel(p.ctx))
	s := p.session(1)
	check(must(endpoints.NewManager(p.client(1), "service")).AddEndpoint(p.ctx, "service/1", endpoints.Endpoint{Addr: "somewhere"}, clientv3.WithLease(s.Lease())))
	added := <-updates
	check(s.Close())
	return []any{added[0].Endpoint.Addr, (<-updates)[0].Op == endpoints.Delete}
}

func (p program) syncEndpoints() []any {
	c := must(connect(p.nodes[0].address))
	defer c.Close()
	check(c.Sync(p.ctx))
	return []any{strings.Join(c.Endpoints(), ",") == "http://"+strings.Join(p.addresses(), ",http://")}
}

// fragments has two watches of one stream get a revision that is larger than any message which their client takes.
func (p program) fragments() []any {
	c := must(clientv3.New(clientv3.Config{Endpoints: p.addresses(), MaxCallRecvMsgSize: 5 << 19}))
	defer c.Close()
	for i := range 4 {
		must(c.Put(p.ctx, fmt.Sprint("large/", i), strings.Repeat("x", 900_000)))
	}
	options := []clientv3.OpOption{clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithFragment()}
	a, b := c.Watch(p.ctx, "large/", options...), c.Watch(p.ctx, "large/", options...)
	must(c.Delete(p.ctx, "large/", clientv3.WithPrefix()))
	return []any{len((<-a).Events), len((<-b).Events)}
}

// progress waits for a notification, and then checks that requested ones are in order with the events.
func (p program) progress() []any {
	w := clientv3.NewWatcher(p.client(1))
	defer w.Close()
	quiet := <-w.Watch(p.ctx, "quiet", clientv3.WithProgressNotify())
	busy := w.Watch(p.ctx, "busy")
	for range 100 {
		check(w.RequestProgress(p.ctx))
		must(p.client(0).Put(p.ctx, "busy", ""))
	}
	events, through := 0, int64(0)
	for r := range busy {
		if r.IsProgressNotify() {
			if r.Header.Revision < through {
				return []any{"progress before an event that was sent", r.Header.Revision}
			}
			through = r.Header.Revision
		}
		for _, e := range r.Events {
			if e.Kv.ModRevision <= through {
				return []any{"an event after its progress", through}
			}
			events, through = events+1, e.Kv.ModRevision
		}
		if events >= 100 {
			break
		}
	}
	return []any{quiet.IsProgressNotify(), events}
}
