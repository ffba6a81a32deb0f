package host

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/closed"

	"github.com/lockstepdb/lockstep/cluster"
)

// move gives a member other ports, and changes only its own configuration.
func (m *member) move() {
	m.kill()
	m.sockets = bindAll(m.t)
	m.config.HTTPAddress, m.config.GRPCAddress = m.sockets.HTTP.Addr().String(), m.sockets.GRPC.Addr().String()
	m.config.PeerAddress, m.config.AdminAddress = m.sockets.Peer.Addr().String(), m.sockets.Admin.Addr().String()
	m.config.Peers = slices.Clone(m.config.Peers)
	at := slices.IndexFunc(m.config.Peers, func(p Peer) bool { return p.Node == m.id })
	m.config.Peers[at] = Peer{
		Node: m.id, Peer: m.config.PeerAddress, HTTP: m.config.HTTPAddress, GRPC: m.config.GRPCAddress,
	}
}

func TestANodeThatMovedIsFound(t *testing.T) {
	g := newGroup(t, 3, nil).start()
	g.leader().mustPut("before", "it")
	// one after the other: the second one finds the first where it is now
	for _, m := range g.members[1:] {
		m.move()
		// as in a file that is written for all: those that start later know of it
		for _, other := range g.members {
			other.config.Peers = m.config.Peers
		}
		m.start()
		m.awaitReady()
		value, _ := m.get("before")
		require.Equal(t, "it", value)
	}
	moved := g.members[2]
	eventually(t, "clients are told its new addresses", func() bool {
		known := g.members[0].host.Status().Membership
		at, _ := known.Find(3)
		return at.GRPC == moved.config.GRPCAddress && at.HTTP == moved.config.HTTPAddress &&
			at.Peer == moved.config.PeerAddress
	})
	moved.mustPut("after", "it")
}

// A new member whose address was mistyped when it was added is found if its own settings have the
// right one.
func TestAMistypedMemberIsFound(t *testing.T) {
	g := newGroup(t, 4, nil).withJoiners(1).startStable()
	joiner, lead := g.members[3], g.leader()
	lead.mustPut("a", "b")
	ctx := testContext(t)
	nowhere := closed.Address(t)
	wrong := cluster.Member{
		ID: 4, Instance: joiner.host.Identity().Instance, Peer: nowhere, HTTP: nowhere, GRPC: nowhere,
	}
	require.NoError(t, lead.host.ChangeMember(ctx, cluster.MemberChange{Kind: cluster.AddLearner, Member: wrong}))
	eventually(t, "it has everything", func() bool { return joiner.host.Machine().Stats().Keys == 1 })
	eventually(t, "its right address is told", func() bool {
		known := lead.host.Status().Membership
		at, _ := known.Find(4)
		return at.GRPC == joiner.config.GRPCAddress
	})
}
