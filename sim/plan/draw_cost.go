package plan

import "slices"

// drawCost draws the price of work, the faults that make a node slow, and a stretch without faults.
func (d *generator) drawCost() {
	d.fork("prices").drawPrices()
	if d.p.Profile == "quiet" {
		return
	}
	if !d.focused {
		d.fork("slow nodes").drawSlowNodes()
	}
	d.fork("calm").drawCalmStretch()
	if s := d.fork("late"); s.Below(4) > 0 {
		d.p.Faults = append(d.p.Faults,
			Fault{For: d.p.Safety, Do: Late, PPM: 250_000, Latency: pick(s, 30*milli, 30*milli, 100*milli)})
	}
}

// drawPrices makes work take time in half of the plans: about as long as on a real machine, or up
// to a hundred times longer.
func (d *generator) drawPrices() {
	if d.Below(2) == 0 {
		return
	}
	d.p.Cost.Key = pick(d, 2*micro, 20*micro, 200*micro)
	d.p.Cost.Event = pick(d, 2*micro, 20*micro, 100*micro)
	d.p.Cost.KiB = pick(d, micro, 20*micro)
}

// drawSlowNodes adds starved CPUs, narrow links and disks of low throughput to a third of the
// plans.
func (d *generator) drawSlowNodes() {
	if d.Below(3) > 0 {
		return
	}
	for range 1 + d.Below(3) {
		f := Fault{
			At: d.duration(0, d.p.Safety-second), For: d.duration(second, d.p.Safety/2),
			Do: pick(d, Starve, Narrow, DiskSlow), Node: d.drawTarget(),
		}
		if f.Do == Starve {
			f.PPM, f.Period = pick(d, 20_000, 200_000, 800_000), pick(d, 100*milli, 100*milli, second, 5*second)
		} else {
			f.Rate = pick(d, 500, 5000, 50_000)
		}
		d.p.Faults = append(d.p.Faults, f)
	}
}

// drawCalmStretch ends the faults early in one plan of eight, and lets an operator transfer the
// leadership and stop nodes gracefully in the remaining time. The clients continue meanwhile, and
// the cluster must serve them promptly.
func (d *generator) drawCalmStretch() {
	if d.Below(8) > 0 {
		return
	}
	p := d.p
	from := p.Safety / 100 * Duration(pick(d, 0, 25, 40))
	p.Faults = slices.DeleteFunc(p.Faults, func(f Fault) bool { return f.At >= from || f.Stays || f.When != "" })
	for i := range p.Faults {
		p.Faults[i].For = min(p.Faults[i].For, from-p.Faults[i].At)
	}
	p.Network.LossPPM, p.Network.ReorderPPM, p.Network.ReorderMax = 0, 0, 0
	number := 0
	for i := range p.Operations {
		number = max(number, p.Operations[i].Number)
	}
	election := p.Node.Tick * Duration(p.Node.ElectionTicks)
	for at := from + d.duration(4*election, 6*election); at < p.Safety; at += d.duration(election/2, 3*election) {
		switch d.Below(6) {
		case 0:
			p.Faults = append(p.Faults, Fault{At: at, For: p.Safety - at, Do: Rolling})
			return
		case 1, 2:
			p.Faults = append(p.Faults,
				Fault{At: at, For: d.duration(0, election/2), Do: Stop, Node: pick(d, Leader, Leader, Follower)})
		default:
			number++
			p.Operations = append(p.Operations, Operation{
				At: at, Client: 1 + d.Below(p.Clients.Count), Do: Transfer, Node: d.Below(p.Nodes + 1), Number: number,
			})
		}
	}
}
