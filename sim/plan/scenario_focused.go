package plan

import "slices"

// drawFocusedPlan repeats the scenarios of one theme, such as membership churn or snapshot
// catch-up, and injects nothing else. Random crashes then cannot mask the damage, and rare
// interleavings get many attempts. The clients are idle between scenarios, so that later writes do
// not hide a wrong state.
//
// A theme is a function that sets the options that its scenarios need, and returns the scenarios
// and the least time between two of them.
func (d *generator) drawFocusedPlan() {
	themes := []func() (scenarios []scenario, apart Duration){
		d.snapshotCatchUp, d.snapshotCatchUp, d.snapshotCatchUp, d.snapshotCatchUp, d.membershipChurn,
		d.membershipChurn, d.leaderLeaseReads, d.leaderLeaseReads, d.logOverwrites, d.logOverwrites, d.logOverwrites,
		d.crashRecovery, d.crashRecovery, d.impatientClients, d.impatientClients, d.rapidElections,
	}
	// Scenarios take several election timeouts, so short timeouts allow more of them.
	if n := &d.p.Node; n.ElectionTicks > 5 && d.Below(2) == 0 {
		n.ElectionTicks = 5
		n.HeartbeatTicks = min(n.HeartbeatTicks, 2)
	}
	scenarios, apart := themes[d.Below(len(themes))]()
	election := d.electionTimeout()
	last := d.p.Safety - 3*election
	for at := 2*election + d.duration(0, election); at <= last; at += apart + d.duration(0, apart/2) {
		pick(d, scenarios...)(at, election)
	}
	d.drawEnding()
}

// electionTimeout returns the least time that a follower waits before it campaigns.
func (d *generator) electionTimeout() Duration {
	return d.p.Node.Tick * Duration(d.p.Node.ElectionTicks)
}

// addTriggeredFault adds a fault that is armed at time at, and is then injected when a randomly
// chosen one of moments, such as a vote or an election, occurs at a node. The parameter election is
// the election timeout.
func (d *generator) addTriggeredFault(at, election Duration, moments ...Moment) {
	f := Fault{At: at, When: pick(d, moments...), For: d.duration(0, pick(d, election/4, election, 3*election))}
	f.After = d.duration(0, pick(d, 0, milli, 20*milli, 100*milli, election))
	f.Do = pick(d, Crash, Crash, Crash, Crash, Stop, Isolate, OneWay, Deaf, Pause, Busy, CrashAt, DiskSlow)
	f.Node = pick(d, Itself, Itself, Other, Leader, Follower)
	switch f.Do {
	case CrashAt:
		f.Op, f.Nth = pick(d, OpPersisted, OpPersisted, OpRecovery, "sync", "syncdir"), 1+d.Below(3)
	case DiskSlow:
		f.Latency = d.duration(milli, election)
	}
	d.addFault(f)
}

// addMemberChange adds a membership change or a leader transfer. Because a node may refuse any
// single attempt, it adds the operation repeatedly. The parameter times is the number of attempts,
// and the parameter apart is the longest random gap between two.
func (d *generator) addMemberChange(at Duration, do Action, node, times int, apart Duration) {
	for range times {
		d.memberChanges = append(d.memberChanges, Operation{At: at, Do: do, Node: node})
		at += d.duration(0, apart)
	}
}

// membershipChurn sets up a plan that only adds and removes members of a small cluster while
// leaders change, down to removing one of two members. It returns the scenarios to repeat and the
// least time between two of them.
func (d *generator) membershipChurn() ([]scenario, Duration) {
	d.p.Nodes, d.p.Spares = pick(d, 2, 2, 2, 3, 4), pick(d, 1, 2, 3)
	d.useManyClients()
	// A node that applies slowly knows of a committed change long before it follows that change.
	d.p.Node.ApplyBytes = pick(d, d.p.Node.ApplyBytes, 1)
	in, next := []int{1, 2, 3, 4}[:d.p.Nodes], d.p.Nodes+1
	return []scenario{func(at, election Duration) {
		d.disturbMemberChange(at, election)
		switch {
		case len(in) > 1 && (next > d.p.Nodes+d.p.Spares || d.Below(2) == 0):
			i := d.Below(len(in))
			d.removeMember(at, election, in[i])
			in = slices.Delete(in, i, i+1)
		case next <= d.p.Nodes+d.p.Spares && d.Below(4) == 0: // a learner that is never promoted
			d.addMemberChange(at, AddMember, next, 2, election)
			d.addMemberChange(at+3*election, Remove, next, 2, election)
			d.wipeDuringRemoval(at+3*election, next)
			next++
		case next <= d.p.Nodes+d.p.Spares:
			d.addMemberChange(at, AddMember, next, 1+d.Below(2), election)
			d.addMemberChange(at+election, Promote, next, 4, election)
			in = append(in, next)
			next++
		}
	}}, 4 * d.electionTimeout()
}

