package faults

import (
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// cutCondition returns the condition of a link that the fault cuts.
func (f *Fault) cutCondition() network.Condition {
	if f.How == Refuse {
		return network.Condition{Refuse: true}
	}
	return network.Condition{Cut: true}
}

// networkConditions returns the link conditions that a fault on slot causes in a cluster of n
// nodes.
func networkConditions(f *Fault, slot, n int) network.Weather {
	w := network.Weather{}
	switch f.Do {
	case plan.Partition:
		partition(w, f, n)
	case plan.Isolate, plan.Flap:
		setPeerLinks(w, slot, n, f.cutCondition())
	case plan.OneWay:
		forEachPeer(slot, n, f.Peer, func(peer int) { w.Add(network.Link{From: slot, To: peer}, f.cutCondition()) })
	case plan.Ring:
		ring(w, n, f.cutCondition())
	case plan.Clog:
		forEachPeer(slot, n, f.Peer, func(peer int) { w.Both(slot, peer, network.Condition{Hold: true}) })
	case plan.ClientCut:
		w.Both(network.Clients, slot, f.cutCondition())
	case Reboot:
		setAllLinks(w, slot, n, network.Condition{Cut: true})
	case plan.Lose:
		dropPackets(w, f, slot, n)
	case plan.Slow:
		setAllLinks(w, slot, n, network.Condition{Delay: time.Duration(f.Latency)})
	case Jitter:
		setAllLinks(w, slot, n, network.Condition{Jitter: time.Duration(f.Latency)})
	case Bandwidth:
		setAllLinks(w, slot, n, network.Condition{BytesPerSecond: f.BytesPerSecond})
	case HalfOpen:
		setAllLinks(w, slot, n, network.Condition{HalfOpen: true})
	case SlowClose:
		setAllLinks(w, slot, n, network.Condition{CloseDelay: time.Duration(f.Latency)})
	}
	return w
}

// forEachPeer calls do for the given peer of slot, or for all of its peers if none is given.
func forEachPeer(slot, n int, peer plan.Target, do func(int)) {
	for other := 1; other <= n; other++ {
		if other != slot && (peer.Node() == 0 || peer.Node() == other) {
			do(other)
		}
	}
}

// setPeerLinks adds a condition to all links between slot and the other nodes.
func setPeerLinks(w network.Weather, slot, n int, c network.Condition) {
	forEachPeer(slot, n, "", func(peer int) { w.Both(slot, peer, c) })
}

// setAllLinks adds a condition to all links of slot, including those with clients.
func setAllLinks(w network.Weather, slot, n int, c network.Condition) {
	setPeerLinks(w, slot, n, c)
	w.Both(network.Clients, slot, c)
}

// dropPackets adds packet loss to what slot sends, either to the fault's peer or to all nodes and
// clients. If slot is 0, it adds loss to all links.
func dropPackets(w network.Weather, f *Fault, slot, n int) {
	c := network.Condition{LosePPM: f.PPM}
	if slot == 0 {
		for node := 1; node <= n; node++ {
			setAllLinks(w, node, n, c)
		}
		return
	}
	forEachPeer(slot, n, f.Peer, func(peer int) { w.Add(network.Link{From: slot, To: peer}, c) })
	if f.Peer.Node() == 0 {
		w.Add(network.Link{From: slot, To: network.Clients}, c)
	}
}

// partition cuts all links between different groups. A node that is in no group is isolated.
func partition(w network.Weather, f *Fault, n int) {
	group := map[int]int{}
	for g, nodes := range f.Groups {
		for _, n := range nodes {
			group[n] = g + 1
		}
	}
	for a := 1; a <= n; a++ {
		for b := a + 1; b <= n; b++ {
			if group[a] != group[b] || group[a] == 0 {
				w.Both(a, b, f.cutCondition())
			}
		}
	}
}

// ring cuts all links except those between neighbours, so that each node sees a different subset of
// the cluster. Three nodes would all be neighbours, so they form a line instead, which is Jepsen's
// bridge partition.
func ring(w network.Weather, n int, c network.Condition) {
	for a := 1; a <= n; a++ {
		for b := a + 2; b <= n; b++ {
			if a != 1 || b != n || n <= 3 {
				w.Both(a, b, c)
			}
		}
	}
}
