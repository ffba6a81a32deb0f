package plan

const (
	// putOverheadBytes bounds what a put takes of a link in addition to its padding: its key, its
	// append, and the notices of its commit. heartbeatBytes is what the empty appends that follow
	// heartbeats take in a second.
	putOverheadBytes = 320
	heartbeatBytes   = 1000
	// loadStart is when the cluster has a leader and its data, and the faults of a load begin.
	loadStart = 3 * second
	// transferTime is how long the store's snapshot takes on the laggard's link.
	transferTime = 3 * second
	// catchUpPercent is the time that a laggard gets, relative to the least that its link allows.
	catchUpPercent = 125
)

// drawLoadPlan replaces one standard plan in 10 by one with steady load on a narrow link or a slow
// disk, and reports whether it did. Sizes and rates are about a hundredth of real ones, and times
// are real.
func (d *generator) drawLoadPlan() bool {
	s, p := d.fork("load plan"), d.p
	if p.Profile != "standard" || s.Below(10) > 0 {
		return false
	}
	*p = Plan{
		Version: Version, Seed: p.Seed, Profile: p.Profile, Nodes: 3, Safety: 2 * loadStart, Liveness: 30 * second,
		Node: Node{
			Tick: 100 * milli, ElectionTicks: 5, HeartbeatTicks: 1, RequestTicks: 100, SnapshotEntries: 1000,
			TailEntries: 1000, SegmentBytes: 16 << 10, FoundingVersion: FoundingVersionMax, HistoryBytes: 2000,
			AvoidSlowNodes: s.Below(6) == 0,
		},
		Network: Network{LatencyMin: 50 * micro, LatencyMax: milli, Ordered: true, Connections: true},
		Disk:    Disk{SyncMin: 100 * micro, SyncMax: 2 * milli},
		Clients: Clients{Count: 1, Pipeline: 8, Attempt: 5 * second, Deadline: 5 * second},
		Load:    Load{At: loadStart, Burst: 1, AtFollower: s.Below(3) == 0},
	}
	pick(s, s.narrowLaggard, s.narrowLaggard, s.narrowLaggard, s.slowQuorum)()
	return true
}

// setLoad makes the load a percentage of a capacity in puts per second. It returns the bytes per
// second that carry that capacity, and scales the limits of replication to them.
func (d *generator) setLoad(capacity, percent int) (rate int) {
	p, n := d.p, &d.p.Node
	p.Load.Every = Duration(p.Load.Burst) * second * 100 / Duration(capacity*percent) / micro * micro
	rate = capacity * (p.Clients.Padding + putOverheadBytes)
	n.EntryBytes = rate / pick(d, 1, 1, 4)
	n.MessageBytes, n.InflightBytes = n.EntryBytes/17*16, 3*rate
	n.Knobs.ForwardPacketBytes, n.Knobs.ProbeBytes = 256, 256
	return rate
}

// narrowLaggard makes a follower need a snapshot behind a narrow link. The load takes up to 80% of
// that link, or more than all of it.
func (d *generator) narrowLaggard() {
	p, n, l := d.p, &d.p.Node, &d.p.Load
	p.Clients.Padding = pick(d, 20, 2000, 2000, 4000)
	percent := pick(d, 45, 45, 60, 80, 80, 80, 300, pick(d, 110, 300))
	rate := d.setLoad(12, percent)
	store := rate * int(transferTime/second)
	p.Bulk = Bulk{Keys: 20, ValueBytes: (store - n.HistoryBytes - 2*p.Clients.Padding) / 20}
	n.SnapshotBytes, n.SegmentBytes = store/pick(d, 1, 1, 4), max(segmentBytesMin, store/pick(d, 4, 16))
	n.Knobs.SnapshotChunkBytes, n.Knobs.TailBytes, n.TailEntries = 4096, 4096, 16
	if p.Clients.Padding < putOverheadBytes {
		n.Knobs.SnapshotChunkBytes, n.TailEntries = 1024, 2
	}
	node, blocked := d.addLaggard()
	if percent < 100 && d.Below(3) > 0 {
		at, pause := l.At+blocked+d.duration(0, transferTime/3), d.duration(second, 2*second)
		p.Faults = append(p.Faults, Fault{At: at, For: pause, Do: pick(d, Busy, Pause), Node: Number(node)})
		blocked += pause
		n.Knobs.TailBytes = pick(d, n.Knobs.TailBytes, 65536, 65536) // the backlog may fit
	} else if d.Below(2) == 0 {
		p.Cost.MemoryBytes = 4*store + 64<<10
	}
	// The log holds the backlog, which may reach the bound in memory or two snapshots, and what was
	// written since the older of two snapshots. The rest allows for history and for spare segments.
	l.LogBytes = 8*int(n.Knobs.TailBytes) + 6*store + 8*n.SegmentBytes
	p.Safety = l.At + 5*transferTime
	if percent < 100 {
		// The link's spare share must carry the snapshot, and make up for the time that it is idle.
		l.Laggard, l.CatchUp = node, (transferTime+blocked)*catchUpPercent/Duration(100-percent)
		p.Safety = l.At + l.CatchUp + second
	}
	d.addFault(Fault{At: loadStart, For: p.Safety, Do: Narrow, Node: Number(node), Rate: rate + heartbeatBytes})
}

