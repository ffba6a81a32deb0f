package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// The kinds of faults that this package defines, in addition to those of package plan. The
// simulator also knows the names of Stop, Rolling, Wipe and Rot. In the comments, words such as
// Node, Latency and Period are the fields of Fault that the kind uses, in addition to At and For.
const (
	// Minority kills as many nodes at once as can fail while a majority remains.
	Minority plan.Kind = "crash-minority"
	// Reboot simulates a power loss of Node: its peers are not notified, and its connections are
	// forgotten.
	Reboot plan.Kind = "reboot"
	// Stop stops the target node gracefully, and restarts it after the duration Fault.For.
	Stop plan.Kind = "stop"
	// Rolling restarts one node after another, as in an upgrade.
	Rolling plan.Kind = "rolling"
	// Jitter adds a random delay of up to Fault.Latency to all traffic to and from the target node.
	Jitter plan.Kind = "jitter"
	// Bandwidth throttles the connections of Node to BytesPerSecond.
	Bandwidth plan.Kind = "bandwidth"
	// Reset resets the target node's TCP connections once per Fault.Period.
	Reset plan.Kind = "reset"
	// HalfOpen closes the connections of Node for one side only, and makes new ones hang.
	HalfOpen plan.Kind = "half-open"
	// SlowClose delays the notification that a connection of the target node has closed, by the
	// duration Fault.Latency.
	SlowClose plan.Kind = "slow-close"
	// Wipe deletes the data of Node. The node must be replaced, and never vote under its old ID.
	Wipe plan.Kind = "wipe"
	// Rot corrupts a byte in the files of Node while the node is down. The field Op selects the log
	// or the snapshot.
	Rot plan.Kind = "rot"
	// SwapDirectory puts an empty directory at the path of Node's directory while the node runs, as
	// a mount would, and puts the real one back after For. If Part is "late", the node is killed
	// first, and so starts without its directory.
	SwapDirectory plan.Kind = "swap-directory"
	// ClockAhead kills the target node, and restarts it with its monotonic and boot clocks advanced
	// by the duration Fault.By.
	ClockAhead plan.Kind = "clock-ahead"
	// ClockBack is like ClockAhead, but sets the clocks back. The shift is reduced if a clock would
	// become negative.
	ClockBack plan.Kind = "clock-back"
	// LongPause pauses Node. In a generated plan it lasts longer than the TTL of any lease of the
	// workload.
	LongPause plan.Kind = "long-pause"
	// PauseAll pauses all nodes at once. When they resume, each sees its clocks jump ahead, and no
	// other node has taken over.
	PauseAll plan.Kind = "pause-all"
)

// partLate is the only value of Fault.Part for SwapDirectory.
const partLate = "late"

// Fault extends the simulator's fault with fields for real processes.
type Fault struct {
	plan.Fault `yaml:",inline"`
	// How says what happens to connections over a cut link. With Drop, the default, nothing passes,
	// and data that was in flight is lost when the link heals. With Refuse, existing connections
	// are reset and new ones are refused.
	How            string `yaml:"how,omitempty"`
	BytesPerSecond int    `yaml:"bytes_per_second,omitempty"`
	// By is the size of a clock shift. It may exceed the length of the plan.
	By time.Duration `yaml:"by,omitempty"`
	// Count is the number of nodes that the fault hits, if it is more than one: Node and the nodes
	// with the next numbers, but not the leader if Node is a follower.
	Count int `yaml:"count,omitempty"`
	// Every and Lasts make the fault come and go: during For, it is injected once per Every, on the
	// same nodes, for the duration Lasts.
	Every time.Duration `yaml:"every,omitempty"`
	Lasts time.Duration `yaml:"lasts,omitempty"`
	// BothWays makes a loss of packets also hit those that Node receives.
	BothWays bool `yaml:"both_ways,omitempty"`
}

// The values of Fault.How, which says what happens to connections over a cut link.
const (
	Drop   = "drop"
	Refuse = "refuse"
)

// Group is a name for several kinds of faults, for use in --faults.
type Group struct {
	Name  string
	Kinds []plan.Kind
}

// Groups lists all groups. Together they contain every kind of fault that the Injector supports.
var Groups = []Group{
	{"kill", []plan.Kind{plan.Crash, Minority, plan.CrashAll, plan.Storm, Reboot}},
	{"pause", []plan.Kind{plan.Pause}},
	{"stop", []plan.Kind{Stop, Rolling}},
	{"partition", []plan.Kind{plan.Partition, plan.Isolate, plan.OneWay, plan.Ring, plan.Flap}},
	{"loss", []plan.Kind{plan.Lose}},
	{"mtu", []plan.Kind{plan.MTU}},
	{"slow", []plan.Kind{plan.Slow, plan.Clog, Jitter, Bandwidth}},
	{"connection", []plan.Kind{plan.ClientCut, plan.ClientDies, Reset, HalfOpen, SlowClose}},
	{"disk", []plan.Kind{plan.DiskError, plan.DiskFull, plan.DiskLow}},
	{"slow-node", []plan.Kind{plan.DiskSlow, plan.DiskHang, plan.Starve}},
	{"wipe", []plan.Kind{Wipe}},
	{"rot", []plan.Kind{Rot}},
	{"directory", []plan.Kind{plan.DamageFile, plan.Rewind, SwapDirectory}},
	{"clock", []plan.Kind{ClockAhead, ClockBack, LongPause, PauseAll}},
}

// Kinds returns every kind of fault that the Injector supports.
func Kinds() []plan.Kind {
	var all []plan.Kind
	for _, g := range Groups {
		all = append(all, g.Kinds...)
	}
	return all
}

// Streams returns the kinds of faults that TCP proxies support: all except those that drop
// packets, because a proxy sees only byte streams.
func Streams() []plan.Kind {
	return slices.DeleteFunc(Kinds(), func(k plan.Kind) bool { return k == plan.Lose || k == plan.MTU })
}

// Parse parses a comma-separated list of groups and kinds. "all" means the kinds in the parameter
// all, and "none" means no faults. A leading minus excludes kinds, as in "all,-disk".
func Parse(list string, all []plan.Kind) ([]plan.Kind, error) {
	chosen := map[plan.Kind]bool{}
	for i, word := range strings.Split(list, ",") {
		name, away := strings.CutPrefix(strings.TrimSpace(word), "-")
		kinds, err := kindsNamed(name, all)
		if err != nil {
			return nil, err
		}
		if away && i == 0 {
			for _, k := range all {
				chosen[k] = true
			}
		}
		for _, k := range kinds {
			chosen[k] = !away
		}
	}
	return slices.DeleteFunc(Kinds(), func(k plan.Kind) bool { return !chosen[k] }), nil
}

func kindsNamed(name string, all []plan.Kind) ([]plan.Kind, error) {
	switch name {
	case "all":
		return all, nil
	case "none":
		return nil, nil
	}
	var names []string
	for _, g := range Groups {
		if g.Name == name {
			return g.Kinds, nil
		}
		names = append(names, g.Name)
	}
	if slices.Contains(Kinds(), plan.Kind(name)) {
		return []plan.Kind{plan.Kind(name)}, nil
	}
	return nil, fmt.Errorf("unknown fault %q: use all, none, %s, or a kind as in plans",
		name, strings.Join(names, ", "))
}
