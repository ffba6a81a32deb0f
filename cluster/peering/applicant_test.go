package peering

import (
	"fmt"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
)

// applicant is an Applicant for node 3, as an Endpoint.
type applicant struct{ *Applicant }

func newApplicant(cause Cause, autoReplace bool) applicant {
	want := storage.Identity{Cluster: "c", Node: 3, Instance: cluster.Instance{9}}
	return applicant{NewApplicant(Config{}, want, cause, autoReplace)}
}

func (a applicant) Hello(target uint64) Hello {
	h := a.Applicant.Hello()
	h.Complete(a.own.Node, target)
	return h
}

func (a applicant) Verify(h Hello) error { return a.Applicant.Verify(&h) }

// shakeHands returns the Hellos that the two sides have sent, and the dialler's error.
func shakeHands(t *testing.T, from, to Endpoint, target uint64) (greeting, answer Hello, err error) {
	own, packet := Greet(from, target)
	greeting, err = ReadHello(packet)
	require.NoError(t, err)
	packet, _ = Accept(to, &greeting)
	answer, _ = ReadHello(packet)
	_, err = Conclude(from, &own, packet)
	return greeting, answer, err
}

// newMember returns node 1 of a cluster in which the given members follow nodes 1 and 2.
func newMember(t *testing.T, removed []uint64, others ...cluster.Member) node {
	n := newNode(t, 1)
	n.meet(newNode(t, 2), newNode(t, 3))
	require.NoError(t, n.id.store.Form(n.id.foundingMembership()))
	n.id.formed = true
	n.id.SetMembership(cluster.Membership{Removed: removed, Members: append([]cluster.Member{
		{ID: 1, Instance: cluster.Instance{1}}, {ID: 2, Instance: cluster.Instance{2}},
	}, others...)})
	return n
}

var (
	third     = cluster.Member{ID: 3, Instance: cluster.Instance{3}}
	lostThird = cluster.Member{ID: 3, Instance: cluster.Instance{3}, Lost: true}
	successor = cluster.Member{ID: cluster.SuccessorID(3, cluster.Instance{9}), Instance: cluster.Instance{9}}
)

func TestOnlyAnAnswerAtTheMembersAddressIsAnApplication(t *testing.T) {
	for cause, automatic := range map[Cause]bool{CauseAbsent: true, CauseDamaged: true, CauseOutdated: false} {
		member, a := newMember(t, nil, third), newApplicant(cause, true)
		greeting, _, err := shakeHands(t, a, member, 1)
		require.Equal(t, RefusedApplicant, AsRefusal(err).Code)
		_, applies := greeting.Applicant()
		require.False(t, applies)

		_, answer, err := shakeHands(t, member, a, 3)
		require.Equal(t, RefusedApplicant, AsRefusal(err).Code)
		event, _ := answer.Applicant()
		want := cluster.Applicant{ID: successor.ID, Instance: successor.Instance, Automatic: automatic}
		require.Equal(t, &want, event.Applicant)
		require.NoError(t, a.EndRound())
		require.False(t, a.IsAgreed())
	}
}

func TestTheVerdictOfAnApplicantWithoutTheSetting(t *testing.T) {
	for name, c := range map[string]struct {
		member node
		want   error
		agreed bool
	}{
		"not requested": {member: newMember(t, nil, third), want: ErrNotRequested},
		"requested":     {member: newMember(t, nil, lostThird)},
		"removed":       {member: newMember(t, []uint64{3}), want: ErrNumberRemoved},
		"id was used":   {member: newMember(t, []uint64{successor.ID}, lostThird), want: ErrIDUsed},
		"added":         {member: newMember(t, []uint64{3}, successor), agreed: true},
	} {
		a := newApplicant(CauseDamaged, false)
		for range silentRoundsMax {
			require.NoError(t, a.EndRound(), "it waits to be dialled")
		}
		_, _, _ = shakeHands(t, a, c.member, 1)
		require.Equal(t, c.want, a.EndRound(), name)
		require.Equal(t, c.agreed, a.IsAgreed(), name)
	}
}

// A node that waited at each start would look alive to its monitoring.
func TestAnApplicantExitsAtOnceIfTwoMembersKnowOfNoRequest(t *testing.T) {
	a := newApplicant(CauseAbsent, false)
	denial := Hello{Node: 1, TargetState: TargetMember}
	_ = a.Verify(denial) // an applicant refuses every peer
	require.NoError(t, a.EndRound())
	require.Contains(t, a.Waiting(), "auto-replace is off")
	denial.Node = 2
	_ = a.Verify(denial)
	require.Equal(t, ErrNotRequested, a.EndRound())
}

