package plan

import "fmt"

// Load describes a client that sends puts at a fixed rate, whether or not they are answered, from
// At until the end of the phase with faults. Each put has Clients.Padding and a single attempt.
// Meanwhile the leader must stay, and all puts must succeed unless Capacity is set. So the plan's
// faults must spare the leader and a quorum in that time, except for slowing them.
//
// A seed derives the goals, such as CatchUp, from the plan's rates. If you change a rate, change
// the goals too.
type Load struct {
	At Duration `yaml:"at,omitempty"`
	// Every is the time between two bursts of Burst puts. With 0 there is no such client.
	Every Duration `yaml:"every,omitempty"`
	Burst int      `yaml:"burst,omitempty"`
	// AtFollower sends the requests to a follower instead of the leader. It needs Clients.Forward.
	AtFollower bool `yaml:"at_follower,omitempty"`
	// Lease is the TTL of a lease that the client renews and must not lose; 0 for none.
	Lease Duration `yaml:"lease,omitempty"`
	// Capacity is how many puts the quorum can commit in a second, if that is less than the load.
	Capacity int `yaml:"capacity,omitempty"`
	// Laggard is a node that must catch up within CatchUp after At, with at most one snapshot.
	Laggard int      `yaml:"laggard,omitempty"`
	CatchUp Duration `yaml:"catch_up,omitempty"`
	// LogBytes bounds the size of the leader's log on disk; 0 for no bound.
	LogBytes int `yaml:"log_bytes,omitempty"`
}

// OverloadSettleTime is how long a cluster may take to reach a steady state under overload. At
// twice the capacity, puts with a timeout of 5 s begin to expire after 10 s. The leader then
// observes that for 4 s, and what is in flight must drain.
const OverloadSettleTime = 20 * second

func (l *Load) validate(p *Plan) error {
	switch {
	case *l == Load{}:
	case l.Every < milli || l.Burst < 1 || l.Burst > ClientsMax:
		return fmt.Errorf("load: a burst of %d every %v; 1 to %d, and at least 1ms", l.Burst, l.Every, ClientsMax)
	case min(l.At, l.Lease, l.CatchUp) < 0 || min(l.Capacity, l.LogBytes) < 0:
		return fmt.Errorf("load: %+v; no field is below 0", *l)
	case l.Laggard != 0 && (!p.isNode(l.Laggard) || l.CatchUp == 0):
		return fmt.Errorf("load: laggard %d; the number of a node, with a time catch_up", l.Laggard)
	}
	return nil
}
