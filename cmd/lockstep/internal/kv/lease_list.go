package kv

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/quote"
	"github.com/spf13/cobra"
)

// leaseReadsMax is how many leases `lease list --long` reads concurrently, with one request each.
const leaseReadsMax = 64

func newLeaseList() *cobra.Command {
	var long bool
	c := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "List all leases",
		Args:    cli.Args(0, 0),
		Long: `List all leases. A terminal gets a table with the time that each has left, and its keys. A pipe, a
file and --json get only the ids, unless you pass --long.

A lease with keys that you may not read is listed with its id alone.`,
		Example: "  lockstep lease list\n  lockstep lease list --long --json",
		RunE: func(c *cobra.Command, _ []string) error {
			if !c.Flags().Changed("long") {
				long = cli.IsTerminal(c.OutOrStdout()) && !cli.WantsJSON(c)
			}
			return cli.WithLongLivedClient(c, func(ctx context.Context, cl *client.Client) error {
				return listLeases(c, ctx, cl, long)
			})
		},
	}
	c.Flags().BoolVarP(&long, "long", "l", false, "also print the time left and the keys (default: on a terminal)")
	cli.AddClientFlags(c, cli.DefaultTimeout)
	c.Flags().Lookup("timeout").Usage = "how long the command may wait for the next leases"
	return c
}

func listLeases(c *cobra.Command, ctx context.Context, cl *client.Client, long bool) error {
	var leases []client.LeaseState // bounded by the setting kv.leases-max
	for id, err := range cl.Leases(ctx) {
		if err != nil {
			return err
		}
		leases = append(leases, client.LeaseState{ID: id})
	}
	if long && !cli.WantsJSON(c) && len(leases) > 0 {
		if _, err := fmt.Fprintf(c.OutOrStdout(), leaseRowFormat, "LEASE", "LEFT", "TTL", "KEYS",
			"FIRST KEY"); err != nil {
			return err
		}
	}
	for batch := range slices.Chunk(leases, leaseReadsMax) {
		if long {
			var err error
			if batch, err = readLeases(ctx, cl, batch); err != nil {
				return err
			}
		}
		for i := range batch {
			if err := printLeaseRow(c, &batch[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// readLeases reads the states of the listed leases concurrently. It omits leases that have expired
// in the meantime. For a lease whose keys the caller may not read, it returns only the id.
func readLeases(ctx context.Context, cl *client.Client, listed []client.LeaseState) ([]client.LeaseState, error) {
	states, errs := make([]client.LeaseState, len(listed)), make([]error, len(listed))
	var reads sync.WaitGroup
	for i := range listed {
		reads.Go(func() { states[i], errs[i] = cl.LeaseState(ctx, listed[i].ID) })
	}
	reads.Wait()
	var alive []client.LeaseState
	for i, err := range errs {
		switch {
		case err == nil:
			alive = append(alive, states[i])
		case isRefusal(err, policy.ReasonPermissionDenied):
			alive = append(alive, listed[i])
		case !isRefusal(err, policy.ReasonLeaseNotFound):
			return nil, err
		}
	}
	return alive, nil
}

// leaseRowFormat has fixed column widths, so that rows can be printed before all leases are read.
const leaseRowFormat = "%-19v  %-10v  %-10v  %-5v  %s\n"

// printLeaseRow prints one lease for `lease list`. A TTL of 0 means that the lease's details were
// not read, and then only its id is printed.
func printLeaseRow(c *cobra.Command, lease *client.LeaseState) (err error) {
	switch known := lease.TTL != 0; {
	case cli.WantsJSON(c) && known:
		return printLease(c, lease)
	case cli.WantsJSON(c):
		return cli.PrintJSON(c, map[string]string{"lease": formatLeaseID(lease.ID)})
	case !known:
		_, err = fmt.Fprintln(c.OutOrStdout(), lease.ID)
		return err
	}
	first := "-"
	if len(lease.Keys) > 0 {
		first = truncateValue(lease.Keys[0], quote.Text)
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), leaseRowFormat, lease.ID, lease.Left.Round(time.Second), lease.TTL,
		lease.KeyCount, first)
	return err
}
