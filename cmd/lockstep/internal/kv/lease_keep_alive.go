package kv

import (
	"context"
	"errors"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/spf13/cobra"
)

func newLeaseKeepAlive() *cobra.Command {
	var once bool
	c := &cobra.Command{
		Use:   "keep-alive LEASE",
		Short: "Keep a lease alive until Ctrl-C",
		Args:  cli.Args(1, 1),
		Long: `Renew a lease three times per TTL until Ctrl-C, or with --once a single time. The command exits
with code 1 if the lease has expired.

During an outage the command waits, and reports the reason on stderr. A lease does not expire
while the cluster has no leader, but it does expire if only this machine is cut off. With
--timeout the command gives up once both that time and the lease's TTL have passed.

To stop work when a lease is lost, use 'lockstep lock'.`,
		Example: `  lockstep lease keep-alive 7587848943239472601
  lockstep lease keep-alive 7587848943239472601 --once`,
		RunE: func(c *cobra.Command, args []string) error {
			id, err := resolveLeaseID(c, args[0])
			if err != nil {
				return err
			}
			bound, err := cli.Timeout(c)
			if err != nil {
				return err
			}
			run := func(ctx context.Context, cl *client.Client) error { return keepAlive(c, ctx, cl, id, once, bound) }
			if once {
				return cli.WithLongLivedClient(c, run)
			}
			return cli.RunWhileOutputIsRead(c, func(context.CancelCauseFunc) error {
				return cli.WithLongLivedClient(c, run, cli.NewOutageLog(c).Attach)
			})
		},
	}
	c.Flags().BoolVar(&once, "once", false, "renew it a single time")
	cli.AddClientFlags(c, cli.DefaultTimeout)
	c.Flags().Lookup("timeout").Usage =
		"how long a renewal may take, or the time that the lease has left if longer; the default applies only to --once"
	return c
}

// keepAlive renews the lease with the given id every third of its time to live, or a single time if
// `once` is set. A failing renewal is retried for the duration `bound` (the value of --timeout), or
// until the lease expires if that is later.
func keepAlive(
	c *cobra.Command, ctx context.Context, cl *client.Client, id uint64, once bool, bound time.Duration,
) error {
	// expires is when the lease expires without another renewal. It is zero before the first
	// renewal.
	var expires time.Time
	for {
		ttl, err := renewLease(ctx, cl, id, bound, expires)
		if !once && cli.ShouldRetry(ctx, c, err) {
			continue
		}
		if err != nil {
			return err
		}
		expires = time.Now().Add(ttl)
		err = cli.PrintResult(c, leaseResult{formatLeaseID(id), ttl.Milliseconds()}, "it lasts for another %v\n", ttl)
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

// renewLease renews a lease and returns its time to live. It keeps trying for the duration `bound`,
// or until the lease's expiry time `expires` if that is later.
func renewLease(
	ctx context.Context, cl *client.Client, id uint64, bound time.Duration, expires time.Time,
) (time.Duration, error) {
	if left := time.Until(expires); left > 0 {
		// The first attempt has the lease's expiry as its deadline, so that the client abandons an
		// unresponsive node while the lease can still be saved.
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
