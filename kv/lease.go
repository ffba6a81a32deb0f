package kv

import (
	"cmp"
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
	return Lease{ID: id, TTLMillis: t.ttlMillis, RemainingMillis: min(left, t.ttlMillis), Keys: l.keys[slot].count},
		true
}

// LeaseKeys returns, in order, up to limit keys of a lease, starting above the key given as after,
// or at the first key if that is nil. A limit of 0 returns all. It reads in pages, because the
// writer waits while a page is read. If the lease has many keys, a key that is attached or detached
// during the call may therefore be missing. Safe for concurrent use.
func (m *Machine) LeaseKeys(id uint64, after []byte, limit int) (keys [][]byte) {
	if limit <= 0 {
		limit = math.MaxInt
	}
	for pageKeys := m.knobs.LeasePageKeys.Or(leaseKeysPage); ; {
		var from []byte
		if after != nil {
			from = keyAfter(after)
		}
		page := m.leases.keysFrom(id, from, min(pageKeys, limit-len(keys)))
		if keys = append(keys, page...); len(page) < pageKeys || len(keys) == limit {
			return keys
		}
		after = page[len(page)-1]
	}
}

// LeaseKeyFrom returns the first key of a lease that is not below from, or nil if there is none.
// Safe for concurrent use.
func (m *Machine) LeaseKeyFrom(id uint64, from []byte) []byte {
	if keys := m.leases.keysFrom(id, from, 1); len(keys) > 0 {
		return keys[0]
	}
	return nil
}

// leaseKeysPage is the number of keys that LeaseKeys reads while it holds the lease table's lock.
const leaseKeysPage = 1024

func (l *leaseTable) keysFrom(id uint64, from []byte, limit int) (keys [][]byte) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	slot, found := l.slots[id]
	if !found {
		return nil
	}
	k, pages := l.keys[slot], l.cells.load()
	k.expand() // modifies only the copy k
	part, at := 0, 0
	if from != nil {
		part, at = k.search(pages, from)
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

// LeaseBounds returns the first and the last key of a lease, or nil if it has no keys. found
// reports whether the lease exists. Safe for concurrent use.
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

// LeaseIDs returns, in ascending order, up to limit lease ids, starting above the id given as
// after. A limit of 0 returns all. A lease that is granted or removed during the call may be
// missing. The call visits all leases, whatever the limit. Safe for concurrent use.
func (m *Machine) LeaseIDs(after uint64, limit int) (ids []uint64) {
	highest := uint64(math.MaxUint64) // of the ids that can still be among the lowest
	trim := func() {
		slices.Sort(ids)
		ids = slices.Compact(ids) // a lease may have been removed and granted again
		if limit > 0 && len(ids) > limit {
			ids, highest = ids[:limit], ids[limit-1]
		}
	}
	m.leases.visit(func(r *leaseRecord) {
		if r.id > after && r.id <= highest {
			// Trimming on the way saves sorting all leases for each page.
			if ids = append(ids, r.id); limit > 0 && len(ids)/2 >= limit {
				trim()
			}
		}
	})
	trim()
	return ids
}

// LeaseIDsByExpiry returns the ids of all leases, beginning with the one that expires first. A
// lease that is granted or removed during the call may be missing. Safe for concurrent use.
func (m *Machine) LeaseIDsByExpiry() []uint64 {
	type entry struct{ id, expiryMillis, position uint64 }
	var all []entry
	m.leases.visit(func(r *leaseRecord) { all = append(all, entry{r.id, r.expiryMillis, uint64(len(all))}) })
	// A lease may have been removed and granted again during the visit.
	slices.SortFunc(all, func(a, b entry) int { return cmp.Compare(a.id, b.id) })
	all = slices.CompactFunc(all, func(a, b entry) bool { return a.id == b.id })
	// Within a millisecond the order is that of the slots, which is usually that of the grants.
	slices.SortFunc(all, func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.expiryMillis, b.expiryMillis), cmp.Compare(a.position, b.position))
	})
	ids := make([]uint64, len(all))
	for i := range all {
		ids[i] = all[i].id
	}
	return ids
}

// visit calls each for every lease, in the order of the slots, while it holds the read lock.
func (l *leaseTable) visit(each func(*leaseRecord)) {
	const slotsPerLock = 4096 // slots per lock acquisition, so that the writer never waits long
	for from, more := 0, true; more; from += slotsPerLock {
		l.mu.RLock()
		end := min(from+slotsPerLock, len(l.records))
		for slot := from; slot < end; slot++ {
			if r := &l.records[slot]; r.id != 0 {
				each(r)
			}
		}
		more = end < len(l.records)
		l.mu.RUnlock()
	}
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
