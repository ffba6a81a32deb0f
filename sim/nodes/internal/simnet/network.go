// Package simnet imitates TCP in memory, for a program that runs under package simrt.
//
// New replaces the network of the operating system. Each simulated process belongs to a Machine,
// and chaos injects its faults through the methods of network.Network.
//
// # Model
//
// A direction of a connection is a queue of segments, each with the time at which it arrives. No
// goroutine moves them: a reader sleeps until the first one is due. When a link's condition
// changes, the segments that have not arrived get new times. So a cut loses nothing, as with TCP's
// retransmissions, and a lost packet only delays what follows it. Under a limit on the size of
// packets, a stream sticks at its first larger segment. Buffers are bounded, and a read may return
// any part of what has arrived.
package simnet

import (
	"context"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

// Machine is a computer on the network.
type Machine struct {
	// Node is its end of a network.Link: the number of a node, or network.Clients.
	Node int
	IP   netip.Addr

	bytesPerSecond int // see Throttle
}

// Network connects the simulated processes. It implements network.Network.
type Network struct {
	bufferBytes int // in flight or unread, in one direction of a connection

	mu        sync.Mutex
	machines  []*Machine // by simrt.Process; nil once the process has been killed
	listeners map[netip.AddrPort]*listener
	conns     []*conn // those that are open, in the order of their creation
	killed    []*conn // those of killed processes, until their machines reboot
	weather   network.Weather
	blocked   []network.Link  // see Block
	balancers []func() string // by port, from 1
	breaking  bool            // see BreakConnections
	lastPort  uint16
	wire      *xxhash.Digest
}

// New installs a network. The caller's process runs on a machine of clients.
func New(bufferBytes int) *Network {
	n := &Network{
		bufferBytes: bufferBytes, machines: []*Machine{{IP: netip.MustParseAddr("10.0.1.0")}},
		listeners: map[netip.AddrPort]*listener{}, lastPort: 20_000, wire: xxhash.New(),
	}
	simrt.SetNetwork(n.dial, n.listen)
	return n
}

// Hash returns a hash of all bytes that were sent, with their ports and times.
func (n *Network) Hash() uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.wire.Sum64()
}

// NewProcess returns a new process on a machine. Goroutines join it with simrt.Enter.
func (n *Network) NewProcess(m Machine) simrt.Process {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.machines = append(n.machines, &m)
	return simrt.Process(len(n.machines) - 1)
}

// Pause stops or continues a process, unless it has been killed. Its sockets still receive.
func (n *Network) Pause(p simrt.Process, paused bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	simrt.Freeze(p, paused || n.machines[p] == nil)
}

// Throttle limits each direction of each connection of a process. 0 removes the limit.
func (n *Network) Throttle(p simrt.Process, bytesPerSecond int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.machines[p] == nil {
		return
	}
	n.machines[p].bytesPerSecond = bytesPerSecond
	for _, c := range n.conns {
		if c.process == p || c.peer.process == p {
			c.reschedule()
		}
	}
}

// Kill ends a process: it never runs again, and its sockets are closed.
func (n *Network) Kill(p simrt.Process) {
	n.mu.Lock()
	defer n.mu.Unlock()
	simrt.Freeze(p, true)
	n.machines[p] = nil
	for address, l := range n.listeners {
		if l.process == p {
			delete(n.listeners, address)
		}
	}
	for _, c := range slices.Clone(n.conns) {
		if c.process == p {
			c.close()
			n.killed = append(n.killed, c)
		}
	}
}

// Reboot makes a node's machine forget the connections of its killed processes. Their other ends
// are not notified.
func (n *Network) Reboot(node int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.killed = slices.DeleteFunc(n.killed, func(c *conn) bool {
		if c.machine.Node == node {
			c.forget()
		}
		return c.machine.Node == node
	})
}

// Can returns nil, because this network supports every condition.
func (n *Network) Can(network.Condition) error { return nil }

