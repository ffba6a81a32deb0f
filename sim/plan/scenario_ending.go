package plan

// The scenarios in this file end the phase with faults, and leave some faults unhealed. That is the
// cheapest test of progress without a node: a correct cluster becomes quiescent at once, which ends
// the run, and no later fault helps a cluster that is stuck.

// drawEnding adds a scenario with permanent faults to half of the plans, and to each plan whose
// theme has chosen one.
func (d *generator) drawEnding() {
	if d.ending == nil && d.Below(2) == 0 {
		d.ending = pick(d, d.minorityLost, d.minorityLost, d.minorityLost, d.leaderDiskLost)
	}
	if election := d.electionTimeout(); d.ending != nil {
		d.ending(max(0, d.p.Safety-3*election), election)
	}
}

// minorityLost takes any nodes away, some of them at a moment of an election. The parameter
// election is the election timeout.
func (d *generator) minorityLost(at, election Duration) {
	for range 1 + d.Below((d.p.Nodes+1)/2) {
		f := Fault{
			At: at + d.duration(0, 2*election), Do: pick(d, Crash, Isolate, DiskHang), Node: d.drawTarget(),
			Stays: true,
		}
		if f.Node == Rising {
			d.addFault(Fault{At: at, For: 2 * election, Do: pick(d, Isolate, Crash), Node: Leader})
			f.At, f.When, f.Node = at, pick(d, Campaigns, Stands, Votes, Leads), Itself
		}
		d.addFault(f)
	}
}

// leaderDiskLost hangs the leader's disk during writes, just as followers return that have missed
// many of them. The parameter election is the election timeout.
func (d *generator) leaderDiskLost(at, election Duration) {
	hangs := at + d.duration(election/2, 2*election)
	for range 1 + d.Below((d.p.Nodes+1)/2) {
		d.addFault(Fault{
			At: at, For: hangs - at + d.duration(0, election/2), Do: pick(d, Isolate, Deaf), Node: Follower,
		})
	}
	d.p.Node.TailEntries = pick(d, d.p.Node.TailEntries, 1) // the followers then need a snapshot
	d.addFault(Fault{At: hangs, Do: DiskHang, Node: Leader, Stays: true})
	d.addWrites(at, hangs-at+election/4)
}
