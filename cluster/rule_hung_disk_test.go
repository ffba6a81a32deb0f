package cluster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// hangScenario is a scenario in which time passes equally on all nodes, while some disks hang and
// some messages are lost.
type hangScenario struct {
	*scenario
	hangs   map[uint64]bool // nodes whose disks hang
	lost    func(*raftpb.Message) bool
	request uint64
}

// newHangScenario returns a scenario in which node 1 is the leader and has committed one write.
func newHangScenario(t *testing.T, nodes int) *hangScenario {
	s := &hangScenario{
		scenario: newScenario(t, nodes, func(c *Config) { c.RequestTicks, c.TailEntries = 100, 5 }),
		hangs:    map[uint64]bool{}, request: 1,
	}
	s.campaign(1)
	s.put(1, 1, "before")
	s.settleAll()
	require.Equal(t, Done, s.replies[1].Outcome)
	return s
}

// advanceTicks ticks the nodes one after the other, so that no two campaign at once. Messages
// arrive without delay.
func (s *hangScenario) advanceTicks(ticks int) {
	for range ticks {
		for _, id := range s.ids() {
			s.tickOnce(id)
			s.exchange()
		}
	}
}

// exchange delivers messages and persists appends until there are none left.
func (s *hangScenario) exchange() {
	for moved := true; moved; {
		moved = false
		for _, id := range s.ids() {
			a := s.nodes[id]
			if s.hangs[id] || a.crashed {
				continue
			}
			if len(a.appends) > 0 {
				moved = true
				s.persistFirst(id, len(a.appends))
			}
			if a.snapshot != nil {
				moved = true
				s.saveSnapshot(id)
			}
		}
		now := s.network
		s.network = nil
		for _, m := range now {
			if s.lost == nil || !s.lost(m) {
				moved = true
				s.deliverOne(m)
			}
		}
	}
}

// reportHealth turns on the health reports of all nodes.
func (s *hangScenario) reportHealth() {
	for _, id := range s.ids() {
		s.nodes[id].node.config.IgnoreSlowNodes = false
	}
}

// write proposes a put at a node, and returns the request's id.
func (s *hangScenario) write(node uint64) uint64 {
	s.request++
	s.put(node, s.request, fmt.Sprint(s.request))
	s.exchange()
	return s.request
}

func (s *hangScenario) state(node uint64) State { return s.nodes[node].node.role.State }

// leader returns the leader that a node knows.
func (s *hangScenario) leader(node uint64) uint64 { return s.nodes[node].node.role.Leader }

// hangTicks is when a disk of testConfig counts as one that hangs. A tick later its node acts at
// the latest: raft forgets now and then who answered.
const hangTicks = hangElections * electionTicks

const electionTicks = 5 // of testConfig

func TestALeaderWhoseDiskHangsIsReplaced(t *testing.T) {
	for name, c := range map[string]struct {
		nodes int
		hangs []uint64 // after node 1
		lost  func(*raftpb.Message) bool
		ticks int // until another one leads
	}{
		"three nodes":                   {nodes: 3, ticks: hangTicks + 1},
		"five, the next disk hangs too": {nodes: 5, hangs: []uint64{2}, ticks: hangTicks + 1 + electionTicks + 1},
		"what asks node 2 is lost": {nodes: 3, ticks: hangTicks + 1 + electionTicks + 1,
			lost: func(m *raftpb.Message) bool {
				return m.GetType() == raftpb.MsgTimeoutNow && m.GetTo() == 2
			}},
		"nobody can be asked": {nodes: 3, ticks: hangTicks + 1 + 2*(electionTicks+1) + electionTicks,
			lost: func(m *raftpb.Message) bool {
				return m.GetType() == raftpb.MsgTimeoutNow
			}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHangScenario(t, c.nodes)
			s.lost = c.lost
			s.hangs[1] = true
			for _, id := range c.hangs {
				s.hangs[id] = true
			}
			written := []uint64{s.write(1), s.write(1)}
			queued := s.write(1)
			s.advanceTicks(hangTicks - 1)
			require.Equal(t, Leader, s.state(1), "a slow disk changes nothing")
			s.advanceTicks(c.ticks - hangTicks + 1)
			last := uint64(c.nodes)
			lead := s.leader(last)
			require.NotContains(t, []uint64{0, 1}, lead)
			require.False(t, s.hangs[lead])
			require.Equal(t, Done, s.replies[s.write(lead)].Outcome)
			require.Equal(t, Refused, s.replies[queued].Outcome, "it had not left the node")
			s.advanceTicks(1)
			for _, id := range written {
				require.Equal(t, Done, s.replies[id].Outcome, "the other voters have it")
			}
			s.advanceTicks(100)
			require.Equal(t, lead, s.leader(1), "it follows, and disturbs nobody")
			clear(s.hangs)
			s.advanceTicks(20)
			require.Equal(t, lead, s.leader(1))
			require.Equal(t, s.nodes[lead].node.Marks().Applied, s.nodes[1].node.Marks().Applied)
		})
	}
}

