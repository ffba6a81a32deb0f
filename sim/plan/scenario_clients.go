package plan

// The scenarios in this file test retries: an attempt that its client has given up may still take
// effect, before or after the next one.

// impatientClients sets up a plan in which a small cluster often answers later than its clients
// wait. It returns the scenarios to repeat and the least time between two of them.
func (d *generator) impatientClients() ([]scenario, Duration) {
	c := &d.p.Clients
	d.p.Nodes, d.p.Spares = pick(d, 1, 1, 2, 3, 3), 0
	d.useManyClients()
	c.Sessions, c.Attempt = d.Below(2) > 0, 500*milli
	d.p.Node.SessionsMax = pick(d, 0, 3)
	if c.Sessions {
		return []scenario{d.lateAnswers, d.lateAnswers, d.lateAnswers, d.restartUnderLoad}, 3 * second / 2
	}
	// Without a session, a client waits for a write until its deadline or a broken connection.
	return []scenario{d.lateAnswers, d.restartUnderLoad, d.restartUnderLoad}, 4 * d.electionTimeout()
}

// lateAnswers delays a node's requests, writes or answers by about the time for which a client
// waits.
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
	d.addWindow(at-wait/8, f.For+wait/2, 0)
}

// restartUnderLoad restarts a leader whose disk is slow, so that requests are open when it stops,
// and others arrive while it catches up. The parameter election is the election timeout.
func (d *generator) restartUnderLoad(at, election Duration) {
	d.addFault(Fault{
		At: at - election/2, For: 4 * election, Do: DiskSlow, Node: Leader, Latency: d.duration(milli, election/2),
	})
	d.addFault(Fault{At: at, For: d.duration(0, election/4), Do: pick(d, Crash, Crash, Stop), Node: Leader})
	d.addWindow(at-election/2, election/2, 0)
	d.addWindow(at, 3*election, 0)
}
