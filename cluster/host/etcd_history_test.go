package host

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// put returns the revision of the write.
func (c etcdClient) put(t *testing.T, key string, valueBytes int) int64 {
	r, err := c.Put(t.Context(), &pb.PutRequest{Key: []byte(key), Value: make([]byte, valueBytes)})
	require.NoError(t, err)
	return r.Header.Revision
}

func TestEtcdClientsAfterTheHistoryHasTurnedOver(t *testing.T) {
	g := newGroup(t, 1, func(c *Config) { c.KV.HistoryBytes, c.Raft.SnapshotEntries = 4096, 5 })
	m := g.withEtcd().start().leader()
	c, ctx, key := m.etcd(), t.Context(), []byte("lock/holder")
	held, waited := c.put(t, string(key), 1), c.put(t, "lock/waiter", 1)
	for range 20 {
		c.put(t, "other", 1000)
	}
	m.kill()
	m = g.withEtcd().start().leader()
	c = m.etcd()
	require.Greater(t, int64(m.host.Machine().Compacted()), waited)

	// clientv3's mutex and election watch the key before their own, from the revision of a read.
	events := c.watchFrom(t, &pb.WatchCreateRequest{Key: key, StartRevision: held}).Events
	require.Len(t, events, 1)
	require.Equal(t, held, events[0].Kv.ModRevision)
	released, err := c.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: key})
	require.NoError(t, err)
	waiter := &pb.WatchCreateRequest{Key: key, StartRevision: waited}
	events = c.watchFrom(t, waiter).Events
	require.Len(t, events, 1)
	require.Equal(t, mvccpb.Event_DELETE, events[0].Type)

	compact := func(revision int64) error {
		_, err := c.Compact(ctx, &pb.CompactionRequest{Revision: revision})
		return err
	}
	require.NoError(t, compact(waited), "only the limits have removed it")
	require.NoError(t, compact(released.Header.Revision-1))
	require.ErrorIs(t, compact(released.Header.Revision-1), rpctypes.ErrGRPCCompacted)
	require.ErrorIs(t, compact(waited), rpctypes.ErrGRPCCompacted)
	require.Equal(t, released.Header.Revision-1, c.watchFrom(t, waiter).CompactRevision)
}

func TestABackupOmitsTheHistoryAndTheNodeKeepsIt(t *testing.T) {
	g := newGroup(t, 1, nil)
	m := g.withEtcd().start().leader()
	c := m.etcd()
	first := c.put(t, "k", 10_000)
	for range 20 {
		c.put(t, "k", 10_000)
	}
	file := m.save()
	saved, err := os.Stat(file)
	require.NoError(t, err)
	require.Less(t, saved.Size(), int64(11_000))
	content, err := newGroup(t, 1, nil).members[0].restore(file)
	require.NoError(t, err)
	require.Equal(t, m.host.Machine().DataBytes(), content.DataBytes)
	left, err := os.ReadDir(filepath.Join(m.dir, "snapshots"))
	require.NoError(t, err)
	require.Empty(t, left)

	m.snapshot() // the machine is no longer frozen
	m.kill()
	c = g.withEtcd().start().leader().etcd()
	old, err := c.Range(t.Context(), &pb.RangeRequest{Key: []byte("k"), Revision: first})
	require.NoError(t, err)
	require.EqualValues(t, 1, old.Kvs[0].Version)
}
