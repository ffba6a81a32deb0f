package admin

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
)

// NewWALCommand returns `lockstep wal`, which inspects a node's write-ahead log.
func NewWALCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "wal",
		Short: "Inspect a node's write-ahead log",
		Args:  cli.NoUnknownCommand,
		RunE:  cli.ShowHelp,
	}
	c.AddCommand(newWALDump())
	return c
}

func newWALDump() *cobra.Command {
	var o storage.DumpOptions
	c := &cobra.Command{
		Use:   "dump DIR",
		Short: "Print the write-ahead log as text",
		Args:  cli.Args(1, 1),
		Long: `Print the log segments, frames, entries and snapshots of a data directory, and what a node would
recover from them. The command changes nothing, so the node may be running. It has no JSON output.`,
		Example: "  lockstep wal dump ./data/node-1\n  lockstep wal dump ./data/node-1 --data-bytes 64",
		RunE: func(c *cobra.Command, args []string) error {
			if cli.WantsJSON(c) {
				return cli.Usagef(c, "wal dump prints text only")
			}
			if o.DataBytes < 0 {
				return cli.Usagef(c, "--data-bytes %d is negative", o.DataBytes)
			}
			err := storage.Dump(vfs.OS(), args[0], c.OutOrStdout(), o)
			if errors.Is(err, fs.ErrNotExist) {
				err = fmt.Errorf("%s is not a node's data directory: %w", args[0], err)
			}
			return exit.Wrap(exit.BadData, "name a directory that `lockstep serve` made", err)
		},
	}
	c.Flags().IntVar(&o.DataBytes, "data-bytes", 0, "show this many bytes of each entry's data, in hexadecimal")
	return c
}
