package plan

// transfereeFlaws are the faults that make a voter a poor successor. For is how soon its leader
// knows of the fault.
var transfereeFlaws = []Fault{
	{Do: DiskLow, For: 2 * second},
	{Do: DiskLow, For: 2 * second},
	{Do: CutAppend, For: 150 * milli},
	{Do: CutForward, For: 150 * milli},
	{Do: Isolate, For: 600 * milli},
	{Do: DiskHang, For: 700 * milli},
	{Do: Lose, Message: "MsgHeartbeatResp", PPM: 1_000_000, For: 600 * milli},
	{Do: Lose, Message: "MsgAppResp", PPM: 1_000_000, For: 1300 * milli},
}

// drawTransfereePlan replaces one standard plan in 16 by rounds in which a leader must choose its
// successor, and reports whether it did. In each round the last node leads, and node 1 gets another
// flaw. The cluster is mostly idle, so that the logs are equally long and node 1 would win a tie.
func (d *generator) drawTransfereePlan() bool {
	s, p := d.fork("transferee plan"), d.p
	if p.Profile != "standard" || s.Below(16) > 0 {
		return false
	}
	s.startWithDefaults(pick(s, 3, 5, 5))
	p.Safety = 2 * second
	if d.fork("long log").Below(4) == 0 { // so that a snapshot frees some of a low disk
		p.Node.HistoryBytes, p.Clients.Padding, p.Clients.PaddingEvery = 500, 4000, 1
		for at := second; at < 2*second; at += 20 * milli {
			p.Operations = append(p.Operations, Operation{At: at, Do: Put, Key: "k1"})
		}
	}
	first := s.Below(len(transfereeFlaws))
	for i := range transfereeFlaws {
		flaw := transfereeFlaws[(first+i)%len(transfereeFlaws)]
		flawAt := p.Safety + second/2
		p.Operations = append(p.Operations, Operation{At: p.Safety, Do: Transfer, Node: p.Nodes})
		if flaw.Do == DiskHang || flaw.Do == Lose {
			p.Operations = append(p.Operations, Operation{At: flawAt + 50*milli, Do: Put, Key: "k1"})
		}
		at := flawAt + s.duration(flaw.For/2, 2*flaw.For)
		if flaw.Do == Lose { // raft counts the node as active if it responds to appends
			p.Operations = append(p.Operations, Operation{At: at - 100*milli, Do: Put, Key: "k1"})
		}
		end := s.giveWay(at, i == 0)
		s.addSlowFault(flaw, flawAt, end-flawAt, Number(1))
		p.Safety += second / 2
	}
	s.assignOperations()
	return true
}

// giveWay gives the last node a reason to hand over, and returns when that ends. Only the first
// reason of a plan may be slowness, after which the nodes pause for long.
func (d *generator) giveWay(at Duration, mayBeSlow bool) (end Duration) {
	p, leader := d.p, Number(d.p.Nodes)
	if mayBeSlow && d.Below(3) > 0 {
		lost := Fault{Do: Lose, Message: "MsgTimeoutNow", PPM: pick(d, 500_000, 1_000_000, 1_000_000)}
		d.addSlowFault(slowFaults[d.Below(2)], at, SlowNodeTime, leader)
		d.addSlowFault(lost, at, SlowNodeTime, leader)
		for putAt := at; putAt < p.Safety; putAt += 250 * milli {
			p.Operations = append(p.Operations, Operation{At: putAt, Do: Put, Key: "k2"})
		}
		return p.Safety
	}
	switch d.Below(8) {
	case 0:
		d.addSlowFault(Fault{Do: DiskLow}, at, 4*second, leader)
	case 1, 2, 3:
		d.addSlowFault(Fault{Do: DiskHang}, at, 2500*milli, leader)
		p.Operations = append(p.Operations, Operation{At: at + 50*milli, Do: Put, Key: "k1"})
	default:
		if d.Below(2) == 0 { // node 1 gets the longest log
			p.Operations = append(p.Operations, Operation{At: at - 30*milli, Do: Put, Key: "k1"})
			for node := 2; node < p.Nodes; node++ {
				lost := Fault{Do: Lose, Message: "MsgAppResp", PPM: 1_000_000}
				d.addSlowFault(lost, at-30*milli, 60*milli, Number(node))
			}
		}
		p.Operations = append(p.Operations, Operation{At: at, Do: Transfer})
		return at + second/2
	}
	return p.Safety
}
