package plan

import "slices"

// scenario adds a short sequence of faults to the plan, together with the operations that expose
// their effect. Independent random faults would almost never hit a bug that needs several faults
// within one election timeout. at is the scenario's start, and election the election timeout.
type scenario func(at, election Duration)

// workloadWindow is a period in which client operations are concentrated, so that they meet the
// faults of a scenario.
type workloadWindow struct {
	at, length  Duration
	node        int  // the node that gets the reads; 0 for the nodes that believe they lead
	staleLeader bool // nearly all operations are reads at a leader that may be deposed
	writes      bool // nearly all operations are writes at a leader that may be deposed
}

// drawScenarios gives half of the plans scenarios (scripted sequences of faults). It picks two, and
// adds one or the other about once in five seconds. Plans with lease reads get scenarios more
// often, because little else tests leader leases.
func (d *generator) drawScenarios() {
	if d.Below(2) == 0 && (!d.p.Node.LeaseReads || d.Below(2) == 0) {
		return
	}
	all := []scenario{d.unnoticedTransfer, d.deposedLeader, d.pausedLeader, d.campaignDuringRestarts, d.leaderFailures,
		d.slowReader, d.repeatedCrashes, d.hungLeaderDisk, d.slowDiskFailover, d.minorityWithSlowDisk,
		d.returningLeader, d.overlappingMemberChanges, d.minorityDown, d.stableLeader,
		d.strandedEntries, d.failedTransfer, d.lateAnswers, d.restartUnderLoad, d.slowFollower,
		d.repeatedDiskErrors}
	a, b := pick(d, all...), pick(d, all...)
	if d.p.Node.LeaseReads && d.Below(4) > 0 {
		a = pick(d, d.leaseUnderDrift, d.lateHeartbeatAcks)
	}
	election := d.electionTimeout()
	for range 1 + d.Below(int(d.p.Safety/(5*second))) {
		pick(d, a, b)(d.duration(2*second, d.p.Safety*2/3), election)
	}
	d.p.Clients.Count, d.p.Clients.Pipeline = pick(d, 8, 16), pick(d, 2, 4, 8)
}

// addFault adds a scenario's fault, and moves its start into the safety phase, the part of a run in
// which faults are injected.
func (d *generator) addFault(f Fault) {
	f.At = max(0, min(f.At, d.p.Safety-milli))
	d.p.Faults = append(d.p.Faults, f)
}

// extendSafety makes the phase with faults last at least until end, for a scenario that shows
// nothing if it is cut short.
func (d *generator) extendSafety(end Duration) { d.p.Safety = max(d.p.Safety, end) }

// addWindow asks that the clients' operations be concentrated in a period. node is the node that
// gets the reads, or 0 for the nodes that believe they lead.
func (d *generator) addWindow(at, length Duration, node int) {
	d.windows = append(d.windows, workloadWindow{at: at, length: length, node: node})
}

// addWrites is like addWindow, but nearly all operations in the period are writes. They go to the
// oldest leader, which may be deposed.
func (d *generator) addWrites(at, length Duration) {
	d.windows = append(d.windows, workloadWindow{at: at, length: length, writes: true})
}

// unnoticedTransfer transfers leadership while the leader is cut off in one or both directions, so
// that it does not learn of its successor. The parameter election is the election timeout.
func (d *generator) unnoticedTransfer(at, election Duration) {
	d.transfers = append(d.transfers, at)
	d.addFault(Fault{
		At: at + d.duration(-30*milli, 30*milli), For: d.duration(election/2, 3*election),
		Do: pick(d, Deaf, Deaf, Isolate, OneWay), Node: Leader,
	})
	d.addWindow(at-election/2, 2*election, 0)
}

// failedTransfer transfers leadership, and disturbs the successor and the voters in the middle of
// the election. The parameter election is the election timeout.
func (d *generator) failedTransfer(at, election Duration) {
	d.transfers = append(d.transfers, at)
	f := Fault{
		At: at, When: pick(d, HandsOver, Stands, Stands, Votes), For: d.duration(election, 3*election),
		After: d.duration(0, pick(d, 0, d.p.roundTrip())), Do: pick(d, Crash, Isolate, Deaf, Pause), Node: Other,
	}
	if f.When == Stands {
		f.Node = Itself
	}
	d.addFault(f)
	if d.Below(2) == 0 {
		d.addFault(Fault{
			At: at, When: Votes, For: d.duration(election, 2*election), Do: pick(d, Pause, Busy, Suspend),
			Node: pick(d, Itself, Follower),
		})
	}
	d.addWindow(at-election/2, 2*election, 0)
}

