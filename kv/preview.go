package kv

import "bytes"

// preview is the outcome of a delete that takes several steps, for gets. It is known from the first step on, and other nodes may have shown it already.
type preview struct {
	revision uint64
	deleted  []span
}

// beginPreview lets gets see the end of the running entry, if all that is left of it is a transaction that deletes and puts nothing.
func (m *Machine) beginPreview() {
	a, t := &m.running, &m.txn
	if m.preview.Load() != nil || a.next != len(a.commands)-1 || a.commands[a.next].Kind != Transaction || t.changed == 0 {
		return
	}
	if _, due := m.leases.due(m.logMillis); due {
		return
	}
	p := &preview{revision: t.revision}
	for _, op := range t.ops {
		switch op.Kind {
		case OpPut:
			return
		case OpDelete:
			p.deleted = append(p.deleted, spanOf(bytes.Clone(op.Key), bytes.Clone(op.End)))
		}
	}
	m.preview.Store(p)
}

// endPreview is called once the entry is applied.
func (m *Machine) endPreview() {
	if m.preview.Load() != nil { // a store would take the cache line from readers
		m.preview.Store(nil)
	}
}

// getPreviewed is get, but it sees a preview.
func (m *Machine) getPreviewed(key []byte) (*version, uint64) {
	p := m.preview.Load() // first, so that the get sees at least the revision before it
	v, revision := m.get(key)
	if p == nil || revision >= p.revision {
		return v, revision
	}
	for i := range p.deleted {
		if p.deleted[i].contains(key) {
			return nil, p.revision
		}
	}
	return v, p.revision
}

// AppliedForGets is the index of the last entry that Get sees all of: Applied, or the entry after it while that deletes a large range. Writer only.
func (m *Machine) AppliedForGets() uint64 {
	if m.preview.Load() != nil {
		return m.running.index
	}
	return m.Applied()
}

// KeysToDelete is how many keys there are now in the ranges that a transaction deletes, in all its branches. Writer only.
func (m *Machine) KeysToDelete(t *Txn) (keys uint64) {
	for _, branch := range [...][]Op{t.Then, t.Else} {
		for i := range branch {
			switch op := &branch[i]; {
			case op.Kind == OpTxn:
				keys += m.KeysToDelete(op.Txn)
			case op.Kind == OpDelete && len(op.End) > 0:
				keys += m.readNewest(&Range{Key: op.Key, End: op.End, CountOnly: true}, m.Revision()).Count
			}
		}
	}
	return keys
}
