package kv

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"sync"
	"testing"

	"github.com/cespare/xxhash/v2"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func grant(id, ttlMillis uint64) *Command {
	return &Command{Kind: GrantLease, Lease: id, TTLMillis: ttlMillis}
}
func keepAlive(id uint64) *Command { return &Command{Kind: KeepAlive, Lease: id} }
func revoke(id uint64) *Command    { return &Command{Kind: RevokeLease, Lease: id} }

func leased(key string, lease uint64) *Command {
	return &Command{Kind: Put, Key: []byte(key), Value: []byte("v"), Lease: lease}
}

// newLeaseMachine returns an empty machine of state version 3, which has leases.
func newLeaseMachine(t testing.TB, l Limits) *Machine {
	m := newMachine(t, Options{})
	require.Equal(t, OK, apply(t, m, &Command{Kind: Upgrade, Version: 3, Limits: &l}).Status)
	return m
}

func TestLeasesNeedVersion3(t *testing.T) {
	limits := DefaultLimits()
	m, _ := newVersion2Machine(t, Options{}, limits)
	for _, c := range []*Command{
		grant(1, 1000), keepAlive(1), revoke(1), leased("k", 1),
		transaction(Op{Kind: OpPut, Key: []byte("k"), KeepLease: true}), {Kind: SetLimits, Limits: &limits},
	} {
		require.Equal(t, Result{Status: NeedsUpgrade}, apply(t, m, c))
	}
	older := version2Limits()
	older.TxnOperations = 7
	require.Equal(t, OK, apply(t, m, &Command{Kind: SetLimits, Limits: &older}).Status)
	require.Equal(t, Invalid, apply(t, m, &Command{Kind: Upgrade, Version: 3, Limits: &older}).Status,
		"without a shortest time to live")
	require.Equal(t, OK, apply(t, m, &Command{Kind: Upgrade, Version: 3, Limits: &limits}).Status)
	require.EqualValues(t, 3, m.Version())
	want := limits
	want.TxnOperations = 7
	require.Equal(t, want, m.Limits(), "only what version 3 adds is taken from its upgrade")
	require.Equal(t, OK, apply(t, m, &Command{Kind: SetLimits, Limits: &older}).Status)
	require.Equal(t, want, m.Limits(), "limits without those of leases leave them as they are")
	require.Equal(t, Result{Lease: 1, TTLMillis: 1000}, apply(t, m, grant(1, 1000)))

	straight := newLeaseMachine(t, limits)
	require.Equal(t, limits, straight.Limits())
	require.EqualValues(t, 3, straight.Version())
	require.Equal(t, OK, apply(t, straight, &Command{Kind: Upgrade, Limits: &older}).Status)
	require.EqualValues(t, 3, straight.Version(), "a late upgrade changes nothing")
}

func TestALeaseEndsWithItsKeys(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	require.Equal(t, Result{Lease: 7, TTLMillis: 2000}, apply(t, m, grant(7, 2000)))
	require.Equal(t, Result{Status: LeaseExists, Lease: 7, TTLMillis: 2000}, apply(t, m, grant(7, 5000)))
	require.Equal(t, Result{Status: LeaseNotFound}, apply(t, m, leased("a", 8)))
	apply(t, m, leased("b", 7))
	apply(t, m, leased("a", 7))
	apply(t, m, put("c", "v"))
	item, _, _ := m.Get([]byte("a"))
	require.EqualValues(t, 7, item.Lease)
	lease, found := m.Lease(7)
	require.True(t, found)
	require.Equal(t, Lease{ID: 7, TTLMillis: 2000, RemainingMillis: 2000, Keys: 2}, lease)
	require.Equal(t, [][]byte{[]byte("a"), []byte("b")}, m.LeaseKeys(7, nil, 0))
	require.Equal(t, [][]byte{[]byte("b")}, m.LeaseKeys(7, []byte("a"), 1))

	applyTimed(t, m, 1999)
	require.Equal(t, 1, m.LeaseCount())
	require.Equal(t, Result{Lease: 7, TTLMillis: 2000, Revision: 3}, apply(t, m, keepAlive(7)))
	applyTimed(t, m, 1999, put("c", "w"))
	require.Equal(t, 1, m.LeaseCount())
	require.Equal(t, Result{Lease: 7, TTLMillis: 2000, Revision: 4}, applyTimed(t, m, 1, keepAlive(7))[0],
		"a lease is kept alive before it can end")
	applyTimed(t, m, 2000)
	require.Zero(t, m.LeaseCount())
	require.EqualValues(t, 1, m.Expired())
	require.EqualValues(t, 5, m.Revision(), "both keys are deleted under one revision")
	require.Equal(t, Result{Status: LeaseNotFound, Revision: 5}, apply(t, m, keepAlive(7)))
	for _, key := range []string{"a", "b"} {
		_, _, found := m.Get([]byte(key))
		require.False(t, found)
	}
	_, _, found = m.Get([]byte("c"))
	require.True(t, found)
	require.Equal(t, Result{Lease: 7, TTLMillis: 1000, Revision: 5}, apply(t, m, grant(7, 1)),
		"an id can be used again, and a short time is raised")
	require.Zero(t, len(m.LeaseKeys(7, nil, 0)))
}

