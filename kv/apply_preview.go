package kv

import (
	"bytes"
	"slices"
)

// preview lets single-key reads (Get) see the result of a large range delete while it is still
// being applied in steps. The result is known from the first step on. Other nodes may already have
// returned it, so a linearizable Get would otherwise have to wait for the last step.
type preview struct {
	revision uint64
	deleted  []keySpan
}

// previewLeasesMax bounds the work that one call of beginPreview spends to find out whether a lease
// expires with the current log entry. The unit is the work of writing one key.
const previewLeasesMax = 256

// beginPreview lets Get see the result of a paused range delete early (see preview). It does so
// only if all that is left of the current entry is a transaction without puts, and no lease expires
// with the entry.
func (m *Machine) beginPreview() {
	a, t := &m.entry, &m.txn
	if m.preview.Load() != nil || a.next != len(a.commands)-1 || a.commands[a.next].Kind != Transaction ||
		t.changed == 0 {
		return
	}
	if slices.ContainsFunc(t.ops, func(op txnOp) bool { return op.Kind == OpPut }) {
		return
	}
	m.meter.allow(m.knobs.PreviewLeases.Or(previewLeasesMax))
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

// endPreview stops showing Get the early result of a range delete (see preview), once its log entry
// is completely applied.
func (m *Machine) endPreview() {
	if m.preview.Load() != nil { // a needless store would invalidate the readers' cache line
		m.preview.Store(nil)
	}
}

// getPreviewed is like get, but sees the result of a large range delete that is still being
// applied; see preview.
func (m *Machine) getPreviewed(key []byte) (*version, uint64) {
	// Load the preview before reading the key. In the other order, get might return a version from
	// before the state to which the preview's deletes apply.
	p := m.preview.Load()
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

// AppliedForGets returns the index of the last entry whose effects Get sees completely. That is
// Applied, or the next entry while that one is deleting a large range. Writer only.
func (m *Machine) AppliedForGets() uint64 {
	if m.preview.Load() != nil {
		return m.entry.index
	}
	return m.Applied()
}

// KeysToDelete returns how many keys a transaction would delete through range deletes if it were
// applied now. It returns 0 if the transaction puts a key, has nested transactions, or compares a
// range: Get could then not see its result early (see AppliedForGets), or counting would be
// expensive. Writer only.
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
