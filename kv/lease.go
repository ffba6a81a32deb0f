package kv

import (
	"fmt"
	"math"
	"slices"
)

// LeaseIDMax is the highest lease id. etcd's ids are signed.
const LeaseIDMax = math.MaxInt64

// Lease is a time to live that keys can be attached to. When the lease expires or is revoked, all
// its keys are deleted at one revision.
type Lease struct {
	ID        uint64
	TTLMillis uint64 // as granted; each KeepAlive restarts it
	// RemainingMillis is the log time until the lease expires, unless it is renewed. At 0 the
	// expiry is imminent.
	RemainingMillis uint64
	Keys            int // number of attached keys
}

// Lease returns the lease with the given id, and whether it exists. Safe for concurrent use.
func (m *Machine) Lease(id uint64) (Lease, bool) {
	l := &m.leases
	l.mu.RLock()
	defer l.mu.RUnlock()
	slot, found := l.slots[id]
	if !found {
		return Lease{}, false
	}
	t := &l.records[slot]
	left := t.expiryMillis - min(t.expiryMillis, m.LogTime())
	return Lease{ID: id, TTLMillis: t.ttlMillis, RemainingMillis: min(left, t.ttlMillis), Keys: l.keys[slot].count}, true
}

// LeaseKeys returns, in order, up to limit keys of a lease that sort above after. A nil after
// starts at the first key, and a limit of 0 returns all. It reads in pages, because the writer
// waits while a page is read. If the lease has many keys, a key that is attached or detached during
// the call may therefore be missing. Safe for concurrent use.
func (m *Machine) LeaseKeys(id uint64, after []byte, limit int) (keys [][]byte) {
	if limit <= 0 {
		limit = math.MaxInt
	}
	for {
		page := m.leases.keysAfter(id, after, min(leaseKeysPage, limit-len(keys)))
		if keys = append(keys, page...); len(page) < leaseKeysPage || len(keys) == limit {
			return keys
		}
		after = page[len(page)-1]
	}
}

// leaseKeysPage is the number of keys that LeaseKeys reads while it holds the lease table's lock.
const leaseKeysPage = 1024

func (l *leaseTable) keysAfter(id uint64, after []byte, limit int) (keys [][]byte) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	slot, found := l.slots[id]
	if !found {
		return nil
	}
	k, pages := l.keys[slot], l.cells.load()
	k.expand() // modifies only the copy k
	part, at := 0, 0
	if after != nil {
		part, at = k.search(pages, keyAfter(after))
	}
	for ; part < len(k.parts); part, at = part+1, 0 {
		for _, number := range k.parts[part][at:] {
			if keys = append(keys, pages.key(number)); len(keys) == limit {
				return keys
			}
		}
	}
	return keys
}

// LeaseBounds returns the first and the last key of a lease, or nil if it has no keys. Safe for
// concurrent use.
func (m *Machine) LeaseBounds(id uint64) (first, last []byte, found bool) {
	l := &m.leases
	l.mu.RLock()
	defer l.mu.RUnlock()
	slot, found := l.slots[id]
	if !found || l.keys[slot].count == 0 {
		return nil, nil, found
	}
	k, pages := &l.keys[slot], l.cells.load()
	return pages.key(k.first()), pages.key(k.last()), true
}

// LeaseIDs returns, in order, up to limit lease ids that are greater than after. A limit of 0
// returns all. A lease that is granted or removed during the call may be missing. The call visits
// all leases, whatever the limit. Safe for concurrent use.
func (m *Machine) LeaseIDs(after uint64, limit int) (ids []uint64) {
	const some = 4096 // slots per lock acquisition, so that the writer never waits long
	l := &m.leases
	for from, more := 0, true; more; from += some {
		l.mu.RLock()
		end := min(from+some, len(l.records))
		for slot := from; slot < end; slot++ {
			if id := l.records[slot].id; id > after {
				ids = append(ids, id)
			}
		}
		more = end < len(l.records)
		l.mu.RUnlock()
	}
	slices.Sort(ids)
	ids = slices.Compact(ids) // a lease may have been removed and granted again
	if limit > 0 && len(ids) > limit {
		ids = slices.Clone(ids[:limit])
	}
	return ids
}

