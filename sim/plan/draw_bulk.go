package plan

import "slices"

// keyWork is what writing a key counts toward Node.ApplyBytes. It equals kv.KeyWork.
const keyWork = 4 << 10

// drawLargeStore gives one plan in 64 thousands of keys, some with large values, and reports
// whether it did. Such a plan reaches the limits without knobs. Its steps, batches and intervals
// between snapshots are large, and it has few other operations, because each of them costs time in
// proportion to the store.
func (d *generator) drawLargeStore() bool {
	s, p := d.fork("large store"), d.p
	if s.Below(64) > 0 {
		return false
	}
	p.Bulk = Bulk{Keys: pick(s, 1100, 1100, 1100, 2200, 2200, 4200), Rounds: pick(s, 4, 8)}
	if s.Below(3) == 0 {
		p.Bulk.ValueBytes, p.Bulk.LargeEvery = pick(s, 5000, 60_000), p.Bulk.Keys/5
	}
	n := &p.Node
	n.ApplyBytes, n.MaintainSteps, n.DataBytes, n.WatchBatchBytes = 0, 0, 0, pick(s, 0, 50_000)
	n.SnapshotEntries, n.SnapshotBytes = max(n.SnapshotEntries, 40), 0
	p.Clients.Watchers = pick(s, 0, 1, 2)
	p.Operations = slices.DeleteFunc(p.Operations, func(o Operation) bool {
		return o.Do.isWrite() && o.Number != p.Clients.Empty && s.Below(len(p.Operations)) > 100
	})
	return true
}

// drawSmallBulk adds a few dozen keys, which are many for a node with lowered knobs.
func (d *generator) drawSmallBulk() {
	p, n := d.p, &d.p.Node
	p.Bulk = Bulk{
		Keys: pick(d, 8, 20, 20, 50), ValueBytes: pick(d, 0, 0, 100, 1000), LargeEvery: 5, Rounds: pick(d, 10, 25),
	}
	n.DataBytes = 0
	if n.ApplyBytes > 0 { // a transaction takes up to about eight steps
		n.ApplyBytes = p.Bulk.Keys * keyWork / 8
	}
	if p.Clients.Watchers == 0 && d.Below(2) == 0 {
		d.addWatchers()
	}
	// Enough ranges on one node for a tree of them to have several levels.
	if p.Clients.Watchers > 0 && d.fork("many watchers").Below(3) == 0 {
		p.Clients.Watchers = 24
	}
	if d.Below(2) == 0 { // the store frees, merges and defragments only what has left the history
		n.HistoryBytes = pick(d, 500, 2000)
	}
}
