package plan

import "slices"

// A drama is a life of one kind of trouble that comes again and again, and nothing else: what it leaves broken is not mended by the next
// crash, and what takes several rare events gets many tries. Each sets the options without which its events could not meet.

// drama draws such a life, in place of a storm of faults. The clients are quiet between the scenes: what is wrong then is not covered up by later writes.
func (d *draw) drama() {
	themes := []func() (scenes []func(at, election Duration), apart Duration){d.company, d.company, d.supplies, d.supplies, d.leases, d.leases, d.suffixes, d.recoveries, d.powers}
	scenes, apart := themes[d.Below(len(themes))]()
	election := d.election()
	for at := 2*second + d.time(0, apart); ; at += apart + d.time(0, apart) {
		if at > d.p.Safety-5*second {
			return
		}
		one(d, scenes...)(at, election)
	}
}

// election is how long a follower waits at least.
func (d *draw) election() Duration { return d.p.Node.Tick * Duration(d.p.Node.ElectionTicks) }

// ambush adds a fault that waits for one of these moments from a time on.
func (d *draw) ambush(at, election Duration, moments ...Moment) {
	f := Fault{At: at, When: one(d, moments...), For: d.time(0, one(d, election/4, election, 3*election))}
	f.After = d.time(0, one(d, 0, milli, 20*milli, 100*milli, election))
	f.Do = one(d, Crash, Crash, Crash, Crash, Isolate, OneWay, Deaf, Pause, Busy, CrashAt, DiskSlow)
	f.Node = one(d, Itself, Itself, Other, Leader, Follower)
	switch f.Do {
	case CrashAt:
		f.Op, f.Nth = one(d, OpPersisted, OpPersisted, OpRecovery, "sync", "syncdir"), 1+d.Below(3)
	case DiskSlow:
		f.Latency = d.time(milli, election)
	}
	d.trouble(f)
}

// ask adds a change of members, or a transfer, that is tried again in case it comes at a bad moment.
func (d *draw) ask(at Duration, do Action, node, times int, apart Duration) {
	for range times {
		d.turnovers = append(d.turnovers, Operation{At: at, Do: do, Node: node})
		at += d.time(0, apart)
	}
}

// company has members of a small cluster come and go while those who lead change, down to one of two.
func (d *draw) company() ([]func(at, election Duration), Duration) {
	d.p.Nodes, d.p.Spares = one(d, 2, 2, 2, 3, 4), one(d, 1, 2, 3)
	d.crowd()
	in, next := []int{1, 2, 3, 4}[:d.p.Nodes], d.p.Nodes+1
	return []func(at, election Duration){func(at, election Duration) {
		d.changing(at, election)
		switch {
		case len(in) > 1 && (next > d.p.Nodes+d.p.Spares || d.Below(2) == 0):
			i := d.Below(len(in))
			d.leaves(at, election, in[i])
			in = slices.Delete(in, i, i+1)
		case next <= d.p.Nodes+d.p.Spares && d.Below(4) == 0: // a learner that is never promoted
			d.ask(at, AddMember, next, 2, election)
			d.ask(at+3*election, Remove, next, 2, election)
			d.cleared(at+3*election, next)
			next++
		case next <= d.p.Nodes+d.p.Spares:
			d.ask(at, AddMember, next, 1+d.Below(2), election)
			d.ask(at+election, Promote, next, 4, election)
			in = append(in, next)
			next++
		}
	}}, 3*d.election() + second
}

// crowd has many clients, so that writes wait for whoever leads next.
func (d *draw) crowd() {
	d.p.Clients.Count, d.p.Clients.Pipeline = one(d, 3, 8, 16), one(d, 1, 2, 4, 8)
}

// changing draws what happens around a change of members.
func (d *draw) changing(at, election Duration) {
	for range d.Below(4) {
		d.ambush(at-d.time(0, election), election, LogsChange, CommitsChange, AppliesChange, AppliesChange, Leads, HandsOver, Votes)
	}
	if d.Below(3) > 0 { // writes come with the change
		d.play(at-20*milli, one(d, 100*milli, 300*milli, 3*election), 0)
	}
	if d.Below(4) == 0 {
		d.ask(at+d.time(-election, election), Transfer, 0, 1, 0)
	}
}

