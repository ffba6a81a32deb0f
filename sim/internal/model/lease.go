package model

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/kv"
)

// Lease is the model of a lease. TTL and Expiry are in milliseconds of log time, which advances by
// the elapsed time in each batch.
type Lease struct {
	ID, TTL, Expiry uint64
	keys            int  // the number of attached keys
	Private         bool // granted by a put with a time to live, and not named by a put since
}

// Lease returns the lease with that ID, or nil.
func (st *Store) Lease(id uint64) *Lease {
	for _, l := range st.Leases {
		if l.ID == id {
			return l
		}
	}
	return nil
}

func (st *Store) applyLeaseCommand(c *kv.Command) kv.Result {
	now, result := st.Settings.Millis, st.result(kv.OK)
	l := st.Lease(c.Lease)
	switch {
	case c.Kind == kv.GrantLease && l != nil:
		result.Status = kv.LeaseExists
	case c.Kind == kv.GrantLease && len(st.Leases) >= int(st.Settings.Limits.Leases):
		return st.result(kv.LeasesFull)
	case c.Kind == kv.GrantLease:
		l = st.grant(c.Lease, c.TTLMillis)
	case l == nil:
		return st.result(kv.LeaseNotFound)
	case c.Kind == kv.KeepAlive:
		l.Expiry = now + l.TTL
	default:
		result.Changed = st.revokeLease(l)
		result.Revision = st.Summary().Revision
		return result
	}
	result.Lease, result.TTLMillis = l.ID, l.TTL
	return result
}

func (st *Store) grant(id, ttl uint64) *Lease {
	l := &Lease{ID: id, TTL: max(ttl, st.Settings.Limits.LeaseMillisMin)}
	for l.ID == 0 || st.Lease(l.ID) != nil {
		st.leaseSeed = hashOf(st.leaseSeed, st.Summary().Revision, st.Settings.Millis)
		l.ID = st.leaseSeed >> 1
	}
	l.Expiry = st.Settings.Millis + l.TTL
	st.Leases = append(st.Leases, l)
	return l
}

// grantPrivate creates the lease for a put with a time to live of ttl milliseconds, and returns its
// ID. h is the key's history. It returns 0 if the put would exceed the limit on leases.
func (st *Store) grantPrivate(h *KeyHistory, ttl uint64) uint64 {
	old := st.Lease(h.last().Item.Lease)
	if (old == nil || !old.Private) && len(st.Leases) >= int(st.Settings.Limits.Leases) {
		return 0
	}
	l := st.grant(0, ttl)
	l.Private = true
	return l.ID
}

// releasePrivateLeases deletes the private leases that have no keys left. A private lease is one
// that a put with a time to live created for its key. The parameter named lists the lease IDs that
// the puts of the command just applied gave explicitly; those leases become ordinary ones and stay.
func (st *Store) releasePrivateLeases(named ...uint64) {
	st.Leases = slices.DeleteFunc(st.Leases, func(l *Lease) bool {
		l.Private = l.Private && !slices.Contains(named, l.ID)
		return l.Private && l.keys == 0
	})
}

func hashOf(numbers ...uint64) uint64 {
	var b []byte
	for _, n := range numbers {
		b = binary.LittleEndian.AppendUint64(b, n)
	}
	return xxhash.Sum64(b)
}

// attach adds to the number of keys of the lease with that ID, if it exists.
func (st *Store) attach(id uint64, keys int) {
	if l := st.Lease(id); l != nil {
		l.keys += keys
	}
}

// attachedKeys returns the keys that a lease has at a log index, sorted.
func (st *Store) attachedKeys(id, index uint64) (keys []*KeyHistory) {
	for _, h := range st.sorted {
		if h.At(index).Item.Lease == id {
			keys = append(keys, h)
		}
	}
	return keys
}

// revokeLease deletes a lease and, in one revision, its keys. It returns the number of keys.
func (st *Store) revokeLease(l *Lease) uint64 {
	st.Leases = slices.DeleteFunc(st.Leases, func(other *Lease) bool { return other == l })
	var changes []Change
	for _, h := range st.attachedKeys(l.ID, st.Applied()) {
		changes = append(changes, st.remove(h))
	}
	if len(changes) > 0 {
		changes[0].More = changes[1:]
		st.commitRevision(changes[0])
	}
	return uint64(len(changes))
}

// expireLeases runs at the end of each batch. It revokes expired leases, oldest first, up to a
// total of 4,096 leases and keys, but at least one lease.
func (st *Store) expireLeases() {
	slices.SortFunc(st.Leases, func(a, b *Lease) int {
		return cmp.Or(cmp.Compare(a.Expiry, b.Expiry), cmp.Compare(a.ID, b.ID))
	})
	for count := 0; len(st.Leases) > 0 && st.Leases[0].Expiry <= st.Settings.Millis; {
		weight := 1 + st.Leases[0].keys
		if count > 0 && count+weight > st.knobs.LeaseEndKeys.Or(4096) {
			break
		}
		count += weight
		st.revokeLease(st.Leases[0])
	}
	st.Summaries[len(st.Summaries)-1].leases = st.leaseDigest()
}

// leaseDigest returns a digest of all leases, or 0 if there are none.
func (st *Store) leaseDigest() (digest uint64) {
	for _, l := range st.Leases {
		digest += hashOf(l.ID, l.TTL, l.Expiry-min(l.Expiry, st.Settings.Millis), uint64(l.keys))
	}
	return digest
}

func leaseDigestOf(m *kv.Machine) (digest uint64) {
	for _, id := range m.LeaseIDs(0, 0) {
		l, _ := m.Lease(id)
		digest += hashOf(l.ID, l.TTLMillis, l.RemainingMillis, uint64(l.Keys))
	}
	return digest
}
