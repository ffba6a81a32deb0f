package workloads

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// etcdClient uses etcd's API, through clientv3 or through the gateway. Its revisions are those of
// Lockstep's own API, which are lower by one.
type etcdClient struct {
	all     []driver.Addresses
	gateway *httpClient // nil for gRPC

	mu      sync.Mutex
	clients map[int]*clientv3.Client // by node; 0 has all nodes
}

func newEtcdClient(all []driver.Addresses, viaGateway bool) *etcdClient {
	e := &etcdClient{all: all, clients: map[int]*clientv3.Client{}}
	if viaGateway {
		e.gateway = newHTTPClient(all)
	}
	return e
}

// smallWindow makes what a client has not read wait at the node.
var smallWindow = []grpc.DialOption{grpc.WithStaticStreamWindowSize(64 << 10)}

// etcdConfig returns the configuration of a clientv3 for the given nodes.
func etcdConfig(all []driver.Addresses) clientv3.Config {
	c := clientv3.Config{TLS: all[0].TLS, Token: all[0].Token, Logger: zap.NewNop()}
	if rand.N(2) == 0 {
		c.DialOptions = smallWindow
	}
	for _, a := range all {
		c.Endpoints = append(c.Endpoints, a.Etcd)
	}
	return c
}

// client returns the clientv3 for a node, or for all nodes if that is 0.
func (e *etcdClient) client(node int) *clientv3.Client {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.clients[node] == nil {
		all := e.all
		if node > 0 {
			all = all[node-1 : node]
		}
		var err error
		if e.clients[node], err = clientv3.New(etcdConfig(all)); err != nil {
			panic(err) // it does not wait for a connection
		}
	}
	return e.clients[node]
}

func (e *etcdClient) conn(node int) grpc.ClientConnInterface {
	if e.gateway != nil {
		return gateway{e.gateway, node}
	}
	return e.client(node).ActiveConnection()
}

func (e *etcdClient) kv(node int) clientv3.KV {
	if e.gateway != nil {
		return clientv3.NewKVFromKVClient(pb.NewKVClient(e.conn(node)), nil)
	}
	return e.client(node)
}

