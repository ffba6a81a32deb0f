package plan

import "slices"

// drawRareFaults adds garbled messages, and faults of disks at moments that a random time rarely
// hits. It runs after the operations are drawn.
func (d *generator) drawRareFaults() {
	s, p := d.fork("rare faults"), d.p
	if slices.ContainsFunc(p.Faults, func(f Fault) bool { return f.Do == Rolling }) {
		return
	}
	add := func(f Fault) { p.Faults = append(p.Faults, f) }
	if s.Below(16) == 0 {
		add(Fault{For: p.Safety, Do: Garble, PPM: 30_000})
	}
	// The hang lasts so long that a leader must resign.
	hang := Fault{At: s.duration(0, p.Safety/2), For: 8 * d.electionTimeout(), Do: DiskHang, Node: Itself}
	switch n := s.Below(48); {
	case n < 6 && p.Nodes%2 == 0: // it begins before a leader's first entry is durable
		hang.At, hang.When = pick(s, 0, hang.At), Leads
		add(hang)
	case n == 6:
		hang.When = SendsSnapshot
		add(hang)
	case n == 7: // the leader's transfers fail
		hang.Node = Leader
		add(hang)
		add(Fault{At: hang.At, For: hang.For, Do: Lose, Message: "MsgTimeoutNow", PPM: 1_000_000})
	}
	// A backup finds the disk full, and a snapshot may be recent enough to take its place.
	if s.Below(8) == 0 {
		for _, o := range p.Operations {
			if o.Do == Backup && o.Target == "" {
				p.Node.SnapshotEntries = 2
				add(Fault{At: o.At, For: 100 * milli, Do: DiskFull, Node: Number(o.Node)})
			}
		}
	}
}