// deposedLeader cuts a leader off until another one is elected. A slow clock makes it believe for
// longer that it leads. The parameter election is the election timeout.
func (d *generator) deposedLeader(at, election Duration) {
	if d.Below(2) == 0 {
		d.addFault(Fault{At: at - election, For: 4 * election, Do: Drift, Node: Leader, PPM: -120_000})
	}
	if d.Below(3) == 0 {
		d.addFault(Fault{
			At: at - election, For: d.duration(election, 3*election), Do: Slow, Node: Leader,
			Latency: d.duration(milli, election/2),
		})
	}
	d.addFault(Fault{
		At: at, For: d.duration(election, 6*election),
		Do: pick(d, Isolate, Isolate, Deaf, Deaf, OneWay, Clog), Node: Leader,
	})
	d.addWindow(at-pick(d, election/4, 20*milli), pick[Duration](d, 2, 2, 4)*election, 0)
}

// leaseUnderDrift cuts off a leader that has just extended its leader lease. By its slow clock the
// leader lease is still valid when the others' fast clocks start an election. The parameter
// election is the election timeout.
func (d *generator) leaseUnderDrift(at, election Duration) {
	for n := 1; n <= d.p.Nodes; n++ {
		d.addFault(Fault{At: at - election, For: 3 * election, Do: Drift, Node: Number(n), PPM: 60_000})
	}
	d.addFault(Fault{At: at - election, For: 3 * election, Do: Drift, Node: Leader, PPM: -120_000})
	d.addFault(Fault{At: at, For: 2 * election, Do: pick(d, Isolate, Isolate, Deaf), Node: Leader})
	d.windows = append(d.windows, workloadWindow{
		at: at - d.duration(0, 60*milli), length: election + election/4, staleLeader: true,
	})
}

// lateHeartbeatAcks delays the followers' responses to a leader, and then drops the leader's
// messages. When the leader extends its leader lease on the late responses, the followers' election
// timers have already run for a long time. The links slow down in steps and other faults are
// removed, because the leader would otherwise be deposed too early. The parameter election is the
// election timeout.
func (d *generator) lateHeartbeatAcks(at, election Duration) {
	length := d.duration(8*election, 14*election)
	at += length
	d.extendSafety(at + 3*election)
	d.removeFaults(at-length-2*election, at+2*election)
	for step := range 3 + Duration(d.Below(2)) {
		d.addFault(Fault{
			At: at - length + step*election*3/2, For: length + 4*election, Do: Slow, Node: Leader,
			Latency: d.duration(election/4, election/3),
		})
	}
	d.addFault(Fault{At: at, For: 4 * election, Do: OneWay, Node: Leader})
	d.addWindow(at-4*election, 5*election, 0)
}

// removeFaults removes the faults that overlap a period, so that they do not disturb a scenario.
func (d *generator) removeFaults(from, to Duration) {
	d.p.Faults = slices.DeleteFunc(d.p.Faults, func(f Fault) bool { return f.At < to && f.At+f.For > from })
}

// repeatedCrashes cuts one node's power at one disk operation after another, so that each recovery
// finds the leftovers of the previous one. The parameter election is the election timeout.
func (d *generator) repeatedCrashes(at, election Duration) {
	n := Number(1 + d.Below(d.p.Nodes))
	for range 4 + d.Below(8) {
		d.addFault(Fault{
			At: at, For: 3 * election, Do: CrashAt, Node: n,
			Op: pick(d, "create", "remove", "rename", "syncdir", "syncdir", OpRecovery), Nth: 1 + d.Below(3),
		})
		at += d.duration(election/2, 3*election)
	}
}

// repeatedDiskErrors fails one disk operation after another while clients write, and cuts the power
// soon after some of the errors. A node that ignores an error then loses data. The parameter
// election is the election timeout.
func (d *generator) repeatedDiskErrors(at, election Duration) {
	d.addWindow(at, 4*election, 0)
	if d.Below(3) == 0 { // other programs fill and empty the disk meanwhile
		d.addFault(Fault{At: at, For: 4 * election, Do: DiskFluctuates, Node: Any, Period: election / 4})
	}
	for range 1 + d.Below(4) {
		f := Fault{At: at + d.duration(0, 3*election), Do: pick(d, DiskError, DiskError, DiskError, ShortWrite)}
		d.drawFaultFields(&f)
		d.addFault(f)
		if d.Below(3) == 0 {
			d.addFault(Fault{At: f.At + d.duration(0, election), For: d.duration(0, election), Do: Crash, Node: f.Node})
		}
	}
}

// damagedRestart restarts a node with damage that it can repair itself: in the unsynced tail of its
// log, in the last frame, or in a snapshot. The parameter election is the election timeout.
func (d *generator) damagedRestart(at, election Duration) {
	d.addWindow(at-election/2, 2*election, 0)
	d.addFault(Fault{
		At: at + d.duration(0, election), For: d.duration(election/2, 2*election), Do: Rot,
		Part: pick(d, PartTail, PartTail, PartEnd, PartSnapshot), Node: pick(d, Leader, Follower),
	})
}

