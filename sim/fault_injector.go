package sim

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
	"go.etcd.io/raft/v3/raftpb"
)

// faultInjector injects and heals the plan's faults. Faults are identified by their index in the
// plan.
type faultInjector struct {
	w       *World
	seed    uint64
	streams map[int]*plan.Stream // one random stream for each fault
	current int                  // the fault being injected
	// counts by kind, for the result
	injected          map[string]int
	awaitingCandidate []int // faults that wait for a node to campaign
	awaitingMoment    []int // faults that wait for a plan.Moment
	// heals each active fault
	undo      map[int]func()
	victims   map[int]uint64   // the process that each fault hit
	permanent map[int]*process // the victims of faults that are never healed
}

func (f *faultInjector) init(w *World) {
	f.w, f.seed, f.streams, f.injected = w, w.plan.Seed, map[int]*plan.Stream{}, map[string]int{}
	f.undo, f.victims, f.permanent = map[int]func(){}, map[int]uint64{}, map[int]*process{}
}

// stream returns a fault's random stream. The stream is derived from the fault's kind and time, not
// its index, so that adding or removing other faults does not change it.
func (f *faultInjector) stream(i int) *plan.Stream {
	s := f.streams[i]
	if s == nil {
		fault := &f.w.plan.Faults[i]
		s = plan.NewStream(f.seed, "fault "+string(fault.Do), uint64(fault.At))
		f.streams[i] = s
	}
	return s
}

// random returns the stream of the fault being injected.
func (f *faultInjector) random() *plan.Stream { return f.stream(f.current) }

// reseed derives the streams of all faults from another seed.
func (f *faultInjector) reseed(seed uint64) { f.seed, f.streams = seed, map[int]*plan.Stream{} }

// schedule adds the plan's faults to the event queue.
func (f *faultInjector) schedule() {
	for i := range f.w.plan.Faults {
		f.w.at(int64(f.w.plan.Faults[i].At), onFaultDue, uint64(i), 0, nil)
	}
}

// onFaultDue injects fault ev.a, or arms it if it waits for a trigger.
func onFaultDue(w *World, ev *event) {
	f := &w.plan.Faults[ev.a]
	if w.healed {
		return
	}
	switch {
	case f.Node == plan.Rising:
		w.faults.awaitingCandidate = append(w.faults.awaitingCandidate, int(ev.a))
		return
	case f.When != "":
		w.faults.awaitingMoment = append(w.faults.awaitingMoment, int(ev.a))
		return
	}
	w.faults.current = int(ev.a)
	w.faults.begin(int(ev.a), w.faults.pickTarget(f.Node))
}

// triggerOnCampaign triggers the faults that wait for a candidate.
func (f *faultInjector) triggerOnCampaign(p *process) {
	waiting := f.awaitingCandidate
	f.awaitingCandidate = nil
	for _, i := range waiting {
		// The fault runs as a separate event, because a crash must not happen in the middle of a
		// step.
		f.w.after(0, onFaultTriggered, uint64(i), p.number, nil)
	}
}

// onFaultTriggered injects fault ev.a, whose trigger has occurred. Process ev.b is the victim, unless
// the fault names another target.
func onFaultTriggered(w *World, ev *event) {
	if w.healed {
		return
	}
	p := w.process(ev.b)
	if f := &w.plan.Faults[ev.a]; f.When != "" && f.Node != plan.Itself && f.Node != plan.Other {
		w.faults.current = int(ev.a)
		p = w.faults.pickTarget(f.Node)
	}
	w.faults.begin(int(ev.a), p)
}

// pickTarget returns the victim of a fault, or nil if no process matches.
func (f *faultInjector) pickTarget(t plan.Target) *process {
	if n := t.Node(); n > 0 {
		return f.w.process(uint64(n))
	}
	leader := f.w.leader()
	if t == plan.Deposed {
		t, leader = plan.Leader, f.w.findLeader(t)
	}
	var choice []*process
	for _, p := range f.w.processes {
		if p.up && (t == plan.Any || t == plan.Leader && (leader == nil || p == leader) || t == plan.Follower && p != leader) {
			choice = append(choice, p)
		}
	}
	if len(choice) == 0 {
		return nil
	}
	return choice[f.random().Below(len(choice))]
}

// leader returns the leader with the highest term, or nil if there is none.
func (w *World) leader() (l *process) {
	for _, p := range w.processes {
		if p.up && p.role.State == cluster.Leader && (l == nil || p.role.Term > l.role.Term) {
			l = p
		}
	}
	return l
}

