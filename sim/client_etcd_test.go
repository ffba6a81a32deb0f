package sim

import (
	"bytes"
	"iter"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/internal/model"
)

// Handlers run as coroutines: they must neither change a run nor outlive it.
func TestEtcdClientsAreDeterministic(t *testing.T) {
	before, conflicts := countCoroutines(), 0
	for seed := uint64(1); seed <= 3; seed++ {
		p := draw(t, seed, "etcd")
		p.Clients.Controllers = 8
		a, b := Run(p, Options{Until: 10e9}), Run(p, Options{Until: 10e9})
		require.Nil(t, a.Failure, "seed %d", seed)
		require.Equal(t, a.TraceHash, b.TraceHash, "seed %d", seed)
		conflicts += a.Probes["etcd: conflict"]
	}
	require.Positive(t, conflicts)
	require.Equal(t, before, countCoroutines())

	_, stop := iter.Pull(func(func(int) bool) {})
	defer stop()
	require.Equal(t, before+1, countCoroutines(), "one that is left would be seen")
}

// countCoroutines counts only coroutines, not other goroutines: the linearizability checker's
// workers may still be exiting when a run has returned.
func countCoroutines() int {
	stacks := make([]byte, 4<<20)
	return bytes.Count(stacks[:runtime.Stack(stacks, true)], []byte("created by iter.Pull"))
}

func TestControllersCheckWhatTheyRead(t *testing.T) {
	c := &controller{w: &World{}, known: map[string]int64{}}
	c.w.checks.model.Keys = map[string]*model.KeyHistory{objectKeys[0]: {Versions: []model.KeyVersion{
		{Revision: 1, Exists: true, Item: kv.Item{Value: []byte("v"), CreateRevision: 1, ModRevision: 1, Version: 1}},
		{Revision: 2},
	}}}
	q := &pb.RangeRequest{Key: []byte(objectKeys[0])}
	r := &pb.RangeResponse{
		Count: 1, Kvs: []*mvccpb.KeyValue{
			{Key: q.Key, Value: []byte("v"), CreateRevision: 2, ModRevision: 2, Version: 1},
		},
	}
	require.Empty(t, c.checkRange(q, r, 2))
	require.NotEmpty(t, c.checkRange(q, r, 1), "not written yet")
	require.NotEmpty(t, c.checkRange(q, r, 3), "deleted")
	require.NotEmpty(t, c.checkRange(q, &pb.RangeResponse{}, 2), "missing")
	r.Kvs[0].ModRevision = 1
	require.NotEmpty(t, c.checkRange(q, r, 2), "the store's own number")
}
