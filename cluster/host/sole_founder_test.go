package host

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
)

// grownGroup returns three voters, of which node 1 has founded the cluster alone. complete changes
// the settings of that node after the promotion was refused.
func grownGroup(t *testing.T, complete func(*group)) *group {
	g := replacementGroup(t, 3, 2, nil)
	founder := g.members[0]
	promote := cluster.MemberChange{Kind: cluster.Promote, Member: cluster.Member{ID: 2}}
	for _, m := range g.members {
		m.awaitReady()
		var refusal *cluster.Rejection
		require.ErrorAs(t, m.host.ChangeMember(testContext(t), promote), &refusal)
		require.Equal(t, cluster.ReasonFoundsAlone, refusal.Reason)
		require.EqualValues(t, 1, refusal.Leader)
	}
	founder.stop()
	founder.start() // learners are no obstacle
	founder.awaitReady()
	founder.stop()
	complete(g)
	founder.start()
	for _, m := range g.members[1:] {
		promote.Member.ID = m.id
		eventually(t, "it is promoted", func() bool { return m.host.ChangeMember(testContext(t), promote) == nil })
		status := m.host.Status()
		self, _ := status.Membership.Find(m.id)
		require.False(t, self.Learner, "the node that was asked shows the change")
	}
	// A node that has not applied the last promotion would still need the founder's vote.
	for _, m := range g.members {
		eventually(t, "all know that node 3 votes", func() bool {
			status := m.host.Status()
			last, isMember := status.Membership.Find(3)
			return isMember && !last.Learner
		})
	}
	return g
}

func listAllPeers(g *group) { g.members[0].config.Peers = g.members[1].config.Peers }

func TestTheFirstNodeOfAGrownClusterFoundsNoSecondOne(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		complete func(*group)
		waits    string
	}{
		"peers": {listAllPeers, "waiting for founding nodes"},
		"chart": {func(g *group) { g.members[0].config.OthersJoined = true }, "unset LOCKSTEP_JOINED"},
	} {
		t.Run(name, func(t *testing.T) {
			g := grownGroup(t, c.complete)
			founder := g.members[0]
			g.members[1].kill()
			g.members[2].kill()
			founder.wipe()
			s := founder.serve(true)
			eventually(t, "it waits for the others", func() bool { return logContains(founder, c.waits) })
			require.False(t, s.current.Load().Identity().Formed)
			g.members[1].start()
			g.members[2].start()
			s.awaitReplaced(founder.id)
		})
	}
}

func TestANodeThatWouldFoundAloneRunsOnlyWithoutOtherVoters(t *testing.T) {
	g := grownGroup(t, listAllPeers)
	founder, all := g.members[0], g.members[0].config.Peers
	founder.stop()
	for _, peers := range [][]Peer{nil, all[:1]} {
		founder.config.Peers = peers
		var refusal *ConfigError
		require.ErrorAs(t, founder.serve(true).awaitError(), &refusal)
		require.ErrorContains(t, refusal, "list all nodes in peers")
	}

	// A node that has joined founds nothing, even if it lists only one node.
	joined := g.members[1]
	joined.stop()
	joined.config.Peers = all[1:2]
	joined.start()
	joined.awaitReady()

	founder.config.Peers = all
	founder.start()
	founder.awaitReady()
	g.change(cluster.Remove, cluster.Member{ID: 3})
	g.change(cluster.Remove, cluster.Member{ID: 2})
	eventually(t, "it is alone", func() bool { return len(founder.host.Status().Membership.Members) == 1 })
	founder.stop()
	founder.config.Peers = nil
	founder.start()
	founder.awaitReady()
	founder.mustPut("alone", "again")
}

// If the first node loses its settings with its disk, it may serve before any member dials it.
func TestTheSoleFounderOfAGrownClusterIsReplaced(t *testing.T) {
	g := grownGroup(t, listAllPeers)
	founder, all := g.members[0], g.members[0].config.Peers
	g.members[1].kill()
	g.members[2].kill()
	founder.wipe()
	founder.config.Peers = all[:1]
	s := founder.serve(false)
	eventually(t, "it serves an empty cluster", func() bool {
		h := s.current.Load()
		return h != nil && h.Status().Ready
	})
	g.members[1].start()
	g.members[2].start()
	require.ErrorContains(t, s.awaitError(), "lockstep member replace 1")

	g.change(cluster.Replace, cluster.Member{ID: founder.id})
	eventually(t, "the cluster agrees, and the successor refuses these settings", func() bool {
		return errors.As(founder.serve(false).awaitError(), new(*ConfigError))
	})
	founder.config.Peers = all
	founder.serve(false).awaitReplaced(founder.id)
	require.DirExists(t, filepath.Join(founder.dir, "replaced"))
}

// No snapshot lists a learner that has never connected, so the node must check its log.
func TestTheFirstNodeTakesAllPeersAsSoonAsItHasALearner(t *testing.T) {
	g := newGroup(t, 2, nil).withJoiners(1).start()
	founder, learner := g.members[0], g.members[1].asMember()
	founder.awaitReady()
	g.members[1].kill()
	g.change(cluster.AddLearner, learner)
	founder.stop()
	listAllPeers(g)
	founder.start()
	founder.awaitReady()
}
