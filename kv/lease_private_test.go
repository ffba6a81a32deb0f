package kv

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func expiring(key string, ttlMillis uint64) *Command {
	return &Command{Kind: Put, Key: []byte(key), Value: []byte("v"), KeyTTLMillis: ttlMillis}
}

func withKeyTTL(t testing.TB, leases uint64) *Machine {
	m, limits := newMachine(t, Options{}), FoundingLimits()
	limits.Leases = leases
	upgrade := &Command{Kind: Upgrade, Version: KeyTTLVersion, Limits: &limits}
	require.Equal(t, OK, apply(t, m, upgrade).Status)
	return m
}

func TestRefreshingAKeyLeaksNoLease(t *testing.T) {
	m := withKeyTTL(t, 1)
	first := apply(t, m, expiring("k", 1500))
	require.Equal(t, LeasesFull, apply(t, m, expiring("other", 1500)).Status)
	for range 5 {
		r := applyTimed(t, m, 1000, expiring("k", 1500))[0]
		require.Equal(t, OK, r.Status, "a refresh succeeds at the limit")
		require.Equal(t, []uint64{r.Lease}, m.LeaseIDs(0, 0))
	}
	require.Equal(t, LeaseNotFound, apply(t, m, revoke(first.Lease)).Status,
		"the first writer can't delete a later value")
	applyTimed(t, m, 1499)
	require.Equal(t, 1, m.Stats().Keys)
	applyTimed(t, m, 1)
	require.Zero(t, m.Stats().Keys+m.LeaseCount())
	require.EqualValues(t, 1, m.Expired())
}

func TestAPrivateLeaseIsRemovedWhenItsKeyLeaves(t *testing.T) {
	refused := expiring("k", 1000)
	refused.Condition = MustNotExist
	for name, c := range map[string]struct {
		command *Command
		leases  int
	}{
		"put":              {put("k", "w"), 0},
		"delete":           {remove("k"), 0},
		"transaction":      {transaction(opPut("k")), 0},
		"range delete":     {transaction(opDelete("a", "z")), 0},
		"keep lease":       {&Command{Kind: Put, Key: []byte("k"), KeepLease: true}, 1},
		"failed condition": {refused, 1},
	} {
		m := withKeyTTL(t, 10)
		apply(t, m, expiring("k", 1000))
		apply(t, m, c.command)
		require.Equal(t, c.leases, m.LeaseCount(), name)
	}
}

func TestAPutThatNamesAPrivateLeaseMakesItOrdinary(t *testing.T) {
	m := withKeyTTL(t, 10)
	lease := apply(t, m, expiring("a", 1000)).Lease
	apply(t, m, transaction(opDelete("a", ""), Op{Kind: OpPut, Key: []byte("b"), Lease: lease}))
	require.Equal(t, [][]byte{[]byte("b")}, m.LeaseKeys(lease, nil, 0))
	apply(t, m, remove("b"))
	require.Equal(t, OK, apply(t, m, keepAlive(lease)).Status)
}

func TestARetryGetsItsLeaseAndRenewsItAfterASnapshot(t *testing.T) {
	for _, inSession := range []bool{false, true} {
		t.Run(fmt.Sprint("in a session: ", inSession), func(t *testing.T) {
			m, c := withKeyTTL(t, 10), expiring("k", 2000)
			if inSession {
				c.Session, c.Sequence = apply(t, m, &Command{Kind: OpenSession}).Session, 1
			} else {
				c.RequestKey = []byte("once")
			}
			apply(t, m, expiring("k", 2000))
			want := apply(t, m, c)
			want.Replayed = true

			restored, _ := restore(t, snapshotOf(m, ""), Options{})
			require.Equal(t, m.StateHash(), restored.StateHash())
			m = restored
			require.Equal(t, want, applyTimed(t, m, 1999, c)[0])
			applyTimed(t, m, 1999)
			require.Equal(t, []uint64{want.Lease}, m.LeaseIDs(0, 0))

			apply(t, m, remove("k"))
			require.Equal(t, want, apply(t, m, c))
			require.Zero(t, m.Stats().Keys+m.LeaseCount(), "neither key nor lease comes back")
			c.KeyTTLMillis++
			require.Contains(t, []Status{SequenceReused, RequestKeyReused}, apply(t, m, c).Status)
		})
	}
}

func TestKeyTTLIsValidated(t *testing.T) {
	require.Equal(t, NeedsUpgrade, apply(t, newLeaseMachine(t, DefaultLimits()), expiring("k", 1)).Status)
	m := withKeyTTL(t, 10)
	for _, c := range []*Command{
		expiring("k", LeaseMillisMax+1),
		{Kind: Put, Key: []byte("k"), KeyTTLMillis: 1, Lease: 1},
		{Kind: Put, Key: []byte("k"), KeyTTLMillis: 1, KeepLease: true},
		{Kind: Delete, Key: []byte("k"), KeyTTLMillis: 1},
		{Kind: GrantLease, TTLMillis: 1, KeyTTLMillis: 1},
	} {
		require.Equal(t, Invalid, apply(t, m, c).Status)
	}
	require.Zero(t, m.LeaseCount())
}
