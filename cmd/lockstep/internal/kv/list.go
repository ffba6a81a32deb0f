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
	"slices"
	"text/tabwriter"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/quote"
	"github.com/spf13/cobra"
)

const (
	// tableRows are aligned together: a longer table is printed while it is read.
	tableRows = 500
	// tableValueRunes is where a table cuts a value.
	tableValueRunes = 60
)

func newKVList() *cobra.Command {
	c := &cobra.Command{
		Use:     "list [PREFIX]",
		Aliases: []string{"ls"},
		Short:   "List keys",
		Args:    cli.Args(0, 1),
		Long: `List the keys that begin with PREFIX, or all keys, in the order of their bytes. They are read at one revision, however many there are.

The table shortens long values, and quotes keys and values that are not plain text. --json prints everything, one key a line, in base64.`,
		Example: `  lockstep kv list orders/
  lockstep kv list orders/ --keys-only --limit 10
  lockstep kv list --count
  lockstep kv list orders/ --from orders/2026 --to orders/2027 --json`,
		RunE: list,
	}
	f := c.Flags()
	f.Bool("keys-only", false, "print the keys alone, one a line")
	f.Bool("count", false, "print only how many keys there are")
	f.Int("limit", 0, "print this many keys at most")
	f.Bool("reverse", false, "begin with the last key")
	addBounds(c)
	input.AllowEmpty(f, "from", "to") // no bound, as for the first page of a loop
	f.Uint64("revision", 0, "print the keys as they were at this revision of the store")
	f.Bool("stale", false, "read what the node has, however old")
	cli.AddClientFlags(c, cli.DefaultTimeout)
	f.Lookup("timeout").Usage = "how long to wait for the next keys; the default limits only the wait for the first ones"
	return c
}

// rangeOptions reads the flags of list.
func rangeOptions(c *cobra.Command) (options []client.RangeOption, err error) {
	f := c.Flags()
	for name, option := range map[string]client.RangeOption{"keys-only": client.KeysOnly(), "count": client.CountOnly(), "reverse": client.Reverse(), "stale": client.Stale()} {
		on, err := f.GetBool(name)
		if err != nil {
			return nil, err
		}
		if on {
			options = append(options, option)
		}
	}
	from, to, err := bounds(c)
	if err != nil {
		return nil, err
	}
	options = append(options, client.From(from), client.To(to))
	limit, err := f.GetInt("limit")
	if err == nil && f.Changed("limit") && limit < 1 {
		err = cli.Usage(c, fmt.Errorf("--limit %d is not above 0", limit))
	}
	if err != nil {
		return nil, err
	}
	revision, err := f.GetUint64("revision")
	if err == nil && f.Changed("revision") && revision == 0 {
		err = cli.Usage(c, errors.New("0 is no revision: they begin at 1"))
	}
	return append(options, client.Limit(limit), client.AtRevision(revision)), err
}

func list(c *cobra.Command, given []string) error {
	var prefix []byte
	var err error
	if len(given) > 0 {
		if prefix, err = bytesOf(c, given[0]); err != nil {
			return err
		}
	}
	options, err := rangeOptions(c)
	if err != nil {
		return err
	}
	counts, err := c.Flags().GetBool("count")
	if err != nil {
		return err
	}
	if counts && c.Flags().Changed("limit") {
		fmt.Fprintln(c.ErrOrStderr(), "warning: --count counts all keys, whatever --limit is")
	}
	keysOnly, err := c.Flags().GetBool("keys-only")
	if err != nil {
		return err
	}
	return cli.RunWhileOutputIsRead(c, func(context.CancelCauseFunc) error {
		return cli.WithLongLivedClient(c, func(ctx context.Context, cl *client.Client) error {
			if counts {
				return printCount(c, ctx, cl, prefix, options)
			}
			return printList(c, listThroughOutages(ctx, c, cl, prefix, options), keysOnly)
		}, cli.NewOutageLog(c).Attach)
	})
}

func printCount(c *cobra.Command, ctx context.Context, cl *client.Client, prefix []byte, options []client.RangeOption) error {
	page, err := cl.Range(ctx, prefix, options...)
	if err != nil {
		return err
	}
	if cli.WantsJSON(c) {
		return cli.PrintJSON(c, struct {
			Revision uint64 `json:"revision"`
			Count    uint64 `json:"count"`
		}{page.Revision, page.Count})
	}
	_, err = fmt.Fprintln(c.OutOrStdout(), page.Count)
	return err
}

// listItem is a line of list with --json; encoding/json writes bytes as base64.
type listItem struct {
	Key            []byte  `json:"key"`
	Value          *[]byte `json:"value,omitempty"` // nil with --keys-only
	Revision       uint64  `json:"revision"`
	CreateRevision uint64  `json:"create_revision"`
	ModRevision    uint64  `json:"mod_revision"`
	Version        uint64  `json:"version"`
	Lease          string  `json:"lease,omitempty"`
}

// printList prints keys while they arrive. An error says that the list is not complete.
func printList(c *cobra.Command, items iter.Seq2[client.KeyValue, error], keysOnly bool) (err error) {
	out := bufio.NewWriter(c.OutOrStdout())
	p := listPrinter{text: quote.Text, keysOnly: keysOnly, out: out}
	if inHex(c) {
		p.text = hex.EncodeToString
	}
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

type listPrinter struct {
	out      io.Writer
	json     *json.Encoder     // nil: not JSON
	table    *tabwriter.Writer // nil: no table
	text     func([]byte) string
	keysOnly bool
	rows     int
}

func (p *listPrinter) print(item *client.KeyValue) (err error) {
	p.rows++
	switch {
	case p.json != nil:
		line := listItem{Key: item.Key, Revision: item.Revision, CreateRevision: item.CreateRevision, ModRevision: item.ModRevision, Version: item.Version, Lease: leaseText(item.Lease)}
		if !p.keysOnly {
			value := append([]byte{}, item.Value...) // "" for an empty one, not null
			line.Value = &value
		}
		return p.json.Encode(line)
	case p.table == nil:
		_, err = fmt.Fprintln(p.out, p.text(item.Key))
		return err
	case p.rows == 1:
		if _, err = fmt.Fprintln(p.table, "KEY\tREVISION\tVALUE"); err != nil {
			return err
		}
	case p.rows%tableRows == 0:
		if err = p.table.Flush(); err != nil {
			return err
		}
	}
	_, err = fmt.Fprintf(p.table, "%s\t%d\t%s\n", p.text(item.Key), item.ModRevision, shortened(item.Value, p.text))
	return err
}

// listThroughOutages is Client.List that waits for the cluster once it has returned a key, and
// then continues at the same revision. Before that, a list fails as soon as any other read does.
func listThroughOutages(ctx context.Context, c *cobra.Command, cl *client.Client, prefix []byte,
	options []client.RangeOption) iter.Seq2[client.KeyValue, error] {
	limit, _ := c.Flags().GetInt("limit") // rangeOptions has read both
	reverse, _ := c.Flags().GetBool("reverse")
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
			if count == 0 || !cli.ShouldRetry(ctx, c, failed) {
				yield(client.KeyValue{}, failed)
				return
			}
			after := client.From(slices.Concat(last.Key, []byte{0}))
			if reverse {
				after = client.To(last.Key)
			}
			rest = append(slices.Clip(options), after, client.AtRevision(last.Revision),
				client.Limit(limit-count)) // negative without --limit, which is no limit
		}
	}
}
