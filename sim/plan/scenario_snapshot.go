package plan

// The scenarios in this file make nodes need a snapshot, and disturb its transfer.

// snapshotCatchUp sets up a plan in which followers lag until they need a snapshot, and faults hit
// the transfer. It returns the scenarios to repeat and the least time between two of them.
func (d *generator) snapshotCatchUp() ([]scenario, Duration) {
	n := &d.p.Node
	d.p.Nodes = pick(d, 3, 3, 3, 3, 2, 5)
	// With many entries between snapshots, a leader saves one only when a follower needs it.
	n.SnapshotEntries, n.TailEntries = pick(d, 5, 5, 20, 1000), pick(d, 1, 1, 4, 8)
	n.SegmentBytes = pick(d, 1<<10, 4<<10)
	d.p.Clients.Attempt = 2 * second // so that requests outlast a change of leader
	if d.Below(3) == 0 {
		d.ending = d.leaderDiskLost
	}
	return []scenario{d.laggingFollower, d.slowFollower, pick(d, d.laggingFollower, d.laggingLeader)},
		3 * d.electionTimeout()
}

// laggingFollower cuts a node off during writes, and disturbs the snapshots that follow. The
// parameter election is the election timeout.
func (d *generator) laggingFollower(at, election Duration) {
	length := d.duration(election/2, 2*election)
	d.addFault(Fault{At: at, For: length, Do: pick(d, Crash, Isolate, Isolate, Deaf), Node: Follower})
	d.addWrites(at, length)
	for range 1 + d.Below(2) {
		d.disturbSnapshot(at+length, election)
	}
}

// laggingLeader keeps a leader from hearing its followers until its successor has written so much
// that it needs a snapshot. The snapshot may cover requests that are still open at the first
// leader. The parameter election is the election timeout.
func (d *generator) laggingLeader(at, election Duration) {
	length := d.duration(2*election, 4*election)
	d.addFault(Fault{At: at, For: length, Do: Deaf, Node: Leader})
	d.addWrites(at, length)
	if d.Below(2) == 0 {
		d.disturbSnapshot(at+length, election)
	}
}

// slowFollower slows a follower's disk during writes, so that snapshots arrive while earlier ones
// and entries are still being written. The leadership may change meanwhile. The parameter election
// is the election timeout.
func (d *generator) slowFollower(at, election Duration) {
	length := d.duration(election, 4*election)
	d.addFault(Fault{
		At: at, For: length, Do: DiskSlow, Node: Follower, Latency: d.duration(milli, pick(d, election/4, length)),
	})
	d.addWrites(at, d.duration(election/4, length))
	if d.Below(2) == 0 {
		d.addFault(Fault{At: at, When: TakesSnapshot, For: d.duration(0, election), Do: Stop, Node: Leader})
	}
}

// disturbSnapshot adds a fault to the next snapshot: a write fails partway or at the end, the
// snapshot arrives twice, or one of the two sides fails. The parameter election is the election
// timeout.
func (d *generator) disturbSnapshot(at, election Duration) {
	f := Fault{At: at, When: SendsSnapshot, For: d.duration(0, 3*election), Node: Other}
	slow := f
	switch d.Below(8) {
	case 0:
		d.addTriggeredFault(at, election, SendsSnapshot, SendsSnapshot, TakesSnapshot, SavesSnapshot, Compacts)
		return
	case 1: // the response is lost before the follower's log records the snapshot
		slow.Do, slow.For, slow.Latency = DiskSlow, 3*election, d.duration(election/8, election)
		d.addFault(slow)
		f.Do, f.For = OneWay, d.duration(0, election/2)
	case 2: // the leader changes before the follower's log records the snapshot
		slow.Do, slow.For, slow.Latency = DiskSlow, election, d.duration(election/2, 3*election)
		d.addFault(slow)
		f.When, f.Do, f.Node = TakesSnapshot, pick(d, Isolate, Crash, Stop, Stop), Leader
	case 3: // late responses cause a resend before the node has handled the first copy
		slow.Do, slow.For, slow.Latency = Slow, 4*election, d.duration(milli, election/4)
		d.addFault(slow)
		f.Do, f.For, f.After = Busy, d.duration(election, 4*election), d.duration(0, election)
	case 4: // the network duplicates the snapshot
		d.addFault(Fault{At: at, When: f.When, For: election, Do: Duplicate, PPM: 800_000})
		f.Do = Busy
	default:
		d.failSnapshotWrites(f)
		return
	}
	d.addFault(f)
}

// failSnapshotWrites fails several attempts in a row to receive or save a snapshot, each at another
// disk operation. f holds the time and the trigger of the first fault.
func (d *generator) failSnapshotWrites(f Fault) {
	if d.Below(3) == 0 {
		f.When, f.Node = SavesSnapshot, Itself
	}
	if f.Do = pick(d, DiskFull, DiskFull, DiskFull, DiskError, ShortWrite); f.Do == DiskError {
		f.Op = pick(d, "", "write", "sync", "create", "rename", "syncdir")
	}
	f.For = 2 * d.p.Node.Tick // the leader tries again after a heartbeat
	for range 1 + d.Below(6) {
		if f.Nth = 1; f.Op == "" || f.Op == "write" {
			f.Nth += d.Below(12) // a small snapshot takes about ten writes
		}
		d.addFault(f)
		f.At += f.For
	}
}
