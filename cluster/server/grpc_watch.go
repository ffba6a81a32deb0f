package server

import (
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
)

// Watch streams changes. It has no goroutine but its own: there may be many.
func (k kvService) Watch(q *kvpb.WatchRequest, stream grpc.ServerStreamingServer[kvpb.WatchResponse]) error {
	s, ctx := k.s, stream.Context()
	if err := s.permitKey(ctx, q); err != nil {
		return err
	}
	s.metrics.received[overGRPC].Add(float64(len(q.Key) + len(q.RangeEnd)))
	source, ok := watch.ParseSource(q.Instance)
	if !ok && q.Instance != "" {
		return s.fail(ctx, methodWatch, failInvalid, 0, "instance is not that of a WatchResponse")
	}
	w, batch, f := s.beginWatch(ctx, s.caller(ctx), watch.Request{Key: q.Key, End: q.RangeEnd, From: q.Revision, Previous: q.Previous, NoPuts: q.NoPuts,
		NoDeletes: q.NoDeletes, Progress: q.Progress, Resume: watch.Resume{Source: source, Seen: q.SeenRevision}})
	if f == nil {
		defer w.close()
	}
	cut := s.cutting(ctx)
	for instance := s.source(); f == nil; instance = "" {
		w.sending(batch)
		r := s.watchResponse(batch, q.Previous)
		r.Instance = instance
		answer := &unhurriedAnswer{largeAnswer: largeAnswer{r, s.o.BodyTimeout, cut, ctx}, watches: &s.watches}
		if err := stream.SendMsg(answer); err != nil {
			return err
		}
		if answer.taken != nil {
			select {
			case <-answer.taken:
			case <-w.ctx.Done():
			}
		}
		batch, f = w.next()
	}
	if f == failLeft {
		return status.FromContextError(ctx.Err()).Err()
	}
	return s.fail(ctx, methodWatch, f, 0, "")
}

// watchResponse refers to the keys and values of a batch.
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
		fillKeyValue(&items[i], &c.KeyValue)
		all[i].Item, all[i].Deleted = &items[i], c.Deleted
		if previous && c.Previous != nil {
			all[i].Previous = keyValues([]kv.KeyValue{*c.Previous})[0]
		}
		r.Changes[i] = &all[i]
	}
	s.metrics.sent[overGRPC].Add(float64(bytes))
	return r
}
