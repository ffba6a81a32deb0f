package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/backup"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/serve"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/spf13/cobra"
)

func newBackup() *cobra.Command {
	var stale bool
	c := &cobra.Command{
		Use:     "backup FILE",
		Short:   "Save the state of a running cluster to a file",
		GroupID: groupCluster,
		Args:    args(1, 1),
		Long: `Save all keys with their revisions, and all sessions, as they are at one moment. The cluster continues to serve meanwhile.

The first --endpoint that can do so sends its state: name a follower to spare the leader. The file holds every write that was
acknowledged before the command began. With --stale it holds what that node has applied so far, also when the cluster has lost its
majority.

During an outage it waits until --timeout, and reports the reason on stderr. If a transfer breaks, a file is begun again.

The file appears under its name only when it is complete and its checksums are right. No file is overwritten. With - for FILE the backup
goes to standard output and the report to stderr. FILE may also be a pipe or a device. What is written there is complete if the command
exits with 0.`,
		Example: `  lockstep backup monday.lockstep
  lockstep backup - | gzip > monday.lockstep.gz
  lockstep backup last.lockstep --endpoint 10.0.0.2:9081 --stale`,
		RunE: func(c *cobra.Command, given []string) error {
			var options []client.ReadOption
			if stale {
				options = append(options, client.Stale())
			}
			file, report := given[0], c.OutOrStdout()
			if file == "/dev/stdout" || backup.IsStream(file) && backup.IsSame(file, c.OutOrStdout()) {
				file = backup.Standard
			}
			if file == backup.Standard {
				if isTerminal(c.OutOrStdout()) {
					return usage(c, errors.New("a backup is binary, and standard output is a terminal: redirect it, as in `lockstep backup - > FILE`, or name a file"))
				}
				report = c.ErrOrStderr()
			}
			var saved backup.Saved
			save := func(context.CancelCauseFunc) (err error) {
				saved, err = saveBackup(c, file, options)
				return err
			}
			var err error
			if file == backup.Standard {
				err = untilCanceled(c, save)
			} else {
				err = save(nil) // a file is saved whether or not the report is read
			}
			if err != nil {
				return err
			}
			if wantsJSON(c) {
				return json.NewEncoder(report).Encode(saved)
			}
			name := saved.File
			if name == backup.Standard {
				name = "standard output"
			}
			_, err = fmt.Fprintf(report, "%s: %s, up to entry %d of the log\n", name, backup.Bytes(saved.Bytes), saved.Index)
			return err
		},
	}
	c.Flags().BoolVar(&stale, "stale", false, "save what this node has applied, without asking the others")
	addClientFlags(c, time.Hour)
	return c
}

func saveBackup(c *cobra.Command, file string, options []client.ReadOption) (saved backup.Saved, err error) {
	written := "" // the stream that has received something, or may have
	log := newOutageLog(c)
	log.advice = map[client.Reason]string{policy.ReasonNoLeader: "; --stale needs no leader"}
	err = withClient(c, func(ctx context.Context, cluster *client.Client) (err error) {
		meter := backup.NewMeter(c.ErrOrStderr())
		received := false
		attempt := func(w io.Writer) error {
			received = false
			defer meter.Clear()
			return cluster.Backup(ctx, w, func(done, of uint64) {
				received = true
				log.resume()
				meter.Show("received", int64(done), int64(of))
			}, options...)
		}
		download := func(w io.Writer) error { // what a stream has received cannot be taken back
			return retryBackup(ctx, log, func() (bool, error) {
				err := attempt(w)
				return !received, err
			})
		}
		switch {
		case file == backup.Standard:
			written = "standard output"
			saved, err = backup.Send(c.OutOrStdout(), download)
		case backup.IsStream(file):
			f, err := backup.OpenStream(ctx, file)
			if err != nil {
				return err
			}
			if isTerminal(f) {
				return errors.Join(exit.New(exit.Usage, "name a file", "a backup is binary, and %s is a terminal", file), f.Close())
			}
			written = file
			saved, err = backup.Send(f, download)
			saved.File = file
			return errors.Join(err, f.Close())
		default:
			err = retryBackup(ctx, log, func() (again bool, err error) {
				saved, err = backup.Save(vfs.OS(), file, attempt)
				return true, err
			})
		}
		return err
	}, log.attach)
	if err != nil && written != "" {
		err = fmt.Errorf("what was written to %s is no complete backup: %w", written, err)
	}
	return saved, err
}

// backupRetryInterval is the pause between two attempts at a backup.
const backupRetryInterval = 500 * time.Millisecond

// retryBackup repeats an attempt that was refused for a temporary reason, if the attempt allows it.
func retryBackup(ctx context.Context, log *outageLog, attempt func() (again bool, err error)) error {
	for {
		again, err := attempt()
		refused := temporaryRefusal(err)
		if refused == nil || !again || ctx.Err() != nil {
			return err
		}
		log.retry(client.Retry{Reason: refused.Reason, Node: refused.Node, Message: refused.Message})
		select {
		case <-time.After(backupRetryInterval):
		case <-ctx.Done():
			return err
		}
	}
}

