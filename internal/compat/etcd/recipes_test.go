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

// recipes are common usage patterns of clientv3. Each must return the wanted result with both etcd
// and Lockstep.
var recipes = []struct {
	name string
	run  func(recipeRunner) []any
	want string
}{
	{"mutex", recipeRunner.mutex, "[30 mutex: Locked by another session]"},
	{"election", recipeRunner.election, "[first proclaimed second election: no leader]"},
	{"mutex with the Lock service", recipeRunner.mixedMutex, "[30 60 true mutex: Locked by another session]"},
	{"election with the Election service", recipeRunner.mixedElection, "[first second proclaimed third]"},
	{"STM", recipeRunner.stm, "[90 -90]"},
	{"expiry of a session", recipeRunner.expiry, "[true -1]"},
	{"keep-alives", recipeRunner.keepAlive, "[1]"},
	{"queue", recipeRunner.queue, "[0 1 2]"},
	{"read-write lock", recipeRunner.readWriteLock, "[30]"},
	{"leasing", recipeRunner.leasing, "[old new]"},
	{"namespace", recipeRunner.namespace, "[1]"},
	{"naming", recipeRunner.naming, "[somewhere true]"},
	{"Sync", recipeRunner.syncEndpoints, "[true]"},
	{"fragments", recipeRunner.fragments, "[4 4]"},
	{"progress during writes", recipeRunner.progress, "[true 100]"},
}

// recipeRunner runs recipes against one cluster, with a client per node. Its methods panic on the
// first error.
type recipeRunner struct {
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

func catchPanic(f func()) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%v", v)
		}
	}()
	f()
	return nil
}

func runRecipes(ctx context.Context, _ *options, p clusterPair, t *table) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	errs := make([][2]error, len(recipes))
	var all sync.WaitGroup // concurrently: they use different keys, and some mostly sleep
	for i, r := range recipes {
		for j, c := range []*cluster{p.etcd, p.lockstep} {
			all.Go(func() {
				var got string
				if err := catchPanic(func() { got = fmt.Sprint(r.run(recipeRunner{ctx, c})) }); err != nil ||
					got != r.want {
					errs[i][j] = errors.Join(fmt.Errorf("with %s the result is %q, not %q", c.name, got, r.want), err)
				}
			})
		}
	}
	done := make(chan struct{})
	go func() { all.Wait(); close(done) }()
	select {
	case <-done:
	case <-ctx.Done(): // some of clientv3's recipes cannot be canceled
		return fmt.Errorf("the recipes have not finished: %w", ctx.Err())
	}
	for i, r := range recipes {
		t.add("clientv3", r.name, works, errors.Join(errs[i][:]...))
	}
	return nil
}

func (p recipeRunner) client(i int) *clientv3.Client { return p.nodes[i%len(p.nodes)].client }

func (p recipeRunner) session(i int) *concurrency.Session {
	return must(concurrency.NewSession(p.client(i)))
}

// runConcurrently calls work on three goroutines, and panics if any of the calls does.
func runConcurrently(work func(i int)) {
	var errs [3]error
	var all sync.WaitGroup
	for i := range errs {
		all.Go(func() { errs[i] = catchPanic(func() { work(i) }) })
	}
	all.Wait()
	check(errors.Join(errs[:]...))
}

func (p recipeRunner) get(c clientv3.KV, key string) string {
	if found := must(c.Get(p.ctx, key)).Kvs; len(found) > 0 {
		return string(found[0].Value)
	}
	return ""
}

func addDecimal(number string, n int) string {
	was, _ := strconv.Atoi(number) // 0 for a key that does not exist
	return strconv.Itoa(was + n)
}

// increment adds 1 to the number in key, through client i, by an unprotected read-modify-write.
// That loses updates unless the caller holds a lock.
func (p recipeRunner) increment(i int, key string) {
	must(p.client(i).Put(p.ctx, key, addDecimal(p.get(p.client(i), key), 1)))
}

