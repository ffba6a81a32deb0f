package defects

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/shrtyk/raft-core/api"
	"github.com/stretchr/testify/assert"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
)

// handler serves one of the three RPCs. The library's message types are internal, so type
// parameters stand for them.
type handler[Q, R any] = func(context.Context, *Q) (*R, error)

// call passes a request in protobuf's text format to a handler.
func call[Q, R any](t *testing.T, h handler[Q, R], text string) *R {
	reply, err := h(t.Context(), parse(t, h, text))
	assert.NoError(t, err)
	return reply
}

func parse[Q, R any](t *testing.T, _ handler[Q, R], text string) *Q {
	request := new(Q)
	assert.NoError(t, prototext.Unmarshal([]byte(text), any(request).(proto.Message)))
	return request
}

// transport connects a node to its peers. It loses and delays messages, but changes none.
type transport[VQ, VR, AQ, AR, SQ, SR any] struct{ *node }

func newTransport[VQ, VR, AQ, AR, SQ, SR any](
	n *node, _ handler[VQ, VR], _ handler[AQ, AR], _ handler[SQ, SR],
) api.Transport {
	return any(transport[VQ, VR, AQ, AR, SQ, SR]{n}).(api.Transport)
}

func (t transport[_, _, _, _, _, _]) PeersCount() int          { return len(t.cluster) }
func (t transport[_, _, _, _, _, _]) IsPeerAvailable(int) bool { return true }

func (t transport[Q, R, _, _, _, _]) SendRequestVote(ctx context.Context, to int, q *Q) (*R, error) {
	return deliver[R](ctx, t.node, t.cluster[to], t.cluster[to].RequestVote, q)
}

func (t transport[_, _, Q, R, _, _]) SendAppendEntries(ctx context.Context, to int, q *Q) (*R, error) {
	t.cluster[to].appendBytes.Store(int64(proto.Size(any(q).(proto.Message))))
	return deliver[R](ctx, t.node, t.cluster[to], t.cluster[to].AppendEntries, q)
}

func (t transport[_, _, _, _, Q, R]) SendInstallSnapshot(ctx context.Context, to int, q *Q) (*R, error) {
	return deliver[R](ctx, t.node, t.cluster[to], t.cluster[to].InstallSnapshot, q)
}

func deliver[R, Q any](ctx context.Context, from, to *node, h any, request *Q) (*R, error) {
	if from.isolated.Load() || to.isolated.Load() {
		return nil, errors.New("unreachable")
	}
	reply, err := h.(handler[Q, R])(ctx, request)
	// The latency differs between nodes, so that their replies have a defined order.
	time.Sleep(time.Duration(1+to.id)*time.Microsecond + time.Duration(to.replyDelay.Load()))
	return reply, errors.Join(err, ctx.Err())
}

// disk is the library's storage, except that a function from nextSave runs before a save.
type disk[E any] struct {
	api.Persister
	appendEntries func([]E) error
	nextSave      chan func() error
}

func newDisk[E any](p api.Persister, appendEntries func([]E) error, nextSave chan func() error) api.Persister {
	return any(disk[E]{p, appendEntries, nextSave}).(api.Persister)
}

func (d disk[E]) AppendEntries(entries []E) error {
	return d.save(func() error { return d.appendEntries(entries) })
}

func (d disk[_]) SaveStateAndSnapshot(state, snapshot []byte) error {
	return d.save(func() error { return d.Persister.SaveStateAndSnapshot(state, snapshot) })
}

func (d disk[_]) save(write func() error) error {
	select {
	case fault := <-d.nextSave:
		if err := fault(); err != nil {
			return err
		}
	default:
	}
	return write()
}

func failSave() error { return errDisk }

// delaySave imitates a goroutine that is preempted before it reaches the storage.
func delaySave() error {
	time.Sleep(500 * time.Millisecond)
	return nil
}
