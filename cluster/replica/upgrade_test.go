package replica_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"pgregory.net/rapid"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// hasCommands reports whether a message carries more than a leader's empty entry.
func hasCommands(m *raftpb.Message) bool {
	return m.GetType() == raftpb.MsgApp &&
		slices.ContainsFunc(m.GetEntries(), func(e *raftpb.Entry) bool { return len(e.GetData()) > 0 })
}

// waitForUpgrade advances time without the leader's switch reaching a follower, and calls each
// after every round.
func (g *group) waitForUpgrade(nanos int64, each func()) { g.run(nanos, hasCommands, each) }

// takeForwards removes all forwarded requests from the network, and returns those of m.
func (g *group) takeForwards(m *member) []*forwardedRequest {
	own := slices.DeleteFunc(g.forwards, func(f *forwardedRequest) bool { return f.from != m })
	g.forwards = nil
	return own
}

// firstUpgradeRequest returns a group whose leader does not switch, and a follower's request.
func firstUpgradeRequest(t *rapid.T) (*group, *forwardedRequest) {
	g := newGroup(t)
	for i := 0; len(g.forwards) == 0; i++ {
		require.Less(t, i, 2000, "a follower asks for the switch")
		g.waitForUpgrade(tick/4, func() {})
	}
	f := g.forwards[0]
	g.forwards = nil
	return g, f
}

func TestAFollowerAsksForTheSwitchAgainAfterARefusal(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g, f := firstUpgradeRequest(t)
		m, c := f.from, f.Request.Command
		require.Equal(t, m.replica.Role().Leader, f.To)
		require.EqualValues(t, kv.BatchVersion, c.BatchVersion())
		require.Zero(t, c.Cost().Puts, "a full store admits it")
		s := m.replica.Node().Status()
		require.True(t, s.AwaitsUpgrade)
		require.False(t, s.Ready)

		m.inbox.Answer(cluster.Reply{
			ID: f.ID, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded,
		})
		m.turn()
		g.waitForUpgrade(election/2-tick/4, func() { require.Empty(t, g.takeForwards(m), "not at once") })
		g.waitForUpgrade(tick, func() {})
		require.Len(t, g.takeForwards(m), 1)

		g.settle()
		g.run(2*election, func(*raftpb.Message) bool { return false }, func() {})
		s = m.replica.Node().Status()
		require.True(t, s.Ready)
		require.Empty(t, g.forwards)
		require.Zero(t, m.inbox.Unanswered(), "the driver got no response")
	})
}

func TestOneRequestForTheSwitchIsOpenUntilItsDeadline(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g, f := firstUpgradeRequest(t)
		g.forwards = append(g.forwards, f)
		isOwn := func(other *forwardedRequest) bool { return other.from == f.from }
		g.waitForUpgrade(f.Timeout-tick/4, func() {
			require.Equal(t, []*forwardedRequest{f}, g.takeForwards(f.from))
			g.forwards = append(g.forwards, f)
		})
		g.waitForUpgrade(tick/4, func() {})
		require.False(t, slices.ContainsFunc(g.forwards, isOwn), "it is withdrawn")
	})
}

func TestALeaderThatSwitchesUnaskedGetsNoRequest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := newGroup(t)
		for i := 0; slices.ContainsFunc(g.members, func(m *member) bool { return !m.replica.Node().Status().Ready }); i++ {
			require.Less(t, i, 2000, "all become ready")
			for _, m := range g.members {
				m.now += tick / 20
				m.persist()
				m.inbox.Tick()
				m.turn()
			}
			g.deliver(false)
			require.Empty(t, g.forwards)
		}
	})
}
