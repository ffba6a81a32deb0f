package bench

import (
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/spf13/cobra"
)

// overwriteSettings returns the defaults of the subcommands that have no --workload: clients
// overwrite existing keys.
func overwriteSettings() settings {
	var s settings
	s.Workload.Mix = "put"
	s.Model.Arrivals, s.Model.InFlight, s.Model.Workers = load.Even, 1, 1
	return s
}

func newFailoverCommand() *cobra.Command {
	s := overwriteSettings()
	// Each failover round lasts 5 s, which is enough because stores elect a new leader within 2 s.
	s.Model.For = 5 * time.Second
	c := &cobra.Command{
		Use:   "failover [SUBJECT...]",
		Short: "Measure write downtime when the leader stops or is killed",
		Args:  cli.Args(0, -1),
		Long: `Stop the leader of each store under load, first gracefully and then by kill -9, and measure the longest time between two acknowledged
writes; 500 begin each second. The node restarts after 2 s, and the next round begins when all nodes serve.

It exits with code 3 if the worst round is above --stop-max or --kill-max.`,
		Example: `  lockstep bench failover
  lockstep bench failover lockstep-grpc etcd --rounds 20
  lockstep bench failover --stop-max 100ms --kill-max 1s`,
		RunE: func(c *cobra.Command, words []string) error { return runBench(c, &s, words, runFailover) },
	}
	addStoreFlags(c, &s, 1000)
	f := c.Flags()
	f.IntVar(&s.Repeat, "rounds", 20, "how often the leader is stopped, and killed")
	f.DurationVar(&s.StopMax, "stop-max", 0, "exit with code 3 if a graceful stop delays writes longer; 0: no limit")
	f.DurationVar(&s.KillMax, "kill-max", 0, "the same for kill -9")
	return c
}

func newRestartCommand() *cobra.Command {
	s := overwriteSettings()
	// `bench restart` does not use this duration, but the validation of the flags needs one.
	s.Model.For = time.Second
	c := &cobra.Command{
		Use:   "restart [SUBJECT...]",
		Short: "Measure recovery time after all nodes are killed",
		Args:  cli.Args(0, -1),
		Long: `Fill each store, kill all of its nodes at once, start them together, and measure the time until a new client reads a key.

It exits with code 3 if the worst round is above --restart-max.`,
		Example: `  lockstep bench restart --keys 1000000
  lockstep bench restart lockstep-grpc etcd --keys 200000`,
		RunE: func(c *cobra.Command, words []string) error { return runBench(c, &s, words, runRestart) },
	}
	addStoreFlags(c, &s, 100_000)
	f := c.Flags()
	f.IntVar(&s.Repeat, "rounds", 5, "how often each store is restarted")
	f.DurationVar(&s.RestartMax, "restart-max", 0, "exit with code 3 if a restart takes longer; 0: no limit")
	return c
}

func newMemoryCommand() *cobra.Command {
	s := overwriteSettings()
	c := &cobra.Command{
		Use:   "memory [SUBJECT...]",
		Short: "Measure the memory of nodes, filled and while keys are overwritten",
		Args:  cli.Args(0, -1),
		Long: `Fill each store, and measure the resident memory of its nodes, then again while clients
overwrite the keys. A store that keeps the old values grows until its history reaches a limit.`,
		Example: `  lockstep bench memory --keys 200000 --for 10m
  lockstep bench memory lockstep-grpc etcd`,
		RunE: func(c *cobra.Command, words []string) error { return runBench(c, &s, words, runMemory) },
	}
	addStoreFlags(c, &s, 200_000)
	c.Flags().IntVar(&s.Model.Workers, "workers", 128, "clients that each write one key after the other")
	c.Flags().DurationVar(&s.Model.For, "for", 2*time.Minute, "how long the keys are overwritten")
	return c
}
