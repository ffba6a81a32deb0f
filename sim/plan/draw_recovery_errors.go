package plan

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
