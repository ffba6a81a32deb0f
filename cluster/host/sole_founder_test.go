package host

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
)

// A sole founder waits for no peer, so it may start an empty cluster before any member dials it.
func TestTheSoleFounderOfAGrownClusterIsReplaced(t *testing.T) {
	g := replacementGroup(t, 3, 2, nil)
	for _, m := range g.members[1:] {
		g.change(cluster.Promote, cluster.Member{ID: m.id})
	}
	// A node that has not applied the last promotion would still need the founder's vote.
	for _, m := range g.members[1:] {
		eventually(t, "both know that node 3 votes", func() bool {
			status := m.host.Status()
			last, isMember := status.Membership.Find(3)
			return isMember && !last.Learner
		})
	}
	founder := g.members[0]
	g.members[1].kill()
	g.members[2].kill()
	founder.wipe()
	s := founder.serve(false)
	eventually(t, "it serves an empty cluster", func() bool {
		h := s.current.Load()
		return h != nil && h.Status().Ready
	})
	g.members[1].start()
	g.members[2].start()
	require.ErrorContains(t, s.awaitError(), "lockstep member replace 1")

	g.change(cluster.Replace, cluster.Member{ID: founder.id})
	s = founder.serve(false)
	eventually(t, "the cluster agrees", func() bool {
		if isClosed(s.done) { // no member has dialled it in time
			s = founder.serve(false)
		}
		h := s.current.Load()
		return h != nil && cluster.IsSuccessor(h.Identity().Node)
	})
	s.awaitReplaced(founder.id)
	require.DirExists(t, filepath.Join(founder.dir, "replaced"))
}