// leaves has a member removed, and often the leader fail before that is done. It may be switched off then, or be replaced because its disk is gone.
func (d *draw) leaves(at, election Duration, node int) {
	d.ask(at, Remove, node, 1+d.Below(4), election)
	if d.Below(2) == 0 {
		d.trouble(Fault{At: at - 10*milli, When: LogsChange, After: d.time(0, one(d, 5*milli, 30*milli)), For: d.time(0, one(d, election/2, 2*election)), Do: one(d, Crash, Crash, OneWay, OneWay, Isolate, Pause, Busy, Busy), Node: Itself})
	}
	if d.Below(3) == 0 {
		d.trouble(Fault{At: at - 10*milli, When: AppliesChange, After: d.time(0, one(d, 0, milli, 20*milli)), For: d.time(0, election), Do: Crash, Node: one(d, Leader, Itself)})
	}
	switch d.Below(5) {
	case 0, 1:
		d.trouble(Fault{At: at, When: AppliesChange, After: d.time(0, election), Do: Crash, Node: Number(node), Stays: true})
	case 2: // it has just lost its disk, and comes back with an empty one
		away := d.time(0, one(d, 100*milli, election))
		d.trouble(Fault{At: at - away + d.time(0, 20*milli), For: away, Do: Wipe, Node: Number(node)})
	case 3:
		d.cleared(at, node)
	}
}

// cleared has a node that is being removed start with an empty disk while its peers still talk to it. The leader is busy, and applies the removal in one
// step with all that comes meanwhile.
func (d *draw) cleared(at Duration, node int) {
	tick := d.p.Node.Tick
	d.trouble(Fault{At: at, When: one(d, LogsChange, CommitsChange), For: d.time(0, tick), Do: Wipe, Node: Number(node)})
	d.trouble(Fault{At: at, When: CommitsChange, For: d.time(tick, 3*tick), Do: Busy, Node: Itself})
}

// supplies has followers fall behind until they need a snapshot, and things go wrong while they get it.
func (d *draw) supplies() ([]func(at, election Duration), Duration) {
	n := &d.p.Node
	d.p.Nodes = one(d, 3, 3, 2, 5)
	n.SnapshotEntries, n.TailEntries, n.SegmentBytes = one(d, 5, 5, 20), one(d, 1, 1, 10), one(d, 1<<10, 4<<10)
	if d.Below(4) == 0 {
		return []func(at, election Duration){d.stuckBehind}, 18 * d.election()
	}
	if d.Below(2) == 0 {
		d.p.Safety = d.time(10*second, 20*second) // the last snapshot counts: a later one would make up for it
	}
	return []func(at, election Duration){d.supply}, 4 * second
}

func (d *draw) supply(at, election Duration) {
	length := d.time(election, 3*election)
	late := one(d, Follower, Number(1+d.Below(d.p.Nodes)))
	d.trouble(Fault{At: at, For: length, Do: one(d, Crash, Isolate, Isolate, Deaf), Node: late})
	d.play(at, length, 0)
	for range 1 + d.Below(3) {
		d.spoil(at+d.time(0, length), election)
	}
}

// spoil has something go wrong with the next snapshot: it can't be written, at the end or before, it arrives twice, or one of both sides fails.
func (d *draw) spoil(at, election Duration) {
	f := Fault{At: at, When: one(d, SendsSnapshot, SendsSnapshot, SavesSnapshot), For: d.time(0, 3*election), Node: Other}
	if f.When == SavesSnapshot {
		f.Node = Itself
	}
	switch d.Below(7) {
	case 0:
		d.ambush(at, election, SendsSnapshot, SendsSnapshot, TakesSnapshot, SavesSnapshot, Compacts)
		return
	case 1: // the answer is lost while the log has not taken it yet
		slow := f
		slow.Do, slow.For, slow.Latency = DiskSlow, 3*election, d.time(election/8, election)
		d.trouble(slow)
		f.Do, f.For = OneWay, d.time(0, election/2)
	case 4: // another one leads before the log has taken it
		slow := f
		slow.Do, slow.For, slow.Latency = DiskSlow, 5*election, d.time(2*election, 5*election)
		d.trouble(slow)
		f.When, f.Do, f.Node, f.For = TakesSnapshot, one(d, Isolate, Crash, Deaf), Leader, d.time(3*election, 6*election)
	case 5: // late answers bring it once more, before the node has seen the first one
		slow := f
		slow.Do, slow.For, slow.Latency = Slow, 6*election, d.time(milli, election/4)
		d.trouble(slow)
		f.Do, f.For, f.After = Busy, d.time(election, 6*election), d.time(0, election)
	case 6: // so does the network
		d.trouble(Fault{At: at, When: f.When, For: election, Do: Duplicate, PPM: 800_000})
		f.Do = Busy
	case 2:
		f.Do, f.Nth = DiskFull, 1+d.Below(one(d, 4, 8))
	default:
		f.Do, f.Nth = one(d, DiskError, ShortWrite), 1+d.Below(one(d, 4, 8))
		if f.Do == DiskError {
			f.Op = one(d, "", "write", "sync", "create", "rename", "syncdir")
		}
	}
	d.trouble(f)
}