// Close does nothing.
func (n *Network) Close() error { return nil }

// Set replaces the conditions of all links.
func (n *Network) Set(w network.Weather) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	before := n.weather
	n.weather = w
	for _, c := range slices.Clone(n.conns) {
		switch link := c.peer.link(); {
		case w[link] == before[link]:
		case w[link].Refuse:
			c.fail(syscall.ECONNRESET)
			c.peer.fail(syscall.ECONNRESET)
		case w[link].HalfOpen && c.accepted:
			c.forget()
			c.fail(syscall.ECONNRESET)
		default:
			c.reschedule()
		}
	}
	return nil
}

// Reset resets all connections of a node, on both sides.
func (n *Network) Reset(node int) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, c := range n.conns {
		if c.machine.Node == node || c.peer.machine.Node == node {
			c.fail(syscall.ECONNRESET)
		}
	}
	return nil
}

// BreakConnections sets whether a share of all connections is reset after a random number of
// segments. Unlike a fault at a random time, that hits a connection while it is busy: within a
// handshake or a transfer, or between a request and its response.
func (n *Network) BreakConnections(on bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.breaking = on
	for _, c := range n.conns {
		c.drawLifetime()
	}
}

// latency returns the time that a packet takes on a link.
func latency(c network.Condition) time.Duration {
	const retransmission = 200 * time.Millisecond // Linux's shortest timeout
	d := 100*time.Microsecond + rand.N(400*time.Microsecond) + c.Delay + rand.N(c.Jitter+1)
	if c.LosePPM > 0 && rand.N(1_000_000) < c.LosePPM {
		d += retransmission
	}
	return d
}

func isBlocked(c network.Condition) bool { return c.Cut || c.Hold }

// dial repeats its attempt once a second while the link drops it, as TCP does.
func (n *Network) dial(ctx context.Context, d *net.Dialer, address string) (net.Conn, error) {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, opError("dial", err)
	}
	to = n.backend(to)
	if d.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, d.Timeout)
		defer cancel()
	}
	for pause := n.roundTrip(to); ; pause = time.Second {
		select {
		case <-ctx.Done():
			return nil, opError("dial", ctx.Err())
		case <-time.After(pause):
		}
		if c, err := n.connect(to); c != nil || err != nil {
			return c, err
		}
	}
}

// NodeIP returns the address of the machine of a node, from 1.
func NodeIP(node int) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, byte(node)}) }

// conditions returns those of both directions between the caller's machine and a node's address.
func (n *Network) conditions(to netip.AddrPort) network.Condition {
	from := n.machines[simrt.Current()]
	if from == nil {
		return network.Condition{Cut: true}
	}
	link := network.Link{From: from.Node, To: int(to.Addr().As4()[3])}
	if slices.Contains(n.blocked, link) {
		return network.Condition{Cut: true}
	}
	return network.Either(n.weather[link], n.weather[link.Back()])
}

func (n *Network) roundTrip(to netip.AddrPort) time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	return latency(n.conditions(to)) + latency(network.Condition{})
}

// connect returns neither a connection nor an error if the attempt gets no answer.
func (n *Network) connect(to netip.AddrPort) (net.Conn, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	link, l := n.conditions(to), n.listeners[to]
	switch {
	case isBlocked(link) || link.HalfOpen || l != nil && len(l.backlog) == cap(l.backlog):
		return nil, nil
	case l == nil || link.Refuse:
		return nil, opError("dial", syscall.ECONNREFUSED)
	}
	n.lastPort++
	ours := n.newConn(simrt.Current(), n.lastPort)
	theirs := n.newConn(l.process, to.Port())
	ours.peer, theirs.peer, theirs.accepted = theirs, ours, true
	l.backlog <- theirs
	return ours, nil
}

func opError(op string, err error) error { return &net.OpError{Op: op, Net: "tcp", Err: err} }
