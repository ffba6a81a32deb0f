package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

// applyToNetwork injects a fault of the network or a client, and passes other faults to
// applyToProcess.
func (f *faultInjector) applyToNetwork(fault *plan.Fault, p *process) (undo func()) {
	n := &f.w.network
	switch fault.Do {
	case plan.Partition:
		return n.block(func(from, to int) bool { return !fault.Connects(from, to) })
	case plan.Ring:
		return n.ring(f.random())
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
	case plan.Garble:
		n.garblePPM, n.garbleRandom = n.garblePPM+fault.PPM, f.random()
		return func() { n.garblePPM -= fault.PPM }
	case plan.Cancel:
		n.cancelPPM += fault.PPM
		return func() { n.cancelPPM -= fault.PPM }
	case plan.BreakForward:
		n.breakForwardPPM += fault.PPM
		return func() { n.breakForwardPPM -= fault.PPM }
	case plan.Slow:
		n.slow[p.number] += int64(fault.Latency)
		return func() { n.slow[p.number] -= int64(fault.Latency) }
	case plan.Retransmit:
		rule := &retransmitRule{random: f.random(), fault: fault, node: p.number}
		n.retransmits = append(n.retransmits, rule)
		return func() {
			n.retransmits = slices.DeleteFunc(n.retransmits, func(other *retransmitRule) bool { return other == rule })
		}
	case plan.Narrow:
		liftOut, liftIn := n.outbound[p.number].add(f.w, fault), n.inbound[p.number].add(f.w, fault)
		return func() { liftOut(); liftIn() }
	case plan.MTU, plan.CutAppend, plan.CutForward:
		return n.addPartialFault(fault, p)
	case plan.Clog:
		return n.clog(p.number, uint64(fault.Peer.Node()))
	case plan.ClientCut:
		n.cut[0][p.number]++
		n.cut[p.number][0]++
		return func() { n.cut[0][p.number]--; n.cut[p.number][0]-- }
	case plan.ClientDies:
		callsLater := func(o plan.Operation) bool { return o.Client == fault.Client && int64(o.At) >= f.w.now }
		c := f.w.clients[fault.Client-1]
		f.markIf(c.inFlight > 0 || slices.ContainsFunc(f.w.plan.Operations, callsLater), fault)
		c.crash()
		return nil
	}
	return f.applyToProcess(fault, p)
}

// flap isolates and reconnects a process at random intervals until undo.
func (f *faultInjector) flap(fault *plan.Fault, p *process) (undo func()) {
	var reconnect func() // nil while p is connected
	stop := f.repeat(fault, func(*plan.Stream) {
		if reconnect == nil {
			reconnect = f.w.network.isolate(p.number)
		} else {
			reconnect()
			reconnect = nil
		}
	})
	return func() {
		stop()
		if reconnect != nil {
			reconnect()
		}
	}
}

// isCut reports whether a fault drops what is being sent on a link; 0 is the clients. The fault
// has then acted.
func (n *network) isCut(from, to uint64) bool {
	switch {
	case n.cut[from][to] == 0:
		return false
	case from == 0 || to == 0:
		n.w.faults.touch(plan.ClientCut, max(from, to))
	default:
		n.w.faults.touchLink("", from, to)
	}
	return true
}

// isClogged is like isCut for the faults that hold messages back.
func (n *network) isClogged(from, to uint64) bool {
	if n.clogged[from][to] > 0 {
		n.w.faults.touchLink("", from, to)
	}
	return n.clogged[from][to] > 0
}

// losesSnapshot draws whether a Lose fault that names MsgSnap breaks a transfer as it begins. Older
// plans keep their runs, in which snapshots pass.
func (n *network) losesSnapshot(from, to uint64) bool {
	k := packet{kind: cluster.MsgSnap, from: from, to: to}
	return n.w.plan.Defaults == plan.ProductionDefaults && slices.ContainsFunc(n.losses, func(l lossRule) bool {
		return !l.all && l.matches(&k) && n.w.faults.markIf(l.random.Hit(l.ppm), l.fault)
	})
}

// block cuts the matching links between processes until undo.
func (n *network) block(matches func(from, to int) bool) (undo func()) {
	return n.addFault(n.cut, matches)
}

// addFault starts a fault on the matching links between processes. It increments their counters in
// links, a matrix by sender and receiver, and undo decrements them.
func (n *network) addFault(links [][]int, matches func(from, to int) bool) (undo func()) {
	n.w.faults.blockedLinks[n.w.faults.current] = matches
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

// ring arranges the founding nodes in a circle, and leaves each one connected to just enough
// neighbours for a majority. Among three nodes all are neighbours, so the circle is opened at a
// random place.
func (n *network) ring(random *plan.Stream) func() {
	count := n.w.plan.Nodes
	if count <= 3 {
		a := 1 + random.Below(count)
		b := 1 + a%count
		return n.block(func(from, to int) bool { return from == a && to == b || from == b && to == a })
	}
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

// clog holds back the messages from p to peer, or to all processes if peer is 0, until the returned
// function is called.
func (n *network) clog(p, peer uint64) func() {
	undo := n.addFault(n.clogged, func(from, to int) bool { return from == int(p) && (peer == 0 || to == int(peer)) })
	return func() {
		undo()
		n.releaseClogged()
	}
}

func (n *network) dropMessages(fault *plan.Fault, p *process) func() {
	l := lossRule{random: n.w.faults.random(), ppm: fault.PPM, all: fault.Message == "", to: uint64(fault.Peer.Node())}
	l.fault = fault
	if p != nil {
		l.from = p.number
	}
	l.message = cluster.MessageKind(raftpb.MessageType_value[fault.Message])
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
