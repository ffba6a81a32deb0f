package proxy

import (
	"errors"
	"fmt"
	"net"
	"sync"

	"github.com/lockstepdb/lockstep/chaos/network"
)

// Identify returns the number of the node that opened a connection, or false if no node did. The
// addresses are given as the connecting side sees them.
type Identify func(local, remote net.Addr) (int, bool)

// Network is the set of all proxies of a cluster.
type Network struct {
	identify Identify

	mu           sync.Mutex
	conditions   network.Weather
	gates        map[network.Link]*gate
	proxies      []*proxy
	closed       bool
	unidentified int
}

var _ network.Network = (*Network)(nil)

// New returns a network without proxies. identify is called for each connection between nodes. It
// may be slow, and must be safe for concurrent use.
func New(identify Identify) *Network {
	return &Network{identify: identify, gates: map[network.Link]*gate{}}
}

// Add puts a proxy in front of target, an address of node, and returns the proxy's address. peers
// is true if other nodes connect to it, and false if clients do.
func (n *Network) Add(node int, target string, peers bool) (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", fmt.Errorf("proxy: %w", err)
	}
	p := newProxy(n, node, target, peers, l)
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		l.Close()
		return "", errors.New("proxy: the network is closed")
	}
	n.proxies = append(n.proxies, p)
	p.running.Go(p.accept)
	return l.Addr().String(), nil
}

// gate returns the holder of a link's current faults, and creates it if necessary.
func (n *Network) gate(l network.Link) *gate {
	n.mu.Lock()
	defer n.mu.Unlock()
	g := n.gates[l]
	if g == nil {
		g = newGate(n.conditions[l])
		n.gates[l] = g
	}
	return g
}

// Can returns an error for the conditions that drop packets, which proxies do not see.
func (n *Network) Can(c network.Condition) error {
	if c.LosePPM > 0 || c.PacketBytesMax > 0 {
		return errors.New("proxies have no packets to lose: take --network namespaces")
	}
	return nil
}

// Set replaces the faults of all links with those in w. Links that are not in w are healed.
func (n *Network) Set(w network.Weather) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.conditions = network.Over(w) // a copy, so that the caller may modify w
	for l, g := range n.gates {
		g.set(n.conditions[l])
	}
	return nil
}

// Reset resets all current connections to and from a node.
func (n *Network) Reset(node int) error {
	for _, p := range n.allProxies() {
		p.forEachConnection(func(c *connection) {
			if c.link.From == node || c.link.To == node {
				c.reset()
			}
		})
	}
	return nil
}

// Connections returns the number of open connections.
func (n *Network) Connections() int {
	count := 0
	for _, p := range n.allProxies() {
		p.forEachConnection(func(*connection) { count++ })
	}
	return count
}

// Unidentified returns the number of connections to peer ports that were reset because the
// connecting node could not be identified.
func (n *Network) Unidentified() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.unidentified
}

func (n *Network) allProxies() []*proxy {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.proxies
}

// Close stops all proxies and waits for their goroutines.
func (n *Network) Close() error {
	n.mu.Lock()
	n.closed = true
	n.mu.Unlock()
	var errs []error
	for _, p := range n.allProxies() {
		errs = append(errs, p.close())
	}
	return errors.Join(errs...)
}