// Found by the simulator: one of two followers needs a snapshot, and the leader's disk hangs before
// that is written. It was taken for a node whose disk hangs as well.
func TestADiskHangsWhileAFollowerNeedsASnapshot(t *testing.T) {
	s := newHangScenario(t, 3)
	s.lost = func(m *raftpb.Message) bool { return m.GetTo() == 3 }
	for range 20 {
		require.Equal(t, Done, s.replies[s.write(1)].Outcome)
	}
	s.hangs[1], s.lost = true, nil
	s.write(1)
	s.advanceTicks(hangTicks + 1)
	require.EqualValues(t, 2, s.leader(2))
	s.advanceTicks(10)
	require.Equal(t, Done, s.replies[s.write(2)].Outcome)
}

// Nothing would be won by another leader, and reads need no disk.
func TestALeaderWhoseDiskHangsStaysWithoutOthers(t *testing.T) {
	for name, c := range map[string]struct {
		nodes int
		hangs []uint64
		down  []uint64
	}{
		"alone":                        {nodes: 1},
		"of two":                       {nodes: 2},
		"one of three is down":         {nodes: 3, down: []uint64{3}},
		"another disk of three hangs":  {nodes: 3, hangs: []uint64{2}},
		"two other disks of five hang": {nodes: 5, hangs: []uint64{2, 3}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHangScenario(t, c.nodes)
			for _, id := range append(c.hangs, 1) {
				s.hangs[id] = true
			}
			for _, id := range c.down {
				s.nodes[id].crashed = true
			}
			write := s.write(1)
			s.advanceTicks(5 * hangTicks)
			require.Equal(t, Leader, s.state(1))
			s.readAt(1, 1000)
			s.exchange()
			require.Equal(t, Done, s.replies[1000].Outcome)
			clear(s.hangs)
			s.exchange()
			require.Equal(t, Done, s.replies[write].Outcome)
			require.Equal(t, Done, s.replies[s.write(1)].Outcome)
		})
	}
}

// Each append takes almost as long as a disk may, and the second one waits for the first.
func TestALeaderWithASlowDiskStays(t *testing.T) {
	s := newHangScenario(t, 3)
	s.hangs[1] = true
	for range 10 {
		writes := []uint64{s.write(1), s.write(1)}
		for _, id := range writes {
			s.advanceTicks(hangTicks - 1)
			s.persistFirst(1, 1)
			s.exchange()
			require.Equal(t, Done, s.replies[id].Outcome)
		}
	}
	require.Equal(t, Leader, s.state(1))
}

func TestALeaderWithASlowDiskOutlastsThreeSyncsButNoHang(t *testing.T) {
	s := newHangScenario(t, 3)
	election := s.nodes[1].node.config.ElectionTicks
	appendFor := func(ticks int) (leads bool) {
		s.hangs[1] = true
		s.write(1)
		s.advanceTicks(ticks)
		leads = s.nodes[1].node.role.State == Leader
		s.persistFirst(1, len(s.nodes[1].appends))
		return leads
	}
	sync := 8 * election / 5
	require.True(t, appendFor(sync))
	require.True(t, appendFor(3*sync), "a new segment")
	require.True(t, appendFor(sync))
	require.False(t, appendFor(2*hangElections*election+1))
}

// Neither by itself nor when it is asked to: it could not even write its own vote.
func TestANodeWhoseDiskHangsDoesNotCampaign(t *testing.T) {
	s := newHangScenario(t, 3)
	s.hangs[3] = true
	s.write(1)
	s.advanceTicks(hangTicks)
	term := s.nodes[3].node.term
	s.step(3, Event{Kind: EventReceive, Message: &raftpb.Message{
		Type: raftpb.MsgTimeoutNow.Enum(), From: new(uint64(1)), To: new(uint64(3)), Term: new(term)}})
	require.Equal(t, Follower, s.state(3))
	s.nodes[1].crashed, s.nodes[2].crashed = true, true
	s.lost = func(m *raftpb.Message) bool {
		require.NotEqual(t, uint64(3), m.GetFrom(), "%v", m)
		return false
	}
	s.advanceTicks(10 * hangTicks)
	s.lost = nil
	require.Equal(t, term, s.nodes[3].node.term)
	require.Zero(t, s.leader(3), "it notices that its leader is gone")

	clear(s.hangs)
	s.nodes[2].crashed = false
	s.advanceTicks(20)
	require.NotZero(t, s.leader(2), "its disk answers: it takes part again")
	require.Equal(t, s.leader(2), s.leader(3))
}