// useManyClients adds enough clients that writes are waiting when the next leader is elected.
func (d *generator) useManyClients() {
	d.p.Clients.Count, d.p.Clients.Pipeline = pick(d, 3, 8, 16), pick(d, 1, 2, 4, 8)
}

// disturbMemberChange adds faults, writes and leader transfers around a membership change. The
// parameter election is the election timeout.
func (d *generator) disturbMemberChange(at, election Duration) {
	for range d.Below(4) {
		d.addTriggeredFault(at-d.duration(0, election), election, LogsChange, CommitsChange, AppliesChange,
			AppliesChange, Leads, HandsOver, Votes)
	}
	if d.Below(3) > 0 { // writes arrive together with the change
		d.addWindow(at-pick(d, 20*milli, 100*milli), pick(d, 100*milli, 300*milli, 3*election), 0)
	}
	if d.Below(2) == 0 { // the leader is lost while a follower is still writing the change
		slow := Fault{
			At: at - 10*milli, When: pick(d, LogsChange, CommitsChange), For: election, Do: DiskSlow, Node: Other,
			Latency: d.duration(election, 3*election),
		}
		d.addFault(slow)
		d.addFault(Fault{
			At: slow.At, When: CommitsChange, After: d.duration(0, election/2), For: d.duration(election, 3*election),
			Do: pick(d, Crash, Isolate), Node: Itself,
		})
	}
	if d.Below(4) == 0 {
		d.addMemberChange(at+d.duration(-election, election), Transfer, 0, 1, 0)
	}
}

// removeMember removes a member, and often makes the leader fail before the removal completes. The
// member may then be switched off, or it may have lost its disk. The parameter election is the
// election timeout.
func (d *generator) removeMember(at, election Duration, node int) {
	d.addMemberChange(at, Remove, node, 1+d.Below(4), election)
	if d.Below(2) == 0 {
		d.addFault(Fault{
			At: at - 10*milli, When: LogsChange, After: d.duration(0, pick(d, 5*milli, 30*milli)),
			For: d.duration(0, pick(d, election/2, 2*election)),
			Do:  pick(d, Crash, Crash, OneWay, OneWay, Isolate, Pause, Busy, Busy), Node: Itself,
		})
	}
	if d.Below(3) == 0 {
		d.addFault(Fault{
			At: at - 10*milli, When: AppliesChange, After: d.duration(0, pick(d, 0, milli, 20*milli)),
			For: d.duration(0, election), Do: Crash, Node: pick(d, Leader, Itself),
		})
	}
	switch d.Below(5) {
	case 0, 1:
		d.addFault(Fault{
			At: at, When: AppliesChange, After: d.duration(0, election), Do: Crash, Node: Number(node), Stays: true,
		})
	case 2: // the member has just lost its disk, and returns with an empty one
		away := d.duration(0, pick(d, 100*milli, election))
		d.addFault(Fault{At: at - away + d.duration(0, 20*milli), For: away, Do: Wipe, Node: Number(node)})
	case 3:
		d.wipeDuringRemoval(at, node)
	}
}

// wipeDuringRemoval restarts a node that is being removed with an empty disk, while its peers still
// send to it. The leader is busy, so it applies the removal in one step with everything that
// arrives meanwhile.
func (d *generator) wipeDuringRemoval(at Duration, node int) {
	tick := d.p.Node.Tick
	d.addFault(Fault{
		At: at, When: pick(d, LogsChange, CommitsChange), For: d.duration(0, tick), Do: Wipe, Node: Number(node),
	})
	d.addFault(Fault{At: at, When: CommitsChange, For: d.duration(tick, 3*tick), Do: Busy, Node: Itself})
}

// leaderLeaseReads sets up a plan that tests reads under a leader lease. It returns the scenarios
// to repeat and the least time between two of them.
func (d *generator) leaderLeaseReads() ([]scenario, Duration) {
	d.p.Nodes, d.p.Spares = pick(d, 3, 3, 3, 5, 2), 0
	d.p.Node.LeaseReads, d.p.Node.ElectionTicks = true, pick(d, 10, 5, 5)
	d.useManyClients()
	if d.Below(6) == 0 {
		return []scenario{d.lateHeartbeatAcks}, 16 * d.electionTimeout()
	}
	return []scenario{
		pick(d, d.leaseUnderDrift, d.disruptiveCandidate, d.failedTransfer, d.nodeInLaterTerm, d.pausedLeader),
		pick(d, d.disruptiveCandidate, d.failedTransfer, d.pausedLeader),
	}, 4 * d.electionTimeout()
}

