package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const (
	defaultDriver = "lockstep-grpc"
	nodesMax      = 9
	// roundsMax and connectionsMax keep a mistyped number from starting a run that takes days.
	roundsMax      = 1000
	connectionsMax = 1000
)

// NewCommand returns `lockstep bench` with its subcommands.
func NewCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "bench",
		Short: "Measure this store and others",
		Args:  cli.NoUnknownCommand,
		RunE:  cli.ShowHelp,
		Long: `Start stores on this machine and measure their throughput, latency and cost under load. docs/benchmarks.md explains the method.

A SUBJECT is a way to use a store: [NAME=]DRIVER[@WHERE]. Without WHERE the command starts the store. WHERE is a list of addresses of a
running store, or what starts one: another lockstep binary, or the command for a node of another store, as for ` + "`lockstep chaos`" + `.
A running store keeps the keys that are written. They are new, with a prefix that is printed first.

Drivers:
` + driverTable(),
	}
	c.AddCommand(newRunCommand(), newSweepCommand(), newCompareCommand(), newFailoverCommand(), newRestartCommand(),
		newMemoryCommand(), newWatchCommand(), newLeasesCommand(), newKubernetesCommand(), newStallsCommand(),
		newSizeCommand(), newEchoCommand())
	return c
}

func driverTable() string {
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, d := range driver.Drivers {
		fmt.Fprintf(t, "  %s\t%s\n", d.Name, d.Text)
	}
	t.Flush()
	return b.String()
}

func newRunCommand() *cobra.Command {
	var s settings
	c := &cobra.Command{
		Use:   "run [SUBJECT]",
		Short: "Measure one store once",
		Args:  cli.Args(0, 1),
		Long: `Measure one store once: ` + defaultDriver +
			` if no SUBJECT is given. By default each worker begins an operation when its last one has
ended. With --rate or --stages operations begin on schedule, whether or not earlier ones have ended, and latency counts from the
scheduled time.

It exits with code 3 if --p99-max or --throughput-min is missed, or if no operation was done. With --check it exits with code 1 if the
history is not linearizable.`,
		Example: `  lockstep bench run
  lockstep bench run --workload mixed --rate 9000 --for 30s
  lockstep bench run lockstep-stream --workload b --workers 512 --check
  lockstep bench run --stages 0-20000:30s,20000:10s --p99-max 20ms
  lockstep bench run lockstep-http@127.0.0.1:8081,127.0.0.1:8082`,
		RunE: func(c *cobra.Command, words []string) error { return runBench(c, &s, words, runOnce) },
	}
	addLoadFlags(c, &s)
	f := c.Flags()
	f.Float64Var(&s.Rate, "rate", 0,
		"operations that begin each second, whatever the store does; 0: as fast as the workers get responses")
	f.StringVar(&s.Stages, "stages", "",
		"rates that change: RATE:TIME or FROM-TO:TIME, with commas between them; instead of --rate and --for")
	f.DurationVar(&s.Model.Departure.At, "kill-leader-at", 0,
		"kill the leader this long after the warm-up, and restart it 2 s later")
	f.DurationVar(&s.P99Max, "p99-max", 0,
		"exit with code 3 if more than 1% of the operations take longer, fail or are dropped; 0: no limit")
	f.Float64Var(&s.ThroughputMin, "throughput-min", 0, "exit with code 3 if fewer operations are done per second")
	return c
}

