package kv

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"text/tabwriter"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
)

const (
	// tableRows is how many rows are buffered to align their columns. A longer table is printed in
	// parts while it is read.
	tableRows = 500
	// tableValueRunes is the length, in characters, at which a table cuts a value.
	tableValueRunes = 60
)

// listFlags holds the flags of `kv list`.
type listFlags struct {
	keysOnly, count, reverse, stale bool
	limit                           int    // 0 means no limit
	revision                        uint64 // 0 means the current revision
}

func newList() *cobra.Command {
	var l listFlags
	c := &cobra.Command{
		Use:     "list [PREFIX]",
		Aliases: []string{"ls"},
		Short:   "List keys",
		Args:    cli.Args(0, 1),
		Long: `List the keys that begin with PREFIX, or all keys, in byte order. All keys are read at the same
revision, however long the list is.

The table truncates long values, and quotes keys and values that are not plain text. On a terminal
it also shows each key's lease. --json prints one object per key, with the complete key and value
in base64.`,
		Example: `  lockstep kv list orders/
  lockstep kv list orders/ --keys-only --limit 10
  lockstep kv list --count
  lockstep kv list orders/ --from orders/2026 --to orders/2027 --json`,
		RunE: l.run,
	}
	f := c.Flags()
	f.String("prefix", "", "the same as the argument PREFIX")
	input.Once(f, "prefix")
	f.BoolVar(&l.keysOnly, "keys-only", false, "print only the keys, one per line")
	f.BoolVar(&l.count, "count", false, "print only how many keys there are")
	f.IntVar(&l.limit, "limit", 0, "print at most this many keys")
	f.BoolVar(&l.reverse, "reverse", false, "begin with the last key")
	addBoundsFlags(c)
	// An empty value means no bound, as for the first page in a script that paginates.
	input.AllowEmpty(f, "prefix", "from", "to")
	f.Uint64Var(&l.revision, "revision", 0, "print the keys as they were at this revision of the store")
	f.BoolVar(&l.stale, "stale", false, "read the node's local state, which may be out of date")
	cli.AddClientFlags(c, cli.DefaultTimeout)
	f.Lookup("timeout").
		Usage = "how long to wait for the next keys; the default limits only the wait for the first ones"
	return c
}

// rangeOptions validates the flags and translates them for the client.
func (l *listFlags) rangeOptions(c *cobra.Command) ([]client.RangeOption, error) {
	from, to, err := parseBounds(c)
	if err != nil {
		return nil, err
	}
	options := []client.RangeOption{
		client.From(from), client.To(to), client.Limit(l.limit), client.AtRevision(l.revision),
	}
	if l.keysOnly {
		options = append(options, client.KeysOnly())
	}
	if l.count {
		options = append(options, client.CountOnly())
	}
	if l.reverse {
		options = append(options, client.Reverse())
	}
	if l.stale {
		options = append(options, client.Stale())
	}
	return options, validateLimitAndRevision(c, l.limit, l.revision)
}

func (l *listFlags) run(c *cobra.Command, args []string) error {
	var prefix []byte
	var err error
	if f := c.Flag("prefix"); f.Changed {
		if len(args) > 0 {
			return cli.Usagef(c, "PREFIX and --prefix exclude each other")
		}
		args = []string{f.Value.String()}
	}
	if len(args) > 0 {
		if prefix, err = decodeArgument(c, args[0]); err != nil {
			return err
		}
	}
	options, err := l.rangeOptions(c)
	if err != nil {
		return err
	}
	if l.count && c.Flags().Changed("limit") {
		fmt.Fprintln(c.ErrOrStderr(), "warning: --count counts all keys, whatever --limit is")
	}
	return cli.RunWhileOutputIsRead(c, func(context.CancelCauseFunc) error {
		return cli.WithLongLivedClient(c, func(ctx context.Context, cl *client.Client) error {
			if l.count {
				return printCount(c, ctx, cl, prefix, options)
			}
			return printList(c, l.listWithResume(ctx, c, cl, prefix, options), l.keysOnly)
		}, cli.NewOutageLog(c).Attach)
	})
}

func printCount(
	c *cobra.Command, ctx context.Context, cl *client.Client, prefix []byte, options []client.RangeOption,
) error {
	page, err := cl.Range(ctx, prefix, options...)
	if err != nil {
		return err
	}
	return cli.PrintResult(c, struct {
		Revision uint64 `json:"revision"`
		Count    uint64 `json:"count"`
	}{page.Revision, page.Count}, "%d\n", page.Count)
}

// listItem is a line of `kv list --json`. encoding/json writes the byte slices as base64.
type listItem struct {
	Key            []byte  `json:"key"`
	Value          *[]byte `json:"value,omitempty"` // nil with --keys-only
	Revision       uint64  `json:"revision"`
	CreateRevision uint64  `json:"create_revision"`
	ModRevision    uint64  `json:"mod_revision"`
	Version        uint64  `json:"version"`
	Lease          string  `json:"lease,omitempty"`
}

