package client

import (
	"context"
	"io"
	"net"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// Only one lookup is ever answered. The client is closed during another.
func TestASlowLookupOnlyDelaysAConnection(t *testing.T) {
	t.Parallel()
	f := newFakeCluster(t, 1)
	ip, port, err := net.SplitHostPort(f.nodes[0].address)
	require.NoError(t, err)
	answer := make(chan struct{}, 1)
	c := connect(t, f, func(c *Config) {
		c.Addresses = []string{"node.example:" + port}
		c.lookup = func(ctx context.Context, host string) ([]string, error) {
			select {
			case <-answer:
				return []string{ip}, nil
			case <-ctx.Done():
				return nil, &net.DNSError{Name: host, Err: "i/o timeout", IsTimeout: true}
			}
		}
	})
	for _, call := range []func(context.Context) error{
		func(ctx context.Context) error { _, err := c.Get(ctx, []byte("k")); return err },
		func(ctx context.Context) error { return c.Backup(ctx, io.Discard, nil) },
	} {
		e := refusal(t, func(limit time.Duration) error { return call(within(t, limit)) },
			func(e *RefusedError) bool { return e.Message == "lookup node.example: "+lookup.Unanswered })
		require.ErrorContains(t, e, lookup.SlowAdvice)
	}
	answer <- struct{}{}
	mustPut(t, c, "k")

	trial, err := c.nodeByNumber(0).newChannel()
	require.NoError(t, err)
	defer trial.Close()
	_, err = kvpb.NewClusterClient(trial).Members(t.Context(), &kvpb.MembersRequest{})
	require.NoError(t, err, "a new channel uses the last address")
}

func TestOnlyATimeoutBlamesTheNameServersAlone(t *testing.T) {
	t.Parallel()
	for advice, failure := range map[string]*net.DNSError{
		lookup.SlowAdvice:          {Name: "node.example", Err: "i/o timeout", IsTimeout: true},
		lookup.FailureAdvice:       {Name: "node.example", Err: "server misbehaving", IsTemporary: true},
		"check that the nodes run": {Name: "node.example", Err: "no such host", IsNotFound: true},
	} {
		c := connect(t, newFakeCluster(t, 1), func(c *Config) {
			c.Addresses = []string{"node.example"}
			c.lookup = func(context.Context, string) ([]string, error) { return nil, failure }
		})
		get := func(limit time.Duration) error {
			_, err := c.Get(within(t, limit), []byte("k"))
			return err
		}
		e := refusal(t, get, func(e *RefusedError) bool { return e.Message == failure.Error() })
		require.ErrorContains(t, e, advice)
	}
}