func TestKeysFollowTheirLastPut(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	apply(t, m, grant(1, 1000))
	apply(t, m, grant(2, 1000))
	keys := func(lease uint64) (n int) { l, _ := m.Lease(lease); return l.Keys }
	apply(t, m, leased("k", 1))
	require.Equal(t, Result{Revision: 2, Existed: true, CreateRevision: 1, ModRevision: 2, Version: 2},
		apply(t, m, leased("k", 2)))
	require.Equal(t, []int{0, 1}, []int{keys(1), keys(2)})

	apply(t, m, &Command{Kind: Put, Key: []byte("k"), Value: []byte("w"), KeepLease: true})
	item, _, _ := m.Get([]byte("k"))
	require.Equal(t, Item{Value: []byte("w"), CreateRevision: 1, ModRevision: 3, Version: 3, Lease: 2}, item)
	apply(t, m, &Command{Kind: Put, Key: []byte("k"), KeepValue: true, Lease: 1})
	item, _, _ = m.Get([]byte("k"))
	require.Equal(t, Item{Value: []byte("w"), CreateRevision: 1, ModRevision: 4, Version: 4, Lease: 1}, item)
	require.Equal(t, Result{Status: KeyNotFound, Revision: 4},
		apply(t, m, &Command{Kind: Put, Key: []byte("n"), KeepValue: true}))
	require.Equal(t, Result{Status: KeyNotFound, Revision: 4},
		apply(t, m, transaction(opPut("a"), Op{Kind: OpPut, Key: []byte("n"), KeepLease: true})))
	require.Equal(t, Result{Status: LeaseNotFound, Revision: 4},
		apply(t, m, transaction(opPut("a"), Op{Kind: OpPut, Key: []byte("n"), Lease: 3})))

	apply(t, m, transaction(Op{Kind: OpPut, Key: []byte("k"), KeepValue: true},
		Op{Kind: OpPut, Key: []byte("l"), Lease: 2}))
	require.Equal(t, []int{0, 1}, []int{keys(1), keys(2)}, "a put without a lease detaches the key")
	c := transaction(opDelete("k", ""))
	c.Txn.Compares = []Compare{
		{Key: []byte("k"), Target: CompareLease}, {Key: []byte("l"), Target: CompareLease, Number: 2},
		{Key: []byte("n"), Target: CompareLease},
	}
	require.EqualValues(t, 1, apply(t, m, c).Branch)
	apply(t, m, remove("l"))
	require.Zero(t, keys(2))
	apply(t, m, leased("l", 1))
	apply(t, m, leased("m", 1))
	require.Equal(t, Result{Revision: 10, Changed: 2}, apply(t, m, revoke(1)))
	require.Equal(t, Result{Revision: 10}, apply(t, m, revoke(2)), "a lease without keys takes no revision")
	require.Equal(t, Result{Status: LeaseNotFound, Revision: 10}, apply(t, m, revoke(2)))
	require.Zero(t, m.Stats().Keys)
}