// disruptiveCandidate makes a node campaign that does not hear the leader, while other nodes
// restart and the leader is cut off. The parameter election is the election timeout.
func (d *generator) disruptiveCandidate(at, election Duration) {
	d.addFault(Fault{At: at, For: 3 * election, Do: OneWay, Node: Leader, Peer: Number(1 + d.Below(d.p.Nodes))})
	for range d.p.Nodes/2 + d.Below(2) {
		d.addFault(Fault{
			At: at + election/2, When: Campaigns, After: d.duration(0, pick(d, 0, milli)),
			For: d.duration(0, pick(d, 0, milli, 20*milli)), Do: Crash, Node: Other,
		})
	}
	d.addFault(Fault{
		At: at + election/2, When: pick(d, Campaigns, Stands), After: d.duration(0, 10*milli), For: 2 * election,
		Do: pick(d, Isolate, Deaf), Node: Leader,
	})
	// The operations are mostly reads: they renew the leader lease, and after a write the candidate
	// could not win.
	d.windows = append(d.windows, workloadWindow{at: at + election/2, length: 2 * election, staleLeader: true})
}

// nodeInLaterTerm leaves a node in a later term than the leader's. Its responses make other nodes
// forget their leader. The parameter election is the election timeout.
func (d *generator) nodeInLaterTerm(at, election Duration) {
	d.addFault(Fault{At: at, For: d.duration(election, 2*election), Do: pick(d, Pause, Isolate), Node: Leader})
	d.addFault(Fault{At: at, When: Stands, For: d.duration(0, 3*election), Do: pick(d, OneWay, Isolate), Node: Itself})
	d.addFault(Fault{At: at, For: 8 * election, Do: Replay, PPM: 200_000})
	for n := range d.p.Nodes {
		d.addFault(Fault{
			At: at + 2*election, For: 4 * election, Do: OneWay, Node: Number(1 + n),
			Peer: Number(1 + d.Below(d.p.Nodes)),
		})
	}
	d.addFault(Fault{
		At: at + d.duration(3*election, 5*election), For: 2 * election, Do: pick(d, Isolate, Deaf), Node: Leader,
	})
	d.windows = append(d.windows, workloadWindow{at: at + 2*election, length: 4 * election, staleLeader: true})
}

// crashRecovery sets up a plan in which nodes lose power during starts, snapshots, compactions and
// votes. It returns the scenarios to repeat and the least time between two of them.
func (d *generator) crashRecovery() ([]scenario, Duration) {
	n := &d.p.Node
	n.SnapshotEntries, n.TailEntries, n.SegmentBytes = pick(d, 5, 20), pick(d, 1, 10), 1<<10
	d.p.Nodes = pick(d, d.p.Nodes, 1, 2, 3)
	d.drawLostWrites()
	return []scenario{
		d.repeatedCrashes, d.repeatedDiskErrors, d.damagedRestart, d.restartUnderLoad, d.disturbedDiskWork,
	}, 4 * d.electionTimeout()
}

// disturbedDiskWork injects faults just as nodes start, vote, compact their logs or handle
// snapshots. The parameter election is the election timeout.
func (d *generator) disturbedDiskWork(at, election Duration) {
	for range 2 + d.Below(4) {
		d.addTriggeredFault(at, election, Starts, Starts, Compacts, SavesSnapshot, TakesSnapshot, Votes)
		at += d.duration(0, election)
	}
}

// rapidElections sets up a plan in which leaders follow each other closely. It returns the
// scenarios to repeat and the least time between two of them.
func (d *generator) rapidElections() ([]scenario, Duration) {
	d.p.Nodes = pick(d, 3, 3, 4, 5)
	return []scenario{
		d.leaderFailures, d.unnoticedTransfer, d.failedTransfer, d.campaignDuringRestarts, d.disturbedElection,
	}, 4 * d.electionTimeout()
}

// disturbedElection takes the leader away, and injects faults at the moments of the election that
// follows. The parameter election is the election timeout.
func (d *generator) disturbedElection(at, election Duration) {
	for range 2 + d.Below(4) {
		d.addTriggeredFault(at, election, Votes, Stands, Leads, Leads, HandsOver, Campaigns)
		at += d.duration(0, election)
	}
	d.addFault(Fault{At: at, For: election, Do: pick(d, Crash, Isolate, Pause), Node: Leader})
	d.addWindow(at-election, 3*election, 0)
}