// stuckBehind has the leader's disk hang when a follower comes back that needs a snapshot.
func (d *draw) stuckBehind(at, election Duration) {
	hangs := at + d.time(election, 3*election)
	for range 1 + d.Below((d.p.Nodes+1)/2) {
		d.trouble(Fault{At: at, For: hangs - at + d.time(0, election/2), Do: one(d, Isolate, Deaf), Node: Follower})
	}
	d.trouble(Fault{At: hangs, For: 14 * election, Do: DiskHang, Node: Leader})
	d.play(at, hangs-at, 0)
}

// leases puts reads by the leader's clock to the test.
func (d *draw) leases() ([]func(at, election Duration), Duration) {
	d.p.Nodes, d.p.Spares = one(d, 3, 3, 3, 5, 2), 0
	d.p.Node.LeaseReads, d.p.Node.ElectionTicks = true, one(d, 10, 10, 5)
	d.crowd()
	if d.Below(4) == 0 {
		return []func(at, election Duration){d.echo}, 16 * d.election()
	}
	return []func(at, election Duration){one(d, d.lapse, d.coup, d.coup, d.ahead, d.absence)}, 6 * d.election()
}

// coup has a node campaign that hears nothing of the leader, while the others restart and the leader is cut off.
func (d *draw) coup(at, election Duration) {
	d.trouble(Fault{At: at, For: 3 * election, Do: OneWay, Node: Leader, Peer: Number(1 + d.Below(d.p.Nodes))})
	for range d.p.Nodes/2 + d.Below(2) {
		d.trouble(Fault{At: at + election/2, When: Campaigns, After: d.time(0, one(d, 0, milli)), For: d.time(0, one(d, 0, milli, 20*milli)), Do: Crash, Node: Other})
	}
	d.trouble(Fault{At: at + election/2, When: one(d, Campaigns, Stands), After: d.time(0, 10*milli), For: 2 * election, Do: one(d, Isolate, Deaf), Node: Leader})
	d.stage = append(d.stage, scene{at: at + election/2, length: 2 * election, old: true}) // reads renew the lease; after a write the node could not win
}

// ahead leaves a node in a later term than the leader's, whose answers have others forget whom they follow.
func (d *draw) ahead(at, election Duration) {
	d.trouble(Fault{At: at, For: d.time(election, 2*election), Do: one(d, Pause, Isolate), Node: Leader})
	d.trouble(Fault{At: at, When: Stands, For: d.time(0, 3*election), Do: one(d, OneWay, Isolate), Node: Itself})
	d.trouble(Fault{At: at, For: 8 * election, Do: Replay, PPM: 200_000})
	for n := range d.p.Nodes {
		d.trouble(Fault{At: at + 2*election, For: 4 * election, Do: OneWay, Node: Number(1 + n), Peer: Number(1 + d.Below(d.p.Nodes))})
	}
	d.trouble(Fault{At: at + d.time(3*election, 5*election), For: 2 * election, Do: one(d, Isolate, Deaf), Node: Leader})
	d.stage = append(d.stage, scene{at: at + 2*election, length: 4 * election, old: true})
}

// recoveries has nodes lose power at one moment of their upkeep after the other.
func (d *draw) recoveries() ([]func(at, election Duration), Duration) {
	n := &d.p.Node
	n.SnapshotEntries, n.TailEntries, n.SegmentBytes = one(d, 5, 20), one(d, 1, 10), 1<<10
	return []func(at, election Duration){d.attrition, func(at, election Duration) {
		for range 2 + d.Below(4) {
			d.ambush(at, election, Starts, Starts, Compacts, SavesSnapshot, TakesSnapshot, Votes)
			at += d.time(0, election)
		}
	}}, 5 * second
}

// suffixes has leader after leader replace what others have written, or are about to.
func (d *draw) suffixes() ([]func(at, election Duration), Duration) {
	d.p.Nodes = one(d, 3, 3, 4, 5)
	d.crowd()
	return []func(at, election Duration){d.pair, d.pair, d.undertow, d.comeback, d.turnover}, 6*d.election() + second
}

// powers has those who lead follow each other closely.
func (d *draw) powers() ([]func(at, election Duration), Duration) {
	d.p.Nodes = one(d, 3, 4, 5)
	return []func(at, election Duration){d.succession, d.handover, d.wavering, func(at, election Duration) {
		for range 2 + d.Below(4) {
			d.ambush(at, election, Votes, Stands, Leads, Leads, HandsOver, Campaigns)
			at += d.time(0, election)
		}
		d.trouble(Fault{At: at, For: election, Do: one(d, Crash, Isolate, Pause), Node: Leader})
		d.play(at-election, 3*election, 0)
	}}, 5 * second
}
