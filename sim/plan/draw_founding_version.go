package plan

// FoundingVersionMax is the newest version of the command format. It equals kv.BatchVersion.
const FoundingVersionMax = 4

// drawFoundingVersion draws the version with which the cluster is founded. For version 4 it often
// makes the MVCC history and the nodes' memory so small that a run reaches their limits.
func (d *generator) drawFoundingVersion() {
	s := d.fork("founding")
	n := &d.p.Node
	if n.FoundingVersion = pick(s, 0, 0, 0, 0, 2, 3, 4, 4, 4, 4); n.FoundingVersion < 4 {
		return
	}
	d.p.Clients.TTLKeys = d.p.Clients.Holders > 0
	n.HistorySpareBytes, n.MemoryBytes = pick(s, 0, 10_000, 1<<30, 1<<30), pick(s, 4000, 40_000, 1<<30)
	if n.HistoryTime == 0 && s.Below(2) == 0 {
		n.HistoryBytes, n.HistoryTime = 2000, 2*second
	}
}