func newSweepCommand() *cobra.Command {
	var s settings
	c := &cobra.Command{
		Use:   "sweep [SUBJECT]",
		Short: "Find the highest rate that a store sustains",
		Args:  cli.Args(0, 1),
		Long: `Find the highest rate that a store sustains. A rate passes if the p99 of each kind of operation is within --p99, the share of failed
operations is within --failures, and no operation is dropped. The rate doubles until it fails; then the limit is narrowed down to 5%.
Each rate runs for --for, or longer if it is low, and a rate that fails is tried twice. If a rate fails only because the load generator
can't keep its schedule, the result is "at least" the previous rate.

It exits with code 3 if no rate passes, or if the highest is below --throughput-min.`,
		Example: `  lockstep bench sweep --workload mixed
  lockstep bench sweep lockstep-http --p99 10ms --throughput-min 5000`,
		RunE: func(c *cobra.Command, words []string) error {
			if !(s.From >= bench.SweepLeast && s.From <= load.RateMax) {
				return cli.Usagef(c, "--from %g is not from %d to %d", s.From, bench.SweepLeast, load.RateMax)
			}
			return runBench(c, &s, words, runSweep)
		},
	}
	addLoadFlags(c, &s)
	f := c.Flags()
	f.DurationVar(&s.Level.P99, "p99", 50*time.Millisecond,
		"99 of 100 operations of each kind must be done within this time")
	f.Float64Var(&s.Level.Failures, "failures", .01, "the share of operations that may end without a result")
	f.Float64Var(&s.From, "from", 1000, "the rate to begin with")
	f.Float64Var(&s.ThroughputMin, "throughput-min", 0, "exit with code 3 if the highest rate is lower")
	return c
}

func newCompareCommand() *cobra.Command {
	var s settings
	c := &cobra.Command{
		Use:   "compare SUBJECT...",
		Short: "Measure several stores in turns",
		Args:  cli.Args(1, -1),
		Long: `Measure several stores in turns, so that all have the same conditions: A B C, C B A, and so on. It prints medians, their ratio to those
of the first store, and which differences may be chance.

It exits with code 3 if a store is slower than the first by more than --slower-max and more than chance. That compares throughput, or with
--rate the p99, in which failed and dropped operations count as the slowest.`,
		Example: `  lockstep bench compare lockstep-grpc lockstep-stream lockstep-http noop-grpc
  lockstep bench compare old=lockstep-grpc@./lockstep-1.0 new=lockstep-grpc --slower-max 0.05
  lockstep bench compare lockstep-http mine=kv-http@'sh start.sh' --workload b`,
		RunE: func(c *cobra.Command, words []string) error { return runBench(c, &s, words, runCompare) },
	}
	addLoadFlags(c, &s)
	f := c.Flags()
	f.Float64Var(&s.Rate, "rate", 0,
		"operations that begin each second, whatever the store does; 0: as fast as the workers get responses")
	f.IntVar(&s.Rounds, "rounds", bench.RoundsMin,
		fmt.Sprintf("how often each store is measured, %d or more", bench.RoundsMin))
	f.Float64Var(&s.SlowerMax, "slower-max", 0, "exit with code 3 if a store's throughput, with --rate its p99, "+
		"is worse than the first one's by more than this share; 0: no limit")
	return c
}

// addLoadFlags adds the flags that `bench run`, `sweep` and `compare` share.
func addLoadFlags(c *cobra.Command, s *settings) {
	addStoreFlags(c, s, 100_000)
	f := c.Flags()
	f.IntVar(&s.Model.Workers, "workers", 128, "clients that each do one operation after the other, without a rate")
	f.BoolVar(&s.Check, "check", false, "record what clients see and check that it is linearizable; "+
		"this costs the generator time, and memory afterwards")
	input.WordVar(f, &s.Workload.Mix, "workload",
		"put", "what clients ask for: "+strings.Join(workload.MixNames(), ", ")+"; the letters are YCSB's")
	input.WordVar(f, (*string)(&s.Workload.Distribution), "distribution", "",
		"how keys are chosen: uniform, zipfian, latest or hotspot (default: as the workload has it)")
	input.Optional(f, "distribution")
	f.DurationVar(&s.Model.For, "for", 10*time.Second, "how long each run is measured")
	f.DurationVar(&s.Model.Warmup, "warmup", 2*time.Second, "how long each run lasts before that")
	input.WordVar(f, (*string)(&s.Model.Arrivals), "arrivals", string(load.Poisson),
		"how operations of a rate are spread: even or poisson")
	f.IntVar(&s.Model.InFlight, "in-flight", 4096,
		"maximum of operations in progress with a rate; more are dropped and counted")
}

