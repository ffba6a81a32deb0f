package plan

import (
	"cmp"
	"slices"
)

// drawCost draws the price of work, heavy load, the faults that make a node slow, some rare ones,
// and a stretch without faults. Most plans let nodes ignore slow ones, which halves the messages.
func (d *generator) drawCost() {
	d.p.Node.AvoidSlowNodes = d.fork("avoid slow nodes").Below(6) == 0 || d.p.Profile == "production"
	if d.p.Idle.For > 0 || d.drawSlowNodePlan() || d.drawDivergence() || d.drawLoadPlan() || d.drawTransfereePlan() {
		return
	}
	d.fork("prices").drawPrices()
	if d.p.Profile != "production" {
		d.fork("heavy load").drawHeavyLoad()
	}
	if d.p.Profile == "quiet" {
		return
	}
	if !d.focused {
		d.fork("slow nodes").drawSlowNodes()
	}
	if s := d.fork("late"); s.Below(4) > 0 {
		d.p.Faults = append(d.p.Faults,
			Fault{For: d.p.Safety, Do: Late, PPM: 250_000, Latency: pick(s, 30*milli, 30*milli, 100*milli)})
	}
	d.drawRareFaults()
	d.fork("progress").drawProgress(d.focused)
	d.fork("calm").drawCalmStretch()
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

// drawHeavyLoad adds, to one plan in twenty, bursts of small commands that are expensive to apply,
// because the store has many keys or large values. The nodes then have a memory limit that is a few
// times what all clients send.
func (d *generator) drawHeavyLoad() {
	p, n := d.p, &d.p.Node
	if d.Below(20) > 0 || p.Bulk.Keys > 0 {
		return
	}
	// The commands of a burst are admitted, and share an entry.
	n.EntryBytes, n.EntryCommands, n.Pending, n.Uncommitted, n.RequestBytes, n.DataBytes = 0, 0, 0, 0, 0, 0
	n.Knobs.EntryWork, n.Knobs.TxnCompareKeys = 0, 0
	n.HistoryBytes, n.HistoryTime, n.HistorySpareBytes, n.MemoryBytes = 128<<10, 0, 0, 0
	n.ApplyBytes, p.Cost.MemoryBytes = pick(d, 8, 64)*keyWork, 2<<20
	// Each attempt of a write may add its value to the log. The plan's snapshot and tail settings
	// let a node hold a thousand entries, so more padding would exceed the memory limit.
	p.Clients.Padding = min(p.Clients.Padding, 1000)
	p.Clients.Commands.Operations = 16
	p.Clients.Watchers, p.Clients.EtcdWatchers = 0, 0 // each would receive every value that is kept
	if p.Bulk = (Bulk{Keys: 300, Rounds: 2}); d.Below(2) == 0 {
		p.Bulk = Bulk{Keys: 12, ValueBytes: 8 << 10, Rounds: 2}
	}
	loaded := min(3*n.Tick*Duration(n.ElectionTicks), p.Safety)
	at := d.duration(loaded, (loaded+p.Safety)/2)
	forms := []Form{KeepValues, CompareAll, DeleteMost, FirstKey}
	for i, first := 0, pick(d, 0, 0, 1); i < len(forms); i++ {
		form, count := forms[(first+i)%len(forms)], pick(d, 8, 32)
		if form == KeepValues && p.Bulk.ValueBytes > 0 {
			count = 96
		}
		d.addCommands(at, count, form)
		at = min(at+d.duration(0, (p.Safety-loaded)/4), p.Safety)
	}
	slices.SortStableFunc(p.Operations, func(a, b Operation) int { return cmp.Compare(a.At, b.At) })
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
	add := func(at Duration, do Action, key string, node int) {
		number++
		p.Operations = append(p.Operations, Operation{
			At: min(at, p.Safety), Client: 1 + d.Below(p.Clients.Count), Do: do, Key: key, Node: node, Number: number,
		})
	}
	election := p.Node.Tick * Duration(p.Node.ElectionTicks)
	for at := from + d.duration(4*election, 6*election); at < p.Safety; at += d.duration(election/2, 3*election) {
		for range 4 { // a hand-over is too short for the other operations to meet it
			add(at+d.duration(0, 2*p.roundTrip()), Put, "k1", 0)
			add(at+d.duration(0, 2*p.roundTrip()), GetFollower, "k1", 1+d.Below(p.Nodes))
		}
		switch d.Below(6) {
		case 0:
			p.Faults = append(p.Faults, Fault{At: at, For: p.Safety - at, Do: Rolling})
			at = p.Safety
		case 1, 2:
			p.Faults = append(p.Faults,
				Fault{At: at, For: d.duration(0, election/2), Do: Stop, Node: pick(d, Leader, Leader, Follower)})
		default:
			add(at, Transfer, "", d.Below(p.Nodes+1))
		}
	}
	slices.SortStableFunc(p.Operations, func(a, b Operation) int { return cmp.Compare(a.At, b.At) })
}
