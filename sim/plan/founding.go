package plan

// FoundingVersionMax is the newest version of the state, kv.BatchVersion.
const FoundingVersionMax = 4

// founding draws the version with which the cluster is founded. In version 4 the history and the
// nodes' memory are often so small that a run reaches their limits. It has a stream of its own: the
// rest of a seed's plan stays as it was.
func (d *draw) founding() {
	s := &draw{Stream: NewStream(d.p.Seed, "founding", 0), p: d.p}
	n := &d.p.Node
	if n.FoundingVersion = one(s, 0, 0, 0, 0, 2, 3, 4, 4, 4, 4); n.FoundingVersion < 4 {
		return
	}
	d.p.Clients.TTLKeys = d.p.Clients.Holders > 0
	n.HistorySpareBytes, n.MemoryBytes = one(s, 0, 10_000, 1<<30, 1<<30), one(s, 4000, 40_000, 1<<30)
	if n.HistoryTime == 0 && s.Below(2) == 0 {
		n.HistoryBytes, n.HistoryTime = 2000, 5*second
	}
}
