package plan

import "slices"

// drawBackups adds an operator's backups to one plan in three.
func (d *generator) drawBackups() {
	s := d.fork("backups")
	if s.Below(3) > 0 {
		return
	}
	number := 0
	for i := range d.p.Operations {
		number = max(number, d.p.Operations[i].Number)
	}
	at := s.duration(0, d.p.Safety-second)
	for range 1 + s.Below(6) { // some coincide, so that a node must refuse a backup
		number++
		if s.Below(2) == 0 {
			at = s.duration(0, d.p.Safety-second)
		}
		o := Operation{At: at, Client: 1, Do: Backup, Node: 1 + s.Below(d.p.Nodes), Number: number}
		if s.Below(3) == 0 {
			o.Target = Leader
		}
		d.p.Operations = append(d.p.Operations, o)
	}
	slices.SortStableFunc(d.p.Operations, func(a, b Operation) int { return int(a.At - b.At) })
}
