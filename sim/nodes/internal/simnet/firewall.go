package simnet

import (
	"slices"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
)

// LargeBytes is the size from which a segment counts as large for Block.
const LargeBytes = 2000

// Block drops all packets of the connections that l.From has opened to l.To, as a firewall does
// that has forgotten them, and drops new connections. Unless largeSince is zero, it spares those on
// which l.From has sent no large segment since then. A caller can so select a kind of link by its
// traffic, which also works under TLS.
func (n *Network) Block(l network.Link, largeSince time.Time) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.blocked = append(n.blocked, l)
	for _, c := range n.conns {
		if c.matches(l, largeSince) {
			c.blocked, c.peer.blocked = true, true
			c.reschedule()
			c.peer.reschedule()
		}
	}
}

// HasSentLarge reports whether Block with these arguments would affect an open connection.
func (n *Network) HasSentLarge(l network.Link, since time.Time) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.ContainsFunc(n.conns, func(c *conn) bool { return c.matches(l, since) })
}

func (c *conn) matches(l network.Link, largeSince time.Time) bool {
	return !c.accepted && c.link() == l && !c.sentLargeAt.Before(largeSince)
}

// Unblock admits new connections again, and resets those that Block has affected.
func (n *Network) Unblock() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.blocked = nil
	for _, c := range n.conns {
		if c.blocked {
			c.fail(syscall.ECONNRESET)
		}
	}
}
