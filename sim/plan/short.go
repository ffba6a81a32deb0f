package plan

import "cmp"

// shortPlan returns the values for the parts that a short plan omits: three nodes with a node's
// default timings, a healthy network, and three clients.
func shortPlan() *Plan {
	return &Plan{
		Version: Version, Nodes: 3, Liveness: 30 * second,
		Node: Node{
			Tick: 50 * milli, ElectionTicks: 10, HeartbeatTicks: 1,
			SnapshotEntries: 50, TailEntries: 10, SegmentBytes: 16 << 10,
		},
		Network: Network{LatencyMin: 500 * micro, LatencyMax: 5 * milli, Ordered: true},
		Disk:    Disk{SyncMin: 100 * micro, SyncMax: 10 * milli},
		Clients: Clients{Count: 3, Pipeline: 1, Sessions: true, Attempt: 2 * second, Deadline: 6 * second},
	}
}

// shortSafetyMax is the longest phase with faults for which OperationsMax allows drawn operations.
const shortSafetyMax = OperationsMax / (2 * operationsPerSecond) * second

// completeShortPlan fills in what depends on the parts that the file has: a phase with faults that
// outlasts the last fault and operation, and operations drawn from the plan's seed.
func (p *Plan) completeShortPlan() error {
	end := 7 * second
	for i := range p.Faults {
		end = max(end, p.Faults[i].At+p.Faults[i].For)
		p.Clients.Forward = p.Clients.Forward || p.Faults[i].Do == CutForward
	}
	for i := range p.Operations {
		end = max(end, p.Operations[i].At)
	}
	p.Safety = cmp.Or(p.Safety, min(end+3*second, DurationMax))
	if err := p.Validate(); err != nil || p.Operations != nil {
		return err
	}
	// The generator works on a copy without faults, because it may add to them. A focused plan gets
	// no changes of members.
	quiet := *p
	quiet.Faults, quiet.Safety = nil, min(p.Safety, shortSafetyMax)
	d := &generator{Stream: NewStream(p.Seed, "plan", 0), p: &quiet, focused: true}
	d.drawOperations()
	p.Operations = quiet.Operations
	return p.Validate()
}
