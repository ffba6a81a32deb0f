package plan

// The scenarios in this file test the Raft implementation: entries that are overwritten while they
// are being written, returning leaders, overlapping membership changes, and a minority that stays
// down.

// slowDiskFailover slows all disks while leaders change. Entries are overwritten before they are
// durable, and their writes complete when they are obsolete. The parameter election is the election
// timeout.
func (d *generator) slowDiskFailover(at, election Duration) {
	length := d.duration(4*election, 8*election)
	for n := 1; n <= d.p.Nodes; n++ {
		d.addFault(Fault{
			At: at - election, For: length + election, Do: DiskSlow, Node: Number(n),
			Latency: d.duration(milli, pick(d, election/8, election/2, election)),
		})
	}
	for when := at; when < at+length; when += d.duration(election, 3*election) {
		d.addFault(Fault{
			At: when, For: d.duration(election/2, 2*election),
			Do: pick(d, Isolate, Isolate, Deaf, OneWay, Pause), Node: Leader,
		})
	}
	d.addWindow(at-election/4, length, 0)
}

// minorityWithSlowDisk partitions off a leader together with a follower whose disk is slow. While
// the follower is still writing entries that both sides share, the leader sends it more entries,
// which the majority's new leader then overwrites. The parameter election is the election timeout.
func (d *generator) minorityWithSlowDisk(at, election Duration) {
	if d.p.Nodes < 3 {
		return
	}
	a, b := d.Below(d.p.Nodes), 1+d.Below(d.p.Nodes-1)
	a, b = 1+a, 1+(a+b)%d.p.Nodes
	rest := []int{}
	for n := 1; n <= d.p.Nodes+d.p.Spares; n++ {
		if n != a && n != b {
			rest = append(rest, n)
		}
	}
	length := d.duration(3*election/2, 3*election)
	d.removeFaults(at-election, at+length+election)
	d.memberChanges = append(d.memberChanges, Operation{At: at - 2*election, Do: Transfer, Node: a})
	d.addFault(Fault{
		At: at - d.duration(0, election/4), For: length + election, Do: DiskSlow, Node: Number(b),
		Latency: d.duration(length/2, length+election),
	})
	d.addFault(Fault{At: at, For: length, Do: Partition, Groups: [][]int{{a, b}, rest}})
	d.addWindow(at-election/4, length/2, 0)
}

// returningLeader cuts off a leader, and cuts off its successor when the first one returns. The
// first one may lead again, with its old requests still pending. The parameter election is the
// election timeout.
func (d *generator) returningLeader(at, election Duration) {
	away := d.duration(election, 3*election)
	d.addFault(Fault{At: at, For: away, Do: pick(d, Isolate, OneWay, Deaf, Clog), Node: Leader})
	d.addFault(Fault{
		At: at + away + d.duration(-election/4, election/4), For: d.duration(2*election, 4*election),
		Do: pick(d, Isolate, Crash, Pause), Node: Leader,
	})
	d.addWindow(at-election/4, away+3*election, 0)
}

// overlappingMemberChanges changes the membership while leaders fail, so that a new leader is asked
// for a change before the previous change is applied. The parameter election is the election
// timeout.
func (d *generator) overlappingMemberChanges(at, election Duration) {
	for i := range d.p.Spares {
		d.memberChanges = append(d.memberChanges,
			Operation{At: at - 3*election, Do: AddMember, Node: d.p.Nodes + 1 + i})
	}
	for range 3 + d.Below(6) {
		o := Operation{
			At: max(0, at+d.duration(-election/2, 4*election)), Do: Promote,
			Node: d.p.Nodes + 1 + d.Below(max(d.p.Spares, 1)),
		}
		if d.p.Spares == 0 || d.Below(3) == 0 {
			o.Do, o.Node = Remove, 1+d.Below(d.p.Nodes+d.p.Spares)
		}
		d.memberChanges = append(d.memberChanges, o)
	}
	for range 1 + d.Below(3) {
		f := Fault{At: at + d.duration(-election, 2*election), When: pick(d, LogsChange, LogsChange, AppliesChange),
			For: d.duration(election/4, 3*election), Do: pick(d, Crash, Isolate, Isolate, Deaf, Pause, DiskSlow),
			Node: pick(d, Itself, Itself, Follower)}
		if f.Do == DiskSlow {
			f.Latency = d.duration(milli, election)
		}
		d.addFault(f)
	}
	d.addWindow(at, 4*election, 0)
}

// minorityDown makes a minority of the nodes unavailable at some moment of an election, without any
// other fault. The majority must serve on its own. The parameter election is the election timeout.
func (d *generator) minorityDown(at, election Duration) {
	length := quietElections * election
	d.extendSafety(at + length)
	d.removeFaults(at, at+length)
	d.addFault(Fault{
		At: at - d.duration(election, 3*election), For: d.duration(election, 4*election),
		Do: pick(d, Isolate, Deaf, Crash), Node: Leader,
	})
	for range max(1, (d.p.Nodes-1)/2) {
		d.addFault(Fault{
			At: at - 2*election, When: pick(d, Campaigns, Stands, Votes, Votes, Leads), For: length,
			Do: pick(d, Isolate, Crash), Node: Itself,
		})
	}
	d.addWindow(at-2*election, length, 0)
}

// quietElections is the number of election timeouts for which minorityDown and stableLeader keep
// other faults away. It is longer than the availability check allows the cluster to stall.
const quietElections = 16

// stableLeader lets one leader write a lot for a long time, so that a leak in its flow control,
// such as in-flight bytes that are never released, adds up to a stall. The parameter election is
// the election timeout.
func (d *generator) stableLeader(at, election Duration) {
	length := quietElections * election
	d.extendSafety(at + length)
	d.removeFaults(at-election, at+length)
	d.addWindow(at, length, 0)
}

// drawInflightBytes sometimes limits replication to a follower by bytes in flight instead of by the
// number of messages.
func (d *generator) drawInflightBytes() {
	if n := &d.p.Node; d.Below(8) == 0 {
		n.MessageBytes, n.Inflight, n.InflightBytes = 300, 8, pick(d, 300, 1000)
	}
}