func newRestore() *cobra.Command {
	var (
		check bool
		again uint64
	)
	c := &cobra.Command{
		Use:     "restore FILE",
		Short:   "Make a node of a new cluster from a backup",
		GroupID: groupCluster,
		Args:    args(1, 1),
		Long: `Make the data directory of a founding node with the keys and sessions of a backup. Nothing that exists is changed.

Do it for every founding node, from the same file and with the settings that the node will have, and then start them all. Nodes that
were restored from different files, or not at all, refuse each other.

If you already restored backups of the same cluster, trial restores included, pass their number on every node: --again 1 for the second.
Then no revision or session that a client remembers from one of them can match another in this one.

With --check the file is only verified, which needs as much memory as the data. For "-" standard input is read.`,
		Example: `  lockstep restore monday.lockstep --check
  gunzip -c monday.lockstep.gz | lockstep restore - --check
  lockstep restore monday.lockstep --config lockstep.yaml
  lockstep restore monday.lockstep --config lockstep.yaml --again 1`,
		RunE: func(c *cobra.Command, given []string) error {
			if check && again > 0 {
				return usage(c, errors.New("--check makes nothing: leave --again"))
			}
			load := validConfig
			work := func(c host.Config, fsys vfs.FS, file string, p host.Progress) (host.Content, error) {
				return host.Restore(c, fsys, file, again, p)
			}
			if check {
				load, work = loadConfig, host.ReadBackup
			}
			e, err := load(c)
			if err != nil {
				return err
			}
			at, err := located(e)
			if err != nil {
				return err
			}
			file := given[0]
			if file == backup.Standard || file == "/dev/stdin" {
				if isTerminal(c.InOrStdin()) {
					return usage(c, errors.New("standard input is a terminal: send a backup through it, as in `lockstep restore - < FILE`, or name a file"))
				}
				file = "standard input"
			}
			meter := backup.NewMeter(c.ErrOrStderr())
			content, err := work(at.Config, backup.Source{FS: vfs.OS(), Name: "standard input", In: c.InOrStdin()}, file, meter.Show)
			meter.Clear()
			if err != nil {
				return restoreError(err)
			}
			if warning := content.Warning(at.Config); warning != "" {
				fmt.Fprintln(c.ErrOrStderr(), "warning:", warning)
			}
			return printContent(c, given[0], e, content, check)
		},
	}
	config.AddFlags(c.Flags())
	c.Flags().BoolVar(&check, "check", false, "only read the backup and report whether it is complete")
	c.Flags().Uint64Var(&again, "again", 0, "how many clusters were already restored from backups of the same cluster")
	return c
}

func restoreError(err error) error {
	var again *host.AgainError
	if errors.As(err, &again) {
		return exit.Wrap(exit.Usage, "", err)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return exit.Wrap(exit.BadData, "name a file that `lockstep backup` wrote", err)
	}
	if errors.Is(err, syscall.EISDIR) {
		return exit.Wrap(exit.Failure, "name a file that `lockstep backup` wrote", err)
	}
	return serve.Classify(err)
}

// restored is what `restore --json` prints.
type restored struct {
	File      string `json:"file"`
	Dir       string `json:"dir,omitempty"`
	Keys      int    `json:"keys"`
	Sessions  int    `json:"sessions"`
	DataBytes int64  `json:"data_bytes"`
	Revision  uint64 `json:"revision"`
	Index     uint64 `json:"index"`
	// LongestKey is in bytes: kv.key-bytes-max of the new cluster must not be lower, unless the
	// backup has version 4.
	LongestKey int `json:"longest_key"`
}

func printContent(c *cobra.Command, file string, e config.Effective, content host.Content, check bool) error {
	r := restored{file, e.Config.DataDir, content.Keys, content.Sessions, content.DataBytes, content.Revision, content.Index, content.LongestKey}
	if check {
		r.Dir = ""
	}
	if wantsJSON(c) {
		return printJSON(c, r)
	}
	text := fmt.Sprintf("%s is complete: keys %d, sessions %d, revision %d\n", file, r.Keys, r.Sessions, r.Revision)
	if most := e.Config.KV.KeyBytesMax; check && r.LongestKey > most && content.Version < kv.LongKeysVersion {
		text += fmt.Sprintf("Its longest key has %d bytes, and kv.key-bytes-max is %d: raise it before you restore.\n", r.LongestKey, most)
	}
	if !check {
		at, err := located(e)
		if err != nil {
			return err
		}
		text = fmt.Sprintf("node %d of cluster %s made in %s: keys %d, sessions %d, revision %d\nRestore every founding node in the same way, then start them all.\n",
			e.Config.Node, e.Config.Cluster, at.Config.DataDir, r.Keys, r.Sessions, r.Revision)
	}
	_, err := fmt.Fprint(c.OutOrStdout(), text)
	return err
}
