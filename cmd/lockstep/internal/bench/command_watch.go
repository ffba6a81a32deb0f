package bench

import (
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/spf13/cobra"
)

// watchersMax and leasesMax keep a mistyped number from exhausting the memory.
const watchersMax, leasesMax = 100_000, 1_000_000

func newWatchCommand() *cobra.Command {
	s := overwriteSettings()
	s.Model.Arrivals, s.Model.InFlight, s.Model.Warmup = load.Poisson, 4096, time.Second
	c := &cobra.Command{
		Use:   "watch [SUBJECT...]",
		Short: "Measure how soon watchers get changes, and what they cost others",
		Args:  cli.Args(0, -1),
		Long: `Measure three things of each store: writes per second alone, and with --others watchers of keys that are never written, in turns; at half
of that rate the time from a write's acknowledgement until a watcher has it; and the time until all --watchers of one key have a write.`,
		Example: `  lockstep bench watch
  lockstep bench watch lockstep-grpc etcd --watchers 5000`,
		RunE: func(c *cobra.Command, words []string) error {
			if s.Watchers < 1 || s.Others < 1 || max(s.Watchers, s.Others) > watchersMax {
				return cli.Usagef(c, "--watchers %d and --others %d: both are from 1 to %d",
					s.Watchers, s.Others, watchersMax)
			}
			return runBench(c, &s, words, runWatch)
		},
	}
	addStoreFlags(c, &s, 20_000)
	f := c.Flags()
	f.IntVar(&s.Watchers, "watchers", 1000, "how many watch the same key")
	f.IntVar(&s.Others, "others", 10_000, "how many watch other keys")
	f.IntVar(&s.Model.Workers, "workers", 128, "clients that each write one key after the other")
	f.DurationVar(&s.Model.For, "for", 3*time.Second, "how long each run is measured")
	f.IntVar(&s.Repeat, "rounds", 6, "how often writes are measured alone, and with watchers")
	return c
}

func newLeasesCommand() *cobra.Command {
	s := overwriteSettings()
	s.Model.Arrivals, s.Model.InFlight, s.Model.Warmup = load.Poisson, 4096, time.Second
	c := &cobra.Command{
		Use:   "leases [SUBJECT...]",
		Short: "Measure what live leases cost others, and their end",
		Args:  cli.Args(0, -1),
		Long: `Measure writes per second of each store without leases, and while --leases are held and renewed, each with a key of its own. Then they are
no longer renewed, and the latency of writes is measured while all of them expire.`,
		Example: `  lockstep bench leases
  lockstep bench leases lockstep-grpc etcd --leases 10000 --ttl 5s`,
		RunE: func(c *cobra.Command, words []string) error {
			if s.Leases < 1 || s.Leases > leasesMax || s.TTL < time.Second || s.TTL > time.Hour {
				return cli.Usagef(c, "--leases %d --ttl %v: from 1 to %d leases, from a second to an hour",
					s.Leases, s.TTL, leasesMax)
			}
			return runBench(c, &s, words, runLeases)
		},
	}
	addStoreFlags(c, &s, 20_000)
	f := c.Flags()
	f.IntVar(&s.Leases, "leases", 100_000, "how many are held")
	f.DurationVar(&s.TTL, "ttl", 10*time.Second, "how long a lease lasts that is not renewed")
	f.IntVar(&s.Model.Workers, "workers", 128, "clients that each write one key after the other")
	f.DurationVar(&s.Model.For, "for", 3*time.Second, "how long each run is measured")
	f.IntVar(&s.Repeat, "rounds", 3, "how often writes are measured before, with and after the leases")
	return c
}
