package e2e

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/stretchr/testify/require"
)

// load is a set of clients that write and read a few keys until they are stopped, and their
// history.
type load struct {
	recorder *linearizability.Recorder
	client   *client.Client
	ctx      context.Context // ends with the load
	stop     context.CancelFunc
	work     sync.WaitGroup
	mu       sync.Mutex
	done     int
}

func startLoad(t *testing.T, addresses ...string) *load {
	r, err := linearizability.NewRecorder(nil,
		linearizability.RecorderOptions{Origin: history.Origin{Revisions: history.Contract, Transactions: true}})
	require.NoError(t, err)
	c, err := client.New(client.Config{Addresses: addresses})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	l := &load{recorder: r, client: c, ctx: ctx, stop: stop}
	t.Cleanup(l.end)
	for i := range 6 {
		l.work.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				o := history.Operation{
					Client: int32(i + 1), Kind: history.Put, Key: fmt.Sprintf("key-%d", (i+n)%4),
					Value: history.Of(fmt.Sprintf("%d-%d", i, n)),
				}
				if n%3 == 0 {
					o.Kind, o.Value = history.Get, history.Value{}
				}
				l.do(&o)
				// a light load: its history is checked on the same machine
				time.Sleep(5 * time.Millisecond)
			}
		})
	}
	return l
}

// do runs an operation and records its result.
func (l *load) do(o *history.Operation) {
	ctx, cancel := context.WithTimeout(context.Background(), waitTimeout)
	defer cancel()
	call := l.recorder.Invoke(*o)
	result := history.Operation{Outcome: history.Done}
	var err error
	if o.Kind == history.Get {
		var item client.Item
		item, err = l.client.Get(ctx, []byte(o.Key))
		result.Revision, result.KeyRevision, result.HasObserved = item.Revision, item.ModRevision, true
		if item.Found {
			result.Observed = history.Of(string(item.Value))
		}
	} else {
		var put client.PutResult
		put, err = l.client.Put(ctx, []byte(o.Key), []byte(o.Value.Data))
		result.Revision = put.Revision
	}
	switch {
	case errors.Is(err, client.ErrRefused):
		result = history.Operation{Outcome: history.Refused}
	case err != nil:
		result = history.Operation{Outcome: history.Unknown}
	}
	_ = l.recorder.Return(call, result) // History returns its errors
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil {
		l.done++
	}
}

// goesOn waits until the clients have done some more.
func (l *load) goesOn(t *testing.T) {
	t.Helper()
	count := func() int {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.done
	}
	before := count()
	eventually(t, "clients are served", func() bool { return count() >= before+50 })
}

func (l *load) end() {
	l.stop()
	l.work.Wait()
	_ = l.client.Close()
}

// A cluster of the first release is upgraded node by node while clients write and read. Until the
// first transaction each node can go back.
func TestUpgradeFromTheFirstReleaseUnderLoad(t *testing.T) {
	t.Parallel()
	leaveToNightly(t)
	old := buildRelease(t, firstRelease)
	m := newMixed(t)
	m.runAll(old)
	m.put(1, "before", "1")
	l := startLoad(t, m.grpc(1), m.grpc(2), m.grpc(3))
	transact := func() (errs string, code int) {
		_, errs, code = lockstep(t, "kv", "txn", "then put one 1; put two 2", "--endpoint", m.grpc(1),
			"--timeout", "30s")
		return errs, code
	}
	l.goesOn(t)
	m.replace(1, binary)
	l.goesOn(t)
	errs, code := transact()
	require.NotZero(t, code, "the other nodes don't know transactions")
	t.Logf("with old nodes: %s", strings.TrimSpace(errs))
	m.replace(2, binary)
	m.replace(3, binary)
	l.goesOn(t)
	for id := 1; id <= 3; id++ { // nothing new was written yet
		m.replace(id, old)
		l.goesOn(t)
		m.has("before", "1", id)
		m.replace(id, binary)
	}
	eventually(t, "all nodes have said that they know transactions", func() bool {
		errs, code = transact()
		return code == 0
	})
	l.goesOn(t)
	m.has("two", "2", 1, 2, 3)

	m.stop(2)
	m.run(2, old)
	require.Error(t, m.nodes[1].Wait(), "the first release can't read what transactions have written, and says so")
	require.Equal(t, 65, m.nodes[1].ProcessState.ExitCode(), m.log(2))
	m.replace(2, binary)
	l.goesOn(t)

	l.check(t)
}

// check ends the load and requires that its history is linearizable.
func (l *load) check(t *testing.T) *history.History {
	l.end()
	h, err := l.recorder.History()
	require.NoError(t, err)
	v := linearizability.Check(within(t), h, linearizability.Options{})
	require.Equal(t, verdict.Linearizable, v.Verdict, "%+v", v.Contradictions)
	t.Logf("%d operations are linearizable", len(h.Operations))
	return h
}
