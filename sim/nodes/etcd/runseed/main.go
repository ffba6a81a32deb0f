// Command runseed runs one seed in the current directory: embedded etcd members, clients and random
// faults. It prints the verdict, and hashes of the history, the log, the traffic and the schedule.
package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"sync"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simnet"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

const faultsFor = 20 * time.Second

// Variables need no lock: goroutines switch only at operations on channels and mutexes.
var (
	keys    = []string{"k1", "k2", "k3", "k4"}
	healthy = network.Weather{}
	wire    *simnet.Network
	logger  *zap.Logger
	members []*member
	failure string // the first one
)

type member struct {
	node, starts int
	process      simrt.Process
	etcd         *embed.Etcd // nil until it has started
}

func main() {
	seed := flag.Uint64("seed", 1, "draws the settings, the faults and the schedule")
	flag.Parse()
	r := rand.New(rand.NewPCG(*seed, 0))
	var c *clients
	var traffic uint64
	run := simrt.Run(simrt.Options{
		Seed: *seed, SwitchOneIn: []uint64{5, 20, 100}[r.IntN(3)], SleepOneIn: []uint64{20, 200}[r.IntN(2)],
		SleepMax: []time.Duration{1, 10}[r.IntN(2)] * time.Millisecond,
	}, func() { c, traffic = simulate(), wire.Hash() })
	if run.Foreign > 0 {
		failure = "not repeatable: a goroutine outside the run woke one inside"
	}
	result := linearizability.Check(context.Background(), c.history, linearizability.Options{})
	if result.Verdict != verdict.Linearizable {
		failure = fmt.Sprintf("history: %v; %s", result.Verdict, failure)
	}
	address := regexp.MustCompile(`Logger: 0x\w+`) // bbolt logs one when it opens a file
	hash := func(file string) [32]byte { return sha256.Sum256(address.ReplaceAll(must(os.ReadFile(file)), nil)) }
	fmt.Printf("members %d, operations %d, events %d, hashes %.6x %.6x %016x %016x: %s\n", len(members), result.Checked,
		c.events, hash("history.jsonl"), hash("etcd.log"), traffic, run.Schedule, cmp.Or(failure, "ok"))
	os.Exit(min(len(failure), 1))
}

func simulate() *clients {
	wire = simnet.New(128 << 10)
	encoder := zapcore.NewConsoleEncoder(zap.NewDevelopmentEncoderConfig())
	logger = zap.New(zapcore.NewCore(encoder, must(os.Create("etcd.log")), zap.InfoLevel))
	wal.SegmentSizeBytes = 64 << 10
	latency := pick[time.Duration](0, 2, 20) * time.Millisecond
	for node := range pick(1, 3, 3, 3, 3) {
		members = append(members, &member{node: node + 1})
		for other := range node {
			healthy.Both(node+1, other+1, network.Condition{Delay: latency})
		}
	}
	check(wire.Set(healthy))
	for _, m := range members {
		m.start()
	}
	time.Sleep(3 * time.Second)
	ctx, cancel := context.WithTimeout(context.Background(), faultsFor)
	defer cancel()
	var group sync.WaitGroup
	c := startClients(ctx, &group)
	repeat(ctx, &group, 2*time.Second, disturbProcess)
	repeat(ctx, &group, pick[time.Duration](2, 10)*time.Second, disturbNetwork)
	group.Wait()
	c.finish()
	return c
}

func (m *member) url(port int) string {
	return fmt.Sprintf("http://%v:%d", simnet.NodeIP(m.node), port)
}
func (m *member) dir() string { return fmt.Sprintf("n%d.%d", m.node, m.starts) }

