package driver

import (
	"context"
	"errors"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/harness/store"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// lockstepClient wraps Lockstep's Go client, with its default of sessions enabled.
type lockstepClient struct {
	store.Lockstep
	config client.Config
}

func openUnary(nodes []Address, timeout time.Duration) (Client, error) {
	return openLockstep(nodes, client.Config{Unary: true, Timeout: timeout})
}

func openStream(nodes []Address, timeout time.Duration) (Client, error) {
	return openLockstep(nodes, client.Config{Timeout: timeout})
}

func openLockstep(nodes []Address, c client.Config) (Client, error) {
	for _, n := range nodes {
		c.Addresses = append(c.Addresses, n.GRPC)
	}
	// The load generator already limits the operations in flight, so the client must not.
	c.MaxInFlight = load.InFlightMax
	under, err := client.New(c)
	if err != nil {
		return nil, err
	}
	return lockstepClient{store.Lockstep{Client: under}, c}, nil
}

// Do executes the operation. A list continues over as many pages as its count needs.
func (l lockstepClient) Do(ctx context.Context, o *workload.Operation) (a load.Answer) {
	switch o.Kind {
	case workload.List, workload.NextPage:
		page, err := l.Range(ctx, nil, client.From(o.Key), client.To(o.End), client.Limit(o.Count),
			client.AtRevision(o.Revision))
		left := o.Count - len(page.Items)
		// A page holds at most 1 MiB, so a list may need several.
		for ; err == nil && left > 0 && page.More; left -= len(page.Items) {
			page, err = l.Range(ctx, nil, client.From(o.Key), client.To(o.End), client.Limit(left), page.Next())
		}
		a.Found, a.Revision = left == 0, page.Revision
		return store.Answered(a, err)
	case workload.Txn:
		t := l.Txn()
		if o.New {
			t.If(client.Absent(o.Key))
		} else {
			t.If(client.Exists(o.Key))
		}
		for _, put := range o.Puts {
			t.Then(client.OpPut(put.Key, put.Value))
		}
		r, err := t.Commit(ctx)
		a.Revision = r.Revision
		if err == nil && !r.Succeeded {
			// The transaction's condition failed and its else branch is empty, so it did no work,
			// and must not count as a success.
			return load.Answer{Outcome: history.Refused, Err: errors.New("a transaction did not find what it expects")}
		}
		return store.Answered(a, err)
	case workload.DeleteRange:
		del := &kvpb.TxnOperation{
			Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: o.Key, RangeEnd: o.End}},
		}
		r, err := l.Transact(ctx, &kvpb.Transaction{Success: []*kvpb.TxnOperation{del}})
		a.Revision = r.GetRevision()
		return store.Answered(a, err)
	}
	return l.Lockstep.Do(ctx, &store.Request{Kind: o.Kind, Key: o.Key, Value: o.Value})
}
