package main

import (
	"context"
	"errors"
	"slices"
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

// probeKey is the key that a readiness check reads.
const probeKey = "lockstep-chaos-probe"

// reconnect makes clients find a restarted node quickly. gRPC's default backoff grows to two
// minutes.
var reconnect = grpc.ConnectParams{MinConnectTimeout: time.Second,
	Backoff: backoff.Config{
		BaseDelay: 50 * time.Millisecond, Multiplier: 1.5, Jitter: .2, MaxDelay: 300 * time.Millisecond,
	}}

// store holds the clients of a cluster. The client at index 0 balances over all nodes, and the one
// at index i connects only to node i.
type store struct {
	clients   []*clientv3.Client
	addresses []string
}

func connect(addresses []string) (*store, error) {
	s := &store{addresses: addresses}
	for _, endpoints := range slices.AppendSeq([][]string{addresses}, slices.Chunk(addresses, 1)) {
		c, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop(),
			DialOptions: []grpc.DialOption{grpc.WithConnectParams(reconnect)}})
		if err != nil {
			return nil, err
		}
		s.clients = append(s.clients, c)
	}
	return s, nil
}

func (s *store) handle(ctx context.Context, q *request) map[string]any {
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

// outcomeOf returns "refused" for errors after which a write definitely has no effect, and
// "unknown" for all others. clientv3 retries a write only if it was never sent.
func outcomeOf(err error) string {
	code := status.Code(err)
	var known rpctypes.EtcdError
	if errors.As(err, &known) {
		code = known.Code()
	}
	// "Error while dialing" is gRPC's message for a request that had no connection.
	neverSent := strings.Contains(err.Error(), "Error while dialing")
	if neverSent || code == codes.InvalidArgument || code == codes.ResourceExhausted {
		return "refused"
	}
	return "unknown"
}

func (s *store) get(ctx context.Context, q *request) (map[string]any, error) {
	var options []clientv3.OpOption
	if q.Stale {
		options = append(options, clientv3.WithSerializable())
	}
	r, err := s.clients[q.Node].Get(ctx, q.key(), options...)
	if err != nil {
		return nil, err
	}
	return readResult((*pb.RangeResponse)(r), r.Header.Revision), nil
}

// readResult returns the response for a read of one key.
func readResult(r *pb.RangeResponse, revision int64) map[string]any {
	a := map[string]any{"outcome": "done", "revision": revision, "observed": nil}
	for _, kv := range r.Kvs {
		delete(a, "observed")
		setObserved(a, kv.Value)
		a["key_revision"] = kv.ModRevision
	}
	return a
}

// write executes a put or a delete. A conditional write becomes a transaction whose else branch
// reads the key, so that a failed condition reports the value that it saw.
func (s *store) write(ctx context.Context, q *request) (map[string]any, error) {
	op := clientv3.OpPut(q.key(), q.value(), clientv3.WithPrevKV())
	if q.Kind == "delete" {
		op = clientv3.OpDelete(q.key())
	}
	if !q.isConditional() {
		r, err := s.clients[q.Node].Do(ctx, op)
		switch {
		case err != nil:
			return nil, err
		case q.Kind == "put":
			return writeResult(r.Put().Header.Revision, r.Put().PrevKv != nil), nil
		}
		return writeResult(r.Del().Header.Revision, r.Del().Deleted > 0), nil
	}
	r, err := s.clients[q.Node].Txn(ctx).If(condition(q)).Then(op).Else(clientv3.OpGet(q.key())).Commit()
	if err != nil {
		return nil, err
	}
	first := r.Responses[0]
	switch {
	case !r.Succeeded:
		a := readResult(first.GetResponseRange(), r.Header.Revision)
		a["outcome"] = "condition-failed"
		return a, nil
	case q.Kind == "put":
		return writeResult(r.Header.Revision, first.GetResponsePut().PrevKv != nil), nil
	}
	return writeResult(r.Header.Revision, first.GetResponseDeleteRange().Deleted > 0), nil
}

func writeResult(revision int64, existed bool) map[string]any {
	return map[string]any{"outcome": "done", "revision": revision, "existed": existed}
}

// condition expresses a write's condition as a comparison of the mod revision, which is 0 for an
// absent key.
func condition(q *request) clientv3.Cmp {
	revision := clientv3.ModRevision(q.key())
	switch {
	case q.IfRevision != nil:
		return clientv3.Compare(revision, "=", int64(*q.IfRevision))
	case *q.IfExists:
		return clientv3.Compare(revision, ">", 0)
	}
	return clientv3.Compare(revision, "=", 0)
}

// status returns a node's Raft status. A node is ready if it serves a linearizable read.
func (s *store) status(ctx context.Context, q *request) map[string]any {
	a := map[string]any{"event": "status", "id": q.ID}
	c := s.clients[max(q.Node, 1)]
	r, err := c.Status(ctx, s.addresses[max(q.Node, 1)-1])
	if err != nil {
		return a
	}
	_, err = c.Get(ctx, probeKey)
	a["ready"], a["leads"], a["term"] = err == nil, r.Leader == r.Header.MemberId, r.RaftTerm
	a["commit"], a["applied"] = r.RaftIndex, r.RaftAppliedIndex
	return a
}
