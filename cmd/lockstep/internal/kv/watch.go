package kv

import (
	"bufio"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/quote"
	"github.com/spf13/cobra"
)

func newKVWatch() *cobra.Command {
	c := &cobra.Command{
		Use:   "watch [PREFIX]",
		Short: "Print changes of keys as they happen",
		Args:  cli.Args(0, 1),
		Long: `Print each change of the keys that begin with PREFIX, or of all keys, until Ctrl-C. Changes come in the order of their revisions, each once,
also when nodes fail. A line has the revision, "put" or "delete", the key and the value.

With --revision the changes since then come first. If the store no longer has them, the command exits with code 1: list the keys again, and
watch from the revision after that of the list. It also exits with code 1 if the cluster was set up anew.

During an outage it waits, also at the start, and reports the reason on stderr. At --wait or --timeout it gives up with code 69.`,
		Example: `  lockstep kv watch orders/
  lockstep kv watch --key leader --limit 1
  lockstep kv watch orders/ --revision 1700 --json`,
		RunE: watch,
	}
	f := c.Flags()
	f.String("key", "", "watch this key alone")
	addBounds(c)
	input.AllowEmpty(f, "from", "to") // no bound
	f.String("only", "", "print only \"puts\" or only \"deletes\"")
	f.Bool("progress", false, "also print up to which revision everything was printed, when other keys have changed")
	f.Uint64("revision", 0, "begin with the changes of this revision of the store")
	f.Int("limit", 0, "exit after this many changes")
	f.Bool("previous", false, "also print what each key had before")
	cli.AddClientFlags(c, cli.DefaultTimeout)
	f.Duration("wait", 0, "how long any outage may last; without it there is no limit")
	f.Lookup("timeout").Usage = "how long the watch may take to begin; without it there is no limit"
	f.Lookup("timeout").DefValue = "0s" // so that the help shows none
	return c
}

func watch(c *cobra.Command, given []string) error {
	f := c.Flags()
	name, err := f.GetString("key")
	if err != nil {
		return err
	}
	single := f.Changed("key")
	switch {
	case single && len(given) > 0:
		return cli.Usage(c, errors.New("PREFIX and --key exclude each other"))
	case single && (f.Changed("from") || f.Changed("to")):
		return cli.Usage(c, errors.New("--key goes without --from and --to"))
	case len(given) > 0:
		name = given[0]
	}
	key, err := bytesOf(c, name)
	if err != nil {
		return err
	}
	limit, err := f.GetInt("limit")
	if err == nil && f.Changed("limit") && limit < 1 {
		err = cli.Usage(c, fmt.Errorf("--limit %d is not above 0", limit))
	}
	if err != nil {
		return err
	}
	revision, err := f.GetUint64("revision")
	if err == nil && f.Changed("revision") && revision == 0 {
		err = cli.Usage(c, errors.New("0 is no revision: they begin at 1"))
	}
	if err != nil {
		return err
	}
	from, to, err := bounds(c)
	if err != nil {
		return err
	}
	if single {
		to = append(key[:len(key):len(key)], 0) // no other key is between the two
	}
	options := []client.WatchOption{client.Since(revision), client.From(from), client.To(to)}
	switch only := c.Flag("only").Value.String(); {
	case only == "puts":
		options = append(options, client.PutsOnly())
	case only == "deletes":
		options = append(options, client.DeletesOnly())
	case f.Changed("only"):
		return cli.Usage(c, fmt.Errorf("--only %q is neither puts nor deletes", only))
	}
	if previous, err := f.GetBool("previous"); err != nil {
		return err
	} else if previous {
		options = append(options, client.WithPrevious())
	}
	wait, err := f.GetDuration("wait")
	if err == nil && f.Changed("wait") && wait <= 0 {
		err = cli.Usage(c, fmt.Errorf("--wait %v is not above 0", wait))
	}
	if err != nil {
		return err
	}
	return cli.RunWhileOutputIsRead(c, func(cancel context.CancelCauseFunc) error {
		log := cli.NewOutageLog(c)
		if wait > 0 {
			log.CancelAfter(wait, cancel)
		}
		return cli.WithLongLivedClient(c, func(ctx context.Context, cl *client.Client) error {
			for { // only a watch that has not begun runs out of time
				err := printChanges(c, cl.WatchBatches(ctx, key, options...), revision, limit)
				if !cli.ShouldRetry(ctx, c, err) {
					return err
				}
			}
		}, log.Attach)
	})
}

