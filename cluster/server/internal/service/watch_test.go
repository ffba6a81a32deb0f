package service

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestDeliveriesAreCutWhenTheyHoldTooMuch(t *testing.T) {
	var w WatchRegistry
	var cuts atomic.Int64
	cut := func() { cuts.Add(1) }
	small := w.Deliver(1, time.Millisecond, cut)
	<-time.After(20 * time.Millisecond)
	require.Zero(t, cuts.Load())
	large := w.Deliver(unreadBytesMax, time.Millisecond, cut)
	require.Eventually(t, func() bool { return cuts.Load() == 2 }, time.Minute, time.Millisecond, "both are cut")
	small.Done()
	large.Done()
	require.Zero(t, w.Unread.Load())
}
