package main

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/typed"
	"github.com/spf13/cobra"
	"golang.org/x/term"
)

const kvTimeout = 10 * time.Second

func newKV() *cobra.Command {
	c := &cobra.Command{
		Use:     "kv",
		Short:   "Read and write keys",
		GroupID: groupKeys,
		Args:    group,
		Long: `Read and write keys. Keys and values are arbitrary bytes: --hex takes and prints them in hexadecimal, --json prints base64.

Exit codes: 1 a key is absent or a condition does not hold; 2 the outcome of a write is unknown; 69 the cluster could not do it, and
nothing was changed.`,
		RunE: showHelp,
	}
	c.PersistentFlags().Bool("hex", false, "keys and values are hexadecimal in arguments and output, but not in files, stdin and JSON")
	c.AddCommand(newKVPut(), newKVGet(), newKVList(), newKVWatch(), newKVDel(), newKVCAS(), newKVTxn(), newKVImport(), newKVCompact(), newKVLimits())
	return c
}

// addRevision gives a write its --if-revision.
func addRevision(c *cobra.Command) {
	c.Flags().Uint64("if-revision", 0, "only if the key's mod revision is this one")
	typed.Once(c.Flags(), "if-revision")
}

// revision reads it; nil without the flag.
func revision(c *cobra.Command) ([]client.WriteOption, error) {
	r, err := c.Flags().GetUint64("if-revision")
	switch {
	case err != nil:
		return nil, err
	case !c.Flags().Changed("if-revision"):
		return nil, nil
	case r == 0:
		return nil, usage(c, errors.New("0 is no revision: they begin at 1"))
	}
	return []client.WriteOption{client.IfRevision(r)}, nil
}

func newKVGet() *cobra.Command {
	c := &cobra.Command{
		Use:   "get KEY",
		Short: "Read a key",
		Args:  args(1, 1),
		Long:  "Print a key's value unchanged; only a terminal gets a line end after it. It exits with code 1 if the key does not exist.",
		Example: `  lockstep kv get greeting
  lockstep kv get greeting --json
  lockstep kv get photo > photo.jpg`,
		RunE: func(c *cobra.Command, given []string) error {
			key, err := bytesOf(c, given[0])
			if err != nil {
				return err
			}
			stale, err := c.Flags().GetBool("stale")
			if err != nil {
				return err
			}
			return withClient(c, func(ctx context.Context, cl *client.Client) error {
				consistency := client.Linearizable()
				if stale {
					consistency = client.Stale()
				}
				item, err := cl.Get(ctx, key, consistency)
				if err != nil {
					return err
				}
				return printItem(c, key, item)
			})
		},
	}
	c.Flags().Bool("stale", false, "read what the node has, however old")
	addClientFlags(c, kvTimeout)
	return c
}

// itemResult is what get prints with --json; encoding/json writes bytes as base64.
type itemResult struct {
	Key            []byte `json:"key"`
	Found          bool   `json:"found"`
	Value          []byte `json:"value"`
	Revision       uint64 `json:"revision"`
	CreateRevision uint64 `json:"create_revision"`
	ModRevision    uint64 `json:"mod_revision"`
	Version        uint64 `json:"version"`
	Lease          string `json:"lease,omitempty"`
}

func printItem(c *cobra.Command, key []byte, item client.Item) error {
	var absent error
	if !item.Found {
		absent = exit.New(exit.Failure, "", "the key does not exist (store revision %d)", item.Revision)
	}
	if item.Found && item.Value == nil {
		item.Value = []byte{} // "" in JSON: null is for a key that does not exist
	}
	if wantsJSON(c) {
		err := printJSON(c, itemResult{key, item.Found, item.Value, item.Revision, item.CreateRevision, item.ModRevision, item.Version, leaseText(item.Lease)})
		return errors.Join(err, absent)
	}
	if absent != nil {
		return absent
	}
	out := c.OutOrStdout()
	if inHex(c) {
		_, err := fmt.Fprintln(out, hex.EncodeToString(item.Value))
		return err
	}
	_, err := out.Write(item.Value)
	if err == nil && isTerminal(out) {
		_, err = fmt.Fprintln(out)
	}
	return err
}

// isTerminal says whether a person is at the other end.
func isTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

func newKVDel() *cobra.Command {
	c := &cobra.Command{
		Use:     "del KEY",
		Aliases: []string{"delete"},
		Short:   "Delete a key, or all of a range",
		Args:    args(0, 1),
		Long: `Delete a key, or together all keys that --prefix, --from and --to select. Deleting an absent key is no error.

These flags refuse an empty value. To delete all keys, run: lockstep kv txn 'then delete prefix ""'`,
		Example: "  lockstep kv del greeting\n  lockstep kv del lock --if-revision 17\n  lockstep kv delete --prefix tmp/\n  lockstep kv delete --prefix log/ --to log/2026",
		RunE: func(c *cobra.Command, given []string) error {
			if slices.ContainsFunc(rangeFlags, c.Flags().Changed) {
				return deleteRange(c, given)
			}
			if err := args(1, 1)(c, given); err != nil {
				return err
			}
			key, err := bytesOf(c, given[0])
			if err != nil {
				return err
			}
			options, err := revision(c)
			if err != nil {
				return err
			}
			return withClient(c, func(ctx context.Context, cl *client.Client) error {
				r, err := cl.Delete(ctx, key, options...)
				if err != nil {
					return err
				}
				return printDelete(c, r)
			})
		},
	}
	addRevision(c)
	c.Flags().String("prefix", "", "delete all keys that begin with this")
	typed.AllowEmpty(c.Flags(), "prefix") // deleteRange refuses it, and says how to delete all keys
	addBounds(c)
	typed.Once(c.Flags(), rangeFlags...)
	addClientFlags(c, kvTimeout)
	return c
}

func printDelete(c *cobra.Command, r client.DeleteResult) error {
	if wantsJSON(c) {
		return printJSON(c, struct {
			Revision    uint64 `json:"revision"`
			Existed     bool   `json:"existed"`
			ModRevision uint64 `json:"mod_revision"`
		}{r.Revision, r.Existed, r.ModRevision})
	}
	text := "deleted"
	if !r.Existed {
		text = "it did not exist"
	}
	_, err := fmt.Fprintf(c.OutOrStdout(), "%s (revision %d)\n", text, r.Revision)
	return err
}

func printJSON(c *cobra.Command, v any) error { return json.NewEncoder(c.OutOrStdout()).Encode(v) }

func inHex(c *cobra.Command) bool {
	on, err := c.Flags().GetBool("hex")
	return err == nil && on
}

// bytesOf is what an argument stands for.
func bytesOf(c *cobra.Command, argument string) ([]byte, error) {
	if !inHex(c) {
		return []byte(argument), nil
	}
	b, err := hex.DecodeString(argument)
	if err != nil {
		return nil, usage(c, fmt.Errorf("%q is not hexadecimal: write two digits for each byte, such as 00ff", argument))
	}
	return b, nil
}
