package parallel

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestEachIndexRunsOnceOnBoundedWorkers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls, byWorker, start := make([]int, 12), make([]int, 4), time.Now()
		require.NoError(t, For(t.Context(), 4, 12, func(worker, i int) error {
			calls[i]++
			byWorker[worker]++
			time.Sleep(time.Second)
			return nil
		}))
		require.Equal(t, slices.Repeat([]int{1}, 12), calls)
		require.Equal(t, []int{3, 3, 3, 3}, byWorker)
		require.Equal(t, 3*time.Second, time.Since(start))
	})
}

func TestTheFirstErrorStopsTheLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		errs := []error{errors.New("first"), errors.New("second")}
		err := For(t.Context(), 2, 100, func(_, i int) error {
			time.Sleep(time.Duration(i+1) * time.Second)
			return errs[i] // panics if a third call starts
		})
		require.Equal(t, errs[0], err)
	})
}

func TestCancellationStopsTheLoop(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	calls := 0
	err := For(ctx, 1, 100, func(int, int) error {
		calls++
		cancel()
		return nil
	})
	require.ErrorIs(t, err, context.Canceled)
	require.Equal(t, 1, calls)
}
