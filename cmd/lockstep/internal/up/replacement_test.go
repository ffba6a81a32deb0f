package up

import (
	"bytes"
	"os"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/stretchr/testify/require"
)

// createData gives a node a data directory with the given Raft id.
func createData(t *testing.T, p clusterPlan, id uint64) {
	t.Helper()
	require.NoError(t, storage.Create(vfs.OS(), p.Nodes[cluster.NodeNumber(id)-1].Dir,
		storage.Identity{Cluster: p.Cluster, Node: id}))
}

func TestAClusterThatHasServedNeedsAMajorityWithData(t *testing.T) {
	for _, c := range []struct {
		nodes, intact int
		want          string
	}{
		{1, 0, "no node of cluster"}, {3, 0, "no node of cluster"},
		{2, 1, "left on 1 of 2 nodes, and a replacement needs 2"}, {3, 1, "backup rescue.lockstep --data-dir"},
		{5, 2, "left on 2 of 5 nodes"},
	} {
		d := claimDirectory(t, t.TempDir(), overrides{Nodes: c.nodes})
		p, err := newPlan(d.manifest, d.dir)
		require.NoError(t, err)
		for _, n := range p.Nodes[:c.intact] {
			createData(t, p, n.ID)
		}
		require.NoError(t, d.markFormed())
		_, _, err = prepare(options{Dir: d.dir})
		require.Equal(t, exit.BadData, exit.CodeOf(err))
		require.ErrorContains(t, err, c.want)
		require.ErrorContains(t, err, "rm -r "+d.dir)
	}
}

func TestALossAndItsReplacementAreReported(t *testing.T) {
	s := newTestSupervisor(t, true)
	var out bytes.Buffer
	s.reporter = &textReporter{out: &out}
	createData(t, s.plan, 1)
	createData(t, s.plan, 2)
	n := s.node(3)
	s.options.NoRestart = false
	log, err := openLog(n.Dir)
	require.NoError(t, err)
	defer log.Close()
	require.NoError(t, os.RemoveAll(n.Dir))
	for range 3 {
		require.NoError(t, s.watchData(*n, false))
	}
	require.Regexp(t, `^\S+  node 3 has lost its data: the other nodes replace it\n$`, out.String())
	require.FileExists(t, logName(n.Dir))
	require.DirExists(t, n.Dir+"/replaced", "it must never found a cluster")

	createData(t, s.plan, cluster.SuccessorID(3, cluster.Instance{1, 2, 3}))
	require.NoError(t, checkIdentities(s.plan, true))
	require.NoError(t, s.watchData(*n, true))
	require.Contains(t, out.String(), "node 3 replaced")
	out.Reset()
	require.NoError(t, s.noteLostData(*n))
	require.NoError(t, s.watchData(*n, true))
	require.Empty(t, out.String(), "a restart is no replacement")

	require.NoError(t, os.RemoveAll(s.node(1).Dir))
	require.NoError(t, os.RemoveAll(s.node(2).Dir))
	require.NoError(t, s.noteLostData(*s.node(1)))
	require.Contains(t, out.String(), "save what node 3 has")
	require.NoError(t, os.RemoveAll(n.Dir))
	require.Equal(t, exit.BadData, exit.CodeOf(s.noteLostData(*n)))
}
