package plan

import "fmt"

// The scenarios in this file make logs diverge: nodes hold entries of different terms at the same
// indexes, which later leaders overwrite.

// logOverwrites sets up a plan in which successive leaders overwrite entries that other nodes have
// written or are about to write. It returns the scenarios to repeat and the least time between two
// of them.
func (d *generator) logOverwrites() ([]scenario, Duration) {
	d.p.Nodes = pick(d, 3, 3, 3, 3, 4, 5)
	d.useManyClients()
	// With a short tail, a node that returns would mostly get a snapshot instead of entries.
	d.p.Node.TailEntries = pick(d, d.p.Node.TailEntries, 1000, 1000)
	return []scenario{d.strandedEntries}, 5 * d.electionTimeout() / 2
}

// strandedEntries cuts off a leader while it takes writes, so that it holds entries that it cannot
// commit. Its successor may be cut off too, before or just after its first entry has reached a
// follower. When the first leader returns, a node may restart while the entries are overwritten.
// The parameter election is the election timeout.
func (d *generator) strandedEntries(at, election Duration) {
	away := d.duration(3*election/2, 3*election)
	d.addFault(Fault{At: at, For: away, Do: pick(d, Isolate, Isolate, OneWay, Deaf), Node: Leader})
	early := d.duration(0, election/4) // the writes of this time reach the followers
	d.addWrites(at-early, early+pick(d, election/8, election/2))
	if d.Below(2) == 0 { // the entries are still being written when they are overwritten
		d.addFault(Fault{
			At: at - early, For: election, Do: DiskSlow, Node: Leader, Latency: away + d.duration(0, election),
		})
	}
	if d.Below(3) == 0 {
		d.addFault(Fault{
			At: at, When: Leads, After: d.duration(0, pick(d, 0, d.p.roundTrip(), election/2)),
			For: d.duration(election/2, 3*election), Do: pick(d, Isolate, OneWay, Crash), Node: Itself,
		})
	}
	if d.Below(3) == 0 {
		d.addFault(Fault{
			At: at + away + d.duration(0, election/2), For: d.duration(0, election/2), Do: pick(d, Crash, CrashAll),
		})
		if f := &d.p.Faults[len(d.p.Faults)-1]; f.Do == Crash {
			f.Node = pick(d, Follower, Follower, Leader)
		}
	}
}

// drawLeaderCuts adds to a random mix of faults up to about one cut-off leader in eight election
// timeouts. Each is cut off for long enough that the others elect a successor.
func (d *generator) drawLeaderCuts() {
	election := d.electionTimeout()
	for range d.Below(int(d.p.Safety/(8*election)) + 2) {
		d.addFault(Fault{
			At: d.duration(2*election, d.p.Safety), For: d.duration(2*election, 3*election),
			Do: pick(d, Isolate, OneWay), Node: Leader,
		})
	}
}

// addStrandedWrites sends a few writes to each leader that a fault has just cut off. They cost
// little, because they are never replicated, and they make the leader's log diverge from its
// successor's. keys is the number of keys in use.
func (d *generator) addStrandedWrites(keys int) {
	election := d.electionTimeout()
	for _, f := range d.p.Faults {
		if f.Node != Leader || f.When != "" || f.Peer != "" || f.For < election ||
			f.Do != Isolate && f.Do != OneWay && f.Do != Clog {
			continue
		}
		for range 1 + d.Below(4) {
			d.p.Operations = append(d.p.Operations, Operation{
				At: min(d.p.Safety, f.At+d.duration(0, election/2)), Client: 1 + d.Below(d.p.Clients.Count), Do: Put,
				Key: fmt.Sprintf("k%d", 1+d.Below(keys)), Target: Deposed, Number: len(d.p.Operations) + 1,
			})
		}
	}
}
