package plan

// The scenarios in this file send reads to a leader that is deposed or has just been elected, or to
// its follower. They find the planted bugs lease-over-a-pause, vote-without-patience,
// read-in-new-term and read-without-round-*.

// leaderLeaseReads sets up a plan that tests reads under a leader lease. It returns the scenarios
// to repeat and the least time between two of them.
func (d *generator) leaderLeaseReads() ([]scenario, Duration) {
	d.p.Nodes, d.p.Spares = pick(d, 3, 3, 3, 5, 2), 0
	d.p.Node.LeaseReads, d.p.Node.ElectionTicks = true, pick(d, 10, 5, 5)
	d.useManyClients()
	return []scenario{d.leaseUnderDrift, d.failedTransfer, d.pausedLeader}, 4 * d.electionTimeout()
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
	d.addWindow(at-election/2, 2*election)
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

// leaderRestarts sets up a plan in which the leader of a small cluster restarts repeatedly. It
// returns the scenarios to repeat and the least time between two of them.
func (d *generator) leaderRestarts() ([]scenario, Duration) {
	d.p.Nodes, d.p.Spares = pick(d, 1, 1, 2, 3), 0
	d.useManyClients()
	return []scenario{d.restartUnderLoad}, 4 * d.electionTimeout()
}

// restartUnderLoad restarts a leader whose disk is slow, so that requests are open when it stops,
// and others arrive while it catches up. The parameter election is the election timeout.
func (d *generator) restartUnderLoad(at, election Duration) {
	d.addFault(Fault{
		At: at - election/2, For: 4 * election, Do: DiskSlow, Node: Leader, Latency: d.duration(milli, election/2),
	})
	d.addFault(Fault{At: at, For: d.duration(0, election/4), Do: pick(d, Crash, Crash, Stop), Node: Leader})
	d.addWindow(at-election/2, election/2)
	d.addWindow(at, 3*election)
}

// followerReads sets up a plan in which node 4 serves reads, and is no quorum together with the
// leader: first it is the learner of three voters, and then one of four and of five voters. It
// returns the scenarios to repeat and the least time between two of them.
func (d *generator) followerReads() ([]scenario, Duration) {
	d.p.Nodes, d.p.Spares = 3, 2
	n := &d.p.Node
	n.ElectionTicks, n.HeartbeatTicks = min(n.ElectionTicks, 5), min(n.HeartbeatTicks, 2)
	n.LeaseReads = false // a leader lease would limit the drift of clocks
	d.useManyClients()
	election := d.electionTimeout()
	for _, spare := range []int{4, 5} {
		d.addMemberChange(2*election, AddMember, spare, 3, election)
		d.addMemberChange(d.p.Safety*2/5, Promote, spare, 4, 2*election)
	}
	return []scenario{d.cutOffWithFollower}, 4 * election
}

// cutOffWithFollower makes a founding node the leader, and cuts it off together with node 4. The
// leader's clock is slow, so it still leads when the others have elected its successor. The
// parameter election is the election timeout.
func (d *generator) cutOffWithFollower(at, election Duration) {
	leader := 1 + d.Below(3)
	others := []int{1 + leader%3, 1 + (leader+1)%3, 5}
	d.addMemberChange(at-election/2, Transfer, leader, 1, 0)
	d.addFault(Fault{At: at, For: 3 * election, Do: Drift, Node: Number(leader), PPM: -400_000})
	d.addFault(Fault{At: at, For: 3 * election, Do: Partition, Groups: [][]int{{leader, 4}, others}})
	d.windows = append(d.windows, workloadWindow{at: at + election, length: 2 * election, reader: 4})
}
