package sim

import (
	"slices"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/sim/internal/trace"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

// network carries messages between processes, and between processes and clients. Its matrices are
// indexed by the process numbers of sender and receiver; 0 is the clients.
type network struct {
	w *World
	// links holds a random stream for each link, so that traffic on one link does not change the
	// draws of another.
	links       [][]*plan.Stream
	lastArrival [][]int64 // of the latest message, for links that preserve order
	// heldUntil has the arrival of each connection's latest message that a fault has held up.
	heldUntil map[connection]int64
	// cut counts the faults that drop all messages on a link.
	cut [][]int
	// clogged counts the faults that hold messages back.
	clogged        [][]int
	cloggedPackets []*packet
	slow           []int64 // extra latency by process number, in nanoseconds
	// outbound and inbound hold the Narrow faults, by process number.
	outbound, inbound []throttles
	losses            []lossRule
	partial           []partialFault
	retransmits       []*retransmitRule
	duplicatePPM      int // added to the plan's rate
	replayPPM         int
	garblePPM         int
	garbleRandom      *plan.Stream // of the latest Garble fault; nil if there was none
	cancelPPM         int          // the share of requests whose callers give up early
	breakForwardPPM   int          // the share of replies to forwarded requests that are lost
	sent              uint64       // the number of messages so far
	free              []*packet
}

// lossRule is an active fault that drops messages of one type, or of all types.
type lossRule struct {
	random  *plan.Stream // the fault's stream
	fault   *plan.Fault
	ppm     int
	message cluster.MessageKind
	all     bool
	// from and to select the sender and the receiver; 0 matches any.
	from, to uint64
}

func (l *lossRule) matches(k *packet) bool {
	return (l.all || l.message == k.kind) && (l.from == 0 || l.from == k.from) && (l.to == 0 || l.to == k.to)
}

// retransmitRule is an active Retransmit fault.
type retransmitRule struct {
	random *plan.Stream // the fault's stream
	fault  *plan.Fault
	node   uint64
}

// packet is a peer message in flight. Its bytes stay unchanged until its last copy has arrived, so
// it can be delivered more than once.
type packet struct {
	from, to uint64 // process numbers
	toID     uint64
	sender   cluster.Introduction
	kind     cluster.MessageKind
	number   uint64 // unique within a run
	bytes    []byte
	hash     uint64 // of bytes
	copies   int    // how many are in flight
}

func (n *network) init(w *World) {
	n.w, n.heldUntil = w, map[connection]int64{}
	count := w.plan.Nodes + w.plan.Spares + 1
	n.seed(w.plan.Seed, count)
	n.cut, n.clogged = make([][]int, count), make([][]int, count)
	for i := range n.cut {
		n.cut[i], n.clogged[i] = make([]int, count), make([]int, count)
	}
	n.slow, n.outbound, n.inbound = make([]int64, count), make([]throttles, count), make([]throttles, count)
}

// seed gives each link a random stream. count is the number of endpoints: the processes, plus one
// for all clients.
func (n *network) seed(seed uint64, count int) {
	n.links, n.lastArrival = make([][]*plan.Stream, count), make([][]int64, count)
	for from := range n.links {
		n.links[from], n.lastArrival[from] = make([]*plan.Stream, count), make([]int64, count)
		for to := range n.links[from] {
			n.links[from][to] = plan.NewStream(seed, "link", uint64(from*count+to))
		}
	}
}

// replayMax is the longest delay of a replayed message, in nanoseconds.
const replayMax = 10_000_000_000

// latency draws the delay, in nanoseconds, of a message between two processes. Number 0 stands for
// the clients. The message leaves when its sender's CPU is free.
func (n *network) latency(from, to uint64) int64 {
	d, late := n.drawLatency(from, to)
	if late > 0 {
		n.w.promptness.disturb(late)
	}
	return d + late
}

// drawLatency draws the usual delay of a message, and the additional one with which it is
// reordered, or 0.
func (n *network) drawLatency(from, to uint64) (d, late int64) {
	p := &n.w.plan.Network
	random := n.links[from][to]
	least, most := p.LatencyMin, p.LatencyMax
	if from == 0 || to == 0 {
		least, most = n.w.plan.ClientLatency()
	}
	d = random.Between(int64(least), int64(most)) + n.slow[from] + n.slow[to]
	n.w.faults.touchLink(plan.Slow, from, to)
	late = random.Between(0, int64(p.ReorderMax))
	if !random.Hit(p.ReorderPPM) {
		late = 0
	}
	d += n.delay(from, to)
	if from != 0 {
		d += n.w.process(from).cpuWait()
	}
	return d, late
}

// delay returns the nanoseconds that the plan's topology adds between the places of two processes.
func (n *network) delay(from, to uint64) int64 {
	return int64(n.w.plan.Network.Delay(int(from), int(to)))
}

var probeLinkQueue = newProbe("narrow link", "data had to wait for a link of low throughput")

// packetHeaderBytes is about what the protocols below add to a message.
const packetHeaderBytes = 64

// transmitChunk draws the time from one chunk of a snapshot to the next. It omits reordering: a
// real sender does not wait for each chunk, so the delays of late chunks don't add up.
func (n *network) transmitChunk(from, to uint64, bytes int) int64 {
	n.w.meter.observeMessage(bytes)
	wait := n.queueWait(from, to, bytes, throttles.enqueue)
	d, _ := n.drawLatency(from, to)
	// In other plans each chunk takes a latency, so that faults can hit a tiny snapshot.
	if p := &n.w.plan.Network; bytes > 0 && (p.Connections || len(p.Delays) > 0) {
		back, _ := n.drawLatency(to, from) // a window crosses in each round trip
		return max(wait, (d+back)/max(1, peering.WindowBytes/int64(bytes)))
	}
	return wait + d
}

// queueWait draws how long that many bytes wait for narrow links, and for retransmissions. pass is
// throttles.enqueue or throttles.overtake.
func (n *network) queueWait(from, to uint64, bytes int, pass func(throttles, int64, int) int64) int64 {
	bytes += packetHeaderBytes
	wait := max(pass(n.outbound[from], n.w.now, bytes), pass(n.inbound[to], n.w.now, bytes))
	if wait > 0 {
		n.w.probe(probeLinkQueue)
		n.w.faults.touchLink(plan.Narrow, from, to)
	}
	for _, r := range n.retransmits {
		if (r.node == from || r.node == to) && n.w.faults.markIf(r.random.Hit(r.fault.PPM), r.fault) {
			wait += int64(r.fault.Latency)
		}
	}
	return wait
}

// clientLatency draws, from a client's own random stream, the delay between that client and p.
func (p *process) clientLatency(random *plan.Stream) int64 {
	least, most := p.w.plan.ClientLatency()
	return random.Between(int64(least), int64(most)) + p.w.network.slow[p.number] + p.cpuWait()
}

// arrival draws the arrival time of a peer message. If the plan asks for it, the link preserves
// order, as a connection does.
func (n *network) arrival(from, to uint64, bytes int) int64 {
	at := n.w.now + n.queueWait(from, to, bytes, throttles.enqueue) + n.latency(from, to)
	if n.w.plan.Network.Ordered {
		at = max(at, n.lastArrival[from][to])
		n.lastArrival[from][to] = at
	}
	if n.slow[from]+n.slow[to] > 0 {
		n.w.disturbed.progressUntil = max(n.w.disturbed.progressUntil, at)
	}
	return at
}

// connection identifies the control or the bulk connection from one process to another.
type connection struct {
	from, to  uint64
	isControl bool
}

// overtakingArrival draws the arrival time of a message that does not wait behind appends. If it is
// held up, so is what follows it on its connection.
func (n *network) overtakingArrival(k *packet) int64 {
	c := connection{k.from, k.to, k.kind.Link() == cluster.ControlLink}
	wait := n.queueWait(k.from, k.to, len(k.bytes), throttles.overtake)
	at := max(n.w.now+wait+n.latency(k.from, k.to), n.heldUntil[c])
	if wait > 0 && n.w.plan.Network.Ordered {
		n.heldUntil[c] = at
	}
	return at
}

// send sends a peer message, which may be dropped, duplicated or replayed later.
func (n *network) send(from *process, m *raftpb.Message) {
	if n.w.process(m.GetTo()) == nil {
		return
	}
	if m.GetFrom() != from.id {
		n.w.fail(senderCheck, "n%d sends a %s in the name of n%d: its peers would break the connection",
			from, cluster.KindOf(m).String(), aboutNode(m.GetFrom()))
		return
	}
	k := n.pack(from, m)
	n.w.emitMessage(trace.Send, k.from, k.to, k, m)
	n.w.meter.observeMessage(len(k.bytes))
	if n.drawLoss(k) {
		n.w.emitMessage(trace.Lose, k.from, k.to, k, m)
		n.w.promptness.disturb(unreachableDelayMax)
		from.reportUnreachable(k.toID)
		n.breakLink(k)
		n.recycle(k)
		return
	}
	n.dispatch(k)
	random := n.links[k.from][k.to]
	if n.w.faults.draw(plan.Duplicate, random, n.w.plan.Network.DuplicatePPM+n.duplicatePPM) {
		n.dispatch(k)
	}
	late, hit := random.Between(0, replayMax), n.w.faults.draw(plan.Replay, random, n.replayPPM)
	if hit {
		k.copies++
		n.w.disturbed.progressUntil = max(n.w.disturbed.progressUntil, n.w.now+late)
		n.w.after(late, onPacketArrival, k.to, 0, k)
	}
}

// breakLink makes a handshake precede the next message after a lost one, as on a real connection.
// Only the comparison of diverged logs relies on that; Raft must tolerate any loss.
func (n *network) breakLink(lost *packet) {
	if n.w.contradictions.lost {
		n.w.process(lost.from).links[lost.to-1].incarnation = 0
	}
}

// unreachableDelayMax is how late a node may learn that a peer is unreachable, in nanoseconds.
const unreachableDelayMax = 50_000_000

// reportUnreachable notifies the node that a message to a peer was lost, as a broken connection
// would.
func (p *process) reportUnreachable(peer uint64) {
	p.after(p.w.network.links[p.number][p.w.numberOf(peer)].Between(0, unreachableDelayMax), onUnreachable, peer)
}

// refuseConnections notifies some peers that the process has exited, as a refused connection would.
// They may learn it late, even after the process has restarted.
func (p *process) refuseConnections() {
	for _, q := range p.w.processes {
		if q != p && q.up && p.isExitNoticed(p.random.Below(2) == 0) && p.w.network.cut[p.number][q.number] == 0 {
			q.after(p.w.network.latency(p.number, q.number), onConnectionRefused, p.id)
		}
	}
}

func onConnectionRefused(w *World, ev *event) {
	if p := w.processOf(ev); p.isRunning(ev.b) {
		if p.role.State == cluster.Follower && p.role.Leader == ev.arg.(uint64) {
			w.probe(probeLeaderExitNoticed)
		}
		p.enqueue(cluster.UnreachableEvent(ev.arg.(uint64), true))
	}
}

func onUnreachable(w *World, ev *event) {
	if p := w.processOf(ev); p.isRunning(ev.b) {
		p.enqueue(cluster.UnreachableEvent(ev.arg.(uint64), false))
	}
}

// pack encodes a message into a packet, reusing a free packet if there is one.
func (n *network) pack(from *process, m *raftpb.Message) *packet {
	last := len(n.free) - 1
	if last < 0 {
		n.free, last = append(n.free, new(packet)), 0
	}
	k := n.free[last]
	n.free = n.free[:last]
	n.sent++
	bytes := cluster.AppendMessage(slices.Grow(k.bytes[:0], cluster.MessageSize(m)), m)
	*k = packet{
		from: from.number, to: n.w.numberOf(m.GetTo()), toID: m.GetTo(), sender: from.introduction(m.GetTo()),
		kind: cluster.KindOf(m), number: n.sent, bytes: bytes, hash: xxhash.Sum64(bytes),
	}
	return k
}

// recycle frees a packet if no copy of it is in flight.
func (n *network) recycle(k *packet) {
	if k.copies == 0 {
		n.free = append(n.free, k)
	}
}

// drawLoss decides whether a message is dropped.
func (n *network) drawLoss(k *packet) bool {
	if lost := n.links[k.from][k.to].Hit(n.w.plan.Network.LossPPM); lost || n.isCut(k.from, k.to) {
		return true
	}
	if (k.kind == cluster.MsgApp || k.kind == cluster.MsgAppResp) && n.dropsAppend(k.from, k.to, len(k.bytes)) {
		return true
	}
	for i := range n.losses {
		if n.losses[i].matches(k) && n.w.faults.markIf(n.losses[i].random.Hit(n.losses[i].ppm), n.losses[i].fault) {
			return true
		}
	}
	return false
}

// dispatch sends one copy of a packet, or holds it back while a Clog or Suspend fault blocks its
// link.
func (n *network) dispatch(k *packet) {
	k.copies++
	if n.isClogged(k.from, k.to) {
		n.cloggedPackets = append(n.cloggedPackets, k)
		return
	}
	var at int64
	switch connections := n.w.plan.Network.Connections; {
	case connections && n.w.process(k.to).id != k.toID:
		// No connection leads to a member whose directory is gone, so this takes no throughput.
		n.w.after(n.latency(k.from, k.to), onPacketArrival, k.to, 0, k)
		return
	case connections && k.kind != cluster.MsgApp:
		at = n.overtakingArrival(k)
	default:
		at = n.arrival(k.from, k.to, len(k.bytes))
	}
	if len(n.outbound[k.from]) > 0 && (k.kind == cluster.MsgHeartbeat || k.kind == cluster.MsgApp) {
		n.w.disturbed.progressUntil = max(n.w.disturbed.progressUntil, at)
	}
	n.w.at(at, onPacketArrival, k.to, 0, k)
}

// releaseClogged sends the packets that were held back, unless a fault still holds back their link.
func (n *network) releaseClogged() {
	held := n.cloggedPackets
	n.cloggedPackets = nil
	for _, k := range held {
		k.copies--
		n.dispatch(k)
	}
}

// onPacketArrival delivers a packet to its receiver, if possible.
func onPacketArrival(w *World, ev *event) {
	k := ev.arg.(*packet)
	k.copies--
	p := w.process(k.to)
	switch {
	case !p.up:
		w.emitUndelivered(k, "to a node that is down")
	case w.network.isCut(k.from, k.to):
		w.emitUndelivered(k, "on a link that was cut")
		w.network.breakLink(k)
	case p.id != k.toID || !p.acceptsPeer(k.sender):
		w.emitUndelivered(k, "to a node that does not take it")
	default:
		p.receive(k)
	}
	w.network.recycle(k)
}

// emitUndelivered records a trace event for a message that was dropped on arrival.
func (w *World) emitUndelivered(k *packet, why string) {
	w.emitPacket(k, trace.Event{Kind: trace.Lose, Node: k.from, Peer: k.to, Text: why, Numbers: numbers{4: k.number}})
}

// receive decodes a packet and queues its message for the node.
func (p *process) receive(k *packet) {
	if n := &p.w.network; n.garblePPM > 0 && p.w.faults.draw(plan.Garble, n.garbleRandom, n.garblePPM) {
		p.receiveGarbled(k, n.garbleRandom)
	}
	m, err := k.decode()
	if err != nil {
		p.w.fail(codecCheck, "a message of n%d does not decode: %v", aboutNode(k.from), err)
		return
	}
	p.w.emitMessage(trace.Receive, k.to, k.from, k, m)
	dropped := p.inbox.Dropped()
	if p.inbox.Receive(m); p.inbox.Dropped() > dropped {
		p.w.promptness.disturb(0)
	}
	p.wake(p.random.Between(0, 20_000))
}

// decode returns a separate message for each copy of the packet, because raft keeps and modifies
// messages. A message's context and entries alias the decoded bytes, so the last copy takes over
// the packet's buffer if it has either.
func (k *packet) decode() (*raftpb.Message, error) {
	if k.copies > 0 {
		return cluster.DecodeMessage(slices.Clone(k.bytes))
	}
	m, err := cluster.DecodeMessage(k.bytes)
	if len(m.GetContext()) > 0 || len(m.GetEntries()) > 0 {
		k.bytes = nil
	}
	return m, err
}

// isBlocked reports whether a fault drops or holds back what one process sends to another.
func (n *network) isBlocked(from, to *process) bool {
	return n.isCut(from.number, to.number) || n.isClogged(from.number, to.number)
}