// findLeader returns the leader with the highest term for plan.Leader, and with the lowest term for
// plan.Deposed. It returns nil for other targets, or if there is no leader.
func (w *World) findLeader(t plan.Target) (l *process) {
	switch t {
	case plan.Leader:
		return w.leader()
	case plan.Deposed:
		for _, p := range w.processes {
			if p.up && p.role.State == cluster.Leader && (l == nil || p.role.Term < l.role.Term) {
				l = p
			}
		}
	}
	return l
}

// begin injects fault i into p and schedules its healing.
func (f *faultInjector) begin(i int, p *process) {
	fault := &f.w.plan.Faults[i]
	f.current = i
	if p == nil && fault.Node != "" {
		return
	}
	undo, done := f.apply(fault, p)
	if !done {
		return
	}
	if !isDiskTrap(fault) {
		f.injected[string(fault.Do)]++
	}
	f.record(i, fault, p)
	if fault.Stays {
		f.makePermanent(i, fault, p)
	}
	if undo == nil {
		return
	}
	f.undo[i] = undo
	if f.permanent[i] != nil {
		return
	}
	f.w.after(int64(fault.For), onFaultEnd, uint64(i), 0, nil)
}

// record adds an injected fault to the trace and the history.
func (f *faultInjector) record(i int, fault *plan.Fault, p *process) {
	e := trace.Event{Kind: trace.Fault, What: string(fault.Do), Text: "for " + fault.For.String(), Numbers: numbers{uint64(i)}}
	to := f.w.now + int64(fault.For)
	if fault.Stays {
		e.Text, to = "for good", history.Forever
	}
	node := ""
	if p != nil {
		node, e.Node, f.victims[i] = fmt.Sprintf("n%d", p.number), p.number, p.number
	}
	f.w.emit(e)
	f.w.history.recordFault(f.w.now, to, node, string(fault.Do))
}

// onFaultEnd heals fault ev.a.
func onFaultEnd(w *World, ev *event) { w.faults.heal(int(ev.a)) }

func (f *faultInjector) heal(i int) {
	if undo := f.undo[i]; undo != nil {
		delete(f.undo, i)
		undo()
		f.w.emit(trace.Event{Kind: trace.Heal, Node: f.victims[i], What: string(f.w.plan.Faults[i].Do), Numbers: numbers{uint64(i)}})
	}
}

// isDiskTrap reports whether a fault only arms a diskTrap when it begins. Such a fault is counted
// when the trap fires.
func isDiskTrap(fault *plan.Fault) bool {
	switch fault.Do {
	case plan.CrashAt, plan.DiskError, plan.ShortWrite:
		return true
	case plan.Rot:
		return fault.Part == plan.PartTail
	}
	return false
}

// countInjected counts a fault whose trap has fired.
func (f *faultInjector) countInjected(kind plan.Kind) { f.injected[string(kind)]++ }

// makePermanent marks a fault as never healed, if the cluster can lose the node.
func (f *faultInjector) makePermanent(i int, fault *plan.Fault, p *process) {
	if p.permanentFault == "" && f.w.canLose(p) {
		p.permanentFault, f.permanent[i] = fault.Do, p
	}
}

// permanentFaultProbes holds the probe for each kind of permanent fault.
var permanentFaultProbes = map[plan.Kind]probe{plan.Crash: probeLeftDown, plan.Isolate: probeLeftIsolated, plan.DiskHang: probeLeftHanging}

// healAll heals all faults in the plan's order, except for permanent ones. It heals those too if
// the other nodes are not a quorum, which a membership change can cause.
func (f *faultInjector) healAll() {
	f.awaitingCandidate, f.awaitingMoment = nil, nil
	stays := f.w.canLose(nil)
	for i := range f.w.plan.Faults {
		if p := f.permanent[i]; p != nil && stays {
			f.w.probe(permanentFaultProbes[p.permanentFault])
			continue
		} else if p != nil {
			p.permanentFault = ""
		}
		f.heal(i)
	}
}

// apply injects a fault. undo heals it, and is nil for a fault that needs no healing. done is false
// if the fault is not possible at this moment.
func (f *faultInjector) apply(fault *plan.Fault, p *process) (undo func(), done bool) {
	switch fault.Do {
	case plan.Wipe:
		return nil, f.wipe(fault, p)
	case plan.Rot:
		if fault.Part == plan.PartTail {
			return p.disk.arm(trapOf(fault)), true
		}
		return nil, f.corrupt(fault, p)
	case plan.SnapshotRots:
		return nil, f.corruptLiveSnapshot(p)
	case plan.SwapDisks:
		undo = f.swapDisks(fault, p)
		return undo, undo != nil
	}
	return f.applyToNetwork(fault, p), true
}

