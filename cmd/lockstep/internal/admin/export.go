package admin

import (
	"errors"
	"os"
	"runtime/debug"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/etcddb"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/spf13/cobra"
)

// NewExportCommand returns `lockstep export`.
func NewExportCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "export",
		Short: "Convert a backup for another store",
		Args:  cli.NoUnknownCommand,
		RunE:  cli.ShowHelp,
	}
	c.AddCommand(&cobra.Command{
		Use:   "etcd BACKUP FILE",
		Short: "Convert a backup into a snapshot of etcd",
		Args:  cli.Args(2, 2),
		Long: `Convert a backup into a snapshot file for 'etcdutl snapshot restore' of etcd 3.4 to 3.7. If BACKUP
is -, it is read from stdin. The command needs about twice as much memory as the data.

Keys keep their values, revisions, versions and leases. The store's revision is raised and marked
as compacted, so that every client lists its keys again. Leases start with their full TTL, as
after a restart of etcd. Sessions, request keys and limits are not exported. A warning names each
flag of etcd whose default is too small for the data.

The command writes FILE.part, and renames it to FILE when it is complete. An existing FILE is
never overwritten.`,
		Example: `  lockstep export etcd monday.lockstep monday.db
  lockstep backup - | lockstep export etcd - now.db`,
		RunE: func(c *cobra.Command, args []string) error {
			report, err := exportEtcd(c, args[0], args[1])
			if err != nil {
				return classifyRestoreError(err, backupHint)
			}
			printWarnings(c, report.Warnings)
			return cli.PrintResult(c, report, "%s: %s, keys %d, leases %d; etcd continues at revision %d\n"+
				"Not exported: the history, the limits, %s, %s.\n"+
				"Run `etcdutl snapshot restore %s` for every member, with its name and addresses.\n",
				report.File, formatBytes(report.Bytes), report.Keys, report.Leases, report.Revision,
				human.Count(report.Sessions, "session"), human.Count(report.RequestKeys, "request key"),
				quote.Word(report.File))
		},
	})
	return c
}

// exportGCPercent keeps the garbage of writing a database small next to the data. With Go's default
// it would grow as large as the data.
const exportGCPercent = 20

func exportEtcd(c *cobra.Command, backup, name string) (report etcddb.ExportReport, err error) {
	if name == stdio || isStream(name) {
		return report, cli.Usagef(c, "etcd's format cannot be written to a pipe or a device: name a file")
	}
	backup, fsys, err := inputFile(c, backup)
	if err != nil {
		return report, err
	}
	in, err := fsys.Open(backup)
	if err != nil {
		return report, err
	}
	defer in.Close()
	if isEtcdFile(in) {
		return report, exit.New(exit.BadData, backupHint, "%s is a file of etcd already", backup)
	}
	if part, err := os.Stat(name + partSuffix); err == nil {
		if same, err := os.Stat(backup); err == nil && os.SameFile(part, same) {
			return report, cli.Usagef(c, "the name %s is needed for a moment: name another FILE", name+partSuffix)
		}
	}
	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(exportGCPercent))
	}
	meter := newByteProgress(c.ErrOrStderr())
	defer meter.Clear()
	err = createAtomically(fsys.FS, name, func(part string) error {
		out, err := os.OpenFile(part, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return exit.Wrap(exit.Failure, "name a file in a directory that exists and can be written", err)
		}
		m, err := host.LoadBackup(openedFS{fsys, backup, in}, backup, meter.update)
		if err == nil {
			report, err = etcddb.Export(out, m, meter.update)
		}
		if err == nil {
			err = requireUnreplaced(out)
		}
		return errors.Join(err, out.Close())
	})
	report.File = name
	return report, err
}

// requireUnreplaced returns an error if the name of f is now that of another file. A second export
// to the same FILE replaces the temporary file, and its incomplete one must not be renamed.
func requireUnreplaced(f *os.File) error {
	written, err := f.Stat()
	if err != nil {
		return err
	}
	if found, err := os.Stat(f.Name()); err != nil || !os.SameFile(written, found) {
		return exit.New(exit.Failure, "run one export at a time, or name another file",
			"%s was replaced or removed while it was written", f.Name())
	}
	return nil
}