// printChanges prints the batches of a watch that begins at revision from; 0: at the next one.
func printChanges(c *cobra.Command, batches iter.Seq2[client.WatchBatch, error], from uint64, limit int) error {
	out := bufio.NewWriter(c.OutOrStdout())
	p := changePrinter{out: out, text: quote.Text}
	if inHex(c) {
		p.text = hex.EncodeToString
	}
	if cli.WantsJSON(c) {
		p.json = json.NewEncoder(out)
	}
	progress, err := c.Flags().GetBool("progress")
	if err != nil {
		return err
	}
	began, reached := false, uint64(0)
	for batch, err := range batches {
		if err != nil {
			return err
		}
		if !began { // who starts this in the background can wait for it
			began = true
			fmt.Fprintf(c.ErrOrStderr(), "watching from revision %d on\n", max(from, batch.Revision+1))
			if from > batch.Revision+1 {
				fmt.Fprintf(c.ErrOrStderr(), "waiting for it: the store is at revision %d\n", batch.Revision)
			}
		}
		if progress && len(batch.Changes) == 0 && batch.Revision > reached {
			if err := p.progress(batch.Revision); err != nil {
				return err
			}
		}
		reached = batch.Revision
		for i := range batch.Changes {
			if err := p.print(&batch.Changes[i]); err != nil {
				return err
			}
			if limit--; limit == 0 {
				return out.Flush()
			}
		}
		if err := out.Flush(); err != nil {
			return err
		}
	}
	return nil
}

// changeItem is a line of watch with --json; encoding/json writes bytes as base64.
type changeItem struct {
	Key            []byte      `json:"key"`
	Deleted        bool        `json:"deleted,omitempty"`
	Value          *[]byte     `json:"value,omitempty"` // nil: deleted
	CreateRevision uint64      `json:"create_revision,omitempty"`
	ModRevision    uint64      `json:"mod_revision"`
	Version        uint64      `json:"version,omitempty"`
	Lease          string      `json:"lease,omitempty"`
	Previous       *changeItem `json:"previous,omitempty"`
}

func changeOf(item *client.KeyValue, deleted bool) *changeItem {
	out := &changeItem{Key: item.Key, Deleted: deleted, ModRevision: item.ModRevision}
	if !deleted {
		value := append([]byte{}, item.Value...) // "" for an empty one
		out.Value, out.CreateRevision, out.Version, out.Lease = &value, item.CreateRevision, item.Version, leaseText(item.Lease)
	}
	return out
}

type changePrinter struct {
	out  io.Writer
	json *json.Encoder // nil: not JSON
	text func([]byte) string
}

func (p *changePrinter) print(change *client.Change) error {
	if p.json != nil {
		line := changeOf(&change.KeyValue, change.Deleted)
		if change.Previous != nil {
			line.Previous = changeOf(change.Previous, false)
		}
		return p.json.Encode(line)
	}
	was := ""
	if change.Previous != nil {
		was = "  (was " + shortened(change.Previous.Value, p.text) + ")"
	}
	if change.Deleted {
		_, err := fmt.Fprintf(p.out, "%d  delete  %s%s\n", change.ModRevision, p.text(change.Key), was)
		return err
	}
	_, err := fmt.Fprintf(p.out, "%d  put     %s  %s%s\n", change.ModRevision, p.text(change.Key), shortened(change.Value, p.text), was)
	return err
}

func (p *changePrinter) progress(revision uint64) error {
	if p.json != nil {
		return p.json.Encode(map[string]uint64{"progress": revision})
	}
	_, err := fmt.Fprintf(p.out, "%d  progress\n", revision)
	return err
}
