package plan

import "slices"

// drawProgress adds faults that let heartbeats pass, and draws the condition under which the
// cluster must make progress at the end: such a fault that is never healed, or silence. A
// focused plan gets no other fault between its scenarios.
func (d *generator) drawProgress(focused bool) {
	p, election := d.p, d.electionTimeout()
	if slices.ContainsFunc(p.Faults, func(f Fault) bool { return f.Do == Rolling }) {
		return
	}
	if d.Below(5) == 0 && !focused {
		f := d.drawPartialFault()
		f.At, f.For = d.duration(0, p.Safety/2), d.duration(4*election, 16*election)
		f.WithClients = f.Do == MTU && d.fork("mtu with clients").Below(2) == 0
		d.addFault(f)
		if d.Below(2) == 0 { // a leader of three nodes must then stay
			d.addFault(Fault{At: f.At, For: f.For, Do: Isolate, Node: Follower})
		}
	}
	if !focused {
		d.fork("resignation").drawResignation()
	}
	switch d.Below(4) {
	case 0:
		f := d.drawPartialFault()
		f.At, f.Stays = p.Safety-d.duration(0, 4*election), true
		d.addFault(f)
	case 1, 2:
		p.Silence = true
		if d.Below(2) == 0 { // the leader is not notified of these losses, and must ask again
			lasts := d.duration(0, 2*election)
			d.addFault(Fault{At: p.Safety - lasts, For: lasts, Do: Lose, Message: "MsgAppResp", PPM: 1_000_000})
		}
	}
}

// drawResignation gives a third of the plans with a stalled leader timeouts that are longer than
// its patience, as they are by default. It then resigns with writes open. Some plans also lose the
// acknowledgements for that long, so that the next leader has those writes and commits them.
func (d *generator) drawResignation() {
	p, election := d.p, d.electionTimeout()
	stalls := slices.ContainsFunc(p.Faults, func(f Fault) bool { return f.Do == MTU || f.Do == CutAppend })
	if d.Below(32) == 0 {
		at, lasts := d.duration(second, p.Safety/2), d.duration(7*election, 10*election)
		d.addFault(Fault{At: at, For: lasts, Do: Lose, Message: "MsgAppResp", PPM: 1_000_000})
	} else if !stalls || d.Below(3) > 0 {
		return
	}
	p.Clients.Attempt = 8 * election
	p.Clients.Deadline = max(p.Clients.Deadline, p.Clients.Attempt)
	if p.Node.RequestTicks != 0 {
		p.Node.RequestTicks = max(p.Node.RequestTicks, 10*p.Node.ElectionTicks)
	}
}

// drawPartialFault draws the kind and the victim of a fault that lets heartbeats pass.
func (d *generator) drawPartialFault() Fault {
	switch node := pick(d, Leader, Leader, Any); d.Below(3) {
	case 0:
		// An append without entries has about 15 bytes, and one with a small put about 60.
		return Fault{Do: MTU, Node: node, Bytes: pick(d, 40, 100, 500)}
	case 1:
		return Fault{Do: CutAppend, Node: node}
	}
	return Fault{Do: CutForward, Node: pick(d, Leader, Follower, Follower)}
}
