package kv

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"iter"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/spf13/cobra"
)

// watchFlags holds the flags of `kv watch`.
type watchFlags struct {
	key, only          string
	progress, previous bool
	revision           uint64        // the first revision to print; 0 means the next
	limit              int           // 0 means no limit
	wait               time.Duration // the longest outage to wait for; 0 means no limit
}

func newWatch() *cobra.Command {
	var w watchFlags
	c := &cobra.Command{
		Use:   "watch [PREFIX]",
		Short: "Print changes of keys as they happen",
		Args:  cli.Args(0, 1),
		Long: `Print each change of the keys that begin with PREFIX, or of all keys, until Ctrl-C. A line has the
revision, "put" or "delete", the key and the value. Changes appear once each and in the order of
their revisions, even if nodes fail.

With --revision the watch begins in the past. If the store has compacted that revision, the
command exits with code 1. Then list the keys again, and watch from the revision after that of the
list. The command also exits with code 1 if the cluster was recreated.

During an outage the command waits, and reports the reason on stderr. If --wait or --timeout
expires, it exits with code 69.`,
		Example: `  lockstep kv watch orders/
  lockstep kv watch --key leader --limit 1
  lockstep kv watch orders/ --revision 1700 --json`,
		RunE: w.run,
	}
	f := c.Flags()
	f.StringVar(&w.key, "key", "", "watch only this key")
	addBoundsFlags(c)
	input.AllowEmpty(f, "from", "to") // empty means no bound
	f.StringVar(&w.only, "only", "", "print only \"puts\" or only \"deletes\"")
	f.BoolVar(&w.progress, "progress", false,
		"when other keys change, print the revision that the watch has reached")
	f.Uint64Var(&w.revision, "revision", 0, "begin with the changes of this revision of the store")
	f.IntVar(&w.limit, "limit", 0, "exit after this many changes")
	f.BoolVar(&w.previous, "previous", false, "also print each key's previous value")
	cli.AddClientFlags(c, cli.DefaultTimeout)
	f.DurationVar(&w.wait, "wait", 0, "how long any outage may last; without it there is no limit")
	f.Lookup("timeout").Usage = "how long the watch may take to begin; without it there is no limit"
	f.Lookup("timeout").DefValue = "0s" // hides the default in the help
	return c
}

// watchOptions validates the arguments and flags, and translates them for the client.
func (w *watchFlags) watchOptions(c *cobra.Command, args []string) (prefix []byte, _ []client.WatchOption, err error) {
	changed, name := c.Flags().Changed, w.key
	switch {
	case changed("key") && len(args) > 0:
		return nil, nil, cli.Usagef(c, "PREFIX and --key exclude each other")
	case changed("key") && (changed("from") || changed("to")):
		return nil, nil, cli.Usagef(c, "--key goes without --from and --to")
	case len(args) > 0:
		name = args[0]
	}
	if prefix, err = decodeArgument(c, name); err != nil {
		return nil, nil, err
	}
	if err := validateLimitAndRevision(c, w.limit, w.revision); err != nil {
		return nil, nil, err
	}
	from, to, err := parseBounds(c)
	if err != nil {
		return nil, nil, err
	}
	if changed("key") {
		to = append(slices.Clip(prefix), 0) // the smallest key after the watched key
	}
	options := []client.WatchOption{client.Since(w.revision), client.From(from), client.To(to)}
	switch {
	case w.only == "puts":
		options = append(options, client.PutsOnly())
	case w.only == "deletes":
		options = append(options, client.DeletesOnly())
	case changed("only"):
		return nil, nil, cli.Usagef(c, "--only %q is neither puts nor deletes", w.only)
	}
	if w.previous {
		options = append(options, client.WithPrevious())
	}
	return prefix, options, nil
}

func (w *watchFlags) run(c *cobra.Command, args []string) error {
	prefix, options, err := w.watchOptions(c, args)
	if err != nil {
		return err
	}
	if c.Flags().Changed("wait") && w.wait <= 0 {
		return cli.Usagef(c, "--wait %v is not above 0", w.wait)
	}
	return cli.RunWhileOutputIsRead(c, func(cancel context.CancelCauseFunc) error {
		log := cli.NewOutageLog(c)
		if w.wait > 0 {
			log.CancelAfter(w.wait, cancel)
		}
		return cli.WithLongLivedClient(c, func(ctx context.Context, cl *client.Client) error {
			// Only a watch that has not started yet can time out. So a retry after a timeout
			// neither loses nor repeats an event.
			for {
				err := w.printChanges(c, cl.WatchBatches(ctx, prefix, options...))
				if !cli.ShouldRetry(ctx, c, err) {
					return err
				}
			}
		}, log.Attach)
	})
}

