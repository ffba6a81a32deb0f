package cluster

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// greet delivers the report of a handshake.
func (s *scenario) greet(from, to uint64) {
	s.step(to, Event{Kind: EventMemberReport, Peer: from, Report: s.nodes[from].node.Record().Greeting(to)})
}

// restartWithRecord restarts a node that has saved its record.
func (s *scenario) restartWithRecord(id uint64) {
	s.nodes[id].disk.record = *s.nodes[id].node.Record()
	s.start(id)
}

func (s *scenario) copyDisk(id uint64) disk {
	d := s.nodes[id].disk
	d.entries, d.files = slices.Clone(d.entries), maps.Clone(d.files)
	return d
}

// write commits count entries through the leader, among the given nodes.
func (s *scenario) write(leader uint64, count int, value string, among ...uint64) {
	for range count {
		request := uint64(len(s.replies) + 1)
		s.put(leader, request, value)
		s.advanceTicks(1, among...)
		require.Equal(s.t, Done, s.replies[request].Outcome)
	}
	s.network = nil
}

// electWith makes a node the leader with the vote of another one, which has just started.
func (s *scenario) electWith(id, voter uint64) {
	s.network = nil
	for range s.nodes[id].config.ElectionTicks {
		s.tickOnce(id)
	}
	s.settle(map[uint64]bool{id: true, voter: true})
	require.Equal(s.t, Leader, s.nodes[id].node.role.State)
}

// newFork returns a cluster in which nodes 1 and 3 have committed 20 writes in term 3. Node 3 has
// then gone back to term 2, in which node 2 has stopped.
func newFork(t *testing.T, change func(*Config)) *scenario {
	s := newScenario(t, 3, change)
	s.campaign(1)
	s.write(1, 2, "common", 1, 2, 3)
	s.start(1)
	s.start(3)
	earlier := s.copyDisk(3)
	s.electWith(3, 1)
	s.write(3, 20, "lost", 1, 3)
	s.restartWithRecord(1)
	s.start(2)
	s.nodes[3].disk = earlier
	s.start(3)
	return s
}

func (s *scenario) requireDiverged(a, b uint64) {
	s.t.Helper()
	for _, pair := range [][2]uint64{{a, b}, {b, a}} {
		require.True(s.t, slices.ContainsFunc(s.nodes[pair[0]].node.Status().Contradictions,
			func(c Contradiction) bool { return c.Kind == DivergedLogs && c.Peer == pair[1] }), "%v", pair)
	}
}

func realTicks(c *Config) { c.TickNanos = 100_000_000 }

func TestANodeStopsIfAPeerHasRecordedMore(t *testing.T) {
	s := newScenario(t, 3, realTicks)
	s.campaign(1)
	earlier := s.copyDisk(3)
	s.write(1, 12, "v", 1, 2, 3)
	s.restartWithRecord(2)
	s.restartWithRecord(3)
	s.greet(2, 3)
	require.Empty(t, s.nodes[3].appends, "an ordinary restart")

	s.nodes[3].disk = earlier
	s.start(3)
	s.greet(2, 3)
	for range 2 * s.nodes[2].config.ElectionTicks {
		s.tickOnce(2)
		s.tickOnce(3)
		s.settle(map[uint64]bool{2: true, 3: true})
	}
	require.NotEqual(t, Leader, s.nodes[2].node.role.State)
	require.ErrorContains(t, s.nodes[3].node.failed, "node 3 is outdated by the records of node 2")
}

func TestANodeStopsIfItsOwnRecordHasMore(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	earlier := s.copyDisk(1)
	s.write(1, 3, "v", 1)
	s.nodes[1].disk = earlier
	s.restartWithRecord(1)
	s.settleAll()
	require.ErrorAs(t, s.nodes[1].node.failed, new(*LostEntriesError))
}

func TestADivergedNodeCountsForNoQuorumAndKeepsItsLog(t *testing.T) {
	for name, c := range map[string]struct {
		writes    int
		laterTerm bool
	}{"fewer writes": {2, true}, "more writes": {60, true}, "more writes in the same term": {60, false}} {
		t.Run(name, func(t *testing.T) {
			s := newFork(t, func(c *Config) { realTicks(c); c.SnapshotEntries, c.TailEntries = 5, 2 })
			if s.electWith(3, 2); c.laterTerm {
				s.start(2)
				s.start(3)
				s.electWith(3, 2)
			}
			s.write(3, c.writes, "other", 2, 3)
			s.restartWithRecord(2)
			kept := s.copyDisk(1)
			s.greet(3, 1)
			s.greet(2, 1)
			s.greet(1, 2)
			s.advanceTicks(20, 1, 2, 3) // node 3 learns it from a report
			s.requireDiverged(1, 3)
			s.restartWithRecord(1)
			s.requireDiverged(1, 2)

			s.put(3, 1000, "alone")
			s.advanceTicks(40, 1, 3)
			require.NotEqual(t, Done, s.replies[1000].Outcome)
			require.Equal(t, kept.entries, s.nodes[1].disk.entries)
			require.Equal(t, kept.mark, s.nodes[1].disk.mark)
			require.NoError(t, s.nodes[1].node.failed)
		})
	}
}

