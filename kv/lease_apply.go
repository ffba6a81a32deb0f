package kv

import "encoding/binary"

// LeaseEndKeysMax bounds the keys that one log entry deletes because their leases expired. Each
// lease counts as its keys plus one. An entry always expires at least one lease, however large,
// because all keys of a lease are deleted at one revision. The remaining leases expire with the
// following entries.
const LeaseEndKeysMax = 4096

// revocation is the progress of removing a revoked or expired lease. Deleting its keys may take
// several steps.
type revocation struct {
	active            bool
	slot              uint32
	revision, deleted uint64
	deferred          *deferredDelete
}

func (m *Machine) grantLease(c *Command) Result {
	l := &m.leases
	r := m.result(OK)
	if slot, found := l.find(c.Lease); found {
		r.Status, r.Lease, r.TTLMillis = LeaseExists, c.Lease, l.records[slot].ttlMillis
		return r
	}
	if uint64(len(l.slots)) >= m.limits.Leases {
		return m.result(LeasesFull)
	}
	t := m.addLease(leaseRecord{id: c.Lease, ttlMillis: c.TTLMillis})
	r.Lease, r.TTLMillis = t.id, t.ttlMillis
	return r
}

// addLease grants a lease that starts at the current log time, and returns it. If t.id is 0, it
// chooses an id.
func (m *Machine) addLease(t leaseRecord) leaseRecord {
	if t.id == 0 {
		t.id = m.newLeaseID()
	}
	t.ttlMillis = max(t.ttlMillis, m.limits.LeaseMillisMin)
	t.expiryMillis = m.logMillis + t.ttlMillis
	m.meter.charge(searchWork)
	m.leases.add(t)
	return t
}

// newLeaseID returns an unused lease id. The id is a deterministic function of the state, but does
// not reveal how many leases were granted. The algorithm is part of the log format and must not
// change.
func (m *Machine) newLeaseID() uint64 {
	l := &m.leases
	for {
		var numbers [3 * 8]byte
		binary.LittleEndian.PutUint64(numbers[:], l.seed)
		binary.LittleEndian.PutUint64(numbers[8:], m.revision.Load())
		binary.LittleEndian.PutUint64(numbers[16:], m.logMillis)
		m.digest.Reset()
		m.digest.Write(numbers[:])
		l.seed = m.digest.Sum64()
		id := l.seed >> 1
		if _, taken := l.find(id); id != 0 && !taken {
			return id
		}
	}
}

func (m *Machine) keepAlive(id uint64) Result {
	slot, found := m.leases.find(id)
	if !found {
		return m.result(LeaseNotFound)
	}
	r := m.result(OK)
	r.Lease, r.TTLMillis = id, m.leases.records[slot].ttlMillis
	m.leases.renew(slot, m.logMillis+r.TTLMillis)
	return r
}

func (m *Machine) revokeLease(id uint64) Result {
	slot, found := m.leases.find(id)
	if !found {
		return m.result(LeaseNotFound)
	}
	m.beginRevocation(slot)
	return m.continueRevoke()
}

func (m *Machine) continueRevoke() Result {
	if !m.stepRevocation() {
		return Result{Status: statusPaused}
	}
	r := m.result(OK)
	r.Changed = m.revocation.deleted
	return r
}

func (m *Machine) beginRevocation(slot uint32) {
	l, revision := &m.leases, m.revision.Load()+1
	deferred := m.beginDelete(l.keys[slot].count, l.records[slot].id, keySpan{}, revision)
	m.revocation = revocation{active: true, slot: slot, revision: revision, deferred: deferred}
}

// stepRevocation deletes keys of the lease that is being removed until none is left or the step's
// work budget is used up. After the last key it removes the lease and commits the revision.
func (m *Machine) stepRevocation() (done bool) {
	e := &m.revocation
	var cells [deleteBatchKeys]uint32
	var versions [deleteBatchKeys]*version
	for keys := &m.leases.keys[e.slot]; keys.count > 0; {
		removed := m.removeCells(keys.appendFirst(cells[:0], m.nextDeleteBatch()), e.revision, e.deferred, versions[:0])
		if e.deleted += uint64(len(removed)); keys.count > 0 && m.meter.exhausted() {
			return false
		}
	}
	m.meter.charge(searchWork)
	m.leases.remove(e.slot)
	if e.deleted > 0 {
		m.commit(e.revision)
	}
	e.active = false
	return true
}

// expireLeases removes the leases that have expired by log time, the replicated clock, and deletes
// their keys. It runs at the end of every log entry, and leaves the leases beyond LeaseEndKeysMax
// to later entries. It returns false if it had to pause until the next Continue call.
func (m *Machine) expireLeases() (done bool) {
	l, a := &m.leases, &m.entry
	for prefetched := 0; ; {
		if !m.revocation.active {
			if !l.fixHeap(m.logMillis, &m.meter) {
				return false
			}
			slot, due := l.nextExpired(m.logMillis)
			if !due {
				return true
			}
			weight := 1 + l.keys[slot].count
			if a.expiredKeys > 0 && a.expiredKeys+weight > m.knobs.LeaseEndKeys.Or(LeaseEndKeysMax) {
				a.leasesDue = true
				return true
			}
			if m.meter.exhausted() {
				return false
			}
			if prefetched == 0 {
				prefetched = m.prefetcher.prefetchExpiring(&m.store, m.logMillis)
			}
			prefetched--
			a.expiredKeys += weight
			m.beginRevocation(slot)
		}
		if !m.stepRevocation() {
			return false
		}
		l.expired++
	}
}

// checkAttach checks that a put's lease exists, unless it is 0. If keeps is set, the put has
// KeepValue or KeepLease, and its key must exist too. old is the key's version, or nil.
func (m *Machine) checkAttach(lease uint64, keeps bool, old *version) Status {
	if keeps && old == nil {
		return KeyNotFound
	}
	if lease != 0 {
		if _, found := m.leases.find(lease); !found {
			return LeaseNotFound
		}
	}
	return OK
}

// putKey writes a key for a client's command, and applies KeepValue and KeepLease. If the key had a
// private lease (from KeyTTLMillis) and is detached from it, that lease is removed.
func (m *Machine) putKey(
	at *keyLocation, key, value []byte, lease uint64, keepValue, keepLease bool, revision uint64,
) *version {
	if keepValue {
		value = at.newest.value()
	}
	if keepLease {
		lease = at.newest.lease()
	}
	old := at.live()
	now := m.putAt(at, key, value, lease, revision)
	m.removePrivateLease(old)
	return now
}

// deleteKey deletes an existing key for a client's command. If the key has a private lease (from
// KeyTTLMillis), that lease is removed too.
func (m *Machine) deleteKey(at *keyLocation, revision uint64) {
	old := at.live()
	m.removeAt(at, revision)
	m.removePrivateLease(old)
}
