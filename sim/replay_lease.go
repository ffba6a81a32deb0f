package sim

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/kv"
)

// leaseTable is the state that version 3 of the command format adds.
type leaseTable struct {
	list []*Lease
	// generates lease IDs
	seed uint64
}

// Lease is a lease. TTL and Expiry are in milliseconds of log time.
type Lease struct {
	ID, TTL, Expiry uint64
	private         bool // granted by a put with a time to live, and not named by a put since
}

// Lease returns the lease with that ID, or nil.
func (r *Store) Lease(id uint64) *Lease {
	for _, l := range r.leases.list {
		if l.ID == id {
			return l
		}
	}
	return nil
}

func (r *Store) applyLeaseCommand(c *kv.Command) kv.Result {
	now, result := r.Settings.Millis, r.result(kv.OK)
	l := r.Lease(c.Lease)
	switch {
	case c.Kind == kv.GrantLease && l != nil:
		result.Status = kv.LeaseExists
	case c.Kind == kv.GrantLease && len(r.leases.list) >= int(r.Settings.Limits.Leases):
		return r.result(kv.LeasesFull)
	case c.Kind == kv.GrantLease:
		l = r.grant(c.Lease, c.TTLMillis)
	case l == nil:
		return r.result(kv.LeaseNotFound)
	case c.Kind == kv.KeepAlive:
		l.Expiry = now + l.TTL
	default:
		result.Changed = r.revokeLease(l)
		result.Revision = r.Summary().Revision
		return result
	}
	result.Lease, result.TTLMillis = l.ID, l.TTL
	return result
}

func (r *Store) grant(id, ttl uint64) *Lease {
	l := &Lease{ID: id, TTL: max(ttl, r.Settings.Limits.LeaseMillisMin)}
	for l.ID == 0 || r.Lease(l.ID) != nil {
		r.leases.seed = hashOf(r.leases.seed, r.Summary().Revision, r.Settings.Millis)
		l.ID = r.leases.seed >> 1
	}
	l.Expiry = r.Settings.Millis + l.TTL
	r.leases.list = append(r.leases.list, l)
	return l
}

// grantPrivate returns the lease for a put with a time to live, or 0 if there are too many.
func (r *Store) grantPrivate(h *keyHistory, ttl uint64) uint64 {
	old := r.Lease(h.last().Item.Lease)
	if (old == nil || !old.private) && len(r.leases.list) >= int(r.Settings.Limits.Leases) {
		return 0
	}
	l := r.grant(0, ttl)
	l.private = true
	return l.ID
}

// releasePrivateLeases runs after each command that took effect. A private lease that one of the
// command's puts named becomes an ordinary lease, and a private lease without keys is deleted.
func (r *Store) releasePrivateLeases(named ...uint64) {
	r.leases.list = slices.DeleteFunc(r.leases.list, func(l *Lease) bool {
		l.private = l.private && !slices.Contains(named, l.ID)
		return l.private && len(r.attachedKeys(l)) == 0
	})
}

// replayResult returns the first attempt's result for a retry, and renews the private lease that
// the result names.
func (r *Store) replayResult(first kv.Result) kv.Result {
	if l := r.Lease(first.Lease); l != nil && l.private {
		l.Expiry = r.Settings.Millis + l.TTL
	}
	r.replayed++
	first.Replayed = true
	return first
}

func hashOf(numbers ...uint64) uint64 {
	var b []byte
	for _, n := range numbers {
		b = binary.LittleEndian.AppendUint64(b, n)
	}
	return xxhash.Sum64(b)
}

// attachedKeys returns the keys of a lease, sorted.
func (r *Store) attachedKeys(l *Lease) (names []string) {
	for _, name := range r.names {
		if now := r.keys[name].last(); now.Exists && now.Item.Lease == l.ID {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// revokeLease deletes a lease and, in one revision, its keys. It returns the number of keys.
func (r *Store) revokeLease(l *Lease) uint64 {
	r.leases.list = slices.DeleteFunc(r.leases.list, func(other *Lease) bool { return other == l })
	var changes []Change
	for _, name := range r.attachedKeys(l) {
		changes = append(changes, r.remove(r.keys[name], name))
	}
	if len(changes) > 0 {
		changes[0].More = changes[1:]
		r.commitRevision(changes[0])
	}
	return uint64(len(changes))
}

// expireLeases runs at the end of each batch. It revokes expired leases, oldest first, up to a
// total of 4,096 leases and keys, but at least one lease.
func (r *Store) expireLeases() {
	slices.SortFunc(r.leases.list, func(a, b *Lease) int { return cmp.Or(cmp.Compare(a.Expiry, b.Expiry), cmp.Compare(a.ID, b.ID)) })
	for count := 0; len(r.leases.list) > 0 && r.leases.list[0].Expiry <= r.Settings.Millis; {
		weight := 1 + len(r.attachedKeys(r.leases.list[0]))
		if count > 0 && count+weight > 4096 {
			break
		}
		count += weight
		r.revokeLease(r.leases.list[0])
	}
	r.summaries[len(r.summaries)-1].leases = r.leaseDigest()
}

// leaseDigest returns a digest of all leases, or 0 if there are none.
func (r *Store) leaseDigest() (mark uint64) {
	for _, l := range r.leases.list {
		mark += hashOf(l.ID, l.TTL, l.Expiry-min(l.Expiry, r.Settings.Millis), uint64(len(r.attachedKeys(l))))
	}
	return mark
}

func leaseDigestOf(m *kv.Machine) (mark uint64) {
	for _, id := range m.LeaseIDs(0, 0) {
		l, _ := m.Lease(id)
		mark += hashOf(l.ID, l.TTLMillis, l.RemainingMillis, uint64(l.Keys))
	}
	return mark
}

// resolvePut returns the value and the lease that a put gives its key.
func (r *Store) resolvePut(h *keyHistory, value []byte, lease uint64, keepValue, keepLease bool) (kv.Item, kv.Status) {
	old := h.last()
	next := kv.Item{Value: value, Lease: lease}
	switch {
	case (keepValue || keepLease) && !old.Exists:
		return next, kv.KeyNotFound
	case lease != 0 && r.Lease(lease) == nil:
		return next, kv.LeaseNotFound
	}
	if keepValue {
		next.Value = old.Item.Value
	}
	if keepLease {
		next.Lease = old.Item.Lease
	}
	return next, kv.OK
}

// validationOptions returns the options that commands are validated with. The replicated limits may
// allow longer keys and values than the node's options.
func (r *Store) validationOptions() *kv.Options {
	o := r.options
	o.ValueBytesMax = max(o.ValueBytesMax, int(r.Settings.Limits.ValueBytes))
	if r.Settings.Version >= 4 {
		o.KeyBytesMax = 65535
	}
	return &o
}
