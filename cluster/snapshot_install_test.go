package cluster

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// newInstallScenario has node 3 accept a snapshot from node 1, whose machine is not built before
// build is called.
func newInstallScenario(t *testing.T, change func(*Config)) *hangScenario {
	s := newHangScenario(t, 3)
	for _, id := range s.ids() {
		change(&s.nodes[id].config)
	}
	s.later = func() bool { return false } // leaves it to the test when a machine is installed
	s.nodes[3].crashed = true
	for range 100 {
		s.write(1)
		s.step(1, Event{Kind: EventUnreachable, Peer: 3})
		s.advanceTicks(1)
	}
	s.start(3)
	for i := 0; !s.nodes[3].node.isInstalling(); i++ {
		require.Less(t, i, 100, "no snapshot arrives")
		s.advanceTicks(1)
	}
	s.step(1, Event{Kind: EventSnapshotSent, Peer: 3})
	s.advanceTicks(2)
	return s
}

// TestANodeThatInstallsASnapshotDoesNotCampaign: it acknowledges entries, so that it could win; but
// as long as its state was being built, no write would be answered, although another node could
// answer it.
func TestANodeThatInstallsASnapshotDoesNotCampaign(t *testing.T) {
	s := newInstallScenario(t, func(*Config) {})
	require.Equal(t, s.nodes[2].node.log.lastDurable, s.nodes[3].node.log.lastDurable, "it could win")
	s.nodes[1].crashed = true
	for range electionTicks {
		s.tickOnce(2)
	}
	// node 2 knows that the leader is gone, but what it asks is lost: node 3 has the first word
	s.network = nil
	for range 4 * electionTicks {
		s.tickOnce(3)
		s.exchange()
		require.NotEqual(t, Leader, s.state(3))
	}
	s.advanceTicks(4 * electionTicks)
	require.EqualValues(t, 2, s.leader(3))
	require.True(t, s.nodes[3].node.isInstalling())
	require.Equal(t, Done, s.replies[s.write(2)].Outcome)
}

// TestANodeLeadsOnceItsSnapshotIsInstalled: no other node has all entries, so that the others wait
// for it.
func TestANodeLeadsOnceItsSnapshotIsInstalled(t *testing.T) {
	s := newInstallScenario(t, func(*Config) {})
	s.lost = func(m *raftpb.Message) bool { return m.GetTo() == 2 }
	s.write(1)
	s.nodes[1].crashed, s.lost = true, nil
	s.advanceTicks(10 * electionTicks)
	require.Zero(t, s.leader(2))
	s.installSnapshot(3)
	s.advanceTicks(4 * electionTicks)
	require.EqualValues(t, 3, s.leader(2))
	require.Equal(t, Done, s.replies[s.write(3)].Outcome)
}

// TestANodeThatInstallsASnapshotTakesNoLeadership: neither at once nor when its state is built,
// which may be long after the offer. A leader that knows offers none, since it accepts no write
// meanwhile.
func TestANodeThatInstallsASnapshotTakesNoLeadership(t *testing.T) {
	s := newInstallScenario(t, func(*Config) {})
	s.step(1, Event{Kind: EventTransfer, ID: 5000, Peer: 3})
	require.Equal(t, Refused, s.replies[5000].Outcome)
	require.Equal(t, Done, s.replies[s.write(1)].Outcome)
	term := s.nodes[3].node.term
	s.step(3, Event{Kind: EventReceive, Message: &raftpb.Message{
		Type: raftpb.MsgTimeoutNow.Enum(), From: new(uint64(1)), To: new(uint64(3)), Term: &term}})
	s.advanceTicks(3 * electionTicks)
	s.installSnapshot(3)
	s.advanceTicks(3 * electionTicks)
	require.EqualValues(t, 1, s.leader(3))
	s.step(1, Event{Kind: EventTransfer, ID: 5001, Peer: 3})
	s.advanceTicks(2)
	require.Equal(t, Done, s.replies[5001].Outcome, "now it can lead")
	require.EqualValues(t, 3, s.leader(1))
}

// TestLeadershipGoesToANodeWithAState: node 2 installs a snapshot, and comes first otherwise.
func TestLeadershipGoesToANodeWithAState(t *testing.T) {
	for _, hangs := range []bool{false, true} {
		s := newHangScenario(t, 3)
		s.nodes[2].node.snapshots.install = SnapshotMark{Index: 1, Term: 1}
		s.advanceTicks(2)
		if s.hangs[1] = hangs; hangs {
			s.write(1)
			s.advanceTicks(hangTicks + 1)
		} else {
			s.step(1, Event{Kind: EventTransfer, ID: 5000})
			s.advanceTicks(1)
		}
		require.EqualValues(t, 3, s.leader(2), "disk hangs: %v", hangs)
	}
}

// TestEntriesAreKeptForANodeThatInstallsASnapshot: it takes no more of them at some point. If the
// leader dropped them, it would need the next snapshot.
func TestEntriesAreKeptForANodeThatInstallsASnapshot(t *testing.T) {
	s := newInstallScenario(t, func(*Config) {})
	n := s.nodes[3].node
	_, pinned := n.tailBounds()
	for range pinned.entries + 20 {
		s.write(1)
		s.advanceTicks(1)
	}
	require.Less(t, n.log.lastDurable+s.nodes[1].config.TailEntries, s.nodes[1].node.log.lastDurable)
	s.lost = func(m *raftpb.Message) bool {
		require.NotEqual(t, raftpb.MsgSnap, m.GetType())
		return false
	}
	s.installSnapshot(3)
	s.advanceTicks(5)
	require.Equal(t, s.nodes[1].node.Marks().Applied, n.Marks().Applied)
}

// TestTheTailIsBoundedWhileASnapshotIsInstalled: nothing is applied meanwhile, so nothing was
// trimmed, and the entries in memory grew with every write.
func TestTheTailIsBoundedWhileASnapshotIsInstalled(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Config)
		value  int // bytes
	}{
		"by entries": {change: func(c *Config) {}},
		"by bytes":   {change: func(c *Config) { c.TailEntries, c.TailBytes = 50, 1000 }, value: 500},
	} {
		t.Run(name, func(t *testing.T) {
			s := newInstallScenario(t, c.change)
			n := s.nodes[3].node
			_, pinned := n.tailBounds()
			entriesMax, bytesMax := int(pinned.entries), pinned.bytes
			held := 0
			for range 4 * entriesMax {
				s.request++
				s.put(1, s.request, strings.Repeat("v", c.value))
				s.advanceTicks(1)
				require.Equal(t, Done, s.replies[s.request].Outcome)
				require.True(t, s.nodes[3].node.isInstalling())
				held = max(held, len(n.log.entries))
				require.LessOrEqual(t, len(n.log.entries), entriesMax+n.config.InflightMax)
				require.LessOrEqual(t, n.log.bytes, bytesMax+uint64(n.config.InflightMax*(c.value+100)))
			}
			t.Log("entries held", held, "of at most", entriesMax)
			for i := 0; n.Marks().Applied < s.nodes[1].node.Marks().Applied; i++ {
				require.Less(t, i, 100, "it does not catch up")
				s.step(1, Event{Kind: EventSnapshotSent, Peer: 3})
				s.installSnapshot(3)
				s.advanceTicks(1)
			}
		})
	}
}