// However long a disk hangs, what waits for it has a bound.
func TestAnswersThatWaitForTheDiskDoNotPileUp(t *testing.T) {
	s := newHangScenario(t, 3)
	s.hangs[3] = true
	s.write(1)
	waiting := func() (n int) {
		for _, p := range s.nodes[3].node.appends.pending {
			n += len(p.responses)
		}
		return n
	}
	s.advanceTicks(2 * hangTicks)
	before := waiting()
	s.advanceTicks(20 * hangTicks)
	require.Equal(t, before, waiting())
	s.nodes[1].crashed, s.nodes[2].crashed = true, true // now it would campaign
	s.advanceTicks(2 * hangTicks)
	before = waiting()
	s.advanceTicks(20 * hangTicks)
	require.Equal(t, before, waiting())
}

// A change of members is on its way when the disk hangs: the next leader completes it.
func TestADiskHangsWhileMembersChange(t *testing.T) {
	s := newHangScenario(t, 4)
	s.hangs[1] = true
	s.step(1, Event{Kind: EventChangeMember, ID: 50, Change: &MemberChange{Kind: Remove, Member: Member{ID: 4}}})
	s.advanceTicks(hangTicks + 10)
	lead := s.leader(2)
	require.NotContains(t, []uint64{0, 1}, lead)
	require.Len(t, s.nodes[lead].node.members.Members, 3)
	require.Equal(t, Done, s.replies[s.write(lead)].Outcome)
	clear(s.hangs)
	s.advanceTicks(5)
	require.Len(t, s.nodes[1].node.members.Members, 3)
	require.Equal(t, Unknown, s.replies[50].Outcome)
}

// The disk hangs while leadership is being transferred to a node that does not take it.
func TestADiskHangsDuringATransfer(t *testing.T) {
	s := newHangScenario(t, 3)
	s.lost = func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgTimeoutNow && m.GetTo() == 3 }
	s.hangs[1] = true
	s.write(1)
	s.advanceTicks(hangTicks - 2)
	s.step(1, Event{Kind: EventTransfer, ID: 60, Peer: 3})
	s.advanceTicks(electionTicks + 3)
	require.Equal(t, Unknown, s.replies[60].Outcome)
	require.EqualValues(t, 2, s.leader(3))
	require.Equal(t, Done, s.replies[s.write(2)].Outcome)
}

// A transfer waits for the only fit voter, while the other voters would let the leader resign.
// That needs a quorum check just after the fit voter's last response, so all phases are tried.
func TestResigningAnswersAWaitingTransfer(t *testing.T) {
	waited := false
	for phase := range electionTicks {
		s := newHangScenario(t, 5)
		s.reportHealth()
		for id := uint64(2); id <= 4; id++ {
			s.step(id, DiskReserveEvent(true))
		}
		s.advanceTicks(4*electionTicks + phase)
		s.hangs[1] = true
		s.write(1)
		s.advanceTicks(hangTicks - 3)
		s.lost = func(m *raftpb.Message) bool { return m.GetFrom() == 5 }
		s.advanceTicks(2)
		s.transferFrom1(100)
		waited = waited || s.nodes[1].node.transfer.waiting

		s.advanceTicks(3 * electionTicks)
		require.Contains(t, s.replies, uint64(100))
		require.NotEqual(t, Leader, s.state(1))
	}
	require.True(t, waited)
}

// A membership change enters the log before the writes that are queued, with a later deadline.
func TestAWriteExpiresOnTimeAfterALaterChange(t *testing.T) {
	s := newHangScenario(t, 3)
	s.lost = func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgApp }
	s.nodes[3].crashed = true // so that the leader stays
	s.write(1)
	s.write(1)
	s.advanceTicks(10)
	queued := s.write(1)
	s.advanceTicks(50)
	s.step(1, Event{Kind: EventChangeMember, ID: 100, Change: &MemberChange{AddLearner, testMembers(4)[0]}})
	s.nodes[1].node.proposals.inflight = nil // so that the write enters the log now

	s.advanceTicks(50)
	require.NotContains(t, s.replies, uint64(100))
	require.Equal(t, Unknown, s.replies[queued].Outcome)
}
