package main

import (
	"context"
	"iter"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/spf13/cobra"
)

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
			if count == 0 || !waitsOn(ctx, c, failed) {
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