// applyToNetwork injects a fault of the network or a client, and passes other faults to
// applyToProcess.
func (f *faultInjector) applyToNetwork(fault *plan.Fault, p *process) (undo func()) {
	n := &f.w.network
	switch fault.Do {
	case plan.Partition:
		return n.partition(groupsOf(fault.Groups, len(f.w.processes)))
	case plan.Ring:
		return n.ring()
	case plan.Isolate:
		return n.isolate(p.number)
	case plan.OneWay:
		return n.cutOutbound(p.number, uint64(fault.Peer.Node()))
	case plan.Deaf:
		return n.cutInbound(p.number, uint64(fault.Peer.Node()))
	case plan.Flap:
		return f.flap(fault, p)
	case plan.Lose:
		return n.dropMessages(fault, p)
	case plan.Duplicate:
		n.duplicatePPM += fault.PPM
		return func() { n.duplicatePPM -= fault.PPM }
	case plan.Replay:
		n.replayPPM += fault.PPM
		return func() { n.replayPPM -= fault.PPM }
	case plan.Slow:
		n.slow[p.number] += int64(fault.Latency)
		return func() { n.slow[p.number] -= int64(fault.Latency) }
	case plan.Clog:
		return n.clog(p.number, uint64(fault.Peer.Node()))
	case plan.ClientCut:
		n.cut[0][p.number]++
		n.cut[p.number][0]++
		return func() { n.cut[0][p.number]--; n.cut[p.number][0]-- }
	case plan.ClientDies:
		f.w.clients[fault.Client-1].crash()
		return nil
	}
	return f.applyToProcess(fault, p)
}

// applyToProcess injects a fault of a process, a disk or a clock.
func (f *faultInjector) applyToProcess(fault *plan.Fault, p *process) (undo func()) {
	switch fault.Do {
	case plan.Crash:
		f.w.crash(p, int64(fault.For)) // onStart ignores the restart if the crash is permanent
	case plan.CrashAll:
		for _, p := range f.w.processes {
			f.w.crash(p, int64(fault.For)+f.random().Between(0, 200_000_000))
		}
	case plan.Storm:
		return f.crashRepeatedly(fault, p)
	case plan.Stop:
		p.beginShutdown(int64(fault.For))
	case plan.Pause:
		return p.pause(&p.paused)
	case plan.Busy:
		return p.pause(&p.busyNode)
	case plan.Suspend:
		return f.suspend(p)
	case plan.Freeze:
		return f.freeze(p)
	case plan.DiskHang:
		return p.hangDisk()
	case plan.CrashAt, plan.DiskError, plan.ShortWrite:
		undo = p.disk.arm(trapOf(fault))
		if fault.Op == plan.OpRecovery {
			f.w.crash(p, f.random().Between(0, 1_000_000_000))
		}
		return undo
	case plan.DiskSlow:
		p.disk.extraLatency += int64(fault.Latency)
		return func() { p.disk.extraLatency -= int64(fault.Latency) }
	case plan.DiskFull:
		return p.disk.fill(fault.Nth)
	case plan.DiskLow:
		p.lowDisk++
		return func() { p.lowDisk-- }
	case plan.NoDescriptors:
		p.noDescriptors++
		return func() { p.noDescriptors-- }
	case plan.Rolling:
		return f.rollingRestart()
	case plan.DiskFluctuates:
		return f.fluctuateFreeSpace(fault, p)
	case plan.Drift:
		limit := f.driftMax()
		p.clock.drift(f.w.now, int64(fault.PPM), limit)
		return func() { p.clock.drift(f.w.now, -int64(fault.PPM), limit) }
	case plan.ClockJump:
		p.clock.jump(f.w.now, int64(fault.Latency))
		p.wake(0)
	}
	return nil
}

// driftMax returns the largest drift of a clock, in parts per million. With leader leases or lock
// clients, two clocks must stay within an eighth of each other, which is a node's default bound.
func (f *faultInjector) driftMax() int64 {
	if f.w.plan.Node.LeaseReads || f.w.plan.Clients.Holders > 0 {
		return 60_000
	}
	return 500_000
}

// crash cuts a process's power and restarts it after down nanoseconds.
func (w *World) crash(p *process, down int64) {
	if !p.up {
		return
	}
	p.crash("power lost")
	w.after(down, onStart, p.number, p.incarnation, nil)
}

