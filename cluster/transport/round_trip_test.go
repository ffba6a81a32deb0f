package transport

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestPongsAreMatchedWithTheirPings(t *testing.T) {
	var p pingTimes
	expect := func(now, want time.Duration) {
		t.Helper()
		took, ok := p.onPong(now)
		require.True(t, ok)
		require.Equal(t, want, took)
	}
	p.onPing(100)
	p.onPing(600)
	expect(800, 700) // longer than the interval between pings
	expect(900, 300)
	_, ok := p.onPong(950)
	require.False(t, ok, "a pong without a ping")

	p.onPing(1000)
	p.reset()
	for i := range time.Duration(pingsTimedMax + 1) {
		p.onPing(2000 + i)
	}
	expect(3000, 999) // the first ping's time was overwritten
	expect(3000, 999)
	expect(3000, 998)
}
