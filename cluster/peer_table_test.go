package cluster

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAQuorumIsMoreThanHalfOfTheVoters(t *testing.T) {
	t.Parallel()
	for voters, least := range map[int]int{0: 1, 1: 1, 2: 2, 3: 2, 4: 3, 5: 3, 7: 4} {
		ids := []uint64{1, 2, 3, 4, 5, 6, 7}[:voters]
		for count := range voters + 1 {
			counts := func(id uint64) bool { return slices.Contains(ids[:count], id) }
			require.Equal(t, count >= least, isQuorum(ids, counts), "%d of %d", count, voters)
		}
	}
}

func TestAResponseExpiresExceptForAnInstall(t *testing.T) {
	t.Parallel()
	table := peerTable{electionTicks: 10, heartbeatTicks: 2, now: 100}
	response := peerResponds | peerMemoryLow | peerInstalling
	table.onResponse(2, response)
	for age, want := range map[uint64]peerCondition{
		0: response, 4: response, 5: response | peerLate, 9: response | peerLate,
		10: response | peerLate | peerSilent, 19: response | peerLate | peerSilent,
		20: peerInstalling | peerLate | peerSilent, 1000: peerInstalling | peerLate | peerSilent,
	} {
		table.now = 100 + age
		require.Equal(t, want, table.conditions(2), "after %d ticks", age)
		require.Equal(t, age < 10, table.isMemoryLow(), "after %d ticks", age)
	}
}

func TestAHealthReportExpiresAndOutlastsALeadership(t *testing.T) {
	t.Parallel()
	table, voters := peerTable{electionTicks: 10}, []uint64{1, 2, 3}
	table.onResponse(2, peerResponds|peerCanCommit)
	table.onReport(2, &healthReport{canServe: true})
	table.ageReports()
	table.onReport(3, &healthReport{canServe: true})
	table.forgetFollowers()
	require.Equal(t, peerCanServe, table.conditions(2))
	for range reportIntervals {
		require.True(t, table.quorumHas(voters, peerCanServe))
		table.ageReports()
	}
	require.False(t, table.quorumHas(voters, peerCanServe))
	require.Zero(t, table.conditions(2))
}

// A client can name any id as the target of a transfer.
func TestAskingAboutAStrangerAddsNoRow(t *testing.T) {
	t.Parallel()
	table := peerTable{electionTicks: 10}
	require.Zero(t, table.conditions(99))
	require.Zero(t, table.peer(99))
	require.Empty(t, table.rows)
}

func TestTheBackoffAfterFailedTransfersGrowsUpToABound(t *testing.T) {
	t.Parallel()
	table := peerTable{electionTicks: 10}
	for _, want := range []uint64{10, 40, 160, 640, 2560, 2560} {
		failedAt := table.now
		table.onTransferFailed(2)
		for table.has(2, peerBackingOff) {
			table.onTick(table.now+1, 0)
		}
		require.Equal(t, want, table.now-failedAt)
	}
	table.onTransferFailed(2)
	table.forgetFollowers()
	require.Zero(t, table.conditions(2), "a new leadership starts over")
}

func TestTheEarlierCommitIsAnElectionTimeoutOld(t *testing.T) {
	t.Parallel()
	table := peerTable{electionTicks: 10}
	require.Zero(t, table.earlierCommit())
	for tick := uint64(1); tick <= 100; tick++ {
		table.onTick(tick, 1000+tick)
	}
	require.EqualValues(t, 1090, table.earlierCommit())
	require.Len(t, table.commits, 11)
}
