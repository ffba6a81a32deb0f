package kv

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// leaseModel is the simplest possible reference implementation of leases.
type leaseModel struct {
	now    uint64
	leases map[uint64]*modelLease
	keys   map[string]uint64 // lease of each key that exists
}

type modelLease struct{ ttl, end uint64 }

const modelLeases = 3

func (l *leaseModel) put(key string, lease uint64, keepLease, keepValue bool) Status {
	old, exists := l.keys[key]
	switch {
	case (keepLease || keepValue) && !exists:
		return KeyNotFound
	case keepLease:
		lease = old
	case lease != 0 && l.leases[lease] == nil:
		return LeaseNotFound
	}
	l.keys[key] = lease
	return OK
}

func (l *leaseModel) end(lease uint64) {
	delete(l.leases, lease)
	for key, of := range l.keys {
		if of == lease {
			delete(l.keys, key)
		}
	}
}

// apply returns the status that a command must have, and for a grant the time to live.
func (l *leaseModel) apply(c *Command, chosen uint64) (status Status, ttl uint64) {
	of := l.leases[c.Lease]
	switch c.Kind {
	case Put:
		return l.put(string(c.Key), c.Lease, c.KeepLease, c.KeepValue), 0
	case Delete:
		delete(l.keys, string(c.Key))
	case Transaction:
		one := c.Txn.Then[0]
		return l.put(string(one.Key), one.Lease, one.KeepLease, one.KeepValue), 0
	case GrantLease:
		switch {
		case of != nil:
			return LeaseExists, of.ttl
		case len(l.leases) == modelLeases:
			return LeasesFull, 0
		}
		ttl := max(c.TTLMillis, 1000)
		l.leases[chosen] = &modelLease{ttl, l.now + ttl}
		return OK, ttl
	case KeepAlive:
		if of == nil {
			return LeaseNotFound, 0
		}
		of.end = l.now + of.ttl
		return OK, of.ttl
	case RevokeLease:
		if of == nil {
			return LeaseNotFound, 0
		}
		l.end(c.Lease)
	}
	return OK, 0
}

func drawLeaseCommand(t *rapid.T, leases []uint64) *Command {
	lease := rapid.SampledFrom(append(leases, 1, 2, 3)).Draw(t, "lease")
	key := []byte(rapid.SampledFrom(fewKeys).Draw(t, "key"))
	op := Op{Kind: OpPut, Key: key}
	switch rapid.IntRange(0, 3).Draw(t, "kept") {
	case 0:
		op.KeepValue, op.Lease = true, lease
	case 1:
		op.KeepLease = true
	case 2:
		op.Lease = lease
	}
	switch rapid.IntRange(0, 7).Draw(t, "command") {
	case 0:
		return grant(rapid.SampledFrom([]uint64{0, lease}).Draw(t, "wanted"), rapid.Uint64Range(1, 5000).Draw(t, "ttl"))
	case 1, 2:
		return keepAlive(lease)
	case 3:
		return revoke(lease)
	case 4:
		return remove(string(key))
	case 5:
		return transaction(op)
	default:
		return &Command{Kind: Put, Key: key, Lease: op.Lease, KeepLease: op.KeepLease, KeepValue: op.KeepValue}
	}
}

// No lease ends before its last keep-alive and its time to live, in log time; each ends with the
// batch after; keys go with the lease of their last put; and a machine that was restored from a
// snapshot, however often, reaches the same state.
func TestLeasesAgainstModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		limits := DefaultLimits()
		limits.Leases, limits.HistoryBytes = modelLeases,
			rapid.SampledFrom([]uint64{0, 500, 1 << 20}).Draw(t, "history")
		var machines [2]*Machine
		for i := range machines {
			m, err := New(Options{Shards: 1 << i})
			require.NoError(t, err)
			apply(t, m, &Command{Kind: Upgrade, Version: 3, Limits: &limits})
			machines[i] = m
		}
		steady := machines[0]
		model := leaseModel{leases: map[uint64]*modelLease{}, keys: map[string]uint64{}}
		for range rapid.IntRange(1, 30).Draw(t, "batches") {
			var commands []*Command
			for range rapid.IntRange(0, 4).Draw(t, "commands") {
				commands = append(commands, drawLeaseCommand(t, steady.LeaseIDs(0, 0)))
			}
			millis := rapid.SampledFrom([]uint64{0, 1, 500, 2000}).Draw(t, "millis")
			results := applyTimed(t, steady, millis, commands...)
			require.Equal(t, results, applyTimed(t, machines[1], millis, commands...))
			model.now += millis
			for i, c := range commands {
				status, ttl := model.apply(c, results[i].Lease)
				require.Equal(t, status, results[i].Status, "%+v", c)
				require.Equal(t, ttl, results[i].TTLMillis)
			}
			for id, l := range model.leases {
				if l.end <= model.now {
					model.end(id)
				}
			}
			model.check(t, steady)
			if rapid.IntRange(0, 2).Draw(t, "restore") == 0 {
				machines[1] = throughSnapshot(t, machines[1])
				model.check(t, machines[1])
			}
			require.Equal(t, steady.StateHash(), machines[1].StateHash())
		}
	})
}

func (l *leaseModel) check(t *rapid.T, m *Machine) {
	require.Equal(t, len(l.leases), m.LeaseCount())
	require.False(t, m.LeasesDue())
	for _, id := range m.LeaseIDs(0, 0) {
		var keys []string
		for key, of := range l.keys {
			if of == id {
				keys = append(keys, key)
			}
		}
		slices.Sort(keys)
		want := l.leases[id]
		require.NotNil(t, want, "lease %d has ended", id)
		lease, found := m.Lease(id)
		require.True(t, found)
		require.Equal(t, Lease{id, want.ttl, want.end - l.now, len(keys)}, lease)
		var got []string
		for _, key := range m.LeaseKeys(id, nil, 0) {
			got = append(got, string(key))
		}
		require.Equal(t, keys, got)
	}
	require.Equal(t, len(l.keys), m.Stats().Keys)
	for key, lease := range l.keys {
		item, _, found := m.Get([]byte(key))
		require.True(t, found)
		require.Equal(t, lease, item.Lease)
	}
}
