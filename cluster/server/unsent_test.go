package server

import (
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
)

func TestAClosedConnectionHoldsNoBatches(t *testing.T) {
	g := start(t, nil)
	conn := g.dial(grpc.WithStaticStreamWindowSize(64 << 10))
	w, err := kvpb.NewKVClient(conn).Watch(background(t), &kvpb.WatchRequest{Key: []byte("a")})
	require.NoError(t, err)
	next(t, w)
	g.node.write("a", strings.Repeat("v", 1<<20))
	eventually(t, "the batch waits for its client", func() bool { return g.Watches.Unread.Load() > 0 })
	require.NoError(t, conn.Close())
	eventually(t, "nothing is held", func() bool { return g.Watches.Unread.Load() == 0 })
}
