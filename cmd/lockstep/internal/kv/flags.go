package kv

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/spf13/cobra"
)

// addIfRevisionFlag adds --if-revision to a command that writes.
func addIfRevisionFlag(c *cobra.Command) {
	c.Flags().Uint64("if-revision", 0, "only if the key's mod revision is this one")
	input.Once(c.Flags(), "if-revision")
}

// ifRevisionOption returns the write option for --if-revision, or nil if the flag is not set.
func ifRevisionOption(c *cobra.Command) ([]client.WriteOption, error) {
	r, err := c.Flags().GetUint64("if-revision")
	switch {
	case err != nil:
		return nil, err
	case !c.Flags().Changed("if-revision"):
		return nil, nil
	case r == 0 && c.Flags().Lookup("if-absent") != nil:
		return nil, cli.Usagef(c, "0 is no revision: use --if-absent if the key must not exist")
	case r == 0:
		return nil, cli.Usagef(c, "0 is no revision: they begin at 1")
	}
	return []client.WriteOption{client.IfRevision(r)}, nil
}

func wantsHex(c *cobra.Command) bool {
	on, err := c.Flags().GetBool("hex")
	return err == nil && on
}

// decodeArgument returns the bytes of a key or value argument, which is hexadecimal with --hex.
func decodeArgument(c *cobra.Command, argument string) ([]byte, error) {
	if !wantsHex(c) {
		return []byte(argument), nil
	}
	b, err := hex.DecodeString(argument)
	if err != nil {
		return nil, cli.Usagef(c, "%q is not hexadecimal: write two digits for each byte, such as 00ff", argument)
	}
	return b, nil
}

// addBoundsFlags adds --from and --to to a command that works on a range of keys.
func addBoundsFlags(c *cobra.Command) {
	f := c.Flags()
	f.String("from", "", "first key of the range")
	f.String("to", "", "end of the range (exclusive)")
}

// parseBounds returns the key range of --from and --to. If --from sorts after --to, the range is
// empty. That normally causes only a warning, because a script may compute an empty range. It is an
// error for a watch, which would never print anything, and with --reverse, where the user has most
// likely swapped the bounds.
func parseBounds(c *cobra.Command) (from, to []byte, err error) {
	if from, err = decodeArgument(c, c.Flag("from").Value.String()); err == nil {
		to, err = decodeArgument(c, c.Flag("to").Value.String())
	}
	if err != nil || len(to) == 0 || bytes.Compare(from, to) <= 0 {
		return from, to, err
	}
	swapped := errors.New("--from is after --to, so the range has no keys: --from is always the lower bound")
	if reverse, _ := c.Flags().GetBool("reverse"); reverse || c.Name() == "watch" {
		return nil, nil, cli.Usage(c, swapped)
	}
	fmt.Fprintln(c.ErrOrStderr(), "warning:", swapped)
	return from, to, nil
}

// validateLimitAndRevision checks the flags --limit and --revision of `kv list` and `kv watch`.
func validateLimitAndRevision(c *cobra.Command, limit int, revision uint64) error {
	switch changed := c.Flags().Changed; {
	case changed("limit") && limit < 1:
		return cli.Usagef(c, "--limit %d is not above 0", limit)
	case changed("revision") && revision == 0:
		return cli.Usagef(c, "0 is no revision: they begin at 1")
	}
	return nil
}
