package testcluster

import (
	"context"
	"net/http"

	"github.com/lockstepdb/lockstep/internal/harness/store"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

// Outcome is the outcome of a write, as the API reports it.
type Outcome = history.Outcome

const (
	Done    = history.Done
	Refused = history.Refused // the write had no effect and never will
	Unknown = history.Unknown // the write may or may not take effect
)

// Store reads and writes keys through one node.
type Store interface {
	Put(ctx context.Context, key, value string) (Outcome, error)
	// Get reads linearizably.
	Get(ctx context.Context, key string) (value string, found bool, err error)
	Close()
}

// HTTP returns a Store that uses the HTTP API of one node.
func HTTP(address string) Store {
	t := &http.Transport{MaxIdleConnsPerHost: 64, MaxConnsPerHost: 64}
	return &httpStore{
		address: address, transport: t, http: store.HTTP{Dialect: store.Dialect{Refusals: true}, Transport: t},
	}
}

type httpStore struct {
	address   string
	transport *http.Transport
	http      store.HTTP
}

func (s *httpStore) Put(ctx context.Context, key, value string) (Outcome, error) {
	r := s.http.Do(ctx, s.address, &store.Request{Kind: history.Put, Key: []byte(key), Value: []byte(value)}, nil)
	return r.Outcome, r.Err
}

func (s *httpStore) Get(ctx context.Context, key string) (string, bool, error) {
	r := s.http.Do(ctx, s.address, &store.Request{Kind: history.Get, Key: []byte(key)}, nil)
	return string(r.Value), r.Found, r.Err
}

func (s *httpStore) Close() { s.transport.CloseIdleConnections() }

// GRPC returns a Store that uses the unary gRPC API of one node.
func GRPC(address string) (Store, error) {
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return nil, err
	}
	return &grpcStore{conn: conn, kv: kvpb.NewKVClient(conn)}, nil
}

type grpcStore struct {
	conn *grpc.ClientConn
	kv   kvpb.KVClient
}

func (s *grpcStore) Put(ctx context.Context, key, value string) (Outcome, error) {
	_, err := s.kv.Put(ctx, &kvpb.PutRequest{Key: []byte(key), Value: []byte(value)})
	if err == nil {
		return Done, nil
	}
	return grpcOutcome(err), err
}

// grpcOutcome returns the outcome of a write that failed with a gRPC error. UNAVAILABLE and
// RESOURCE_EXHAUSTED count as refusals only if they come from the node, which adds an ErrorInfo.
// grpc-go also returns UNAVAILABLE for a connection that broke after the request was sent.
func grpcOutcome(err error) Outcome {
	s := status.Convert(err)
	ours := false
	for _, d := range s.Details() {
		if i, ok := d.(*errdetails.ErrorInfo); ok && i.GetDomain() == "lockstep" {
			ours = true
		}
	}
	if ours && (s.Code() == codes.Unavailable || s.Code() == codes.ResourceExhausted) {
		return Refused
	}
	return Unknown
}

func (s *grpcStore) Get(ctx context.Context, key string) (string, bool, error) {
	r, err := s.kv.Get(ctx, &kvpb.GetRequest{Key: []byte(key)})
	if err != nil {
		return "", false, err
	}
	return string(r.GetValue()), r.GetFound(), nil
}

func (s *grpcStore) Close() { s.conn.Close() }
