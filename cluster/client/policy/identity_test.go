package policy

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// membersOf returns a response with one member for each letter, which is its instance.
func membersOf(letters string) *kvpb.MembersResponse {
	r := &kvpb.MembersResponse{Revision: new(uint64(5)), Cluster: []byte("a")}
	for i := range letters {
		r.Members = append(r.Members, &kvpb.Member{Node: uint64(i + 1), Instance: []byte{letters[i]}})
	}
	return r
}

func clientOfABC(t *testing.T) *Client {
	c, err := New(Config{Nodes: 3, Sessions: true, BackoffMin: 1, BackoffMax: 1, AttemptTime: 100, InFlightMax: 9})
	require.NoError(t, err)
	require.False(t, c.Identified(3, membersOf("xyz")))
	require.Empty(t, c.Instances(), "only a named address gives the first identity")
	require.False(t, c.Identified(0, membersOf("abc")))
	return c
}

// survey reports whether the client adopts a cluster, if each foreign one is a later restore.
func survey(c *Client, seconds int64, first, second, third string) bool {
	responses := []*kvpb.MembersResponse{membersOf(first), membersOf(second), membersOf(third)}
	for _, r := range responses {
		*r.Revision = c.identity.last.GetRevision() + kv.RestoreGap
	}
	adopted, _ := c.Surveyed(seconds*1e9, responses)
	return adopted
}

// displaces reports whether the client's cluster is displaced, if each foreign one is unrelated.
func displaces(t *testing.T, c *Client, now int64, nodes ...string) bool {
	var responses []*kvpb.MembersResponse
	for _, letters := range nodes {
		responses = append(responses, membersOf(letters))
	}
	adopted, displaced := c.Surveyed(now, responses)
	require.False(t, adopted)
	return displaced
}

func TestTheIdentityFollowsTheMembers(t *testing.T) {
	c := clientOfABC(t)
	for _, list := range []string{"", "cde", "efg", "ab", "g"} {
		require.False(t, c.Identified(3, membersOf(list)), list)
	}
	require.True(t, c.Identified(0, membersOf("xyz")))
}

func TestAdoptionNeedsAMajorityOrThirtySeconds(t *testing.T) {
	require.True(t, survey(clientOfABC(t), 0, "abc", "xy", "yz"))
	for _, dissent := range []string{"abc", "uvw"} {
		c := clientOfABC(t)
		require.False(t, survey(c, 100, "xyz", "", ""))
		require.False(t, survey(c, 140, "xyz", dissent, ""))
		require.False(t, survey(c, 150, "xyz", "", ""))
		require.False(t, survey(c, 179, "", "xyz", ""))
		require.True(t, survey(c, 180, "xyz", "", ""))
	}
}

func TestTwoShortOutagesCauseNoAdoption(t *testing.T) {
	c, op := clientOfABC(t), &Operation{Kind: Read}
	require.False(t, survey(c, 0, "", "", "xyz"))
	c.Start(0, 0, op)
	c.Answered(0, 0, op, op.attempt, Answer{Outcome: outcome.Done})
	require.False(t, survey(c, 3600, "", "", "xyz"))
}

func TestWhichClusterContinuesAnother(t *testing.T) {
	require.Equal(t, int64(kv.RestoreGap/2), int64(restoreJump))
	before, after := membersOf("ab"), membersOf("x")
	after.Removed = []uint64{2}
	require.False(t, continues(before, after, 0))
	after.Members[0].Successor = true
	require.True(t, continues(before, after, 0))
	after.Revision = new(uint64(4))
	require.False(t, continues(before, after, 0))
	after.Revision = new(uint64(kv.RestoreGap))
	require.True(t, continues(before, after, 0))
}

