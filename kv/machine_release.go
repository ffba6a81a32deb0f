package kv

// Release frees the state, so that a node without memory for two states can restore a snapshot.
// Afterwards Released reports true and Get finds nothing, while Applied, Revision and Stats keep
// their last values. The writer must not use the machine any more, and a frozen Snapshot must not
// be read. Only the writer may call Release, or a goroutine to which the writer has handed the
// machine.
func (m *Machine) Release() {
	m.released.Store(true)
	m.store.release()
	m.sessions, m.entry, m.prefetcher = newSessions(), applyState{}, prefetcher{}
	m.requests, m.txn, m.responses = requestKeys{}, txnState{}, txnResponses{}
	m.revocation = revocation{}
}

// Released reports whether Release was called. Call it after Get: if it reports false, Get read
// from the intact state. Safe for concurrent use.
func (m *Machine) Released() bool { return m.released.Load() }
