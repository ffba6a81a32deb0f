package plan

import "slices"

// The scenario in this file changes the membership while leaders fail. It finds the planted bug
// campaign-with-change-pending.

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

// addMemberChange adds a membership change or a leader transfer. Because a node may refuse any
// single attempt, it adds the operation repeatedly. The parameter times is the number of attempts,
// and the parameter apart is the longest random gap between two.
func (d *generator) addMemberChange(at Duration, do Action, node, times int, apart Duration) {
	for range times {
		d.memberChanges = append(d.memberChanges, Operation{At: at, Do: do, Node: node})
		at += d.duration(0, apart)
	}
}

// disturbMemberChange adds faults, writes and leader transfers around a membership change. The
// parameter election is the election timeout.
func (d *generator) disturbMemberChange(at, election Duration) {
	for range d.Below(4) {
		d.addTriggeredFault(at-d.duration(0, election), election, LogsChange, CommitsChange, AppliesChange,
			AppliesChange, Leads, HandsOver, Votes)
	}
	if d.Below(3) > 0 { // writes arrive together with the change
		d.addWindow(at-pick(d, 20*milli, 100*milli), pick(d, 100*milli, 300*milli, 3*election))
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
