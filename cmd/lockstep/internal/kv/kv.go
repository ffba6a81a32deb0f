package kv

import (
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/spf13/cobra"
)

func NewCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "kv",
		Short: "Read and write keys",
		Args:  cli.NoUnknownCommand,
		Long: `Read and write keys. Keys and values are arbitrary bytes: --hex takes and prints them in hexadecimal, --json prints base64.

Exit codes: 1 a key is absent or a condition does not hold; 2 the outcome of a write is unknown; 69 the cluster could not do it, and
nothing was changed.`,
		RunE: cli.ShowHelp,
	}
	c.PersistentFlags().Bool("hex", false, "keys and values are hexadecimal in arguments and output, but not in files, stdin and JSON")
	c.AddCommand(newPut(), newGet(), newList(), newWatch(), newDelete(), newCAS(), newTxn(), newImport(), newCompact(), newLimits())
	return c
}
