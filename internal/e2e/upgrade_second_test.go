package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/driver/native"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// A cluster of the second release is upgraded node by node, taken back, and upgraded again, while
// clients use transactions, a watch and leases. Only an explicit command ends the way back.
func TestUpgradeFromTheSecondReleaseUnderLoad(t *testing.T) {
	t.Parallel()
	leaveToNightly(t)
	old := buildRelease(t, secondRelease)
	m := newMixed(t)
	// A node that was down for a moment needs a snapshot, which the other release may have written.
	m.env = []string{"LOCKSTEP_RAFT_SNAPSHOT_ENTRIES=20", "LOCKSTEP_RAFT_TAIL_ENTRIES=2"}
	m.runAll(old)
	m.put(1, "before", "1")
	leases := startLeases(t, m)
	watched := startWatch(t, leases.client)
	l := startLoad(t, m.grpc(1), m.grpc(2), m.grpc(3))
	l.transact(t, m)

	// refresh writes a key with a time to live through a node, and returns the key's lease.
	refresh := func(id int) string {
		t.Helper()
		out, errs, code := lockstep(t, "kv", "put", "expiring", "v", "--ttl", "1h",
			"--endpoint", m.grpc(id), "--timeout", "30s")
		require.Zero(t, code, errs)
		_, lease, found := strings.Cut(strings.TrimSpace(out), ", lease ")
		require.True(t, found, out)
		return lease
	}
	// replace returns when the node has installed a snapshot of a peer and then written its own.
	replace := func(id int, binary string, env ...string) {
		t.Helper()
		before := m.log(id)
		m.stop(id)
		for range 3 {
			l.goesOn(t)
		}
		m.replace(id, binary, env...)
		eventually(t, "it installs a snapshot, and then writes one", func() bool {
			_, rest, _ := strings.Cut(m.log(id)[len(before):], "snapshot installed")
			return strings.Contains(rest, "snapshot written")
		})
		log := m.log(id)[len(before):]
		require.Regexp(t, `recovered.* snapshot=[1-9]`, log, "it has read the one in its directory")
		require.NotContains(t, log, "snapshot passed over")
		leases.check(t)
		refresh(id) // must work in both releases, and must not switch the version
		m.has("before", "1", id)
	}
	switchVersion := func() (errs string, code int) {
		_, errs, code = lockstep(t, "kv", "limits", "--history-time", "15m", "--history-spare-bytes", "2GiB",
			"--endpoint", m.grpc(2), "--timeout", "30s")
		return errs, code
	}
	refusedFor := func(id int) {
		t.Helper()
		errs, code := switchVersion()
		require.NotZero(t, code)
		require.Contains(t, errs, fmt.Sprintf("nodes that run an older release: %d)", id))
	}

	eventually(t, "there is a snapshot", func() bool { return strings.Contains(m.log(1), "snapshot written") })
	replace(1, binary, "LOCKSTEP_PEER_TRANSPORT=direct")
	replace(2, binary)
	refusedFor(3)
	replace(3, binary)
	replace(1, old)
	refusedFor(1) // although it has once reported that it knows the version
	replace(2, old)
	replace(3, old)
	for id := 1; id <= 3; id++ {
		m.replace(id, binary)
		l.goesOn(t)
	}
	eventually(t, "the cluster switches to version 4", func() bool {
		_, code := switchVersion()
		return code == 0
	})
	l.goesOn(t)
	leases.check(t)
	former := refresh(1)
	refresh(3)
	_, errs, _ := lockstep(t, "lease", "get", former, "--endpoint", m.grpc(1))
	require.Contains(t, errs, "lease not found")

	m.has("before", "1", 2) // so it has applied the switch
	m.stop(2)
	m.run(2, old)
	require.Error(t, m.nodes[1].Wait())
	require.Equal(t, 65, m.nodes[1].ProcessState.ExitCode(), m.log(2))
	replace(2, binary)

	h := l.check(t)
	m.put(1, "key-last", "1") // the watch has everything once it reports this
	watched.check(t, h)
}

// The first two releases link to this build and to each other, with both of today's transports.
func TestOldestReleasesShareAClusterWithThisBuild(t *testing.T) {
	t.Parallel()
	leaveToNightly(t)
	first, second := buildRelease(t, firstRelease), buildRelease(t, secondRelease)
	for _, secured := range []bool{false, true} {
		t.Run(fmt.Sprint("TLS ", secured), func(t *testing.T) {
			t.Parallel()
			m, dir := newMixed(t), filepath.Join(t.TempDir(), "certs")
			tls := func(id int) []string { return nil }
			if secured {
				mustRun(t, binary, "certs", "--dir", dir)
				m.env = []string{"LOCKSTEP_TLS_CA=" + filepath.Join(dir, "ca.pem")}
				tls = func(id int) []string {
					return []string{fmt.Sprintf("LOCKSTEP_TLS_CERTIFICATE=%s/node-%d.pem", dir, id),
						fmt.Sprintf("LOCKSTEP_TLS_KEY=%s/node-%d-key.pem", dir, id)}
				}
			}
			m.run(1, first, tls(1)...)
			m.run(2, second, tls(2)...)
			for _, transport := range []string{"grpc", "direct"} {
				m.stop(3)
				m.run(3, binary, append(tls(3), "LOCKSTEP_PEER_TRANSPORT="+transport)...)
				m.put(3, "k", "all")
				// the other two must talk
				for down, release := range map[int]string{1: first, 2: second} {
					m.stop(down)
					value := fmt.Sprint(transport, down)
					m.put(3, "k", value)
					m.has("k", value, 3-down)
					m.run(down, release, tls(down)...)
					m.has("k", value, down)
				}
			}
		})
	}
}

