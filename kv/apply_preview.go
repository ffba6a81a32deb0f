package kv

import (
	"bytes"
	"slices"
)

// preview is the outcome of a delete that takes several steps, for gets. It is known from the first step on, and other nodes may have shown it already.
type preview struct {
	revision uint64
	deleted  []keySpan
}

// previewLeasesMax bounds the work that beginPreview adds to a step, in keys.
const previewLeasesMax = 256

// beginPreview lets gets see the end of the running entry, if all that is left of it is a transaction that deletes and puts nothing.
func (m *Machine) beginPreview() {
	a, t := &m.entry, &m.txn
	if m.preview.Load() != nil || a.next != len(a.commands)-1 || a.commands[a.next].Kind != Transaction || t.changed == 0 {
		return
	}
	if slices.ContainsFunc(t.ops, func(op txnOp) bool { return op.Kind == OpPut }) {
		return
	}
	m.meter.allow(previewLeasesMax)
	if !m.leases.fixHeap(m.logMillis, &m.meter) {
		return // the next step tries again
	}
	if _, due := m.leases.nextExpired(m.logMillis); due {
		return
	}
	p := &preview{revision: t.revision}
	for _, op := range t.ops {
		if op.Kind == OpDelete {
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
		return m.entry.index
	}
	return m.Applied()
}

// KeysToDelete is how many keys a transaction would delete in ranges if it were applied now, provided that gets would not wait for it and that this is
// cheap to find out. So it is 0 for one that would put, has nested transactions, or compares a range. Writer only.
func (m *Machine) KeysToDelete(t *Txn) (keys uint64) {
	deletesRange := func(op Op) bool { return op.Kind == OpDelete && len(op.End) > 0 }
	if !slices.ContainsFunc(t.Then, deletesRange) && !slices.ContainsFunc(t.Else, deletesRange) ||
		slices.ContainsFunc(t.Compares, func(c Compare) bool { return len(c.End) > 0 }) {
		return 0
	}
	branch := t.Then
	if slices.ContainsFunc(t.Compares, func(c Compare) bool { return !m.evaluateCompare(&c, m.latest(c.Key)) }) {
		branch = t.Else
	}
	index := view{pages: m.cells.load(), root: m.btree.root}
	for _, op := range branch {
		switch {
		case op.Kind == OpPut, op.Kind == OpTxn:
			return 0
		case deletesRange(op):
			if s := spanOf(op.Key, op.End); !s.isEmpty() {
				keys += index.count(&s, &m.meter)
			}
		}
	}
	return keys
}
