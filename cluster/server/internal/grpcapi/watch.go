package grpcapi

import (
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/internal/kvconvert"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
)

// Watch streams changes. It starts no goroutine, since there may be very many watches.
func (k kvService) Watch(q *kvpb.WatchRequest, stream grpc.ServerStreamingServer[kvpb.WatchResponse]) error {
	s, ctx := k.s, stream.Context()
	if err := s.authorizeKeys(ctx, q); err != nil {
		return err
	}
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(len(q.Key) + len(q.RangeEnd)))
	source, ok := watch.ParseSource(q.Instance)
	if !ok && q.Instance != "" {
		return s.fail(ctx, service.Invalid("instance is not that of a WatchResponse"))
	}
	w, batch, f := s.BeginWatch(ctx, s.newCaller(ctx),
		watch.Request{Key: q.Key, End: q.RangeEnd, From: q.Revision, Previous: q.Previous, NoPuts: q.NoPuts,
			NoDeletes: q.NoDeletes, Progress: q.Progress, Resume: watch.Resume{Source: source, Seen: q.SeenRevision}})
	if f == nil {
		defer w.Close()
	}
	for instance := s.WatchSource(); f == nil; instance = "" {
		w.MarkSending(batch)
		r := s.watchResponse(batch, q.Previous)
		r.Instance = instance
		if err := stream.Send(r); err != nil {
			return err
		}
		batch, f = w.Next()
	}
	if f == service.FailClientGone {
		return status.FromContextError(ctx.Err()).Err()
	}
	return s.fail(ctx, f)
}

// watchResponse converts a batch without copying keys or values. If previous is set, each change
// includes the key's previous state.
func (s *Server) watchResponse(b *watch.Batch, previous bool) *kvpb.WatchResponse {
	r := &kvpb.WatchResponse{Revision: b.Revision, More: b.More}
	if len(b.Changes) == 0 {
		return r
	}
	bytes := 0
	all, items := make([]kvpb.Change, len(b.Changes)), make([]kvpb.KeyValue, len(b.Changes))
	r.Changes = make([]*kvpb.Change, len(b.Changes))
	for i, c := range b.Changes {
		bytes += len(c.Value)
		kvconvert.FillKeyValue(&items[i], &c.KeyValue)
		all[i].Item, all[i].Deleted = &items[i], c.Deleted
		if previous && c.Previous != nil {
			all[i].Previous = kvconvert.KeyValues([]kv.KeyValue{*c.Previous})[0]
		}
		r.Changes[i] = &all[i]
	}
	s.Metrics.SentBytes[service.OverGRPC].Add(float64(bytes))
	return r
}
