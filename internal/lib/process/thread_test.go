package process

import (
	"errors"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWorkIsDoneUntilTheEnd(t *testing.T) {
	one, sum := NewThread(), 0
	var callers sync.WaitGroup
	for range 50 {
		// no lock: one after the other
		callers.Go(func() { _ = one.Run(func() error { sum++; return nil }) })
	}
	callers.Wait()
	require.Equal(t, 50, sum)
	broken := errors.New("broken")
	require.ErrorIs(t, one.Run(func() error { return broken }), broken)
	one.Close()
	one.Close()
	require.ErrorIs(t, one.Run(func() error { return nil }), ErrClosed)
}