// printChanges prints the events of a watch until it fails or reaches --limit.
func (w *watchFlags) printChanges(c *cobra.Command, batches iter.Seq2[client.WatchBatch, error]) error {
	out := bufio.NewWriter(c.OutOrStdout())
	p := changePrinter{out: out, formatBytes: bytesFormatter(c)}
	if cli.WantsJSON(c) {
		p.json = json.NewEncoder(out)
	}
	began, reached, left := false, uint64(0), w.limit
	for batch, err := range batches {
		if err != nil {
			return err
		}
		// The line "watching from revision" is printed once the watch is established. A script that
		// runs the watch in the background can wait for it.
		if !began {
			began = true
			fmt.Fprintf(c.ErrOrStderr(), "watching from revision %d on\n", max(w.revision, batch.Revision+1))
			if w.revision > batch.Revision+1 {
				fmt.Fprintf(c.ErrOrStderr(), "waiting for it: the store is at revision %d\n", batch.Revision)
			}
		}
		if w.progress && len(batch.Changes) == 0 && batch.Revision > reached {
			if err := p.printProgress(batch.Revision); err != nil {
				return err
			}
		}
		reached = batch.Revision
		for i := range batch.Changes {
			if err := p.print(&batch.Changes[i]); err != nil {
				return err
			}
			if left--; left == 0 {
				return out.Flush()
			}
		}
		if err := out.Flush(); err != nil {
			return err
		}
	}
	return nil
}

// changeItem is a line of `kv watch --json`. encoding/json writes the byte slices as base64.
type changeItem struct {
	Key            []byte      `json:"key"`
	Deleted        bool        `json:"deleted,omitempty"`
	Value          *[]byte     `json:"value,omitempty"` // nil for a deletion
	CreateRevision uint64      `json:"create_revision,omitempty"`
	ModRevision    uint64      `json:"mod_revision"`
	Version        uint64      `json:"version,omitempty"`
	Lease          string      `json:"lease,omitempty"`
	Previous       *changeItem `json:"previous,omitempty"`
}

func newChangeItem(item *client.KeyValue, deleted bool) *changeItem {
	out := &changeItem{Key: item.Key, Deleted: deleted, ModRevision: item.ModRevision}
	if !deleted {
		value := append([]byte{}, item.Value...) // an empty value is "" and not null
		out.Value, out.CreateRevision, out.Version, out.Lease =
			&value, item.CreateRevision, item.Version, formatLeaseID(item.Lease)
	}
	return out
}

// changePrinter prints watch events as JSON lines or as text.
type changePrinter struct {
	out         io.Writer
	json        *json.Encoder // nil without --json
	formatBytes func([]byte) string
}

func (p *changePrinter) print(change *client.Change) error {
	if p.json != nil {
		line := newChangeItem(&change.KeyValue, change.Deleted)
		if change.Previous != nil {
			line.Previous = newChangeItem(change.Previous, false)
		}
		return p.json.Encode(line)
	}
	was := ""
	if change.Previous != nil {
		was = "  (was " + truncateValue(change.Previous.Value, p.formatBytes) + ")"
	}
	if change.Deleted {
		_, err := fmt.Fprintf(p.out, "%d  delete  %s%s\n", change.ModRevision, p.formatBytes(change.Key), was)
		return err
	}
	_, err := fmt.Fprintf(p.out, "%d  put     %s  %s%s\n",
		change.ModRevision, p.formatBytes(change.Key), truncateValue(change.Value, p.formatBytes), was)
	return err
}

func (p *changePrinter) printProgress(revision uint64) error {
	if p.json != nil {
		return p.json.Encode(map[string]uint64{"progress": revision})
	}
	_, err := fmt.Fprintf(p.out, "%d  progress\n", revision)
	return err
}
