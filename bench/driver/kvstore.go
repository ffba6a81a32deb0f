package driver

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver/kvstorepb"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/socket"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
)

// kvstore uses the service kv_store_v1.KVStore. It stays with the node that answers.
type kvstore struct {
	timeout     time.Duration
	connections []*grpc.ClientConn
	at          atomic.Uint32 // grows when a node is left
}

func openKVStore(nodes []Address, timeout time.Duration) (Client, error) {
	// As the Go client does it, or the server that does nothing would be no ceiling for it.
	connections, err := dial(nodes, grpc.WithStaticStreamWindowSize(4<<20), grpc.WithStaticConnWindowSize(16<<20),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			c, err := new(net.Dialer).DialContext(ctx, "tcp", address)
			return socket.Wrap(c), err
		}))
	return &kvstore{timeout: timeout, connections: connections}, err
}

func (k *kvstore) Close() error { return hangUp(k.connections) }

// dial makes a connection for each node, which is opened by the first call.
func dial(nodes []Address, options ...grpc.DialOption) (all []*grpc.ClientConn, err error) {
	options = append(options, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDisableRetry(), grpc.WithDisableServiceConfig())
	for _, n := range nodes {
		c, err := grpc.NewClient(n.GRPC, options...)
		if err != nil {
			return nil, errors.Join(err, hangUp(all))
		}
		all = append(all, c)
	}
	return all, nil
}

func hangUp(all []*grpc.ClientConn) error {
	var errs []error
	for _, c := range all {
		errs = append(errs, c.Close())
	}
	return errors.Join(errs...)
}

// Do makes one call.
func (k *kvstore) Do(ctx context.Context, o *workload.Operation) load.Answer {
	ctx, cancel := context.WithTimeout(ctx, k.timeout)
	defer cancel()
	at := k.at.Load()
	var p peer.Peer
	a, err := call(ctx, kvstorepb.NewKVStoreClient(k.connections[int(at)%len(k.connections)]), o, grpc.Peer(&p))
	switch {
	case err == nil, status.Code(err) == codes.NotFound && o.Kind != history.Put:
		a.Outcome = history.Done
		return a
	case status.Code(err) != codes.InvalidArgument:
		k.at.CompareAndSwap(at, at+1) // it may not lead, or not live
	}
	return load.Answer{Outcome: outcomeOf(err, p.Addr != nil), Err: err}
}

func call(ctx context.Context, c kvstorepb.KVStoreClient, o *workload.Operation, option grpc.CallOption) (load.Answer, error) {
	switch o.Kind {
	case history.Get:
		r, err := c.Get(ctx, &kvstorepb.GetReq{Key: string(o.Key)}, option)
		return load.Answer{Found: r.GetEntry() != nil, Value: []byte(r.GetEntry().GetValue())}, err
	case history.Put:
		_, err := c.Put(ctx, &kvstorepb.PutReq{Key: string(o.Key), Value: string(o.Value)}, option)
		return load.Answer{}, err
	}
	_, err := c.Delete(ctx, &kvstorepb.DeleteReq{Key: string(o.Key)}, option)
	return load.Answer{}, err
}

// outcomeOf returns what an error says of the outcome. gRPC names a call's peer only if it had a connection for it: without one nothing was sent.
func outcomeOf(err error, connected bool) history.Outcome {
	switch status.Code(err) {
	case codes.InvalidArgument, codes.FailedPrecondition, codes.Unimplemented, codes.PermissionDenied, codes.Unauthenticated:
		return history.Refused
	}
	if !connected {
		return history.Refused
	}
	return history.Unknown
}