// addStoreFlags adds the flags that configure the stores and their clients. keys is the default of
// --keys.
func addStoreFlags(c *cobra.Command, s *settings, keys int) {
	s.Repeat = 1 // some subcommands override this with --rounds
	f := c.Flags()
	f.IntVar(&s.Workload.Keys, "keys", keys, "keys that are written before anything is measured")
	f.IntVar(&s.Workload.KeyBytes, "key-bytes", 32, "size of each key")
	f.IntVar(&s.Workload.ValueBytes, "value-bytes", 256, "size of each value")
	f.IntVar(&s.Connections, "connections", 1, "clients that share the work, each with connections of its own")
	f.DurationVar(&s.Timeout, "timeout", 5*time.Second, "how long an operation may take")
	f.IntVar(&s.Nodes, "nodes", 3, "nodes of a cluster that is started")
	cli.AddPeerTransportFlag(c, &s.PeerTransport)
	f.Uint64Var(&s.Model.Seed, "seed", 0, "draw the operations and their times from this seed (default: a random one)")
	input.PathVar(f, &s.Dir, "out", filepath.Join("reports", "bench"), "directory for the results")
}

// runBench completes and validates the settings, and calls run with a context that a signal such as
// Ctrl-C cancels. words are the positional arguments, which name the stores to measure.
func runBench(c *cobra.Command, s *settings, words []string, run func(context.Context, settings) error) error {
	if err := completeSettings(c, s, words); err != nil {
		return cli.Usage(c, err)
	}
	ctx, stop := cli.NotifyContext(c, cli.StopSignals()...)
	defer stop()
	return run(ctx, *s)
}

// completeSettings fills in the settings that no flag sets directly, and validates all of them.
// words are the positional arguments, which name the stores to measure.
func completeSettings(c *cobra.Command, s *settings, words []string) (err error) {
	s.Out, s.Errs, s.JSON = c.OutOrStdout(), c.ErrOrStderr(), cli.WantsJSON(c)
	if s.Binary, err = os.Executable(); err != nil {
		return err
	}
	if len(words) == 0 {
		words = []string{defaultDriver}
	}
	if s.Subjects, err = parseSubjects(words); err != nil {
		return err
	}
	if !c.Flags().Changed("seed") {
		s.Model.Seed = uint64(rand.Uint32())
	}
	// A prefix derived from the seed protects the existing keys of an external store, and makes a
	// history begin with absent keys.
	s.Workload.Prefix = fmt.Sprintf("b%06x-", s.Model.Seed&0xffffff)
	w, err := workload.New(s.Workload)
	if err != nil {
		return err
	}
	if w.Mix().Several() {
		if err := validateMultiKeyWorkload(s); err != nil {
			return err
		}
	}
	if c.Flags().Changed("kill-leader-at") {
		s.Model.Departure.Way = bench.Killed
	}
	s.Command = replayCommand(c, s, words)
	return errors.Join(applyRateFlags(c, s), validateBounds(s))
}

// validateMultiKeyWorkload is called for a workload that has operations on several keys. It returns
// an error if --check is set, or if the client of some store under test has no such operations.
func validateMultiKeyWorkload(s *settings) error {
	if s.Check {
		return fmt.Errorf("--check: histories of `bench` have operations on single keys, "+
			"and the workload %s has others; use `chaos`, which checks them", s.Workload.Mix)
	}
	for _, spec := range s.Subjects {
		if !spec.Driver.Several {
			return fmt.Errorf("the driver %s has no operations on several keys, as the workload %s needs; leave it out",
				spec.Driver.Name, s.Workload.Mix)
		}
	}
	return nil
}