// printList prints key-value pairs as they arrive, or only their keys if keysOnly is set. If an
// error occurs after some were printed, the returned error states that the list is incomplete.
func printList(c *cobra.Command, items iter.Seq2[client.KeyValue, error], keysOnly bool) (err error) {
	out := bufio.NewWriter(c.OutOrStdout())
	p := listPrinter{formatBytes: bytesFormatter(c), keysOnly: keysOnly, out: out}
	p.showLeases = cli.IsTerminal(c.OutOrStdout())
	if cli.WantsJSON(c) {
		p.json = json.NewEncoder(out)
	} else if !keysOnly {
		p.table = tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	}
	for item, failed := range items {
		if failed != nil {
			err = failed
			break
		}
		if err = p.print(&item); err != nil {
			return err
		}
	}
	if err != nil && p.rows > 0 {
		err = fmt.Errorf("the list is not complete: %w", cli.ClientError(err))
	}
	if p.table != nil {
		err = errors.Join(err, p.table.Flush())
	}
	return errors.Join(err, out.Flush())
}

// listPrinter prints keys as JSON lines, as a table, or one plain key per line.
type listPrinter struct {
	out         io.Writer
	json        *json.Encoder     // nil without --json
	table       *tabwriter.Writer // nil with --json or --keys-only
	formatBytes func([]byte) string
	keysOnly    bool
	showLeases  bool // only on a terminal, since scripts rely on the columns of the table
	rows        int
}

func (p *listPrinter) print(item *client.KeyValue) (err error) {
	p.rows++
	switch {
	case p.json != nil:
		line := listItem{
			Key: item.Key, Revision: item.Revision, CreateRevision: item.CreateRevision, ModRevision: item.ModRevision,
			Version: item.Version, Lease: formatLeaseID(item.Lease),
		}
		if !p.keysOnly {
			value := append([]byte{}, item.Value...) // an empty value is "" and not null
			line.Value = &value
		}
		return p.json.Encode(line)
	case p.table == nil:
		_, err = fmt.Fprintln(p.out, p.formatBytes(item.Key))
		return err
	case p.rows == 1:
		if err = p.printRow("KEY", "REVISION", "LEASE", "VALUE"); err != nil {
			return err
		}
	case p.rows%tableRows == 0:
		if err = p.table.Flush(); err != nil {
			return err
		}
	}
	return p.printRow(p.formatBytes(item.Key), fmt.Sprint(item.ModRevision), cmp.Or(formatLeaseID(item.Lease), "-"),
		truncateValue(item.Value, p.formatBytes))
}

func (p *listPrinter) printRow(key, revision, lease, value string) error {
	if p.showLeases {
		revision += "\t" + lease
	}
	_, err := fmt.Fprintf(p.table, "%s\t%s\t%s\n", key, revision, value)
	return err
}

// listWithResume is like Client.List, but survives an outage once it has yielded a key: it waits
// for the cluster, and then continues after that key at the same revision. Before the first key it
// fails like any other read.
func (l *listFlags) listWithResume(ctx context.Context, c *cobra.Command, cl *client.Client, prefix []byte,
	options []client.RangeOption) iter.Seq2[client.KeyValue, error] {
	return func(yield func(client.KeyValue, error) bool) {
		var last client.KeyValue
		for count, rest := 0, options; ; {
			var failed error
			for item, err := range cl.List(ctx, prefix, rest...) {
				if failed = err; err != nil {
					break
				}
				if last, count = item, count+1; !yield(item, nil) {
					return
				}
			}
			if failed == nil {
				return
			}
			if count > 0 && errors.Is(failed, client.ErrCompacted) {
				failed = l.compactedError(c, &last)
			}
			if count == 0 || !cli.ShouldRetry(ctx, c, failed) {
				yield(client.KeyValue{}, failed)
				return
			}
			after := client.From(slices.Concat(last.Key, []byte{0}))
			if l.reverse {
				after = client.To(last.Key)
			}
			rest = append(slices.Clip(options), after, client.AtRevision(last.Revision),
				// Without --limit the difference is negative, which means no limit.
				client.Limit(l.limit-count))
		}
	}
}

// compactedError returns the error for a list whose revision was compacted after the key last.
func (l *listFlags) compactedError(c *cobra.Command, last *client.KeyValue) error {
	key := bytesFormatter(c)(last.Key)
	argument := "that key"
	if !wantsHex(c) && key != string(last.Key) { // the flags don't take quoted text
		argument = fmt.Sprintf("%x (with --hex, and PREFIX in hexadecimal too)", last.Key)
	}
	hint := "to continue at the newest revision, pass " + argument
	if l.reverse {
		hint += " to --to"
	} else {
		hint += " to --from, which prints the key again"
	}
	if l.revision != 0 {
		hint += "; omit --revision"
	}
	return exit.New(exit.Failure, hint, "revision %d was compacted after the key %s", last.Revision, key)
}
