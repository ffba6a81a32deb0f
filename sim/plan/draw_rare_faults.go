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

// drawRecoveryErrors makes a read fail while a node recovers from a crash, in one plan in eight.
// Random faults seldom do, because a recovery takes no time.
func (d *generator) drawRecoveryErrors() {
	s := d.fork("recovery errors")
	if s.Below(8) > 0 {
		return
	}
	for range 1 + s.Below(6) {
		at, node := s.duration(0, d.p.Safety-second), Number(1+s.Below(d.p.Nodes))
		d.p.Faults = append(d.p.Faults, Fault{At: at, For: s.duration(0, 500*milli), Do: Crash, Node: node})
		for range 3 { // each fails one start
			d.p.Faults = append(d.p.Faults, Fault{
				At: at + micro, For: 3 * second, Do: DiskError, Node: node, Op: "read", Nth: 1 + s.Below(60),
			})
		}
	}
}

// drawResourceFaults adds shortages of disk space and file descriptors, snapshots that are
// corrupted while in use, and rolling restarts.
func (d *generator) drawResourceFaults() {
	s := d.fork("wants")
	if s.Below(12) == 0 {
		s.rollingUpgrade()
		d.lostDisks = nil
	}
	if s.Below(4) > 0 {
		return
	}
	if s.Below(4) == 0 { // a long log and a short history, so that a snapshot frees much space
		d.p.Clients.Padding, d.p.Clients.PaddingEvery, d.p.Node.SnapshotEntries, d.p.Node.SnapshotBytes =
			8000, 0, 1000, 0
		d.p.Node.SegmentBytes, d.p.Node.HistoryBytes = min(d.p.Node.SegmentBytes, 4<<10), 500
		d.p.Faults = append(d.p.Faults, Fault{
			At: d.p.Safety / 2, For: d.p.Safety / 2, Do: DiskFluctuates, Node: s.drawTarget(), Period: second,
		})
	}
	for range 1 + s.Below(4) {
		f := Fault{
			At: s.duration(0, d.p.Safety-second), For: s.duration(second, d.p.Safety/2),
			Do: pick(s, DiskFluctuates, DiskFluctuates, NoDescriptors, SnapshotRots), Node: s.drawTarget(),
		}
		switch f.Do {
		case DiskFluctuates:
			f.Period = s.duration(200*milli, 4*second)
		case SnapshotRots:
			f.For = 0
			if s.Below(4) > 0 {
				f.When, f.Node = SendsSnapshot, Itself
			}
		}
		d.p.Faults = append(d.p.Faults, f)
	}
}

// rollingUpgrade replaces all faults by rolling restarts. The cluster must then serve throughout.
func (d *generator) rollingUpgrade() {
	d.p.Faults = nil
	for at := d.duration(second, 3*second); at < d.p.Safety-5*second; at += d.duration(20*second, 40*second) {
		d.p.Faults = append(d.p.Faults, Fault{At: at, For: 20 * second, Do: Rolling})
	}
}

// drawClockDrift gives each clock its own rate, or makes all clocks fast. A fault that slows one
// clock then moves it far from the others.
func (d *generator) drawClockDrift() {
	if d.Below(6) > 0 && (!d.p.Node.LeaseReads || d.Below(2) == 0) {
		return
	}
	least := pick(d, -60_000, 60_000)
	for n := 1; n <= d.p.Nodes; n++ {
		d.addFault(Fault{
			At: 0, For: d.p.Safety, Do: Drift, Node: Number(n),
			PPM: pick(d, least, 60_000, max(least, -20_000), max(least, 20_000)),
		})
	}
}