// LeaseCount returns the number of leases. While there are any, the leader must keep log time
// advancing. Safe for concurrent use.
func (m *Machine) LeaseCount() int { return int(m.published.leases.Load()) }

// LeasesDue reports whether the last batch left expired leases for later batches to remove. The
// leader should then propose another batch at once. Safe for concurrent use.
func (m *Machine) LeasesDue() bool { return m.published.leasesDue.Load() != 0 }

// Expired returns the number of leases that have expired since the machine was created. Safe for
// concurrent use.
func (m *Machine) Expired() uint64 { return uint64(m.published.leasesExpired.Load()) }

var (
	invalidVersion    = &validationError{"Version", "neither 0 nor a version from 2 on, or set on a command other than an upgrade"}
	invalidLease      = &validationError{"Lease", fmt.Sprintf("above %d", uint64(LeaseIDMax))}
	invalidLeaseNone  = &validationError{"Lease", "zero in a keep-alive or a revocation"}
	invalidLeaseUse   = &validationError{"Lease", "set on what takes none, as are keep_value and keep_lease"}
	invalidLeaseTwice = &validationError{"Lease", "set with keep_lease"}
	invalidValueTwice = &validationError{"Value", "set with keep_value"}
	invalidTTL        = &validationError{"TTLMillis", "not from 1 ms to 10 years"}
	invalidTTLUse     = &validationError{"TTLMillis", "set on a command that grants no lease"}
	invalidKeyTTL     = &validationError{"TTLMillis", "above 10 years"}
	invalidKeyTTLUse  = &validationError{"TTLMillis", "set on a command other than a put, or with a lease"}
	invalidKeep       = &validationError{"KeepValue", "set on a command other than a put, as is keep_lease"}
)

// needsLeases reports whether the command needs at least state version 3.
func (c *Command) needsLeases() bool {
	return c.Kind > SetLimits || c.Lease != 0 || c.TTLMillis != 0 || c.KeepValue || c.KeepLease || c.Version > 2 ||
		c.Kind == SetLimits && c.Limits != nil && c.Limits.version() > 2 || c.Txn != nil && c.Txn.needsLeases()
}

func (t *Txn) needsLeases() bool {
	for i := range t.Compares {
		if t.Compares[i].Target == CompareLease {
			return true
		}
	}
	for _, branch := range [...][]Op{t.Then, t.Else} {
		for i := range branch {
			if op := &branch[i]; op.Lease != 0 || op.KeepValue || op.KeepLease || op.Txn != nil && op.Txn.needsLeases() {
				return true
			}
		}
	}
	return false
}

// checkLease validates the command's lease fields, and its Version.
func (c *Command) checkLease() *validationError {
	switch {
	case c.Version != 0 && (c.Kind != Upgrade || c.Version < 2 || c.Version > BatchVersion):
		return invalidVersion
	case c.TTLMillis != 0 && c.Kind != GrantLease:
		return invalidTTLUse
	case (c.KeepValue || c.KeepLease) && c.Kind != Put:
		return invalidKeep
	case c.KeyTTLMillis != 0 && (c.Kind != Put || c.Lease != 0 || c.KeepLease):
		return invalidKeyTTLUse
	case c.KeyTTLMillis > LeaseMillisMax:
		return invalidKeyTTL
	}
	switch c.Kind {
	case Put:
		return checkPutLease(c.Lease, c.Value, c.KeepValue, c.KeepLease)
	case GrantLease:
		if c.TTLMillis == 0 || c.TTLMillis > LeaseMillisMax {
			return invalidTTL
		}
	case KeepAlive, RevokeLease:
		if c.Lease == 0 {
			return invalidLeaseNone
		}
	default:
		if c.Lease != 0 {
			return invalidLeaseUse
		}
	}
	if c.Lease > LeaseIDMax {
		return invalidLease
	}
	return nil
}

// checkPutLease validates the lease fields of a put.
func checkPutLease(lease uint64, value []byte, keepValue, keepLease bool) *validationError {
	switch {
	case lease > LeaseIDMax:
		return invalidLease
	case keepLease && lease != 0:
		return invalidLeaseTwice
	case keepValue && len(value) > 0:
		return invalidValueTwice
	}
	return nil
}
