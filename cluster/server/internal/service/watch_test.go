package service

import (
	"context"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/stretchr/testify/assert"
)

// lateContext is canceled directly after its state has been read.
type lateContext struct {
	context.Context
	cancel func()
}

func (c lateContext) Err() error {
	defer c.cancel()
	return c.Context.Err()
}

// A stop ends a watch both in the hub and in the server, at about the same time.
func TestAStopIsNeverTakenForAClientThatHasGone(t *testing.T) {
	ctx, cancel := context.WithCancelCause(t.Context())
	w := &Watch{ctx: lateContext{ctx, func() { cancel(&watchEndError{FailStopping}) }}}
	assert.Equal(t, FailStopping.Reason, w.toFailure(&watch.StoppedError{From: 7}).Reason)
}
