package plan

import "slices"

// drawLockClients adds lock clients to one plan in five. Leases rely on clocks, so it removes clock
// jumps, and the simulator limits drift to 6%.
func (d *generator) drawLockClients() {
	s := d.fork("holders")
	if s.Below(5) > 0 {
		return
	}
	d.p.Clients.Holders, d.p.Clients.HolderFailures = pick(s, 1, 3, 5), true
	d.p.Faults = slices.DeleteFunc(d.p.Faults, func(f Fault) bool { return f.Do == ClockJump })
}
