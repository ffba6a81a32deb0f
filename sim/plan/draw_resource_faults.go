package plan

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
