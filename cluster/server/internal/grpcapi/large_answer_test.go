package grpcapi

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// gRPC gives only large buffers back. The client of a small answer must not pass for one that does not take it.
func TestOnlyAnswersThatComeBackAreWatched(t *testing.T) {
	for _, c := range []struct {
		bytes          int
		taken, expired bool
	}{{bytes: 100}, {bytes: 100, taken: true}, {bytes: 10_000, expired: true}, {bytes: 10_000, taken: true}} {
		synctest.Test(t, func(t *testing.T) {
			expired := false
			a := &largeAnswer{message: &kvpb.GetResponse{Value: make([]byte, c.bytes)}, call: t.Context(), bound: time.Second, late: func() { expired = true }}
			encoded, err := a.marshal()
			require.NoError(t, err)
			if c.taken {
				encoded.Free()
			}
			time.Sleep(2 * time.Second)
			synctest.Wait()
			require.Equal(t, c.expired, expired, "%+v", c)
		})
	}
}
