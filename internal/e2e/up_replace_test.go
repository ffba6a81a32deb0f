package e2e

import (
	"os"
	"testing"

	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
	"github.com/stretchr/testify/require"
)

// Under `up`, a node whose directory is deleted while it runs gets the data again without a
// command. A majority without data is refused.
func TestUpReplacesADeletedNode(t *testing.T) {
	long(t)
	c := start(t, testcluster.Options{Nodes: 3})
	_, errs, code := lockstep(t, "kv", "put", "kept", "value", "--endpoint", endpoints(c))
	require.Zero(t, code, errs)
	victim, mark := c.Nodes()[2], c.Mark()
	require.NoError(t, os.RemoveAll(victim.Dir))
	for _, kind := range []string{"lost", "replaced"} {
		_, err := c.Await(within(t), mark, func(e testcluster.Event) bool { return e.Event == kind && e.Node == 3 })
		require.NoError(t, err, kind)
	}
	out, errs, code := lockstep(t, "kv", "get", "kept", "--stale", "--endpoint", victim.GRPC)
	require.Zero(t, code, errs)
	require.Equal(t, "value", out)

	_, err := c.Stop(within(t))
	require.NoError(t, err)
	for _, n := range c.Nodes()[:2] {
		require.NoError(t, os.RemoveAll(n.Dir))
	}
	before := tree(t, c.Dir)
	_, errs, code = lockstep(t, "up", "--dir", c.Dir)
	require.Equal(t, 65, code, errs)
	require.Contains(t, errs, "save what node 3 has")
	require.Equal(t, before, tree(t, c.Dir))
}
