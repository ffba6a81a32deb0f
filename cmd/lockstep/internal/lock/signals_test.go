package lock

import (
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestOnlySignalsThatMissedTheCommandAreForwarded(t *testing.T) {
	// Each character takes 10 ms. At w and k a SIGTERM arrives at the wrapper and the keeper.
	for _, c := range []struct {
		name, arrivals string
		forwarded      int
	}{
		{"to the wrapper", "w", 1},
		{"twice to the wrapper", "ww", 2},
		{"to the keeper", "k", 1},
		{"to the group", "wk", 0},
		{"twice to the group", "wkwk", 0},
		{"timeout, keeper first", "kww", 0},
		{"timeout, keeper second", "wkw", 0},
		{"timeout, keeper last", "wwk", 0},
		{"to the group, later to the wrapper", "wk...........w", 1},
		{"to the wrapper, later to the group", "w...........wk", 1},
	} {
		var m signalMatcher
		now, forwarded := time.Unix(0, 0), 0
		for _, at := range c.arrivals {
			if at != '.' {
				m.add(receivedSignal{syscall.SIGTERM, at == 'w'}, now)
			}
			now = now.Add(10 * time.Millisecond)
			forwarded += len(m.expire(now))
		}
		forwarded += len(m.expire(now.Add(wrapperDelayMax)))
		require.Equal(t, c.forwarded, forwarded, c.name)
	}
}
