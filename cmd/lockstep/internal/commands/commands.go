// Package commands assembles the command line from the packages that implement its commands.
package commands

import (
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/admin"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/bench"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/build"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/certs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/chaos"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/check"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/kv"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/serve"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/sim"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/up"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
	"github.com/spf13/cobra"
)

// NewRoot returns the command `lockstep` with all its subcommands, grouped as the help lists them.
func NewRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "lockstep",
		Short: "A linearizable key-value store replicated by Raft",
		Long: `Lockstep is a linearizable, in-memory key-value store replicated by Raft.

Start three nodes on this machine with ` + "`lockstep up`" + ` and follow the examples that it prints.

Write -- before arguments that begin with a dash, and --flag=false to switch a flag off. Most
arguments and flags refuse an empty value. The manual lists the exceptions:
` + manual.Dir + "cli.md#how-input-is-read\n\n" + manual.Location,
		SilenceUsage:  true,
		SilenceErrors: true,
		Args:          cli.NoUnknownCommand,
		RunE: func(c *cobra.Command, args []string) error {
			if asked, _ := c.Flags().GetBool("version"); asked {
				return build.NewVersionCommand().RunE(c, args)
			}
			return cli.ShowHelp(c, args)
		},
	}
	root.Flags().Bool("version", false, "print the version")
	root.PersistentFlags().Bool("json", false, "print JSON")
	addGroup := func(title string, commands ...*cobra.Command) {
		root.AddGroup(&cobra.Group{ID: title, Title: title})
		for _, c := range commands {
			c.GroupID = title
			root.AddCommand(c)
		}
	}
	addGroup("Run:", up.NewCommand(), up.NewDownCommand(), serve.NewCommand(), admin.NewHealthcheckCommand(),
		certs.NewCommand(), admin.NewTokenCommand(), config.NewCommand())
	addGroup("Read and write:", kv.NewCommand(), kv.NewLeaseCommand(), lock.NewCommand())
	addGroup("Inspect and administer a cluster:", admin.NewStatusCommand(), admin.NewMemberCommand(),
		admin.NewTransferLeaderCommand(), admin.NewBackupCommand(), admin.NewRestoreCommand(),
		admin.NewKeepClusterCommand(), admin.NewExportCommand(), admin.NewWALCommand())
	addGroup("Test and measure:", check.NewCommand(), sim.NewCommand(), chaos.NewCommand(), bench.NewCommand())
	const about = "About:"
	addGroup(about, build.NewVersionCommand())
	root.SetHelpCommandGroupID(about)
	root.SetCompletionCommandGroupID(about)
	root.AddCommand(newExitCodes())
	wrapHelp(root)
	cli.ApplyRules(root)
	return root
}

// newExitCodes returns the help topic `lockstep help exit-codes`.
func newExitCodes() *cobra.Command {
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range exit.Table() {
		fmt.Fprintf(t, "  %d\t%s\t%s\n", row.Code, row.Name, row.Meaning)
	}
	t.Flush()
	return &cobra.Command{
		Use:   "exit-codes",
		Short: "Exit codes and their meanings",
		Long:  "Every command exits with one of these codes. An error is one line on stderr that says what to do next.\n\n" + b.String(),
	}
}