// start starts a process on a copy of the files of the last, which still holds their locks.
func (m *member) start() {
	previous := m.dir()
	if m.starts++; m.starts > 1 {
		check(os.CopyFS(m.dir(), os.DirFS(previous)))
	}
	c := embed.NewConfig()
	c.Name, c.Dir, c.InitialCluster = fmt.Sprint(m.node), m.dir(), ""
	for _, peer := range members {
		c.InitialCluster += fmt.Sprintf("%d=%s,", peer.node, peer.url(2380))
	}
	c.ListenPeerUrls = types.MustNewURLs([]string{m.url(2380)})
	c.ListenClientUrls = types.MustNewURLs([]string{m.url(2379)})
	c.AdvertisePeerUrls, c.AdvertiseClientUrls = c.ListenPeerUrls, c.ListenClientUrls
	c.SnapshotCount, c.SnapshotCatchUpEntries = pick[uint64](25, 100, 10_000), pick[uint64](5, 20, 5000)
	c.UnsafeNoFsync, c.EnableGRPCGateway = true, false // a real sync would only cost real time
	c.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger.Named(m.dir()))
	process := wire.NewProcess(simnet.Machine{Node: m.node, IP: simnet.NodeIP(m.node)})
	m.process, m.etcd = process, nil
	go func() {
		simrt.Enter(process)
		m.etcd = must(embed.StartEtcd(c))
	}()
}

// victim returns a leader half of the time, and otherwise any member.
func victim() *member {
	for _, m := range members {
		if m.etcd != nil && m.etcd.Server.Leader() == m.etcd.Server.MemberID() && rand.N(2) == 0 {
			return m
		}
	}
	return pick(members...)
}

// during logs a fault, and waits for as long as it lasts.
func during(fault ...any) {
	d := time.Millisecond + rand.N(pick(time.Second, 4*time.Second))
	logger.Sugar().Infoln("FAULT", fault, d)
	time.Sleep(d)
}

func disturbProcess() {
	m := victim()
	if rand.N(2) == 0 {
		wire.Pause(m.process, true)
		during("pause", m.node)
		wire.Pause(m.process, false)
		return
	}
	killed := pick([]*member{m}, []*member{m}, members)
	for _, m := range killed {
		wire.Kill(m.process)
	}
	during("kill", len(killed), "including", m.node)
	for _, m := range killed {
		m.start()
	}
}

// disturbNetwork cuts, resets or slows some or all of one member's links to the others.
func disturbNetwork() {
	m, weather, all := victim(), network.Weather{}, rand.N(2) == 0
	c := pick(network.Condition{Cut: true}, network.Condition{Refuse: true},
		network.Condition{Delay: rand.N(200 * time.Millisecond), LosePPM: pick(0, 50_000)})
	for _, peer := range members {
		for _, link := range []network.Link{{From: m.node, To: peer.node}, {From: peer.node, To: m.node}} {
			if all || rand.N(2) == 0 {
				weather.Add(link, c)
			}
		}
	}
	check(wire.Set(network.Over(healthy, weather)))
	during("network", weather)
	check(wire.Set(healthy))
}

// clients is the workload.
type clients struct {
	conns    []*etcd.Client // one for each member
	recorder *linearizability.Recorder
	history  *history.History // set by finish
	changes  map[int64]string // by revision, from responses and events
	newest   int64
	calls    int32
	events   int
}

func startClients(ctx context.Context, group *sync.WaitGroup) *clients {
	c := &clients{changes: map[int64]string{}}
	c.recorder = must(linearizability.NewRecorder(must(os.Create("history.jsonl")), linearizability.RecorderOptions{
		Origin: history.Origin{Store: "etcd", Revisions: history.Contract}, Keep: true,
	}))
	reconnect := grpc.WithConnectParams(grpc.ConnectParams{MinConnectTimeout: time.Second,
		Backoff: backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1, MaxDelay: time.Second}})
	for _, m := range members {
		conn := must(etcd.New(etcd.Config{
			Endpoints: []string{m.url(2379)}, Logger: zap.NewNop(), DialOptions: []grpc.DialOption{reconnect},
		}))
		c.conns = append(c.conns, conn)
		repeat(ctx, group, time.Second, func() { c.watch(ctx, conn) })
	}
	// Calls arrive at a steady rate, whether or not earlier ones have returned.
	timeout := pick[time.Duration](300, 1000, 3000) * time.Millisecond
	repeat(ctx, group, pick[time.Duration](20, 50)*time.Millisecond, func() {
		kind := pick(history.Get, history.Get, history.Get, history.Put, history.Put, history.Delete)
		group.Go(func() { c.do(pick(c.conns...), kind, pick(keys...), timeout) })
	})
	repeat(ctx, group, 20*time.Second, func() { _, _ = pick(c.conns...).Compact(ctx, c.newest-rand.N[int64](50)) })
	return c
}