func TestLeasesFull(t *testing.T) {
	limits := DefaultLimits()
	limits.Leases = 2
	m := newLeaseMachine(t, limits)
	seen := map[uint64]bool{}
	for range 2 {
		r := apply(t, m, grant(0, 1500))
		require.Equal(t, Result{Lease: r.Lease, TTLMillis: 1500}, r)
		require.Positive(t, r.Lease)
		require.LessOrEqual(t, r.Lease, uint64(LeaseIDMax))
		seen[r.Lease] = true
	}
	require.Len(t, seen, 2)
	require.Len(t, m.LeaseIDs(0, 0), 2)
	require.Equal(t, Result{Status: LeasesFull}, apply(t, m, grant(0, 1500)))
	require.Equal(t, LeaseExists, apply(t, m, grant(m.LeaseIDs(0, 1)[0], 1500)).Status)
	applyTimed(t, m, 1500, grant(9, 1500))
	require.Equal(t, OK, apply(t, m, grant(9, 1500)).Status)
	require.Equal(t, []uint64{9}, m.LeaseIDs(0, 0))
	require.Empty(t, m.LeaseIDs(9, 0))
}

// One entry ends leases with a bounded number of keys. They end in the order of their times,
// whatever was kept alive between, and never in part.
func TestManyLeasesEndInSeveralEntries(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	var commands []*Command
	for i := range LeaseEndKeysMax {
		commands = append(commands, grant(uint64(i+1), 1000), leased(fmt.Sprint("key ", i), uint64(i+1)))
	}
	commands = append(commands, grant(LeaseIDMax, 1000))
	for i := range 2 * LeaseEndKeysMax {
		commands = append(commands, leased(fmt.Sprint("large ", i), LeaseIDMax))
	}
	applyTimed(t, m, 0, commands...)
	require.False(t, m.LeasesDue())
	applyTimed(t, m, 1000)
	require.Equal(t, LeaseEndKeysMax/2+1, m.LeaseCount())
	require.True(t, m.LeasesDue())
	require.Equal(t, LeaseNotFound, apply(t, m, keepAlive(1)).Status)
	require.Equal(t, 1, m.LeaseCount())
	before := m.Revision()
	steps := 0
	require.NoError(t, m.Begin(m.Applied()+1, AppendTimedBatch(nil, BatchID{}, 0, nil), nil))
	for done := false; !done; steps++ {
		require.Equal(t, before, m.Revision())
		done, _, _ = m.Continue(1000)
	}
	require.Equal(t, 6, steps, "a key with a lease is about 0.7 times KeyWork")
	require.Equal(t, before+1, m.Revision())
	require.False(t, m.LeasesDue())
	require.Zero(t, m.Stats().Keys)
	require.Zero(t, m.LeaseCount())
}

func TestManyKeysOfALeaseAreInOrder(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	apply(t, m, grant(1, 1000))
	const keys = 5000
	for i := range keys {
		apply(t, m, leased(fmt.Sprintf("%04d", i*7919%keys), 1))
	}
	var after []byte
	for i := 0; i < keys; {
		page := m.LeaseKeys(1, after, 700)
		require.NotEmpty(t, page)
		for _, key := range page {
			require.Equal(t, fmt.Sprintf("%04d", i), string(key))
			i++
		}
		after = page[len(page)-1]
	}
	require.Empty(t, m.LeaseKeys(1, after, 700))
	for i := range keys {
		apply(t, m, remove(fmt.Sprintf("%04d", i*4999%keys)))
	}
	lease, _ := m.Lease(1)
	require.Zero(t, lease.Keys)
}

func TestARetriedPutIsToldFromOneWithAnotherLease(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	apply(t, m, open(1))
	apply(t, m, grant(1, 1000))
	require.Equal(t, OK, apply(t, m, leased("k", 1).in(1, 1, 0)).Status)
	require.True(t, apply(t, m, leased("k", 1).in(1, 1, 0)).Replayed)
	require.Equal(t, SequenceReused, apply(t, m, put("k", "v").in(1, 1, 0)).Status)
	kept := leased("k", 0)
	kept.KeepLease = true
	require.Equal(t, SequenceReused, apply(t, m, kept.in(1, 1, 0)).Status)
}

