package plan

// The scenarios in this file test retries: an attempt that its client has given up may still take
// effect, before or after the next one.

// impatientClients sets up a plan in which a small cluster often answers later than its clients
// wait. It returns the scenarios to repeat and the least time between two of them.
func (d *generator) impatientClients() ([]scenario, Duration) {
	c := &d.p.Clients
	d.p.Nodes, d.p.Spares = pick(d, 1, 2, 3, 3), 0
	d.useManyClients()
	c.Sessions, c.Attempt = d.Below(3) > 0, 500*milli
	d.p.Node.SessionsMax = pick(d, 0, 3)
	return []scenario{d.lateAnswers}, 2 * second
}

// lateAnswers delays a node's requests, writes or answers by about the time for which a client
// waits, and may then restart the node.
func (d *generator) lateAnswers(at, _ Duration) {
	wait := d.p.Clients.Attempt
	f := Fault{
		At: at, For: d.duration(wait/4, 3*wait), Do: pick(d, Slow, Slow, DiskSlow, Pause, Busy, ClientCut),
		Node: pick(d, Leader, Leader, Any),
	}
	if f.Do == Slow || f.Do == DiskSlow {
		f.Latency = d.duration(wait/2, 3*wait)
	}
	d.addFault(f)
	if d.Below(4) == 0 {
		d.addFault(Fault{At: at + d.duration(0, f.For), For: d.duration(0, wait), Do: Crash, Node: Leader})
	}
	d.addWindow(at-wait/8, f.For+wait/2, 0)
}
