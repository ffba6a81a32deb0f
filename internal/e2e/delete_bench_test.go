package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// BenchmarkLargeDelete deletes a million keys by one command on three nodes, and reports the
// slowest put and linearizable gets of that time.
func BenchmarkLargeDelete(b *testing.B) {
	ctx, other := b.Context(), []byte("other")
	cluster, err := testcluster.Start(ctx,
		testcluster.Options{Binary: binary, Dir: filepath.Join(b.TempDir(), "data"), Nodes: 3, Env: steady})
	require.NoError(b, err)
	defer cluster.Close()
	c, err := client.New(client.Config{Addresses: strings.Split(endpoints(cluster), ",")})
	require.NoError(b, err)
	defer c.Close()

	get := func(node uint64) func() error {
		at := client.Node(cluster.Nodes()[node-1].GRPC)
		return func() error { _, err := c.Get(ctx, other, at); return err }
	}
	for b.Loop() {
		b.StopTimer()
		fillMillion(b, c)
		operations := map[string]func() error{
			"put-ms":          func() error { _, err := c.Put(ctx, other, nil); return err },
			"leader-get-ms":   get(cluster.Leader()),
			"follower-get-ms": get(cluster.Leader()%3 + 1),
		}
		_, err = c.Put(ctx, other, nil)
		require.NoError(b, err)
		meanwhile, stop := context.WithCancel(ctx)
		var others sync.WaitGroup
		var reporting sync.Mutex
		for unit, do := range operations {
			require.NoError(b, do()) // connects
			others.Go(func() {
				took := slowest(meanwhile, b, do)
				reporting.Lock()
				defer reporting.Unlock()
				b.ReportMetric(float64(took.Milliseconds()), unit)
			})
		}
		b.StartTimer()
		_, err = c.Txn().Then(client.OpDeletePrefix([]byte("many/"))).Commit(ctx)
		b.StopTimer()
		time.AfterFunc(time.Second, stop) // followers may take longer
		others.Wait()
		require.NoError(b, err)
		b.StartTimer()
	}
}

func fillMillion(b *testing.B, c *client.Client) {
	puts := make([]client.Op, 1000)
	for i := range 1000 {
		for j := range puts {
			puts[j] = client.OpPut(fmt.Appendf(nil, "many/%03d%03d", i, j), make([]byte, 16))
		}
		_, err := c.Txn().Then(puts...).Commit(b.Context())
		require.NoError(b, err)
	}
}

// slowest does an operation every 5 ms until ctx ends.
func slowest(ctx context.Context, b *testing.B, do func() error) (took time.Duration) {
	for pace := time.Tick(5 * time.Millisecond); ctx.Err() == nil; <-pace {
		began := time.Now()
		assert.NoError(b, do())
		took = max(took, time.Since(began))
	}
	return took
}