// transact adds a client that reads all keys of the load and writes two, in each transaction.
func (l *load) transact(t *testing.T, m *mixed) {
	c, err := native.New("", "", nil).Open(native.Stream,
		[]driver.Addresses{{GRPC: m.grpc(1)}, {GRPC: m.grpc(2)}, {GRPC: m.grpc(3)}})
	require.NoError(t, err)
	l.work.Go(func() {
		defer c.Close()
		for n := 0; l.ctx.Err() == nil; n++ {
			value := fmt.Sprint("txn-", n)
			o := history.Operation{Client: 100, Kind: history.Transact,
				Transaction: &history.Transaction{Kind: history.Steps, Then: []history.Step{
					{Kind: history.Get, Key: "key-0", End: "key-4"},
					{Kind: history.Put, Key: fmt.Sprint("key-", n%4), Value: value},
					{Kind: history.Put, Key: fmt.Sprint("key-", (n+1)%4), Value: value},
				}}}
			ctx, cancel := context.WithTimeout(context.Background(), waitTimeout)
			call := l.recorder.Invoke(o)
			result, _ := c.(driver.Transactor).Transact(ctx, o, 0) // the result has the outcome
			_ = l.recorder.Return(call, result)                    // History returns its errors
			cancel()
			time.Sleep(10 * time.Millisecond)
		}
	})
}

// leases are one that is kept alive, and a series of short ones that are not.
type leases struct {
	client *client.Client
	kept   *client.Lease
}

func startLeases(t *testing.T, m *mixed) *leases {
	c, err := client.New(client.Config{Addresses: []string{m.grpc(1), m.grpc(2), m.grpc(3)}})
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	l := &leases{client: c}
	l.kept, err = c.Grant(within(t), waitTimeout)
	require.NoError(t, err)
	l.kept.KeepAlive()
	_, err = c.Put(within(t), []byte("kept"), nil, client.WithLease(l.kept.ID()))
	require.NoError(t, err)
	l.check(t)
	return l
}

// check renews the one lease, awaits the expiry of the last short one, and grants the next.
func (l *leases) check(t *testing.T) {
	t.Helper()
	ctx := within(t)
	_, err := l.client.Renew(ctx, l.kept.ID())
	require.NoError(t, err)
	item, err := l.client.Get(ctx, []byte("kept"))
	require.NoError(t, err)
	require.Equal(t, l.kept.ID(), item.Lease)
	eventually(t, "the short lease expires", func() bool {
		item, err := l.client.Get(ctx, []byte("short"))
		return err == nil && !item.Found
	})
	eventually(t, "a key gets a short lease", func() bool { // on a busy machine it may expire first
		short, err := l.client.Grant(ctx, time.Second)
		if err == nil {
			_, err = l.client.Put(ctx, []byte("short"), nil, client.WithLease(short.ID()))
		}
		return err == nil
	})
}

// watched is what one watch of the load's keys has reported.
type watched struct {
	mu      sync.Mutex
	changes []client.Change
	err     error
}

func startWatch(t *testing.T, c *client.Client) *watched {
	w, changes := &watched{}, c.Watch(t.Context(), []byte("key-"))
	var reader sync.WaitGroup
	t.Cleanup(reader.Wait)
	reader.Go(func() {
		for change, err := range changes {
			w.mu.Lock()
			if w.err = err; err == nil {
				w.changes = append(w.changes, change)
			}
			w.mu.Unlock()
		}
	})
	return w
}

// check requires that each acknowledged put was reported once, in order, with its revision.
func (w *watched) check(t *testing.T, h *history.History) {
	want := map[string]uint64{} // by key and value, which is unique
	for _, o := range h.Operations {
		switch {
		case o.Outcome != history.Done:
		case o.Kind == history.Put:
			want[o.Key+"="+o.Value.Data] = o.Revision
		case o.Kind == history.Transact:
			for _, s := range o.Transaction.Then {
				if s.Kind == history.Put {
					want[s.Key+"="+s.Value] = o.Revision
				}
			}
		}
	}
	eventually(t, "the watch catches up", func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		n := len(w.changes)
		return w.err != nil || n > 0 && string(w.changes[n-1].Key) == "key-last"
	})
	w.mu.Lock()
	defer w.mu.Unlock()
	require.NoError(t, w.err)
	got, before := map[string]uint64{}, uint64(0)
	for _, c := range w.changes {
		write := string(c.Key) + "=" + string(c.Value)
		require.Zero(t, got[write], "%s is repeated", write)
		require.GreaterOrEqual(t, c.ModRevision, before)
		got[write], before = c.ModRevision, c.ModRevision
	}
	for write, revision := range want {
		require.Equal(t, revision, got[write], write)
	}
	require.NotEmpty(t, want)
	t.Logf("the watch reported %d changes", len(got))
}