func TestARequestIsForgottenIfNoPeerRepeatsIt(t *testing.T) {
	a := newApplicant(CauseDamaged, false)
	_, _, _ = shakeHands(t, a, newMember(t, nil, lostThird), 1)
	for range reportRoundsMax {
		require.NoError(t, a.EndRound())
	}
	require.Equal(t, ErrNotRequested, a.EndRound())
	require.Contains(t, a.Waiting(), "restore a backup")
	a.config.Peers = []cluster.Member{{ID: 1}, {ID: 3}}
	require.Contains(t, a.Waiting(), "no member answers")
	_, _, _ = shakeHands(t, a, newMember(t, nil, third), 1)
	require.Contains(t, a.Waiting(), "one of two voters is no quorum")
}

func TestANewDirectoryOfAReplacedNodeIsAbsent(t *testing.T) {
	member := newMember(t, []uint64{3}, successor)
	wiped := newNode(t, 3)
	wiped.id.foundingDigest = member.id.foundingDigest
	_, _, asDialler := shakeHands(t, wiped, member, 1)
	_, _, asAcceptor := shakeHands(t, member, wiped, successor.ID)
	require.Error(t, wiped.id.OnRefusal(AsRefusal(asDialler), 0, false))
	require.Equal(t, CauseAbsent, Classify(asDialler, wiped.id))
	require.NoError(t, member.id.OnRefusal(AsRefusal(asAcceptor), 0, false))

	wiped.id.own.Restored = "backup"
	require.Equal(t, CauseOutdated, Classify(asDialler, wiped.id))
	wiped.id.own.Restored, wiped.id.formed = "", true
	require.Equal(t, CauseOutdated, Classify(asDialler, wiped.id), "a directory is not empty before its recovery")
}

func TestWhatCallsForAReplacement(t *testing.T) {
	for err, want := range map[error]Cause{
		&LostDirectoryError{}:                     CauseAbsent,
		&storage.CorruptionError{}:                CauseDamaged,
		&cluster.LostEntriesError{}:               CauseOutdated,
		&storage.IdentityError{}:                  CauseOutdated,
		&storage.FormatError{}:                    CauseNone,
		&storage.FailedError{Err: syscall.EIO}:    CauseNone,
		&storage.FailedError{Err: syscall.ENOSPC}: CauseNone,
		&DirectoryError{}:                         CauseNone,
		&SettingsError{}:                          CauseNone,
	} {
		require.Equal(t, want, Classify(fmt.Errorf("wrapped: %w", err), nil), "%T", err)
	}
}

func TestAMarkedDirectoryNeverFounds(t *testing.T) {
	disk, want := vfs.NewMem(), storage.Identity{Cluster: "c", Node: 3, Instance: cluster.Instance{3}}
	require.NoError(t, storage.MarkLost(disk, "/d"))
	_, err := PrepareDirectory(disk, "/d", want, false)
	require.Equal(t, CauseAbsent, Classify(err, nil))

	require.NoError(t, storage.Create(disk, "/d", newApplicant(CauseAbsent, true).Identity()))
	created, err := PrepareDirectory(disk, "/d", want, false)
	require.NoError(t, err, "a successor starts with its predecessor's configuration")
	require.False(t, created)
}

func TestTheAdviceIfADirectoryIsLostDuringTheFounding(t *testing.T) {
	for cause, clears := range map[Cause]bool{CauseAbsent: true, CauseDamaged: false} {
		a, founder := newApplicant(cause, true), newNode(t, 1)
		a.config = founder.id.config
		_, _, _ = shakeHands(t, a, founder, 1)
		require.Equal(t, clears, strings.Contains(a.Waiting(), "clear the directories"), a.Waiting())
		require.Contains(t, a.Waiting(), "#a-lost-majority", "the peer may have lost its directory, too")
	}
}

// A sole founder waits for no peer, so it may have founded a second cluster before a member of the
// first one dials it.
func TestASoleFounderStopsIfAMemberKnowsAnEarlierDirectory(t *testing.T) {
	founder := newNode(t, 3)
	founder.meet(newNode(t, 1), newNode(t, 2))
	require.NoError(t, founder.id.form(1e6))
	_, _, err := shakeHands(t, newMember(t, nil, cluster.Member{ID: 3, Instance: cluster.Instance{7}}), founder, 3)
	founder.id.SetMembership(cluster.Membership{Members: []cluster.Member{third}})
	stop := founder.id.OnRefusal(AsRefusal(err), 0, false)
	require.Equal(t, CauseOutdated, Classify(stop, founder.id), "it may have acknowledged writes")

	founder.id.own.Restored = "backup"
	require.NoError(t, founder.id.OnRefusal(AsRefusal(err), 0, false), "the cluster of the backup may still run")
}

