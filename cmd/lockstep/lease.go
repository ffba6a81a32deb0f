package main

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/quote"
	"github.com/spf13/cobra"
)

func newLease() *cobra.Command {
	c := &cobra.Command{
		Use:     "lease",
		Short:   "Have keys deleted when nothing keeps them alive",
		GroupID: groupKeys,
		Args:    group,
		Long: `A lease ends when its time to live has passed since the grant or the last keep-alive. Then the keys that were put with it are deleted, all
together.

Exit codes: 1 there is no such lease, or it has ended; 2 the outcome is unknown; 69 the cluster could not do it, and nothing was changed.`,
		RunE: showHelp,
	}
	c.AddCommand(newLeaseGrant(), newLeaseKeepAlive(), newLeaseRevoke(), newLeaseGet(), newLeaseList())
	return c
}

// leaseOf reads the number of a lease.
func leaseOf(c *cobra.Command, text string) (uint64, error) {
	id, err := strconv.ParseUint(text, 10, 63)
	if err != nil || id == 0 {
		return 0, usage(c, fmt.Errorf("%q is no lease: they are numbers from 1, as `lockstep lease grant` prints them", text))
	}
	return id, nil
}

// leaseResult is what grant and keep-alive print with --json. The number is text, since JSON's are not safe above 2^53.
type leaseResult struct {
	Lease     string `json:"lease"`
	TTLMillis int64  `json:"ttl_millis"`
}

func newLeaseGrant() *cobra.Command {
	c := &cobra.Command{
		Use:     "grant TTL",
		Short:   "Grant a lease and print its number",
		Args:    args(1, 1),
		Long:    "Grant a lease that ends after TTL, such as 10s or 5m, unless it is kept alive. Print its number.",
		Example: "  lease=$(lockstep lease grant 30s)\n  lockstep kv put workers/1 ready --lease $lease",
		RunE: func(c *cobra.Command, given []string) error {
			ttl, err := time.ParseDuration(given[0])
			if err != nil || ttl < time.Millisecond {
				return usage(c, fmt.Errorf("%q is no time to live: write 10s or 5m", given[0]))
			}
			return withClient(c, func(ctx context.Context, cl *client.Client) error {
				lease, err := cl.Grant(ctx, ttl)
				if err != nil {
					return err
				}
				if wantsJSON(c) {
					return printJSON(c, leaseResult{leaseText(lease.ID()), lease.TTL().Milliseconds()})
				}
				_, err = fmt.Fprintln(c.OutOrStdout(), lease.ID())
				return err
			})
		},
	}
	addClientFlags(c, kvTimeout)
	return c
}

func newLeaseKeepAlive() *cobra.Command {
	c := &cobra.Command{
		Use:   "keep-alive LEASE",
		Short: "Keep a lease alive until Ctrl-C",
		Args:  args(1, 1),
		Long:  "Renew a lease three times in each time to live, until Ctrl-C; with --once a single time. It exits with code 1 when the lease has ended.",
		Example: `  lockstep lease keep-alive 7587848943239472601
  lockstep lease keep-alive 7587848943239472601 --once`,
		RunE: func(c *cobra.Command, given []string) error {
			id, err := leaseOf(c, given[0])
			if err != nil {
				return err
			}
			once, err := c.Flags().GetBool("once")
			if err != nil {
				return err
			}
			bound, err := timeout(c)
			if err != nil {
				return err
			}
			return withPatientClient(c, func(ctx context.Context, cl *client.Client) error { return keepAlive(c, ctx, cl, id, once, bound) })
		},
	}
	c.Flags().Bool("once", false, "renew it a single time")
	addClientFlags(c, kvTimeout)
	c.Flags().Lookup("timeout").Usage = "how long a renewal may take; longer while the lease can still be alive"
	return c
}

