package kv

// Release gives up the state, so that another one can be built where there is no memory for both. From now on Released reports true, Get finds
// nothing, and the writer must not use the machine any more; Applied, Revision and Stats stay as they were. A snapshot that was frozen must not
// be read any more either. Writer only, or whoever the writer has handed the machine to.
func (m *Machine) Release() {
	m.released.Store(true)
	m.store.release()
	m.sessions, m.entry, m.prefetcher = newSessions(), applyState{}, prefetcher{}
	m.requests, m.txn, m.responses = requestKeys{}, txnState{}, txnResponses{}
	m.revocation = revocation{}
}

// Released reports whether the state was given up. Ask after Get: if it reports false, Get read the complete state. Safe for concurrent use.
func (m *Machine) Released() bool { return m.released.Load() }
