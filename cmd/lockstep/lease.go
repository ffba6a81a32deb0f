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
