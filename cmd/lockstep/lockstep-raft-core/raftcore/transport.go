package raftcore

import (
	"context"
	"errors"

	"github.com/shrtyk/raft-core/api"
	"go.etcd.io/raft/v3/raftpb"
)

// errNoResponse fails a call. To the library that is a lost message, and it calls again.
var errNoResponse = errors.New("no response")

// call is a request of the library to a peer. One of its goroutines waits for the response.
type call struct {
	*raftpb.Message                      // MsgVote, or MsgApp or MsgSnap without data
	last            uint64               // the index of the last entry that a MsgApp offers
	response        chan *raftpb.Message // capacity 1; nil means that there is none
}

// transport implements api.Transport. Its parameters are the requests and the replies of votes,
// appends and snapshots.
type transport[VQ, VR, AQ, AR, SQ, SR any] struct{ library *library }

func newTransport[VQ, VR, AQ, AR, SQ, SR any](
	l *library, _ handler[VQ, VR], _ handler[AQ, AR], _ handler[SQ, SR],
) api.Transport {
	return any(transport[VQ, VR, AQ, AR, SQ, SR]{l}).(api.Transport)
}

func (t transport[_, _, _, _, _, _]) PeersCount() int          { return len(t.library.voters) }
func (t transport[_, _, _, _, _, _]) IsPeerAvailable(int) bool { return !t.library.idle.Load() }

func (t transport[Q, R, _, _, _, _]) SendRequestVote(ctx context.Context, to int, q *Q) (*R, error) {
	r := new(R)
	return r, t.library.sendVote(ctx, to, q, r)
}

func (t transport[_, _, Q, R, _, _]) SendAppendEntries(ctx context.Context, to int, q *Q) (*R, error) {
	r := new(R)
	return r, t.library.sendAppend(ctx, to, q, r)
}

func (t transport[_, _, _, _, Q, R]) SendInstallSnapshot(ctx context.Context, to int, q *Q) (*R, error) {
	r := new(R)
	return r, t.library.sendSnapshot(ctx, to, q, r)
}

func (l *library) sendVote(ctx context.Context, to int, request, reply any) error {
	q, r := typed(l.RequestVote, request, reply)
	response, err := l.exchange(ctx, to, &call{Message: &raftpb.Message{
		Type: raftpb.MsgVote.Enum(), Term: new(uint64(q.Term)),
		Index: new(uint64(q.LastLogIndex)), LogTerm: new(uint64(q.LastLogTerm)),
	}})
	if err != nil {
		return err
	}
	r.Term, r.VoterId, r.VoteGranted = q.Term, int64(to), !response.GetReject()
	return nil
}

func (l *library) sendAppend(ctx context.Context, to int, request, reply any) error {
	q, r := typed(l.AppendEntries, request, reply)
	m := &raftpb.Message{
		Type: raftpb.MsgApp.Enum(), Term: new(uint64(q.Term)), Commit: new(uint64(q.LeaderCommitIndex)),
		Index: new(uint64(q.PrevLogIndex)), LogTerm: new(uint64(q.PrevLogTerm)),
	}
	response, err := l.exchange(ctx, to, &call{Message: m, last: m.GetIndex() + uint64(len(q.Entries))})
	if err != nil {
		return err
	}
	r.Term, r.Success = q.Term, !response.GetReject()
	if r.Success {
		// After the call, the library takes the entries in its request as acknowledged.
		acknowledged := response.GetIndex() - uint64(q.PrevLogIndex)
		q.Entries = q.Entries[:min(uint64(len(q.Entries)), acknowledged)]
		return nil
	}
	r.ConflictIndex, r.ConflictTerm = int64(min(response.GetRejectHint(), uint64(q.PrevLogIndex))), noTerm
	if term := response.GetLogTerm(); term != 0 {
		r.ConflictTerm = int64(term)
	}
	return nil
}

func (l *library) sendSnapshot(ctx context.Context, to int, request, reply any) error {
	q, r := typed(l.InstallSnapshot, request, reply)
	r.Term = q.Term
	_, err := l.exchange(ctx, to, &call{Message: &raftpb.Message{
		Type: raftpb.MsgSnap.Enum(), Term: new(uint64(q.Term)), Index: new(uint64(q.LastIncludedIndex)),
	}})
	return err
}

// exchange passes a call to the event loop, and waits for a response of the same term. The library
// learns of later terms through advanceTerm.
func (l *library) exchange(ctx context.Context, to int, c *call) (*raftpb.Message, error) {
	c.From, c.To = new(l.config.ID), new(l.voters[to])
	c.response = make(chan *raftpb.Message, 1)
	select {
	case l.calls <- c:
		l.runtime.Wake()
	default:
		return nil, errNoResponse
	}
	select {
	case response := <-c.response:
		if response != nil {
			return response, nil
		}
	case <-ctx.Done():
	}
	return nil, errNoResponse
}

func newEntry(index, term uint64, data []byte) *raftpb.Entry {
	return &raftpb.Entry{Type: raftpb.EntryNormal.Enum(), Index: &index, Term: &term, Data: data}
}

// lastIndex returns the index up to which a follower's log matches if it accepts the append m.
func lastIndex(m *raftpb.Message) uint64 { return m.GetIndex() + uint64(len(m.GetEntries())) }
