package admin

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// guardRestore is storage.GuardRestore, except that it leaves etcd's data directory unchanged.
func guardRestore(dir string, restore func(vfs.FS) error) error {
	if err := config.CheckNotEtcdDir(dir); err != nil {
		return err
	}
	return storage.GuardRestore(vfs.OS(), dir, restore)
}

// MarkFailedRestore keeps a node from founding an empty cluster in the data directory of the
// command `lockstep restore`, which has returned failure. It returns failure with the ways on.
//
// A wrong flag, argument or setting ends the command before it guards the directory. So this
// function reads the command line again, and skips whatever is wrong in it.
func MarkFailedRestore(c *cobra.Command, line []string, failure error) error {
	flags := c.Flags()
	flags.ParseErrorsAllowlist.UnknownFlags = true
	_ = flags.ParseAll(line, func(f *pflag.Flag, value string) error {
		_ = flags.Set(f.Name, value)
		return nil
	})
	dir := config.FindDataDir(flags)
	if dir == "" || c.Flag("check").Value.String() == "true" {
		return failure
	}
	err := guardRestore(dir, func(locked vfs.FS) error { return storage.CheckRestoreFinished(locked, dir) })
	if !errors.As(err, new(*storage.UnfinishedRestoreError)) {
		return failure
	}
	return fmt.Errorf("%w. No node starts on %s until a restore succeeds. To begin empty instead, "+
		"move everything out of that directory", failure, dir)
}
