package kv

import "encoding/binary"

// LeaseEndKeysMax is about how many keys an entry deletes because their leases end by time. A lease counts as one more than it has keys. At least one lease
// ends, however many keys it has, since all of them are deleted under one revision; the others follow with the next entries.
const LeaseEndKeysMax = 4096

// ending is a lease whose keys are being deleted, in steps if there are many.
type ending struct {
	active            bool
	slot              uint32
	revision, deleted uint64
}

func (m *Machine) grantLease(c *Command) Result {
	l := &m.leases
	r := m.refusal(OK)
	if slot, found := l.find(c.Lease); found {
		r.Status, r.Lease, r.TTLMillis = LeaseExists, c.Lease, l.terms[slot].ttlMillis
		return r
	}
	if uint64(len(l.slots)) >= m.limits.Leases {
		return m.refusal(LeasesFull)
	}
	t := m.addLease(leaseTerm{id: c.Lease, ttlMillis: c.TTLMillis})
	r.Lease, r.TTLMillis = t.id, t.ttlMillis
	return r
}

// addLease starts a lease's time and returns it as it was granted. It chooses the id if that is 0.
func (m *Machine) addLease(t leaseTerm) leaseTerm {
	if t.id == 0 {
		t.id = m.chooseLease()
	}
	t.ttlMillis = max(t.ttlMillis, m.limits.LeaseMillisMin)
	t.endMillis = m.logMillis + t.ttlMillis
	m.meter.charge(searchWork)
	m.leases.add(t)
	return t
}

// chooseLease returns an unused id, which follows from the state and yet not from how many leases there were. The rule is part of the format.
func (m *Machine) chooseLease() uint64 {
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
		return m.refusal(LeaseNotFound)
	}
	r := m.refusal(OK)
	r.Lease, r.TTLMillis = id, m.leases.terms[slot].ttlMillis
	m.leases.renew(slot, m.logMillis+r.TTLMillis)
	return r
}

func (m *Machine) revokeLease(id uint64) Result {
	slot, found := m.leases.find(id)
	if !found {
		return m.refusal(LeaseNotFound)
	}
	m.beginEnd(slot)
	return m.continueRevoke()
}

func (m *Machine) continueRevoke() Result {
	if !m.stepEnd() {
		return Result{Status: unfinished}
	}
	r := m.refusal(OK)
	r.Changed = m.ending.deleted
	return r
}

func (m *Machine) beginEnd(slot uint32) {
	m.ending = ending{active: true, slot: slot, revision: m.revision.Load() + 1}
}

// stepEnd deletes keys of the lease that ends until none is left or the meter is exhausted.
func (m *Machine) stepEnd() (done bool) {
	e := &m.ending
	for keys := &m.leases.keys[e.slot]; keys.count > 0; {
		at := m.touch(m.cells.load().key(keys.first()))
		m.removeAt(&at, e.revision)
		if e.deleted++; keys.count > 0 && m.meter.exhausted() {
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

// endLeases ends those whose time has come, as many as an entry may, or as this step may.
func (m *Machine) endLeases() (done bool) {
	l, a := &m.leases, &m.running
	for touched := 0; ; {
		if !m.ending.active {
			if !l.reorder(m.logMillis, &m.meter) {
				return false
			}
			slot, due := l.due(m.logMillis)
			if !due {
				return true
			}
			weight := 1 + l.keys[slot].count
			if a.ended > 0 && a.ended+weight > LeaseEndKeysMax {
				a.leasesDue = true
				return true
			}
			if m.meter.exhausted() {
				return false
			}
			if touched == 0 {
				touched = m.ahead.lookUpDue(&m.store, m.logMillis)
			}
			touched--
			a.ended += weight
			m.beginEnd(slot)
		}
		if !m.stepEnd() {
			return false
		}
		l.expired++
	}
}

// attachable says whether a put may do to a key's lease what it wants. old is the key's version, nil for none.
func (m *Machine) attachable(lease uint64, keeps bool, old *version) Status {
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

// putKept is putAt for a put that may keep the key's value or lease.
func (m *Machine) putKept(at *spot, key, value []byte, lease uint64, keepValue, keepLease bool, revision uint64) *version {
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

// deleteAt deletes a key that exists, for a client's command.
func (m *Machine) deleteAt(at *spot, revision uint64) {
	old := at.live()
	m.removeAt(at, revision)
	m.removePrivateLease(old)
}