func (e *etcdClient) Close() error {
	if e.gateway != nil {
		return e.gateway.Close()
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, c := range e.clients {
		c.Close()
	}
	return nil
}

// etcdRefusals are the errors after which, by docs/etcd.md, a write has had no effect.
var etcdRefusals = []error{
	rpctypes.ErrNoLeader, rpctypes.ErrLeaderChanged, rpctypes.ErrTooManyRequests, rpctypes.ErrNoSpace,
	rpctypes.ErrStopped, rpctypes.ErrPermissionDenied, rpctypes.ErrInvalidAuthToken, rpctypes.ErrUserEmpty,
}

// Do executes a conditional write as a transaction, which reads the key if the condition fails.
func (e *etcdClient) Do(ctx context.Context, o history.Operation, node int) (history.Operation, error) {
	t := transaction(history.Step{Kind: o.Kind, Key: o.Key, Value: o.Value.Data, Previous: o.Kind == history.Put})
	if t.Stale = o.Stale; o.Condition.Kind != history.Always {
		c := history.Compare{Key: o.Key, Target: history.ModRevision, Relation: history.Equal,
			Number: int64(o.Condition.Revision)}
		if o.Condition.Kind == history.MustExist {
			c.Relation = history.Greater
		}
		t.Transaction.Compares = []history.Compare{c}
		t.Transaction.Else = []history.Step{{Kind: history.Get, Key: o.Key, KeysOnly: true}}
	}
	r, err := e.Transact(ctx, t, node)
	if r.Outcome != history.Done {
		return r, err
	}
	succeeded, step := r.Transaction.Succeeded, r.Transaction.Results[0]
	found := len(step.Pairs) > 0
	switch r.Transaction = nil; {
	case !succeeded && found:
		r.Outcome, r.KeyRevision = history.ConditionFailed, uint64(step.Pairs[0].Revision)
	case !succeeded:
		r.Outcome, r.HasObserved = history.ConditionFailed, true
	case o.Kind == history.Get && found:
		r.KeyRevision, r.Observed = uint64(step.Pairs[0].Revision), history.Of(step.Pairs[0].Value)
	case o.Kind == history.Get:
	case found || step.Deleted > 0:
		r.Existed = history.Yes
	default:
		r.Existed = history.No
	}
	return r, nil
}

// Transact sends a single step as its own kind of request, and everything else as a Txn.
func (e *etcdClient) Transact(ctx context.Context, o history.Operation, node int) (history.Operation, error) {
	t := o.Transaction
	op := etcdOp(history.Step{Kind: history.Transact,
		Nested: &history.Nested{Compares: t.Compares, Then: t.Then, Else: t.Else}}, false)
	if len(t.Compares) == 0 && len(t.Then) == 1 {
		op = etcdOp(t.Then[0], o.Stale)
	}
	r, err := e.kv(node).Do(ctx, op)
	if errors.Is(err, rpctypes.ErrCompacted) {
		return history.Operation{Outcome: history.Done,
			Transaction: &history.Transaction{Answered: true, Failure: history.Compacted}}, nil
	}
	if err != nil {
		time.Sleep(retryPause)
		if slices.Contains(etcdRefusals, err) {
			return history.Operation{Outcome: history.Refused}, err
		}
		return history.Operation{Outcome: history.Unknown}, err
	}
	var header *pb.ResponseHeader
	result := history.StepResult{Succeeded: true, Results: make([]history.StepResult, 1)}
	switch {
	case op.IsGet():
		header, result.Results[0] = r.Get().Header, rangeResult((*pb.RangeResponse)(r.Get()))
	case op.IsPut():
		header, result.Results[0].Pairs = r.Put().Header, pairsOf(r.Put().PrevKv)
	case op.IsDelete():
		header, result.Results[0].Deleted = r.Del().Header, r.Del().Deleted
	default:
		header, result = r.Txn().Header, txnResult((*pb.TxnResponse)(r.Txn()))
	}
	return history.Operation{Outcome: history.Done, Revision: uint64(header.Revision - 1),
		Transaction: &history.Transaction{Answered: true, Succeeded: result.Succeeded, Results: result.Results}}, nil
}

// toEtcd converts a revision. 0 means none in both APIs.
func toEtcd(revision int64) int64 { return revision + min(revision, 1) }

func etcdOp(s history.Step, stale bool) clientv3.Op {
	var options []clientv3.OpOption
	add := func(on bool, o clientv3.OpOption) {
		if on {
			options = append(options, o)
		}
	}
	add(s.End != "", clientv3.WithRange(s.End))
	add(s.Limit > 0, clientv3.WithLimit(s.Limit))
	add(s.Revision > 0, clientv3.WithRev(toEtcd(s.Revision)))
	add(s.Reverse, clientv3.WithSort(clientv3.SortByKey, clientv3.SortDescend))
	add(s.Previous, clientv3.WithPrevKV())
	add(s.KeysOnly, clientv3.WithKeysOnly())
	add(s.CountOnly, clientv3.WithCountOnly())
	add(stale, clientv3.WithSerializable())
	switch s.Kind {
	case history.Get:
		return clientv3.OpGet(s.Key, options...)
	case history.Put:
		return clientv3.OpPut(s.Key, s.Value, options...)
	case history.Delete:
		return clientv3.OpDelete(s.Key, options...)
	}
	var compares []clientv3.Cmp
	for _, c := range s.Nested.Compares {
		relation := map[history.Relation]string{history.Equal: "=", history.Greater: ">"}[c.Relation]
		switch c.Target {
		case history.KeyValue:
			compares = append(compares, clientv3.Compare(clientv3.Value(c.Key), relation, c.Value))
		case history.Version:
			compares = append(compares, clientv3.Compare(clientv3.Version(c.Key), relation, c.Number))
		default:
			compares = append(compares, clientv3.Compare(clientv3.ModRevision(c.Key), relation, toEtcd(c.Number)))
		}
	}
	branch := func(steps []history.Step) (ops []clientv3.Op) {
		for _, step := range steps {
			ops = append(ops, etcdOp(step, false))
		}
		return ops
	}
	return clientv3.OpTxn(compares, branch(s.Nested.Then), branch(s.Nested.Else))
}

func txnResult(t *pb.TxnResponse) history.StepResult {
	result := history.StepResult{Succeeded: t.Succeeded}
	for _, r := range t.Responses {
		step := history.StepResult{
			Pairs: pairsOf(r.GetResponsePut().GetPrevKv()), Deleted: r.GetResponseDeleteRange().GetDeleted(),
		}
		if read := r.GetResponseRange(); read != nil {
			step = rangeResult(read)
		} else if nested := r.GetResponseTxn(); nested != nil {
			step = txnResult(nested)
		}
		result.Results = append(result.Results, step)
	}
	return result
}

func rangeResult(r *pb.RangeResponse) history.StepResult {
	return history.StepResult{Pairs: pairsOf(r.Kvs...), Count: r.Count, More: r.More}
}

func pairsOf(kvs ...*mvccpb.KeyValue) (pairs []history.Pair) {
	for _, kv := range kvs {
		if kv != nil {
			pairs = append(pairs, history.Pair{Key: string(kv.Key), Value: string(kv.Value),
				Revision: kv.ModRevision - 1, Creation: kv.CreateRevision - 1, Version: kv.Version})
		}
	}
	return pairs
}