// applyRateFlags sets the request rate from --stages or --rate. Either flag makes the load
// open-loop: requests are sent on a schedule, without waiting for earlier responses.
func applyRateFlags(c *cobra.Command, s *settings) (err error) {
	if changed := c.Flags().Changed; changed("stages") {
		if changed("rate") || changed("for") {
			return errors.New("--stages replaces --rate and --for: omit them")
		}
		if s.Model.Stages, err = load.ParseStages(s.Stages); err != nil {
			return err
		}
	}
	if s.Rate != 0 {
		s.Model = s.Model.Rate(s.Rate)
	}
	if len(s.Model.Stages) > 0 {
		_, err = load.NewSchedule(s.Model.Stages, s.Model.Arrivals, 1, 0)
	}
	return err
}

// validateBounds checks the ranges of the flags, so that a mistake is reported before any store is
// started.
func validateBounds(s *settings) error {
	m := &s.Model
	switch {
	case m.For <= 0 || m.Warmup < 0 || m.For+m.Warmup > load.LengthMax:
		return fmt.Errorf("--for %v and --warmup %v: both together are above 0 and up to %v",
			m.For, m.Warmup, load.LengthMax)
	case m.Workers < 1 || m.Workers > load.InFlightMax:
		return fmt.Errorf("--workers %d is not from 1 to %d", m.Workers, load.InFlightMax)
	case m.InFlight < 1 || m.InFlight > load.InFlightMax:
		return fmt.Errorf("--in-flight %d is not from 1 to %d", m.InFlight, load.InFlightMax)
	case m.Arrivals != load.Even && m.Arrivals != load.Poisson:
		return fmt.Errorf("--arrivals %s: use %s or %s", m.Arrivals, load.Even, load.Poisson)
	case s.Connections < 1 || s.Connections > connectionsMax:
		return fmt.Errorf("--connections %d is not from 1 to %d", s.Connections, connectionsMax)
	case s.Nodes < 1 || s.Nodes > nodesMax:
		return fmt.Errorf("--nodes %d is not from 1 to %d", s.Nodes, nodesMax)
	case s.Timeout <= 0:
		return fmt.Errorf("--timeout %v is not above 0", s.Timeout)
	case s.Rounds != 0 && (s.Rounds < bench.RoundsMin || s.Rounds > roundsMax):
		return fmt.Errorf("--rounds %d is not from %d to %d: fewer prove little", s.Rounds, bench.RoundsMin, roundsMax)
	case m.Departure.At < 0 || m.Departure.At >= m.Length():
		return fmt.Errorf("--kill-leader-at %v is not within the %v of the run", m.Departure.At, m.Length())
	case m.Departure.Way != "" && !s.Subjects[0].hasKillableLeader():
		return fmt.Errorf("--kill-leader-at: %s has no leader that can be killed from here; omit the flag, "+
			"or use a store that is started here and reports its leader: lockstep-grpc, etcd", s.Subjects[0].Name)
	case s.Repeat < 1 || s.Repeat > roundsMax:
		return fmt.Errorf("--rounds %d is not from 1 to %d", s.Repeat, roundsMax)
	case s.Level.P99 < 0 || s.Level.Failures < 0 || s.Level.Failures > 1:
		return errors.New("--p99 and --failures: a time and a share from 0 to 1")
	case s.P99Max < 0 || s.StopMax < 0 || s.KillMax < 0 || s.RestartMax < 0 || s.ThroughputMin < 0 || s.SlowerMax < 0 ||
		s.SlowerMax >= 1:
		return errors.New("a threshold must not be negative, and --slower-max is a share below 1")
	}
	return nil
}

// replayCommand returns the command line that repeats this run, including its seed. words are the
// run's positional arguments.
func replayCommand(c *cobra.Command, s *settings, words []string) string {
	text := cli.ProgramName() + strings.TrimPrefix(c.CommandPath(), c.Root().Name())
	for _, w := range words {
		text += " " + quote.Word(w)
	}
	c.Flags().Visit(func(f *pflag.Flag) {
		if f.Name != "seed" && f.Name != "json" {
			text += " --" + f.Name + "=" + quote.Word(f.Value.String())
		}
	})
	return fmt.Sprintf("%s --seed=%d", text, s.Model.Seed)
}
