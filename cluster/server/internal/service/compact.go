package service

import (
	"context"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Compact discards the history before a revision, or before the newest one if revision is 0.
func (s *Service) Compact(ctx context.Context, o Origin, revision uint64) (*kvpb.CompactResponse, *Failure) {
	toNewest := revision == 0
	if toNewest {
		if f := s.Linearize(ctx, o.Method); f != nil {
			return nil, f
		}
		if revision = s.Backend.Machine().Revision(); revision == 0 {
			return &kvpb.CompactResponse{}, nil // nothing was written yet
		}
	}
	reply, f := s.ExecuteCommand(ctx, o, &kv.Command{Kind: kv.Compact, Revision: revision}, 0)
	// another client compacted further meanwhile
	if toNewest && reply.Result.Status == kv.Compacted {
		revision, f = max(revision, s.Backend.Machine().Compacted()), nil
	}
	return &kvpb.CompactResponse{Revision: reply.Result.Revision, OldestRevision: revision}, f
}