func TestOnlyALaterRestoreOfTheSameNameContinuesACluster(t *testing.T) {
	require.True(t, kv.IsClockRevision(clockRevisionMin))
	require.False(t, kv.IsClockRevision(clockRevisionMin-1))
	const gap, clock = kv.RestoreGap, clockRevisionMin + 1_000_000
	for name, c := range map[string]struct {
		from, to      uint64
		before, after string
		continues     bool
	}{
		"set up anew":               {5, 500, "a", "a", false},
		"restored":                  {5, clock, "a", "a", true},
		"restored again":            {clock, clock + 100, "a", "a", true},
		"an earlier restore":        {clock + 100, clock, "a", "a", false},
		"the same revision":         {clock, clock, "a", "a", false},
		"the original":              {clock, 500, "a", "a", false},
		"another name":              {5, clock, "a", "b", false},
		"restored without a clock":  {500, gap + 5, "a", "a", true},
		"the same gap again":        {gap + 5, gap + 500, "a", "a", false},
		"a larger gap with --again": {gap + 500, 2*gap + 5, "a", "a", true},
		"no name before":            {500, clock, "", "a", false},
		"no name after":             {500, clock, "a", "", false},
		"no name at all":            {500, clock, "", "", false},
	} {
		before, after := membersOf("ab"), membersOf("xy")
		before.Revision, before.Cluster = &c.from, []byte(c.before)
		after.Revision, after.Cluster = &c.to, []byte(c.after)
		require.Equal(t, c.continues, continues(before, after, 0), name)
	}
}

func TestAClusterThatWasRestoredBeforeTheFirstContactIsUnrelated(t *testing.T) {
	const met = 1_800_000_000_000
	require.EqualValues(t, kv.ClockRevision(met*1000), clockRevision(met))
	for name, c := range map[string]struct {
		revision  uint64
		nowMillis int64
		follows   bool
	}{
		"restored a second later":       {kv.ClockRevision((met + 1000) * 1000), met + 5000, true},
		"restored a second earlier":     {kv.ClockRevision((met - 1000) * 1000), met + 5000, false},
		"once restored by 1a3e400c":     {kv.RestoreGap, met + 5000, false},
		"restored with a clock of 1970": {2 * kv.RestoreGap, 5000, true},
	} {
		client, own, other := clientOfABC(t), membersOf("abc"), membersOf("xyz")
		own.UnixMillis = met
		require.False(t, client.Identified(0, own))
		other.Revision, other.UnixMillis = &c.revision, c.nowMillis
		adopted, displaced := client.Surveyed(1, []*kvpb.MembersResponse{other, other, other})
		require.Equal(t, []bool{c.follows, !c.follows}, []bool{adopted, displaced}, name)
	}
}

func TestANodeThatLagsChangesNoVerdict(t *testing.T) {
	at := func(letters string, revision uint64) *kvpb.MembersResponse {
		r := membersOf(letters)
		r.Revision = &revision
		return r
	}
	c, earlier := clientOfABC(t), at("xyz", clockRevisionMin)
	c.Identified(0, at("abc", clockRevisionMin+100))
	c.Identified(1, at("abc", 0))
	_, displaced := c.Surveyed(1, []*kvpb.MembersResponse{earlier, earlier, nil})
	require.True(t, displaced)
	adopted, _ := c.Surveyed(2, []*kvpb.MembersResponse{at("uvw", 0), at("uvw", clockRevisionMin+200), nil})
	require.True(t, adopted)
}

func TestOnlyAMajorityDisplacesAClusterThatIsGone(t *testing.T) {
	c := clientOfABC(t)
	require.False(t, displaces(t, c, 1, "xyz", "", ""))
	require.False(t, displaces(t, c, 3600e9, "xyz", "", ""), "one wrong address in a long outage")
	require.False(t, displaces(t, c, 3601e9, "xyz", "uvw", ""))
	require.False(t, displaces(t, c, 3602e9, "xyz", "xyz", "abc"))
	require.False(t, displaces(t, c, 3603e9, "xyz", "xyz", "xyz", "abc"), "a node that the client has learned")
	require.False(t, displaces(t, c, 3604e9, "xyz", "", "", "xyz", "xyz"), "learned nodes don't vote")
	require.True(t, displaces(t, c, 3605e9, "xyz", "", "xyz"))
}

