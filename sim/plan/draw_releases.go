package plan

import "slices"

// drawPeersAndReleases draws the founding and the releases of the nodes.
func (d *generator) drawPeersAndReleases() {
	if s := d.fork("peers"); s.Below(4) == 0 {
		s.drawFounding()
	}
	if s := d.fork("releases"); s.Below(6) == 0 {
		s.drawRollingUpgrade()
	}
}

// drawRollingUpgrade lets some or all nodes start with an older release, and upgrades them one by
// one. Requests for the switch arrive at random times, and just after changes of a release or of
// the members.
func (d *generator) drawRollingUpgrade() {
	p, r := d.p, &d.p.Releases
	r.Older = pick(d, 1, 2, 3, 3)
	// A cluster that was founded with a newer version switches by itself, at the first chance.
	if p.Node.FoundingVersion > r.Older && d.Below(2) == 0 {
		p.Node.FoundingVersion = 0
	}
	askAfter := func(at Duration) {
		r.Switches = append(r.Switches, at+d.duration(0, pick(d, 2*milli, 20*milli, 500*milli)))
	}
	change := func(do Kind, node int, at Duration) {
		f := Fault{At: at, For: d.duration(0, pick(d, 100*milli, second)), Do: do, Node: Number(node)}
		p.Faults = append(p.Faults, f)
		askAfter(f.At + f.For)
	}
	// With a share of 0 only spares are old, and may be added before, during or after the switch.
	share, end := pick(d, 0, 1, 2, 4), d.duration(p.Safety/4, p.Safety*3/4)
	for n := 1; n <= p.Nodes+p.Spares; n++ {
		if n > p.Nodes && d.Below(4) > 0 || n <= p.Nodes && d.Below(4) < share {
			r.Nodes = append(r.Nodes, n)
			if d.Below(8) > 0 && (n <= p.Nodes || d.Below(2) == 0) {
				change(Upgrade, n, d.duration(0, end))
			}
		}
	}
	for range d.Below(3) {
		n, at := 1+d.Below(p.Nodes), d.duration(0, end)
		change(Downgrade, n, at)
		change(Upgrade, n, at+d.duration(second, 4*second))
	}
	if d.Below(2) == 0 {
		// The first request comes when the upgrades are over, together with a change of members.
		r.Switches = nil
		if share == 0 {
			end = d.duration(0, end)
		}
		d.changeOlderMembers(end + 2*second)
	}
	for i := range p.Operations {
		if o := &p.Operations[i]; o.Do == AddMember || o.Do == Remove {
			for range 3 {
				r.Switches = append(r.Switches, o.At+d.duration(0, 3*p.Network.LatencyMax+p.Disk.SyncMax))
			}
		}
	}
	for range d.Below(8) {
		askAfter(d.duration(end+second, p.Safety))
	}
	slices.Sort(r.Switches)
}

// changeOlderMembers adds the spares that start with the older release, at the time at. If the
// cluster can do without it, it also removes one such founding node.
func (d *generator) changeOlderMembers(at Duration) {
	p, number, canRemove := d.p, 0, d.p.Nodes >= 4
	for i := range p.Operations {
		number = max(number, p.Operations[i].Number)
	}
	for _, n := range slices.Backward(p.Releases.Nodes) {
		o := Operation{At: min(at, p.Safety), Client: 1, Do: AddMember, Node: n, Target: Leader}
		if n <= p.Nodes {
			if !canRemove {
				return
			}
			o.Do, canRemove = Remove, false
		}
		number++
		o.Number, at = number, at+d.duration(0, second)
		p.Operations = append(p.Operations, o)
	}
}
