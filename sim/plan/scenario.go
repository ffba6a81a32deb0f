package plan

// scenario adds a short sequence of faults to the plan, together with the operations that expose
// their effect. Independent random faults would almost never hit a bug that needs several faults
// within one election timeout. at is the scenario's start, and election the election timeout.
//
// Random faults find most bugs as fast. Add a scenario only for a planted bug or a probe that they
// miss.
type scenario func(at, election Duration)

// workloadWindow is a period in which client operations are concentrated, so that they meet the
// faults of a scenario.
type workloadWindow struct {
	at, length  Duration
	staleLeader bool // nearly all operations are reads at a leader that may be deposed
	writes      bool // nearly all operations are writes at a leader that may be deposed
	reader      int  // if not 0, nearly all operations are reads at this node
}

// drawFocusedPlan repeats the scenarios of one theme, such as membership churn or snapshot
// catch-up, and injects nothing else. Random crashes then cannot mask the damage, and rare
// interleavings get many attempts. The clients are idle between scenarios, so that later writes do
// not hide a wrong state.
//
// A theme is a function that sets the options that its scenarios need, and returns the scenarios
// and the least time between two of them.
func (d *generator) drawFocusedPlan() {
	themes := []func() (scenarios []scenario, apart Duration){
		d.snapshotCatchUp, d.snapshotCatchUp, d.snapshotCatchUp, d.membershipChurn, d.membershipChurn,
		d.leaderLeaseReads, d.leaderLeaseReads, d.logOverwrites, d.leaderRestarts,
	}
	// Scenarios take several election timeouts, so short timeouts allow more of them.
	if n := &d.p.Node; n.ElectionTicks > 5 && d.Below(2) == 0 {
		n.ElectionTicks = 5
		n.HeartbeatTicks = min(n.HeartbeatTicks, 2)
	}
	theme := themes[d.Below(len(themes))]
	if d.fork("follower reads").Below(5) == 0 {
		theme = d.followerReads
	}
	scenarios, apart := theme()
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

// useManyClients adds enough clients that writes are waiting when the next leader is elected.
func (d *generator) useManyClients() {
	d.p.Clients.Count, d.p.Clients.Pipeline = pick(d, 3, 8, 16), pick(d, 1, 2, 4, 8)
}

// addFault adds a scenario's fault, and moves its start into the safety phase, the part of a run in
// which faults are injected.
func (d *generator) addFault(f Fault) {
	f.At = max(0, min(f.At, d.p.Safety-milli))
	d.p.Faults = append(d.p.Faults, f)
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

// addWindow asks that the clients' operations be concentrated in a period. Most reads go to the
// nodes that believe they lead.
func (d *generator) addWindow(at, length Duration) {
	d.windows = append(d.windows, workloadWindow{at: at, length: length})
}

// addWrites is like addWindow, but nearly all operations in the period are writes. They go to the
// oldest leader, which may be deposed.
func (d *generator) addWrites(at, length Duration) {
	d.windows = append(d.windows, workloadWindow{at: at, length: length, writes: true})
}

// placeInWindow moves an operation into a random one of the periods in which scenarios want client
// traffic. It may turn the operation into a read at a node that believes it leads.
func (d *generator) placeInWindow(o *Operation) {
	s := &d.windows[d.Below(len(d.windows))]
	o.At = max(0, min(s.at+d.duration(0, s.length), d.p.Safety))
	switch {
	case s.staleLeader && d.Below(8) > 0:
		o.Do, o.Node, o.Target = GetFollower, 0, Deposed
	case s.reader != 0 && d.Below(8) > 0:
		o.Do, o.Node = GetFollower, s.reader
	case s.writes && d.Below(8) > 0:
		if o.Node, o.Target = 0, Deposed; o.Do.IsRead() {
			o.Do = Put
		}
	case !o.Do.IsRead():
		o.Target = pick(d, "", "", Leader)
	case d.Below(3) > 0:
		o.Do, o.Node, o.Target = GetFollower, 0, pick(d, Deposed, Deposed, Leader)
	}
}
