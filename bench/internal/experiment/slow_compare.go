package experiment

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/internal/harness/syncdelay"
)

// slowCompare is `slowbench compare`: `bench compare` with slow disks, links or clients.
func slowCompare(t *testbed) subcommand {
	c, f := compare(t), t.flags
	f.StringVar(&t.binary, "binary", "bin/lockstep", "the lockstep binary of a SUBJECT that names none")
	f.DurationVar(&t.model.Pause, "pause", 0, "how long each worker waits between its operations")
	f.DurationVar(&t.syncDelay, "sync-delay", 0, "added to every sync of every node")
	f.DurationVar(&t.roundTrip, "round-trip", 0, "added between the nodes, but not to their clients")
	f.BoolVar(&t.atFollower, "at-follower", false, "give the clients only the address of one follower")
	return subcommand{func() error {
		return cmp.Or(c.validate(),
			errorIf(min(t.model.Pause, t.syncDelay, t.roundTrip) < 0, "a pause or delay must not be negative"),
			errorIf(t.model.Pause > 0 && t.rate != 0, "use --pause or --rate, not both"),
			errorIf(slices.ContainsFunc(t.subjects, (*subject).isExternal), "a running store can't be slowed"))
	}, c.run}
}

// delaySyncs delays the syncs of the node that the calling thread starts.
func (s *settings) delaySyncs(int) error {
	if s.syncDelay == 0 {
		return nil
	}
	disk, err := syncdelay.Intercept()
	if err == nil {
		disk.Slow(s.syncDelay)
	}
	return err
}

// peerDelays returns the conditions that add the round trip between any two nodes.
func (s *settings) peerDelays() network.Weather {
	delays := network.Weather{}
	for a := 1; a <= s.nodes && s.roundTrip > 0; a++ {
		for b := 1; b < a; b++ {
			delays.Both(a, b, network.Condition{Delay: s.roundTrip / 2})
		}
	}
	return delays
}
