package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	electionpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	lockpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

const replyTimeout = 30 * time.Second

// reply is a server's response or error, with the fields normalized that legitimately differ
// between servers.
type reply struct {
	response response
	failure  string // gRPC code and message
	refused  bool
	lost     bool // the server was unavailable or timed out
}

type response interface {
	proto.Message
	GetHeader() *pb.ResponseHeader
}

func (a reply) String() string { return cmp.Or(a.failure, fmt.Sprint(a.response)) }

// streamedRange marks a RangeRequest that is to be sent to RangeStream.
type streamedRange struct{ *pb.RangeRequest }

func methodName(message proto.Message) string {
	switch message.(type) {
	case streamedRange:
		return "RangeStream"
	case observed:
		return "Observe"
	}
	return strings.Replace(strings.TrimSuffix(string(proto.MessageName(message).Name()), "Request"),
		"Compaction", "Compact", 1)
}

// send sends a request without retries and returns the normalized reply.
func send(ctx context.Context, n *node, w *watchStream, message proto.Message) reply {
	r, err := call(ctx, n, w, message)
	if err != nil {
		code := status.Code(err)
		return reply{
			failure: fmt.Sprintf("%s: %s", code, status.Convert(err).Message()), refused: true,
			lost: code == codes.Unavailable || ctx.Err() != nil,
		}
	}
	if h := r.GetHeader(); h != nil {
		h.ClusterId, h.MemberId, h.RaftTerm = min(h.ClusterId, 1), min(h.MemberId, 1), min(h.RaftTerm, 1)
	}
	a := reply{response: r}
	switch r := r.(type) {
	case *pb.LeaseTimeToLiveResponse:
		r.TTL = min(r.TTL, 1)
		slices.SortFunc(r.Keys, bytes.Compare)
	case *pb.LeaseLeasesResponse:
		slices.SortFunc(r.Leases, func(a, b *pb.LeaseStatus) int { return cmp.Compare(a.ID, b.ID) })
	case *pb.HashKVResponse:
		r.Hash = 0
	case *pb.WatchResponse:
		a.refused = r.Created && r.Canceled
	}
	return a
}

func call(ctx context.Context, n *node, w *watchStream, message proto.Message) (response, error) {
	c := cmp.Or[grpc.ClientConnInterface](n.gateway, n.conn)
	kv, lease, election := pb.NewKVClient(c), pb.NewLeaseClient(c), electionpb.NewElectionClient(c)
	switch q := message.(type) {
	case *pb.WatchRequest:
		if n.gateway != nil {
			return w.requestWithGateway(ctx, q)
		}
		return w.request(ctx, q)
	case contended:
		return n.acquire(ctx, c, q)
	case observed:
		return n.observe(ctx, c, q)
	case *lockpb.UnlockRequest:
		return lockpb.NewLockClient(c).Unlock(ctx, q)
	case *electionpb.ProclaimRequest:
		return election.Proclaim(ctx, q)
	case *electionpb.LeaderRequest:
		return election.Leader(ctx, q)
	case *electionpb.ResignRequest:
		return election.Resign(ctx, q)
	case streamedRange:
		return rangeStream(ctx, kv, q.RangeRequest)
	case *pb.RangeRequest:
		return kv.Range(ctx, q)
	case *pb.PutRequest:
		return kv.Put(ctx, q)
	case *pb.DeleteRangeRequest:
		return kv.DeleteRange(ctx, q)
	case *pb.TxnRequest:
		return kv.Txn(ctx, q)
	case *pb.CompactionRequest:
		return kv.Compact(ctx, q)
	case *pb.LeaseGrantRequest:
		return lease.LeaseGrant(ctx, q)
	case *pb.LeaseRevokeRequest:
		return lease.LeaseRevoke(ctx, q)
	case *pb.LeaseTimeToLiveRequest:
		return lease.LeaseTimeToLive(ctx, q)
	case *pb.LeaseLeasesRequest:
		return lease.LeaseLeases(ctx, q)
	case *pb.HashKVRequest:
		return pb.NewMaintenanceClient(c).HashKV(ctx, q)
	case *pb.LeaseKeepAliveRequest:
		stream, err := lease.LeaseKeepAlive(ctx)
		if err != nil {
			return nil, err
		}
		_ = stream.Send(q) // Recv returns the error
		return stream.Recv()
	}
	panic(fmt.Sprintf("no way to send a %T", message))
}

// rangeStream merges the messages of a RangeStream into one response.
func rangeStream(ctx context.Context, kv pb.KVClient, q *pb.RangeRequest) (*pb.RangeResponse, error) {
	all := &pb.RangeResponse{}
	stream, err := kv.RangeStream(ctx, q)
	for err == nil {
		var part *pb.RangeStreamResponse
		if part, err = stream.Recv(); err == nil {
			proto.Merge(all, part.RangeResponse)
		}
	}
	if errors.Is(err, io.EOF) {
		return all, nil
	}
	return nil, err
}
