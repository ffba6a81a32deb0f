package simnet

import "net/netip"

// BalancerIP is the address of all load balancers, each of which has a port of its own.
var BalancerIP = netip.MustParseAddr("10.0.3.0")

// NewBalancer returns the address of a load balancer for TCP. It gives each new connection to the
// address that choose returns, and never moves or closes one. choose may be called concurrently.
func (n *Network) NewBalancer(choose func() string) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.balancers = append(n.balancers, choose)
	return netip.AddrPortFrom(BalancerIP, uint16(len(n.balancers))).String()
}

// backend returns the address that a new connection to the given one reaches.
func (n *Network) backend(to netip.AddrPort) netip.AddrPort {
	if to.Addr() != BalancerIP {
		return to
	}
	n.mu.Lock()
	choose := n.balancers[to.Port()-1]
	n.mu.Unlock()
	return netip.MustParseAddrPort(choose())
}
