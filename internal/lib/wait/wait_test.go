package wait

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		began := time.Now()
		require.True(t, For(ctx, 40*time.Second))
		require.True(t, For(ctx, -time.Second))
		require.False(t, For(ctx, time.Hour))
		require.False(t, For(ctx, 0))
		require.Equal(t, time.Minute, time.Since(began))
	})
}
