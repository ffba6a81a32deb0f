package main

import (
	"context"
	"errors"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// compare is a transaction's comparison of a key's mod revision.
type compare struct {
	Key, Is string
	Number  int64
}

// step is an operation in a transaction: a put, or a get of a key or range.
type step struct {
	Kind, Key, End, Value string
	Limit, Revision       int64
	Reverse, Previous     bool
	KeysOnly              bool `json:"keys_only"`
	CountOnly             bool `json:"count_only"`
}

func opsOf(steps []step, stale bool) []clientv3.Op {
	var ops []clientv3.Op
	for _, s := range steps {
		var options []clientv3.OpOption
		for _, candidate := range []struct {
			asked  bool
			option clientv3.OpOption
		}{{s.End != "", clientv3.WithRange(s.End)}, {s.Limit > 0, clientv3.WithLimit(s.Limit)},
			{s.Revision > 0, clientv3.WithRev(s.Revision)},
			{s.Reverse, clientv3.WithSort(clientv3.SortByKey, clientv3.SortDescend)},
			{s.Previous, clientv3.WithPrevKV()}, {s.KeysOnly, clientv3.WithKeysOnly()},
			{s.CountOnly, clientv3.WithCountOnly()}, {stale, clientv3.WithSerializable()}} {
			if candidate.asked {
				options = append(options, candidate.option)
			}
		}
		if s.Kind == "put" {
			ops = append(ops, clientv3.OpPut(s.Key, s.Value, options...))
		} else {
			ops = append(ops, clientv3.OpGet(s.Key, options...))
		}
	}
	return ops
}

// transact sends a single get as a Range, and everything else as a Txn.
func (s *store) transact(ctx context.Context, q *request) (map[string]any, error) {
	then := opsOf(q.Then, q.Stale)
	if len(q.If) == 0 && len(then) == 1 && then[0].IsGet() {
		r, err := s.clients[q.Node].Do(ctx, then[0])
		switch {
		case errors.Is(err, rpctypes.ErrCompacted):
			return map[string]any{"outcome": "done", "failure": "compacted"}, nil
		case err != nil:
			return nil, err
		}
		return txnResult(r.Get().Header.Revision, true, []any{rangeResult((*pb.RangeResponse)(r.Get()))}), nil
	}
	var compares []clientv3.Cmp
	for _, c := range q.If {
		compares = append(compares, clientv3.Compare(clientv3.ModRevision(c.Key), c.Is, c.Number))
	}
	r, err := s.clients[q.Node].Txn(ctx).If(compares...).Then(then...).Else(opsOf(q.Else, q.Stale)...).Commit()
	if err != nil {
		return nil, err
	}
	results := []any{}
	for _, response := range r.Responses {
		result := map[string]any{}
		if read := response.GetResponseRange(); read != nil {
			result = rangeResult(read)
		} else if previous := response.GetResponsePut().GetPrevKv(); previous != nil {
			result["pairs"] = pairs(previous)
		}
		results = append(results, result)
	}
	return txnResult(r.Header.Revision, r.Succeeded, results), nil
}

func txnResult(revision int64, succeeded bool, results []any) map[string]any {
	return map[string]any{"outcome": "done", "revision": revision, "succeeded": succeeded, "results": results}
}

func rangeResult(r *pb.RangeResponse) map[string]any {
	return map[string]any{"pairs": pairs(r.Kvs...), "count": r.Count, "more": r.More}
}

func pairs(kvs ...*mvccpb.KeyValue) []any {
	all := []any{}
	for _, kv := range kvs {
		all = append(all, map[string]any{
			"key": string(kv.Key), "value": string(kv.Value), "revision": kv.ModRevision, "version": kv.Version,
			"created": kv.CreateRevision,
		})
	}
	return all
}