// pause suspends a process, or only its node, until undo. faults is the counter of that kind of
// pause. A restart in between ends the pause.
func (p *process) pause(faults *int) (undo func()) {
	incarnation := p.incarnation
	*faults++
	return func() {
		if p.incarnation != incarnation {
			return
		}
		if *faults--; *faults == 0 && p.up {
			p.wake(0)
		}
	}
}

// crashRepeatedly crashes a process at random intervals until undo.
func (f *faultInjector) crashRepeatedly(fault *plan.Fault, p *process) func() {
	on, number := true, f.current
	var again func(*World, *event)
	again = func(w *World, _ *event) {
		if !on {
			return
		}
		w.crash(p, f.stream(number).Between(0, int64(fault.Period)))
		w.after(f.stream(number).Between(int64(fault.Period)/2, int64(fault.Period)*2), again, 0, 0, nil)
	}
	f.w.after(0, again, 0, 0, nil)
	return func() { on = false }
}

// flap isolates and reconnects a process at random intervals until undo.
func (f *faultInjector) flap(fault *plan.Fault, p *process) func() {
	var undo func()
	on, number := true, f.current
	var again func(*World, *event)
	again = func(w *World, _ *event) {
		if !on {
			return
		}
		if undo == nil {
			undo = w.network.isolate(p.number)
		} else {
			undo()
			undo = nil
		}
		w.after(f.stream(number).Between(int64(fault.Period)/2, int64(fault.Period)*2), again, 0, 0, nil)
	}
	f.w.after(0, again, 0, 0, nil)
	return func() {
		on = false
		if undo != nil {
			undo()
			undo = nil
		}
	}
}

// groupsOf returns the group of each process in a partition. A process in no group gets a group of
// its own.
func groupsOf(groups [][]int, count int) []int {
	of := make([]int, count+1)
	for i := range of {
		of[i] = -1 - i
	}
	for g, members := range groups {
		for _, n := range members {
			if n >= 1 && n <= count {
				of[n] = g
			}
		}
	}
	return of
}

// block cuts the matching links between processes until undo.
func (n *network) block(matches func(from, to int) bool) (undo func()) {
	return n.addFault(n.cut, matches)
}

// addFault increments the fault counters of the matching links between processes until undo.
func (n *network) addFault(links [][]int, matches func(from, to int) bool) (undo func()) {
	var hit [][2]int
	for from := 1; from < len(links); from++ {
		for to := 1; to < len(links); to++ {
			if from != to && matches(from, to) {
				links[from][to]++
				hit = append(hit, [2]int{from, to})
			}
		}
	}
	return func() {
		for _, l := range hit {
			links[l[0]][l[1]]--
		}
	}
}

func (n *network) partition(of []int) func() {
	return n.block(func(from, to int) bool { return of[from] != of[to] })
}

// ring leaves each process connected to just enough neighbours for a majority.
func (n *network) ring() func() {
	count := n.w.plan.Nodes
	reach := (count/2 + 1) / 2
	return n.block(func(from, to int) bool {
		d := (from - to + count) % count
		return from <= count && to <= count && min(d, count-d) > reach
	})
}

func (n *network) isolate(p uint64) func() {
	return n.block(func(from, to int) bool { return from == int(p) || to == int(p) })
}

func (n *network) cutOutbound(p, peer uint64) func() {
	return n.block(func(from, to int) bool { return from == int(p) && (peer == 0 || to == int(peer)) })
}

func (n *network) cutInbound(p, peer uint64) func() {
	return n.block(func(from, to int) bool { return to == int(p) && (peer == 0 || from == int(peer)) })
}

func (n *network) clog(p, peer uint64) func() {
	undo := n.addFault(n.clogged, func(from, to int) bool { return from == int(p) && (peer == 0 || to == int(peer)) })
	return func() {
		undo()
		n.releaseClogged()
	}
}

func (n *network) dropMessages(fault *plan.Fault, p *process) func() {
	l := lossRule{random: n.w.faults.random(), ppm: fault.PPM, all: fault.Message == "", to: uint64(fault.Peer.Node())}
	if p != nil {
		l.from = p.number
	}
	l.message = raftpb.MessageType(raftpb.MessageType_value[fault.Message])
	n.losses = append(n.losses, l)
	return func() {
		for i := range n.losses {
			if n.losses[i] == l {
				n.losses = append(n.losses[:i:i], n.losses[i+1:]...)
				return
			}
		}
	}
}