func (p recipeRunner) mutex() []any {
	runConcurrently(func(i int) {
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

func (p recipeRunner) readWriteLock() []any {
	runConcurrently(func(i int) {
		m := recipe.NewRWMutex(p.session(i), "rw")
		for range 10 {
			check(errors.Join(m.RLock(), m.RUnlock(), m.Lock()))
			p.increment(i, "written")
			check(m.Unlock())
		}
	})
	return []any{p.get(p.client(0), "written")}
}

func (p recipeRunner) election() (seen []any) {
	first, second := concurrency.NewElection(p.session(0), "election"),
		concurrency.NewElection(p.session(1), "election")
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

func (p recipeRunner) stm() []any {
	for _, level := range []concurrency.Isolation{
		concurrency.SerializableSnapshot, concurrency.Serializable, concurrency.RepeatableReads,
	} {
		runConcurrently(func(i int) {
			for range 10 {
				must(concurrency.NewSTM(p.client(i), func(s concurrency.STM) error {
					s.Put("credit", addDecimal(s.Get("credit"), 1))
					s.Put("debit", addDecimal(s.Get("debit"), -1))
					return nil
				}, concurrency.WithIsolation(level), concurrency.WithAbortContext(p.ctx)))
			}
		})
	}
	return []any{p.get(p.client(0), "credit"), p.get(p.client(0), "debit")}
}

// shortSeconds is a TTL short enough to wait for, and long enough for keep-alives on a busy
// machine.
const shortSeconds = 6

func (p recipeRunner) expiry() []any {
	began := time.Now()
	holder := must(concurrency.NewSession(p.client(0), concurrency.WithTTL(shortSeconds)))
	check(concurrency.NewMutex(holder, "orphaned").Lock(p.ctx))
	holder.Orphan()
	check(concurrency.NewMutex(p.session(1), "orphaned").Lock(p.ctx))
	return []any{time.Since(began) >= shortSeconds*time.Second, must(p.client(2).TimeToLive(p.ctx, holder.Lease())).TTL}
}

func (p recipeRunner) keepAlive() []any {
	s := must(concurrency.NewSession(p.client(1), concurrency.WithTTL(shortSeconds)))
	must(p.client(0).Put(p.ctx, "kept", "1", clientv3.WithLease(s.Lease())))
	time.Sleep((shortSeconds + 2) * time.Second)
	return []any{p.get(p.client(2), "kept")}
}

func (p recipeRunner) queue() (taken []any) {
	for i := range 3 {
		check(recipe.NewQueue(p.client(i), "queue").Enqueue(strconv.Itoa(i)))
	}
	for i := range 3 {
		taken = append(taken, must(recipe.NewQueue(p.client(i+1), "queue").Dequeue()))
	}
	return taken
}

func (p recipeRunner) leasing() (seen []any) {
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

func (p recipeRunner) namespace() []any {
	inner := namespace.NewKV(p.client(0), "namespace/")
	must(inner.Put(p.ctx, "k", "1"))
	return []any{must(inner.Delete(p.ctx, "", clientv3.WithFromKey())).Deleted}
}

func (p recipeRunner) naming() []any {
	updates := must(must(endpoints.NewManager(p.client(0), "service")).NewWatchChannel(p.ctx))
	s := p.session(1)
	check(must(endpoints.NewManager(p.client(1), "service")).AddEndpoint(p.ctx,
		"service/1", endpoints.Endpoint{Addr: "somewhere"}, clientv3.WithLease(s.Lease())))
	added := <-updates
	check(s.Close())
	return []any{added[0].Endpoint.Addr, (<-updates)[0].Op == endpoints.Delete}
}

func (p recipeRunner) syncEndpoints() []any {
	c := must(connect(p.nodes[0].address))
	defer c.Close()
	check(c.Sync(p.ctx))
	return []any{strings.Join(c.Endpoints(), ",") == strings.Join(p.Addresses("http://"), ",")}
}

// fragments tests fragmented watch responses. It makes two watches on one stream receive a revision
// that exceeds their client's maximum message size, and returns how many events each got.
func (p recipeRunner) fragments() []any {
	c := must(clientv3.New(clientv3.Config{Endpoints: p.Addresses(""), MaxCallRecvMsgSize: 5 << 19}))
	defer c.Close()
	for i := range 4 {
		must(c.Put(p.ctx, fmt.Sprint("large/", i), strings.Repeat("x", 900_000)))
	}
	options := []clientv3.OpOption{clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithFragment()}
	a, b := c.Watch(p.ctx, "large/", options...), c.Watch(p.ctx, "large/", options...)
	must(c.Delete(p.ctx, "large/", clientv3.WithPrefix()))
	return []any{len((<-a).Events), len((<-b).Events)}
}

// progress waits for a periodic progress notification. It then checks that requested notifications
// are correctly ordered with the events.
func (p recipeRunner) progress() []any {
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