func TestLeaseCommandsAreChecked(t *testing.T) {
	for field, c := range map[string]*Command{
		"Lease":     keepAlive(0),
		"TTLMillis": grant(1, 0),
		"KeepValue": {Kind: Delete, Key: []byte("k"), KeepValue: true},
		"Version":   {Kind: Upgrade, Version: BatchVersion + 1, Limits: &Limits{TxnOperations: 1, LeaseMillisMin: 1}},
		"Value":     {Kind: Put, Key: []byte("k"), Value: []byte("v"), KeepValue: true},
		"Session":   grant(1, 1).in(1, 1, 0),
		"Key":       {Kind: RevokeLease, Lease: 1, Key: []byte("k")},
	} {
		var invalid *InvalidError
		require.ErrorAs(t, c.Validate(&Options{}), &invalid, field)
		require.Equal(t, field, invalid.Field)
		m := newLeaseMachine(t, DefaultLimits())
		require.Equal(t, Result{Status: Invalid}, apply(t, m, c))
	}
	for _, c := range []*Command{
		grant(LeaseIDMax+1, 1), grant(1, LeaseMillisMax+1), keepAlive(math.MaxUint64), leased("k", math.MaxUint64),
		remove("k").attached(1), open(1).attached(1), {Kind: Put, Key: []byte("k"), Lease: 1, KeepLease: true},
		{Kind: KeepAlive, Lease: 1, TTLMillis: 1}, transaction(Op{Kind: OpDelete, Key: []byte("k"), Lease: 1}),
		transaction(Op{Kind: OpPut, Key: []byte("k"), Lease: 1, KeepLease: true}),
	} {
		require.Error(t, c.Validate(&Options{}), "%+v", c)
	}
	require.NoError(t, grant(LeaseIDMax, LeaseMillisMax).Validate(&Options{}))
}

func (c *Command) attached(lease uint64) *Command {
	c.Lease = lease
	return c
}

// sampleLeases is a machine of version 3 with everything in it that a snapshot can hold.
func sampleLeases(tb testing.TB) *Machine {
	m := newLeaseMachine(tb, DefaultLimits())
	applyTimed(tb, m, 100, open(1), grant(9, 1500), grant(3, 1000), grant(5, 5000), keepAlive(3), leased("a", 9),
		leased("b", 3), leased("c", 5).in(1, 1, 0))
	applyTimed(tb, m, 1000, leased("a", 5), put("b", "v"), keyed(leased("d", 9), "once"), put("c", "v"), leased("b", 5))
	applyTimed(tb, m, 100, grant(0, 2000), remove("d"))
	return m
}

func TestSnapshotOfLeases(t *testing.T) {
	m := sampleLeases(t)
	chunks := snapshotOf(m, "members")
	restored, _ := restore(t, chunks, Options{Shards: 8})
	require.Equal(t, m.StateHash(), restored.StateHash())
	require.Equal(t, chunks, snapshotOf(restored, "members"))
	require.Equal(t, m.LeaseIDs(0, 0), restored.LeaseIDs(0, 0))
	require.Len(t, m.LeaseIDs(0, 0), 3)
	require.Equal(t, [][]byte{[]byte("a"), []byte("b")}, restored.LeaseKeys(5, nil, 0))
	require.Equal(t, apply(t, m, grant(0, 1000)), apply(t, restored, grant(0, 1000)),
		"the next id is part of the state")
	for range 10 {
		applyTimed(t, m, 400)
		applyTimed(t, restored, 400)
		require.Equal(t, m.StateHash(), restored.StateHash())
	}
	require.Zero(t, m.LeaseCount())
}

// The results and the encoding of state versions 1 and 2 are the same as in releases without
// version 3.
func TestOlderVersionsStayAsTheyWere(t *testing.T) {
	for _, c := range []struct {
		m               *Machine
		state, snapshot uint64
	}{
		{sample(t, Options{}), 0xdf909d8615406827, 0xad5a158b63199d6f},
		{sampleHistory(t), 0x1c6bd2b300e8d1dd, 0x1ada198e823eddf},
	} {
		require.Equal(t, c.state, c.m.StateHash())
		require.Equal(t, c.snapshot, xxhash.Sum64(bytes.Join(snapshotOf(c.m, "members"), nil)))
	}
}