func TestAnApplicantLooksAtItsDirectoryAlsoAfterTheAgreement(t *testing.T) {
	for _, changed := range []DirectoryState{{Moved: true}, {Files: "repaired"}} {
		a := newApplicant(CauseDamaged, true)
		require.NoError(t, a.Observe(&DirectoryState{Files: "damaged"}, syscall.ENOSPC))
		_, answer, _ := shakeHands(t, newMember(t, nil, third), a, 3)
		_, applies := answer.Applicant()
		require.False(t, applies)
		require.Contains(t, a.Waiting(), syscall.ENOSPC.Error())

		_, _, _ = shakeHands(t, a, newMember(t, nil, lostThird, successor), 1)
		_, _, _ = shakeHands(t, newMember(t, nil, lostThird, successor), a, successor.ID)
		require.True(t, a.IsAgreed())
		for range 3 {
			require.NoError(t, a.Observe(nil, syscall.EIO))
			require.False(t, a.MayReplace())
			require.NoError(t, a.Observe(&DirectoryState{Files: "damaged"}, nil))
			require.True(t, a.MayReplace())
		}
		for _, state := range []DirectoryState{{Files: "half copied"}, changed} {
			require.NoError(t, a.Observe(&state, nil))
			require.False(t, a.MayReplace())
		}
		require.ErrorIs(t, a.Observe(&changed, nil), ErrTryAgain)
	}
}

func TestTheAdviceOfAnApplicantFollowsItsPeer(t *testing.T) {
	current := newMember(t, nil, lostThird).Hello(3)
	empty := current
	empty.TargetState, empty.Founding, empty.Formed = TargetNoMembership, 0, false
	for want, h := range map[string]Hello{"it waits for the leader": current, "lost, too": empty} {
		a := newApplicant(CauseAbsent, true)
		a.config.Peers = []cluster.Member{{ID: 1}, {ID: 3}}
		_ = a.Verify(h)
		require.Contains(t, a.Waiting(), want)
	}
}

func TestTheAdviceFollowsMostMembers(t *testing.T) {
	const command, patience = "run `lockstep member replace 3`", "it waits for the leader"
	for name, c := range map[string]struct {
		states []TargetState
		want   string
	}{
		"one missed the end of a replacement": {[]TargetState{TargetLost, TargetMember, TargetMember}, command},
		"one missed the request":              {[]TargetState{TargetMember, TargetLost, TargetLost}, patience},
		"a tie":                               {[]TargetState{TargetLost, TargetMember}, command},
	} {
		a := newApplicant(CauseOutdated, true)
		h := newMember(t, nil, third).Hello(3)
		for i, state := range c.states {
			h.Node, h.TargetState = uint64(4+i), state
			_ = a.Verify(h)
		}
		require.NoError(t, a.EndRound(), name)
		require.Contains(t, a.Waiting(), c.want, name)
	}
}

func TestAnApplicantThatWaitsLongNamesTheCommand(t *testing.T) {
	a, h := newApplicant(CauseAbsent, true), newMember(t, nil, third).Hello(3)
	for range usualRoundsMax + 1 {
		_ = a.Verify(h)
		require.NotContains(t, a.Waiting(), "member replace")
		require.NoError(t, a.EndRound())
	}
	require.Contains(t, a.Waiting(), "it waits for the leader")
	require.Contains(t, a.Waiting(), "run `lockstep member replace 3`")
}

func TestAnAutomaticApplicantWaitsForSilentPeers(t *testing.T) {
	a := newApplicant(CauseDamaged, true)
	for range 2 * silentRoundsMax {
		require.NoError(t, a.EndRound())
	}
}

// The directories of early builds do not record when their cluster was founded.
func TestAnEarlierClusterIsRecordedIfNeitherHasAFoundingTime(t *testing.T) {
	founder := newMember(t, nil, third)
	r := OtherInstance(1, 4)
	r.greeting = &Hello{Node: 4, Target: 1, TargetState: TargetMember}
	require.NoError(t, founder.id.OnRefusal(r, 0, true))
	origin, err := founder.id.store.Origin()
	require.NoError(t, err)
	require.Equal(t, storage.Origin{EarlierMember: 4}, origin)
}
