package host

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// The limits in the state are those of all nodes, whichever was asked to change them, and outlast a
// restart.
func TestLimitsAreShared(t *testing.T) {
	g := newGroup(t, 3, func(c *Config) { c.KV.RequestKeysMax = 5 }).start()
	g.leader()
	for _, m := range g.members {
		m.awaitReady()
	}
	cl, ctx := g.members[1].nativeClient(), testContext(t)

	l, err := cl.Limits(ctx)
	require.NoError(t, err)
	require.EqualValues(t, 5, l.GetRequestKeys(), "a new cluster has the configured ones")
	l, err = cl.SetLimits(ctx, &kvpb.Limits{HistoryBytes: new(uint64(0))})
	require.NoError(t, err)
	require.EqualValues(t, 5, l.GetRequestKeys(), "what was not named stays")

	ask := func(method, body string) string {
		_, text := g.members[2].request(t, method, "/limits", body)
		return text
	}
	require.Equal(t,
		`{"history_bytes":0,"history_millis":900000,"txn_operations":1024,"request_keys":5,"request_key_millis":120000,"leases":262144,"lease_millis_min":1000,"history_spare_bytes":0}`+
			"\n", ask("GET", ""))
	require.Contains(t, ask("PUT", `{"txn_operations":3}`), `"txn_operations":3`)
	require.Contains(t, ask("PUT", `{"txn_operations":99999}`), "txn_operations: not within 1..4096")
	require.Contains(t, ask("PUT", `{"operations":3}`), "unknown field")

	want := kv.DefaultLimits()
	want.HistoryBytes, want.HistoryMillis, want.TxnOperations, want.RequestKeys = 0, 900_000, 3, 5
	want.MemoryBytes = g.members[0].host.Machine().Limits().MemoryBytes
	g.members[0].kill()
	g.members[0].start()
	for _, m := range g.members {
		eventually(t, "the node has them", func() bool { return m.host.Machine().Limits() == want })
	}
	for _, value := range []string{"1", "2", "3"} {
		_, err = cl.Put(ctx, []byte("k"), []byte(value))
		require.NoError(t, err)
	}
	_, err = cl.Compact(ctx, 1)
	require.ErrorIs(t, err, client.ErrCompacted, "without a history only the newest two revisions are readable")
}

func TestRaisingHistoryBytesKeepsTheSpareBytes(t *testing.T) {
	const miB, spare = 1 << 20, 2 << 30
	m := newGroup(t, 1, func(*Config) {}).start().leader()
	m.awaitReady()
	cl, ctx := m.nativeClient(), testContext(t)
	size := func(miBs uint64) *uint64 { return new(miBs * miB) }
	for name, test := range map[string]struct {
		miBsBefore uint64
		change     *kvpb.Limits
		wantSpare  uint64
	}{
		"raised":                {64, &kvpb.Limits{HistoryBytes: size(65)}, spare},
		"raised above spare":    {64, &kvpb.Limits{HistoryBytes: size(4096)}, spare},
		"raised to the default": {32, &kvpb.Limits{HistoryBytes: size(64)}, spare},
		"raised, shorter time":  {64, &kvpb.Limits{HistoryBytes: size(1024), HistoryMillis: new(uint64(1))}, spare},
		"repeated":              {1024, &kvpb.Limits{HistoryBytes: size(1024)}, spare},
		"another limit":         {64, &kvpb.Limits{Leases: new(uint64(7))}, spare},
		"raised as a cap":       {64, &kvpb.Limits{HistoryBytes: size(1024), HistorySpareBytes: size(0)}, 0},
		"at most the default":   {64, &kvpb.Limits{HistoryBytes: size(64)}, 0},
		"lowered":               {1024, &kvpb.Limits{HistoryBytes: size(512)}, 0},
		"shorter time":          {64, &kvpb.Limits{HistoryMillis: new(uint64(1))}, 0},
	} {
		_, err := cl.SetLimits(ctx, &kvpb.Limits{
			HistoryBytes: size(test.miBsBefore), HistoryMillis: new(uint64(1000)),
			HistorySpareBytes: new(uint64(spare)),
		})
		require.NoError(t, err, name)
		l, err := cl.SetLimits(ctx, test.change)
		require.NoError(t, err, name)
		require.Equal(t, test.wantSpare, l.GetHistorySpareBytes(), name)
	}
}