func TestLeasesAreReadBesideTheWriter(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	stop := make(chan struct{})
	var readers sync.WaitGroup
	readers.Go(func() {
		for {
			select {
			case <-stop:
				return
			default:
			}
			for _, id := range m.LeaseIDs(0, 10) {
				if l, found := m.Lease(id); found && !assert.LessOrEqual(t, l.RemainingMillis, l.TTLMillis) {
					return
				}
				keys := m.LeaseKeys(id, nil, 10)
				if !assert.True(t, slices.IsSortedFunc(keys, bytes.Compare)) {
					return
				}
			}
			m.LeaseCount()
			m.LeasesDue()
		}
	})
	for i := range uint64(3000) {
		applyTimed(t, m, 10, grant(1+i%100, 500), leased(fmt.Sprint(i%300), 1+i%100), leased(fmt.Sprint(i%70), 1+i%100),
			keepAlive(1+i%7))
	}
	close(stop)
	readers.Wait()
	require.Positive(t, m.Expired())
}

func TestVersion3AllowsLongerValues(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	require.Equal(t, 3<<19, m.ValueBytesMax())
	require.Equal(t, OK, apply(t, m, put("k", string(make([]byte, 3<<19)))).Status)
	require.Equal(t, OK, apply(t, m, transaction(Op{Kind: OpPut, Key: []byte("k"), Value: make([]byte, 3<<19)})).Status)
	require.Equal(t, Invalid, apply(t, m, put("k", string(make([]byte, 3<<19+1)))).Status)
	older, _ := newVersion2Machine(t, Options{}, DefaultLimits())
	require.Equal(t, 1<<20, older.ValueBytesMax())
	require.Equal(t, Invalid, apply(t, older, put("k", string(make([]byte, 1<<20+1)))).Status)
}

func TestAReleasedMachineHasNoLeases(t *testing.T) {
	m := sampleLeases(t)
	m.Release()
	_, found := m.Lease(5)
	require.False(t, found)
	require.Empty(t, m.LeaseKeys(5, nil, 0))
	require.Empty(t, m.LeaseIDs(0, 0))
}

func TestTheKeysOfALeaseAreReadInPages(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	commands, keys := []*Command{{Kind: GrantLease, Lease: 1, TTLMillis: 1000}}, [][]byte{}
	for i := range 2 * leaseKeysPage {
		keys = append(keys, fmt.Appendf(nil, "k%05d", i))
		commands = append(commands, &Command{Kind: Put, Key: keys[i], Lease: 1})
	}
	m.steps(commands...)
	require.Equal(t, keys, m.LeaseKeys(1, nil, 0))
	for _, limit := range []int{1, leaseKeysPage, leaseKeysPage + 1} {
		require.Equal(t, keys[1:1+limit], m.LeaseKeys(1, keys[0], limit))
	}
}

func TestEachOfManyLeasesIsVisitedOnce(t *testing.T) {
	// more than visit reads under one lock
	table := leaseTable{records: make([]leaseRecord, 10_000)}
	for slot := range table.records {
		table.records[slot].id = uint64(slot + 1)
	}
	visited := uint64(0)
	table.visit(func(r *leaseRecord) {
		visited++
		require.Equal(t, visited, r.id)
	})
	require.EqualValues(t, len(table.records), visited)
}

func TestAGeneratedLeaseIDIsNeverZero(t *testing.T) {
	const seed = 0x5876d7b80aadf38d // found by inverting the hash
	var numbers [3 * 8]byte
	binary.LittleEndian.PutUint64(numbers[:], seed)
	require.Zero(t, xxhash.Sum64(numbers[:]), "the first candidate, at revision 0 and time 0")
	m := newMachine(t, Options{})
	m.leases.seed = seed
	require.NotZero(t, m.newLeaseID())
}
