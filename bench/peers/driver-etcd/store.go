package main

import (
	"context"
	"errors"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// probeKey is read to find out whether a node serves.
const probeKey = "lockstep-chaos-probe"

// reconnect has clients find a node soon that is back; gRPC's own pauses grow to two minutes.
var reconnect = grpc.ConnectParams{MinConnectTimeout: time.Second,
	Backoff: backoff.Config{BaseDelay: 50 * time.Millisecond, Multiplier: 1.5, Jitter: .2, MaxDelay: 300 * time.Millisecond}}

// store is a cluster: one client for all nodes, and one for each.
type store struct {
	any       *clientv3.Client
	each      []*clientv3.Client
	addresses []string
}

func connect(addresses []string) (*store, error) {
	s := &store{addresses: addresses}
	var err error
	if s.any, err = open(addresses...); err != nil {
		return nil, err
	}
	for _, a := range addresses {
		c, err := open(a)
		if err != nil {
			return nil, err
		}
		s.each = append(s.each, c)
	}
	return s, nil
}

func open(addresses ...string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{Endpoints: addresses, Logger: zap.NewNop(), DialOptions: []grpc.DialOption{grpc.WithConnectParams(reconnect)}})
}

func (s *store) client(node int) *clientv3.Client {
	if node == 0 {
		return s.any
	}
	return s.each[node-1]
}

func (s *store) answer(ctx context.Context, q *question) map[string]any {
	a, err := map[string]any{}, error(nil)
	switch {
	case q.Event == "status":
		return s.status(ctx, q)
	case q.Kind == "get":
		a, err = s.get(ctx, q)
	case q.Kind == "put" || q.Kind == "delete":
		a, err = s.write(ctx, q)
	case q.Kind == "txn":
		a, err = s.transact(ctx, q)
	default:
		a["outcome"] = "refused"
	}
	if err != nil {
		a = map[string]any{"outcome": outcomeOf(err)}
	}
	a["event"], a["id"] = "return", q.ID
	return a
}

// outcomeOf tells errors after which a write has no effect for sure from all others. The client itself sends a write again
// only if it never left.
func outcomeOf(err error) string {
	code := status.Code(err)
	var known rpctypes.EtcdError
	if errors.As(err, &known) {
		code = known.Code()
	}
	neverSent := strings.Contains(err.Error(), "Error while dialing") // what gRPC says when there is no connection
	if neverSent || code == codes.InvalidArgument || code == codes.ResourceExhausted {
		return "refused"
	}
	return "unknown"
}

func (s *store) get(ctx context.Context, q *question) (map[string]any, error) {
	var options []clientv3.OpOption
	if q.Stale {
		options = append(options, clientv3.WithSerializable())
	}
	r, err := s.client(q.Node).Get(ctx, q.key(), options...)
	if err != nil {
		return nil, err
	}
	return found((*pb.RangeResponse)(r), r.Header.Revision), nil
}

// found is what a read says of its key.
func found(r *pb.RangeResponse, revision int64) map[string]any {
	a := map[string]any{"outcome": "done", "revision": revision, "observed": nil}
	for _, kv := range r.Kvs {
		delete(a, "observed")
		observe(a, kv.Value)
		a["key_revision"] = kv.ModRevision
	}
	return a
}

// write is a transaction if it has a condition; where that fails, the key is read at the same moment.
func (s *store) write(ctx context.Context, q *question) (map[string]any, error) {
	op := clientv3.OpPut(q.key(), q.value(), clientv3.WithPrevKV())
	if q.Kind == "delete" {
		op = clientv3.OpDelete(q.key())
	}
	if !q.isConditional() {
		r, err := s.client(q.Node).Do(ctx, op)
		switch {
		case err != nil:
			return nil, err
		case q.Kind == "put":
			return written(r.Put().Header.Revision, r.Put().PrevKv != nil), nil
		}
		return written(r.Del().Header.Revision, r.Del().Deleted > 0), nil
	}
	r, err := s.client(q.Node).Txn(ctx).If(condition(q)).Then(op).Else(clientv3.OpGet(q.key())).Commit()
	if err != nil {
		return nil, err
	}
	first := r.Responses[0]
	switch {
	case !r.Succeeded:
		a := found(first.GetResponseRange(), r.Header.Revision)
		a["outcome"] = "condition-failed"
		return a, nil
	case q.Kind == "put":
		return written(r.Header.Revision, first.GetResponsePut().PrevKv != nil), nil
	}
	return written(r.Header.Revision, first.GetResponseDeleteRange().Deleted > 0), nil
}

func written(revision int64, existed bool) map[string]any {
	return map[string]any{"outcome": "done", "revision": revision, "existed": existed}
}

// condition compares revisions; that of an absent key is 0.
func condition(q *question) clientv3.Cmp {
	revision := clientv3.ModRevision(q.key())
	switch {
	case q.IfRevision != nil:
		return clientv3.Compare(revision, "=", int64(*q.IfRevision))
	case *q.IfExists:
		return clientv3.Compare(revision, ">", 0)
	}
	return clientv3.Compare(revision, "=", 0)
}

// status asks a node how it is. It is ready when it answers a linearizable read.
func (s *store) status(ctx context.Context, q *question) map[string]any {
	a := map[string]any{"event": "status", "id": q.ID}
	c := s.client(max(q.Node, 1))
	r, err := c.Status(ctx, s.addresses[max(q.Node, 1)-1])
	if err != nil {
		return a
	}
	_, err = c.Get(ctx, probeKey)
	a["ready"], a["leads"], a["term"] = err == nil, r.Leader == r.Header.MemberId, r.RaftTerm
	a["commit"], a["applied"] = r.RaftIndex, r.RaftAppliedIndex
	return a
}
