package lock

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlySignalsThatMissedTheCommandAreForwarded(t *testing.T) {
	// Each character takes 25 ms. At w and k a SIGTERM arrives at the wrapper and the keeper.
	second := strings.Repeat(".", 40)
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
		{"timeout, the wrapper waits for a CPU", "wk..........w", 0},
		{"timeout, then to the wrapper", "wkww", 1},
		{"to the group, later to the wrapper", "wk" + second + "w", 1},
		{"to the wrapper, later to the group", "w....wk", 1},
	} {
		var m signalMatcher
		forwarded := 0
		for _, at := range c.arrivals + second + second {
			if at != '.' {
				m.add(receivedSignal{syscall.SIGTERM, at == 'w'})
			}
			for i := 0; i < 5 && m.waiting(); i++ {
				forwarded += len(m.tick())
			}
		}
		require.Equal(t, c.forwarded, forwarded, c.name)
		require.False(t, m.waiting(), c.name)
	}
}