// hungLeaderDisk hangs the leader's disk without any other fault. Writes must continue under
// another leader. The parameter election is the election timeout.
func (d *generator) hungLeaderDisk(at, election Duration) {
	length := 14 * election
	d.extendSafety(at + length)
	d.removeFaults(at-election, at+length)
	d.addFault(Fault{At: at, For: length, Do: DiskHang, Node: Leader})
	d.addWindow(at, length, 0)
}

// pausedLeader pauses and cuts off a leader. When it resumes, it handles the waiting requests
// before it can learn from its peers that it was deposed. The parameter election is the election
// timeout.
func (d *generator) pausedLeader(at, election Duration) {
	length := d.duration(election/2, 3*election)
	d.addFault(Fault{At: at, For: length, Do: pick(d, Pause, Suspend, Freeze, Freeze), Node: Leader})
	d.addFault(Fault{At: at, For: length + d.duration(0, election), Do: pick(d, Isolate, Deaf), Node: Leader})
	d.windows = append(d.windows, workloadWindow{
		at: at - election/2, length: length + election, staleLeader: d.Below(2) == 0,
	})
}

// campaignDuringRestarts makes one node miss the leader's messages while its peers restart. The
// node campaigns. A restarted peer that has forgotten the leader's recent heartbeats would vote for
// it. The parameter election is the election timeout.
func (d *generator) campaignDuringRestarts(at, election Duration) {
	d.addFault(Fault{At: at, For: 6 * election, Do: OneWay, Node: Leader, Peer: Number(1 + d.Below(d.p.Nodes))})
	for range 2 + d.Below(4) {
		d.addFault(Fault{
			At: at + election + d.duration(0, 4*election), For: d.duration(0, election/4), Do: Crash, Node: Follower,
		})
	}
	d.addWindow(at+election, 5*election, 0)
}

// leaderFailures crashes or cuts off one leader after another, each before it has committed all its
// entries. The parameter election is the election timeout.
func (d *generator) leaderFailures(at, election Duration) {
	when := at
	for range 3 + d.Below(6) {
		f := Fault{
			At: when, For: d.duration(0, 3*election), Do: pick(d, Crash, Crash, Isolate, OneWay, CrashAt),
			Node: pick(d, Leader, Leader, Rising),
		}
		if f.Do == CrashAt {
			f.Op, f.Nth = OpPersisted, 1+d.Below(3)
		}
		d.addFault(f)
		when += d.duration(election/4, 2*election)
	}
	d.addWindow(at-election/4, when-at, 0)
}

// slowReader makes a node's linearizable reads take longer than the writes at other nodes. The
// parameter election is the election timeout.
func (d *generator) slowReader(at, election Duration) {
	n, length := 1+d.Below(d.p.Nodes), d.duration(election, 6*election)
	f := Fault{At: at, For: length, Do: pick(d, Slow, Clog, Lose, DiskSlow), Node: Number(n)}
	switch f.Do {
	case Slow, DiskSlow:
		f.Latency = d.duration(milli, election/2)
	case Lose:
		f.Message, f.PPM, f.Node = pick(d, "MsgReadIndex", "MsgReadIndexResp"), 500_000, ""
	}
	d.addFault(f)
	d.addWindow(at, length, n)
}

// placeInWindow moves an operation into a random one of the periods in which scenarios want client
// traffic. It may turn the operation into a read at the node that the scenario tests.
func (d *generator) placeInWindow(o *Operation) {
	s := &d.windows[d.Below(len(d.windows))]
	o.At = max(0, min(s.at+d.duration(0, s.length), d.p.Safety))
	switch {
	case s.staleLeader && d.Below(8) > 0:
		o.Do, o.Node, o.Target = GetFollower, 0, Deposed
	case s.writes && d.Below(8) > 0:
		if o.Node, o.Target = 0, Deposed; o.Do.isRead() {
			o.Do = Put
		}
	case !o.Do.isRead():
		o.Target = pick(d, "", "", Leader)
	case s.node > 0 && d.Below(4) > 0:
		o.Do, o.Node = GetFollower, s.node
	case s.node == 0 && d.Below(3) > 0:
		o.Do, o.Node, o.Target = GetFollower, 0, pick(d, Deposed, Deposed, Leader)
	}
}

// drawClockDrift gives each clock its own rate, or makes all clocks fast. A fault that slows one
// clock then moves it far from the others.
func (d *generator) drawClockDrift() {
	if d.Below(6) > 0 && (!d.p.Node.LeaseReads || d.Below(2) == 0) {
		return
	}
	least := pick(d, -60_000, 60_000)
	for n := 1; n <= d.p.Nodes; n++ {
		d.addFault(Fault{
			At: 0, For: d.p.Safety, Do: Drift, Node: Number(n),
			PPM: pick(d, least, 60_000, max(least, -20_000), max(least, 20_000)),
		})
	}
}