func TestADisplacementEndsEarlierOperationsWithTheirTrueOutcome(t *testing.T) {
	c := clientOfABC(t)
	answer := func(op *Operation, a Answer) Decision { return c.Answered(2, 0, op, op.attempt, a) }
	lost, unsent, read := &Operation{Kind: Write}, &Operation{Kind: Write}, &Operation{Kind: Read}
	once := &Operation{Kind: Write, Sessionless: true}
	c.Start(0, 0, lost)
	answer(lost, Answer{Outcome: outcome.Done, Session: 1, Window: 8})
	answer(lost, LostAnswer())
	for _, op := range []*Operation{unsent, read, once} {
		c.Start(2, 0, op)
	}
	require.True(t, displaces(t, c, 3, "x", "x", ""))
	ends := func(want outcome.Outcome, d Decision) {
		t.Helper()
		require.Equal(t, []any{Finish, want, outcome.ReasonOtherCluster}, []any{d.Action, d.Outcome, d.Reason})
	}
	ends(outcome.Unknown, answer(lost, UnsentAnswer()))
	ends(outcome.Unknown, answer(once, LostAnswer()))
	ends(outcome.Refused, answer(unsent, UnsentAnswer()))
	ends(outcome.Refused, answer(read, LostAnswer()))
	require.Equal(t, Send, c.Start(4, 0, read).Action, "a later operation looks again")
}

func TestNoSessionOrUnknownWriteEntersAnAdoptedCluster(t *testing.T) {
	c, opened := clientOfABC(t), Answer{Outcome: outcome.Done, Session: 1, Window: 8}
	answer := func(op *Operation, a Answer) Decision { return c.Answered(0, 0, op, op.attempt, a) }
	lost, unsent, later := &Operation{Kind: Write}, &Operation{Kind: Write}, &Operation{Kind: Write}
	keyed := &Operation{Kind: Write, Sessionless: true, Repeatable: true}
	c.Start(0, 0, lost)
	answer(lost, opened)
	c.Start(0, 0, unsent)
	c.Start(0, 0, keyed)
	keyed.AdmitRequestKey(0, 120e9)
	keepAlive := &Operation{Kind: Write, Sessionless: true, Repeatable: true}
	c.Start(0, 0, keepAlive)

	require.True(t, survey(c, 0, "u", "u", ""))
	require.Equal(t, Open, c.Start(0, 0, later).Action)
	require.True(t, survey(c, 0, "x", "x", ""))
	require.Equal(t, Open, answer(later, opened).Action, "that session is of the former cluster")
	require.EqualValues(t, 1, answer(later, opened).Sequence)
	require.EqualValues(t, 2, c.Start(0, 0, &Operation{Kind: Write}).Sequence)

	require.Equal(t, outcome.Unknown, answer(lost, LostAnswer()).Outcome)
	d := answer(keyed, LostAnswer())
	require.Equal(t, []any{outcome.Unknown, outcome.ReasonNoAnswer}, []any{d.Outcome, d.Reason})
	require.Equal(t, Send, answer(keepAlive, LostAnswer()).Action)
	d = answer(unsent, UnsentAnswer())
	require.Equal(t, [2]uint64{3, 1}, [2]uint64{d.Sequence, d.Acknowledged})
}

func TestAnUnknownWriteIsNotRepeatedAfterASharedSession(t *testing.T) {
	c, op := clientOfABC(t), &Operation{Kind: Write}
	c.Start(0, 0, op)
	c.Answered(0, 0, op, 1, Answer{Outcome: outcome.Done, Session: 1, Window: 8})
	c.Answered(0, 0, op, 2, LostAnswer())
	d := c.Answered(0, 0, op, 3, Answer{Outcome: outcome.Refused, Reason: outcome.ReasonSequenceAcknowledged})
	require.Equal(t, outcome.Unknown, d.Outcome)
	require.Zero(t, c.Session())
}

func TestVerificationTakesNoTimeFromTheAttempt(t *testing.T) {
	c, op := clientOfABC(t), &Operation{Kind: Read}
	end := c.Start(0, 0, op).At
	require.Equal(t, end+70, c.Verified(70, op))
}