// do records one call, and reports whether it was answered.
func (c *clients) do(conn *etcd.Client, kind history.Kind, key string, timeout time.Duration) bool {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	c.calls++
	o, op := history.Operation{Client: c.calls, Kind: kind, Key: key}, etcd.OpGet(key)
	switch kind {
	case history.Put:
		o.Value = history.Of(fmt.Sprint(c.calls))
		op = etcd.OpPut(key, o.Value.Data)
	case history.Delete:
		op = etcd.OpDelete(key)
	}
	call := c.recorder.Invoke(o)
	r, err := conn.Do(ctx, op)
	result := history.Operation{Outcome: history.Done}
	switch {
	case err != nil:
		result.Outcome = history.Unknown
	case kind == history.Put:
		result.Revision = uint64(r.Put().Header.Revision)
		c.changed(r.Put().Header.Revision, key+"="+o.Value.Data)
	case kind == history.Delete:
		result.Revision, result.Existed = uint64(r.Del().Header.Revision), history.No
		if r.Del().Deleted > 0 {
			result.Existed = history.Yes
			c.changed(r.Del().Header.Revision, key+"=")
		}
	default:
		result.Revision = uint64(r.Get().Header.Revision)
		for _, kv := range r.Get().Kvs {
			result.Observed, result.KeyRevision = history.Of(string(kv.Value)), uint64(kv.ModRevision)
		}
	}
	check(c.recorder.Return(call, result))
	return err == nil
}

// watch watches all keys for a while. Each revision has one event, so their numbers have no gaps.
func (c *clients) watch(ctx context.Context, conn *etcd.Client) {
	ctx, cancel := context.WithTimeout(ctx, rand.N(faultsFor))
	defer cancel()
	next := pick(0, max(2, c.newest+10-rand.N[int64](50))) // 0 is the present
	for response := range conn.Watch(ctx, "k", etcd.WithPrefix(), etcd.WithRev(next)) {
		for _, e := range response.Events {
			if next != 0 && e.Kv.ModRevision != next {
				fail("watch: %v sent revision %d instead of %d", conn.Endpoints(), e.Kv.ModRevision, next)
			}
			c.changed(e.Kv.ModRevision, fmt.Sprintf("%s=%s", e.Kv.Key, e.Kv.Value))
			next, c.events = e.Kv.ModRevision+1, c.events+1
		}
	}
}

// changed checks that all clients and watchers agree on the change of a revision.
func (c *clients) changed(revision int64, change string) {
	if known, ok := c.changes[revision]; ok && known != change {
		fail("changes: revision %d is both %s and %s", revision, known, change)
	}
	c.changes[revision], c.newest = change, max(c.newest, revision)
}

// finish reads each key from each member, once the faults are over.
func (c *clients) finish() {
	for _, conn := range c.conns {
		for _, key := range keys {
			for began := time.Now(); failure == "" && !c.do(conn, history.Get, key, time.Second); {
				if time.Sleep(time.Second); time.Since(began) > time.Minute {
					fail("recovery: %v does not serve", conn.Endpoints())
				}
			}
		}
	}
	check(c.recorder.Close())
	c.history = must(c.recorder.History())
}

func fail(format string, args ...any) { failure = cmp.Or(failure, fmt.Sprintf(format, args...)) }

// repeat calls f in a new goroutine after random pauses, until ctx is done.
func repeat(ctx context.Context, group *sync.WaitGroup, pauseMax time.Duration, f func()) {
	group.Go(func() {
		for time.Sleep(rand.N(pauseMax)); ctx.Err() == nil; time.Sleep(rand.N(pauseMax)) {
			f()
		}
	})
}

func pick[T any](of ...T) T { return of[rand.N(len(of))] }

func must[T any](value T, err error) T { check(err); return value }

func check(err error) {
	if err != nil {
		panic(err)
	}
}
