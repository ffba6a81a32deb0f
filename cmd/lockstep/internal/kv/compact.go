package kv

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/spf13/cobra"
)

func newCompact() *cobra.Command {
	c := &cobra.Command{
		Use:   "compact [REVISION]",
		Short: "Discard old revisions and free their memory",
		Args:  cli.Args(0, 1),
		Long: `Discard the revisions below REVISION, or without it all except the newest. Reads and watches at a
discarded revision are refused. The store also compacts its history automatically, within the
limits that 'lockstep kv limits' shows.`,
		Example: "  lockstep kv compact\n  lockstep kv compact 1700",
		RunE: func(c *cobra.Command, args []string) error {
			var revision uint64
			if len(args) > 0 {
				var err error
				if revision, err = input.Uint(args[0]); err != nil || revision == 0 {
					return cli.Usagef(c, "%q is no revision: they are numbers from 1", args[0])
				}
			}
			return cli.WithClient(c, func(ctx context.Context, cl *client.Client) error {
				oldest, err := cl.Compact(ctx, revision)
				if err != nil {
					return err
				}
				return cli.PrintResult(c, map[string]uint64{"oldest_revision": oldest},
					"the oldest readable revision is %d\n", oldest)
			})
		},
	}
	cli.AddClientFlags(c, cli.DefaultTimeout)
	return c
}
