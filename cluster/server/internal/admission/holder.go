package admission

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// severalCallers is the grant of a connection that callers of different names have used, as that of
// a proxy. It has no name, so that no caller is blamed for another.
var severalCallers access.Grant

// SetCaller records who uses the connection, for LargestHolder. g is nil for a caller that is not
// on the access list.
func (c *Connection) SetCaller(g *access.Grant) {
	if g == nil || (c.grant.Load() == nil && c.grant.CompareAndSwap(nil, g)) {
		return
	}
	if known := c.grant.Load(); known != &severalCallers && known.Name != g.Name {
		c.grant.Store(&severalCallers)
	}
}

// LargestHolder describes the client whose connections hold the most, or returns "" if none holds
// anything. A client is an address with a name on the access list, if it has one. The port of its
// largest connection identifies the program on that host.
func LargestHolder(ports []*Listener, held func(*Connection) int64) string {
	type holding struct {
		client
		sum, largest int64
		connections  int
		from         string // host:port of the largest connection
	}
	var total int64
	var top holding
	all := map[client]holding{}
	for _, l := range ports {
		for key := range l.connections.Range {
			c := key.(*Connection)
			amount, who := held(c), c.client
			if amount <= 0 {
				continue
			}
			if g := c.grant.Load(); g != nil {
				who.name = g.Name
			}
			h := all[who]
			h.client, h.sum, h.connections = who, h.sum+amount, h.connections+1
			if amount > h.largest {
				h.largest, h.from = amount, c.RemoteAddr().String()
			}
			if h.sum > top.sum {
				top = h
			}
			all[who], total = h, total+amount
		}
	}
	if total == 0 {
		return ""
	}
	if top.name != "" {
		top.from = fmt.Sprintf("%q at %s", top.name, top.from)
	}
	return fmt.Sprintf("%s, with %d%% on %s", top.from, 100*top.sum/total, human.Count(top.connections, "connection"))
}
