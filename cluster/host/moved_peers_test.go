package host

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

// The other nodes' settings and the membership have only the node's first address.
func TestAMovedNodeIsReplacedAtItsNewAddress(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		joiners int
		auto    bool
	}{{0, true}, {0, false}, {1, true}, {1, false}} {
		t.Run(fmt.Sprintf("joined=%v,auto-replace=%v", c.joiners > 0, c.auto), func(t *testing.T) {
			g := replacementGroup(t, 3, c.joiners, nil)
			others, m := g.members[:2], g.members[2]
			if c.joiners > 0 {
				g.change(cluster.Promote, cluster.Member{ID: m.id})
			}
			awaitNewAddresses := func() {
				t.Helper()
				for _, other := range others {
					eventually(t, "clients get the new addresses", func() bool {
						members := other.host.Status().Membership
						at, _ := members.Find(m.id)
						return at.Peer == m.config.PeerAddress && at.HTTP == m.config.HTTPAddress &&
							at.GRPC == m.config.GRPCAddress
					})
				}
			}
			m.move()
			m.start()
			awaitNewAddresses()
			for _, other := range others {
				eventually(t, "the move is saved", func() bool {
					text, _ := os.ReadFile(filepath.Join(other.dir, "MOVED-PEERS"))
					return strings.Contains(string(text), m.config.PeerAddress)
				})
			}

			id := m.id
			for range 2 {
				m.wipe()
				for _, other := range others {
					other.kill()
					other.start()
				}
				g.leader()
				awaitNewAddresses() // `member replace` prints where the leader expects the node
				if !c.auto {
					g.change(cluster.Replace, cluster.Member{ID: m.id})
				}
				s := m.serve(c.auto)
				id = s.awaitReplaced(id)
				eventually(t, "the successor votes", func() bool {
					members := others[0].host.Status().Membership
					at, _ := members.Find(m.id)
					return !at.Learner && at.Instance == s.current.Load().Identity().Instance
				})
				awaitNewAddresses()
				require.NoError(t, s.end())
			}
		})
	}
}

func TestAMoveIsValidForOneDirectoryAndOneConfiguredAddress(t *testing.T) {
	open := func(instance byte, saved map[uint64]string) *movedPeers {
		p := newMovedPeers(cluster.Instance{instance})
		p.restore(saved)
		return p
	}
	p, place := open(1, nil), transport.Place{Peer: "new:1", GRPC: "new:3"}
	p.Record(2, "old:1", place)
	p.Record(3, "old:1", place)
	p.Record(4, "old:1", place)
	p.Record(3, "old:1", transport.Place{}) // it has moved back
	p.forget([]uint64{4})
	saved := p.entries()
	require.Len(t, saved, 1)
	require.Equal(t, place, open(1, saved).Find(2, "old:1"))
	require.Zero(t, open(1, saved).Find(2, "other:1"), "an operator has changed the setting peers")
	require.Zero(t, open(2, saved).Find(2, "old:1"), "an earlier release has left the file behind")
}
