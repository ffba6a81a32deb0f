package service

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestWarningsAreLimited(t *testing.T) {
	l := newRequestLog(nil, 1, time.Time{})
	second := time.Unix(100, 0)
	for range warningsPerSecond {
		_, ok := l.admit(second)
		require.True(t, ok)
	}
	for range 3 {
		_, ok := l.admit(second)
		require.False(t, ok)
	}
	suppressed, ok := l.admit(second.Add(time.Second))
	require.True(t, ok)
	require.Equal(t, 3, suppressed)
}