// Before the new leader commits anything, the samples of the two logs agree.
func TestAnAcknowledgementThatIsNotInTheLeadersLogIsAContradiction(t *testing.T) {
	for name, uncommitted := range map[string]int{"beyond its log": 0, "of another term": 30} {
		t.Run(name, func(t *testing.T) {
			s := newFork(t, func(c *Config) { c.AppendsInflightMax, c.EntryCommandsMax = 100, 1 })
			for _, id := range []uint64{2, 3} {
				s.nodes[id].disk.hardState = HardState{Term: 3, Commit: s.nodes[id].disk.hardState.Commit}
				s.start(id)
			}
			for range s.nodes[3].config.ElectionTicks {
				s.tickOnce(3)
			}
			for s.nodes[3].node.role.State != Leader {
				s.pick(3, 1, raftpb.MsgPreVote)
				s.pick(3, 1, raftpb.MsgVote)
				s.roundTrip(1)
			}
			for i := range uncommitted {
				s.put(3, uint64(100+i), "other")
				s.persistFirst(3, len(s.nodes[3].appends))
			}
			commit := s.nodes[3].node.commit
			s.settle(map[uint64]bool{1: true, 3: true})
			require.Equal(t, commit, s.nodes[3].node.commit)
			s.greet(3, 1)
			s.requireDiverged(1, 3)
		})
	}
}

func TestALeaderNoticesThatItsTermHasHadAnotherLeader(t *testing.T) {
	for _, uncommitted := range []int{0, 30} {
		s := newFork(t, func(c *Config) { c.AppendsInflightMax, c.EntryCommandsMax = 100, 1 })
		s.electWith(3, 2)
		for i := range uncommitted {
			s.put(3, uint64(100+i), "other")
			s.persistFirst(3, len(s.nodes[3].appends))
		}
		report := s.nodes[1].node.Record().Greeting(3)
		require.Zero(t, s.nodes[3].node.Record().Samples.Conflict(report.Samples))
		s.greet(1, 3)
		s.greet(3, 1)
		s.requireDiverged(1, 3)
	}
}

func TestASnapshotNeverReplacesADivergedLog(t *testing.T) {
	s := newFork(t, func(c *Config) { c.SnapshotEntries, c.TailEntries = 5, 2 })
	s.electWith(3, 2)
	s.write(3, 60, "other", 2, 3)
	kept := s.copyDisk(1)
	s.advanceTicks(5, 1, 2, 3) // without a handshake
	require.Equal(t, kept.mark, s.nodes[1].disk.mark)
	s.greet(1, 3)
	s.requireDiverged(1, 3)
}

func TestANodeThatHasOnlyASnapshotDetectsADivergedLog(t *testing.T) {
	s := newFork(t, func(c *Config) { c.SnapshotEntries, c.TailEntries = 5, 2 })
	s.electWith(3, 2)
	lagging := s.copyDisk(2)
	s.write(3, 60, "other", 2, 3)
	s.restartWithRecord(3)
	s.nodes[2].disk = lagging
	s.start(2)
	s.electWith(3, 2)
	s.advanceTicks(5, 2, 3)
	require.NotZero(t, s.nodes[2].disk.mark)
	s.greet(1, 2)
	s.greet(2, 1)
	s.requireDiverged(1, 2)
}

func TestADivergedNodeStopsOnlyForItsReplacement(t *testing.T) {
	s := newFork(t, realTicks)
	s.electWith(3, 2)
	s.write(3, 30, "other", 2, 3)
	s.greet(3, 1)
	s.greet(2, 1)
	s.advanceTicks(30, 1, 2, 3)
	require.NoError(t, s.nodes[1].node.failed)
	applicant := &Applicant{ID: SuccessorID(1, Instance{9}), Instance: Instance{9}, Automatic: true}
	s.step(3, Event{Kind: EventApplicant, Applicant: applicant})
	s.advanceTicks(30, 1, 2, 3)
	require.Len(t, s.nodes[3].node.members.Members, 3, "not automatically")

	s.step(3, Event{Kind: EventChangeMember, ID: 1000, Change: &MemberChange{Kind: Replace, Member: Member{ID: 1}}})
	s.advanceTicks(10, 1, 2, 3)
	require.Equal(t, Done, s.replies[1000].Outcome)
	require.ErrorAs(t, s.nodes[1].node.failed, new(Contradiction))
}

// A peer that has not found the divergence yet would act on Raft's messages.
func TestADivergedPeerGetsOnlyReports(t *testing.T) {
	s := newFork(t, realTicks)
	s.electWith(3, 2)
	s.write(3, 30, "other", 2, 3)
	s.greet(1, 3)
	s.advanceTicks(20, 2, 3)
	require.Empty(t, s.pick(3, 1, raftpb.MsgHeartbeat))
	require.True(t, slices.ContainsFunc(s.pick(3, 1, ownMessageType), func(m *raftpb.Message) bool {
		return KindOf(m) == MsgProgress
	}))
}

// A follower may not know yet that the replacement was canceled.
func TestOnlyTheLeaderStopsADivergedNode(t *testing.T) {
	s := newFork(t, realTicks)
	s.electWith(3, 2)
	s.write(3, 30, "other", 2, 3)
	s.greet(1, 2)
	s.nodes[2].node.members.apply(&MemberChange{Kind: Replace, Member: Member{ID: 1}})
	s.advanceTicks(20, 1, 2)
	s.requireDiverged(1, 2)
	require.NoError(t, s.nodes[1].node.failed)
}