// addLaggard adds a node that lacks the store's data at loadStart: a restarted, a wiped or a new
// one. It returns the node, and for how long after the start of the load it may get no snapshot.
func (d *generator) addLaggard() (node int, blocked Duration) {
	p := d.p
	switch d.Below(6) {
	case 0:
		p.Spares = 1
		d.addOperatorAction(loadStart, AddMember, 4)
		return 4, second / 2
	case 1:
		p.Replacement, node = AutomaticReplacement, pick(d, 3, 3, 4)
		if node == 4 { // a learner
			p.Spares = 1
			d.addOperatorAction(loadStart/2, AddMember, 4)
		}
		d.addOperatorAction(loadStart-second, Transfer, 1)
		p.Faults = append(p.Faults, Fault{At: loadStart - second/4, For: second / 4, Do: Wipe, Node: Number(node)})
		return node, (silenceElections + 2) * d.electionTimeout()
	case 2, 3, 4:
		d.overwriteLeaderEntries()
	}
	p.Faults = append(p.Faults, Fault{At: second / 5, For: loadStart - second/5, Do: Crash, Node: Number(3)})
	return 3, second / 2
}

// overwriteLeaderEntries lets node 1 save a snapshot for the laggard, and then take a write that
// another leader overwrites. Node 1 leads again when the load begins, so its segments hold two
// entries for an index that the laggard needs.
func (d *generator) overwriteLeaderEntries() {
	p, cut := d.p, loadStart+second/2
	d.addOperatorAction(loadStart-second/2, Transfer, 1)
	p.Faults = append(p.Faults, Fault{At: cut, For: 3 * second / 2, Do: Isolate, Node: Number(1)})
	d.addOperatorAction(cut+20*milli, Put, 0)
	put := &p.Operations[len(p.Operations)-1]
	put.Key, put.Target = "k1", Deposed
	d.addOperatorAction(cut+2*second, Transfer, 1)
	p.Load.At = cut + 2*second + second/4
}

// slowQuorum takes one follower down, and slows the other's link or disk. The load is twice what
// that follower can take, or comes in bursts that it can take within the clients' timeout.
func (d *generator) slowQuorum() {
	const capacity = 10
	p, l := d.p, &d.p.Load
	p.Clients.Padding, p.Safety = 2000, loadStart+OverloadSettleTime+12*second
	l.Lease, l.Capacity = 10*second, capacity
	percent := 200
	if d.Below(4) == 0 {
		l.Capacity, l.Burst, percent = 0, pick(d, 1, capacity, 3*capacity/2), pick(d, 50, 80)
	}
	rate := d.setLoad(capacity, percent)
	narrow := Fault{Do: Narrow, Rate: rate + heartbeatBytes}
	slow := pick(d, narrow, narrow, Fault{Do: DiskSlow, Rate: rate}, Fault{Do: DiskSlow, Latency: 800 * milli})
	if slow.Latency > 0 { // a sync carries one batch, which is one entry
		p.Node.EntryBytes, p.Node.MessageBytes = int(Duration(rate)*slow.Latency/second), rate/2
	}
	slow.At, slow.For, slow.Node = loadStart, p.Safety, Follower
	p.Faults = append(p.Faults, Fault{At: loadStart - second/2, For: p.Safety, Do: Crash, Node: Follower}, slow)
}