func keepAlive(c *cobra.Command, ctx context.Context, cl *client.Client, id uint64, once bool, bound time.Duration) error {
	var expires time.Time // unless it is renewed; zero before the first renewal
	for {
		ttl, err := renew(ctx, cl, id, bound, expires)
		expires = time.Now().Add(ttl)
		if err != nil {
			return err
		}
		if wantsJSON(c) {
			err = printJSON(c, leaseResult{leaseText(id), ttl.Milliseconds()})
		} else {
			_, err = fmt.Fprintf(c.OutOrStdout(), "it lasts for another %v\n", ttl)
		}
		if err != nil || once {
			return err
		}
		select {
		case <-time.After(ttl / 3):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// renew tries for bound, or until the lease may have expired if that is later.
func renew(ctx context.Context, cl *client.Client, id uint64, bound time.Duration, expires time.Time) (time.Duration, error) {
	if left := time.Until(expires); left > 0 {
		// With the lease's own deadline the client leaves a silent node in time.
		limited, cancel := context.WithTimeout(ctx, left)
		defer cancel()
		ttl, err := cl.Renew(limited, id)
		if bound -= left; bound <= 0 || !errors.Is(err, context.DeadlineExceeded) {
			return ttl, err
		}
	}
	limited, cancel := context.WithTimeout(ctx, bound)
	defer cancel()
	return cl.Renew(limited, id)
}

func newLeaseRevoke() *cobra.Command {
	c := &cobra.Command{
		Use:     "revoke LEASE",
		Short:   "End a lease now and delete its keys",
		Args:    args(1, 1),
		Example: "  lockstep lease revoke 7587848943239472601",
		RunE: func(c *cobra.Command, given []string) error {
			id, err := leaseOf(c, given[0])
			if err != nil {
				return err
			}
			return withClient(c, func(ctx context.Context, cl *client.Client) error {
				if err := cl.Revoke(ctx, id); err != nil {
					return err
				}
				if wantsJSON(c) {
					return printJSON(c, struct {
						Lease string `json:"lease"`
					}{leaseText(id)})
				}
				_, err := fmt.Fprintln(c.OutOrStdout(), "revoked")
				return err
			})
		},
	}
	addClientFlags(c, kvTimeout)
	return c
}

func newLeaseGet() *cobra.Command {
	c := &cobra.Command{
		Use:     "get LEASE",
		Short:   "Show how much time a lease has left, and its keys",
		Args:    args(1, 1),
		Example: "  lockstep lease get 7587848943239472601",
		RunE: func(c *cobra.Command, given []string) error {
			id, err := leaseOf(c, given[0])
			if err != nil {
				return err
			}
			return withClient(c, func(ctx context.Context, cl *client.Client) error {
				lease, err := cl.LeaseState(ctx, id)
				if err != nil {
					return err
				}
				return printLease(c, &lease)
			})
		},
	}
	addClientFlags(c, kvTimeout)
	return c
}

func printLease(c *cobra.Command, lease *client.LeaseState) error {
	if wantsJSON(c) {
		return printJSON(c, struct {
			leaseResult
			RemainingMillis int64    `json:"remaining_millis"`
			KeyCount        uint64   `json:"key_count"`
			Keys            [][]byte `json:"keys"`
		}{leaseResult{leaseText(lease.ID), lease.TTL.Milliseconds()}, lease.Left.Milliseconds(), lease.KeyCount, append([][]byte{}, lease.Keys...)})
	}
	out, text := c.OutOrStdout(), quote.Text
	if inHex(c) {
		text = hex.EncodeToString
	}
	_, err := fmt.Fprintf(out, "%v of %v left, %s\n", lease.Left.Round(time.Millisecond), lease.TTL, keys(lease.KeyCount))
	for _, key := range lease.Keys {
		_, failed := fmt.Fprintln(out, text(key))
		err = errors.Join(err, failed)
	}
	return err
}

func newLeaseList() *cobra.Command {
	c := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "List the numbers of all leases",
		Args:    args(0, 0),
		Example: "  lockstep lease list",
		RunE: func(c *cobra.Command, _ []string) error {
			return withClient(c, func(ctx context.Context, cl *client.Client) error {
				for id, err := range cl.Leases(ctx) {
					if err != nil {
						return err
					}
					if wantsJSON(c) {
						err = printJSON(c, struct {
							Lease string `json:"lease"`
						}{leaseText(id)})
					} else {
						_, err = fmt.Fprintln(c.OutOrStdout(), id)
					}
					if err != nil {
						return err
					}
				}
				return nil
			})
		},
	}
	addClientFlags(c, kvTimeout)
	return c
}

// addLeaseFlags gives a write its --lease and --ttl.
func addLeaseFlags(c *cobra.Command) {
	c.Flags().String("lease", "", "delete the key when this lease ends")
	c.Flags().Duration("ttl", 0, "delete the key after this time, unless its lease, which is printed, is kept alive")
}

// withLease calls put with what the flags say about the key's lease. One that was granted for a key which was not written is revoked.
func withLease(c *cobra.Command, ctx context.Context, cl *client.Client, put func(lease uint64, options ...client.WriteOption) error) error {
	text, err := c.Flags().GetString("lease")
	if err != nil {
		return err
	}
	ttl, err := c.Flags().GetDuration("ttl")
	switch {
	case err != nil:
		return err
	case c.Flags().Changed("ttl") && text != "":
		return usage(c, errors.New("--lease and --ttl exclude each other"))
	case c.Flags().Changed("ttl") && ttl < time.Millisecond:
		return usage(c, fmt.Errorf("--ttl %v is no time to live: write 10s or 5m", ttl))
	case text != "":
		id, err := leaseOf(c, text)
		if err != nil {
			return err
		}
		return put(id, client.WithLease(id))
	case ttl == 0:
		return put(0)
	}
	lease, err := cl.Grant(ctx, ttl)
	if err != nil {
		return err
	}
	err = put(lease.ID(), client.WithLease(lease.ID()))
	if err != nil && !errors.Is(err, client.ErrUnknown) {
		_ = lease.Revoke(ctx) // else it ends by itself
	}
	return err
}
