package e2e

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
	"github.com/stretchr/testify/require"
)

var (
	rollingKeys = flag.Int("rolling-keys", 3_000,
		"keys of 800 bytes in the store while TestRollingRestart restarts its nodes")
	rollingWindow = flag.Duration("rolling-window", 0,
		"fail TestRollingRestart if no write was done for longer; 0: only measure, as a busy machine wants it")
)

// member is a node that a test stops and starts.
type member struct {
	t                 *testing.T
	file, http, grpcs string
	command           *exec.Cmd
}

func (m *member) start() {
	m.command = exec.Command(binary, "serve", "--config", m.file)
	log, err := os.OpenFile(m.file+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	require.NoError(m.t, err)
	defer log.Close()
	m.command.Stderr = log
	require.NoError(m.t, m.command.Start())
}

// stop ends the node as a service manager does.
func (m *member) stop() {
	if m.command == nil {
		return
	}
	_ = m.command.Process.Signal(syscall.SIGTERM) // it may have ended already
	_ = m.command.Wait()
	m.command = nil
}

func (m *member) get(path string) int {
	r, err := http.Get("http://" + m.http + path)
	if err != nil {
		return 0
	}
	r.Body.Close()
	return r.StatusCode
}

func (m *member) awaitReady() {
	m.t.Helper()
	eventually(m.t, m.http+" is ready", func() bool { return m.get("/readyz") == http.StatusOK })
}

// rollingCluster has logs so short that a node that was down needs a snapshot.
func rollingCluster(t *testing.T) (members []*member) {
	long(t)
	free, err := testcluster.FreePorts(3)
	require.NoError(t, err)
	var peers string
	for i := range 3 {
		peers += fmt.Sprintf("  - {node: %d, peer: '127.0.0.1:%d', http: '127.0.0.1:%d', grpc: '127.0.0.1:%d'}\n",
			i+1, free.Peer+i, free.HTTP+i, free.GRPC+i)
	}
	dir := t.TempDir()
	for i := range 3 {
		m := &member{t: t, file: filepath.Join(dir, fmt.Sprintf("node%d.yaml", i+1)),
			http: "127.0.0.1:" + strconv.Itoa(free.HTTP+i), grpcs: "127.0.0.1:" + strconv.Itoa(free.GRPC+i)}
		text := fmt.Sprintf("cluster: rolling\nnode: %d\ndata-dir: %s\nhttp-address: %s\ngrpc-address: %s\n"+
			"peer-address: 127.0.0.1:%d\nadmin-address: ''\n"+
			"raft: {snapshot-entries: 20000, tail-entries: 20, tail-bytes: 64KiB}\npeers:\n%s",
			i+1, filepath.Join(dir, fmt.Sprint("data", i+1)), m.http, m.grpcs, free.Peer+i, peers)
		require.NoError(t, os.WriteFile(m.file, []byte(text), 0o600))
		members = append(members, m)
		t.Cleanup(func() {
			m.stop()
			if log, err := os.ReadFile(m.file + ".log"); err == nil && t.Failed() {
				t.Logf("the end of node %d's log:\n%s", i+1, log[max(0, len(log)-8<<10):])
			}
		})
		m.start()
	}
	for _, m := range members {
		m.awaitReady()
	}
	return members
}

// writers write at once and note for how long nothing was done.
type writers struct {
	client *client.Client
	mu     sync.Mutex
	last   time.Time
	gap    time.Duration
	done   int
}

func (w *writers) note() {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := time.Now()
	if !w.last.IsZero() {
		w.gap = max(w.gap, now.Sub(w.last))
	}
	w.last, w.done = now, w.done+1
}

// window is the longest time without a write since the last call.
func (w *writers) window() (gap time.Duration, done int) {
	w.note()
	w.mu.Lock()
	defer w.mu.Unlock()
	gap, done = w.gap, w.done-1
	w.gap, w.done = 0, 0
	return gap, done
}

// run has count goroutines write the keys that next gives until there is none.
func (w *writers) run(ctx context.Context, count int, next func() (key int, ok bool)) *sync.WaitGroup {
	value := []byte(strings.Repeat("v", 800))
	var work sync.WaitGroup
	for range count {
		work.Go(func() {
			for key, ok := next(); ok && ctx.Err() == nil; key, ok = next() {
				if _, err := w.client.Put(ctx, fmt.Appendf(nil, "key-%d", key), value); err == nil {
					w.note()
				}
			}
		})
	}
	return &work
}

// A rolling restart checks only /readyz, and continues as soon as that succeeds. A ready node must
// have everything that was acknowledged before it started. Otherwise stopping the next node would
// lose the quorum until this one has caught up.
func TestRollingRestart(t *testing.T) {
	members := rollingCluster(t)
	c, err := client.New(client.Config{Addresses: []string{members[0].grpcs, members[1].grpcs, members[2].grpcs}})
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	w := &writers{client: c}
	var mu sync.Mutex
	filled := 0
	w.run(within(t), 32, func() (int, bool) {
		mu.Lock()
		defer mu.Unlock()
		filled++
		return filled, filled <= *rollingKeys
	}).Wait()

	ctx, cancel := context.WithCancel(t.Context())
	load := w.run(ctx, 8, func() (int, bool) {
		mu.Lock()
		defer mu.Unlock()
		filled++
		return filled % *rollingKeys, true
	})
	defer load.Wait()
	defer cancel()
	w.window()
	longest := time.Duration(0)
	for i, m := range members {
		m.stop()
		mark := fmt.Sprintf("mark-%d", i)
		_, err := c.Put(within(t), []byte(mark), []byte("x"))
		require.NoError(t, err)
		began := time.Now()
		m.start()
		m.awaitReady()
		require.Equal(t, http.StatusOK, m.get("/v1/"+mark+"?consistency=stale"),
			"node %d is ready without what was acknowledged before its start", i+1)
		gap, done := w.window()
		longest = max(longest, gap)
		t.Logf("node %d was ready after %v; %d writes meanwhile, the longest time without one was %v",
			i+1, time.Since(began).Round(time.Millisecond), done, gap.Round(time.Millisecond))
	}
	_, err = c.Put(within(t), []byte("after"), []byte("x"))
	require.NoError(t, err)
	gap, _ := w.window()
	longest = max(longest, gap)
	t.Logf("longest time without a write: %v", longest.Round(time.Millisecond))
	if *rollingWindow > 0 {
		require.LessOrEqual(t, longest, *rollingWindow)
	}
}
