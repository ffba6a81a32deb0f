package kv

// A private lease is one that a Put with KeyTTLMillis has granted for its own key. It is removed
// when the key is detached from it, so that overwriting or deleting the key leaks no lease.
//
// Each such put grants a new lease instead of renewing the old one. Otherwise the writer of the
// previous value could keep the new value alive, or delete it by revoking the lease.

// KeyTTLVersion is the first version of the state that has Command.KeyTTLMillis.
const KeyTTLVersion = 4

// findPrivate returns the slot of a lease if it exists and is private, that is, granted by a Put
// with KeyTTLMillis for its own key. Writer only.
func (l *leaseTable) findPrivate(id uint64) (slot uint32, private bool) {
	if id == 0 {
		return 0, false
	}
	slot, found := l.find(id)
	return slot, found && l.records[slot].private
}

// grantPrivateLease grants the lease for a Put with KeyTTLMillis, and returns its id, or 0 if
// Limits.Leases is reached. old is the version that the put replaces, or nil. If old has such a
// lease too, the grant succeeds even at the limit, because the put also removes that lease.
func (m *Machine) grantPrivateLease(ttlMillis uint64, old *version) uint64 {
	refresh := false
	if old != nil {
		_, refresh = m.leases.findPrivate(old.lease())
	}
	if !refresh && uint64(len(m.leases.slots)) >= m.limits.Leases {
		return 0
	}
	return m.addLease(leaseRecord{ttlMillis: ttlMillis, private: true}).id
}

// removePrivateLease removes the lease of old, a version that was replaced or deleted, if that
// lease is private (from KeyTTLMillis) and has no key left. old may be nil.
func (m *Machine) removePrivateLease(old *version) {
	if old == nil {
		return
	}
	l := &m.leases
	if slot, private := l.findPrivate(old.lease()); private && l.keys[slot].count == 0 {
		m.meter.charge(searchWork)
		l.remove(slot)
	}
}

// shareLease turns a private lease (from KeyTTLMillis) into an ordinary one, because a put has
// attached a key to it by id. A client that attaches keys to a lease expects it to last until it
// expires or is revoked, and not to vanish with the original key.
func (m *Machine) shareLease(id uint64) {
	l := &m.leases
	if slot, private := l.findPrivate(id); private {
		l.mu.Lock()
		l.records[slot].private = false
		l.mu.Unlock()
	}
}
