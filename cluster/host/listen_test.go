package host

import (
	"log/slog"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
)

func TestANameToListenOnIsLookedUpOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		var bound []string
		c := &Config{HTTPAddress: "own:1", GRPCAddress: "own:2", PeerAddress: ":3", AdminAddress: ":4"}
		d := Dependencies{Logger: slog.New(slog.NewTextHandler(&log, nil))}
		_, err := listen(c, d, func(_, address string) (net.Listener, error) {
			if lookup.HasName(address) {
				time.Sleep(5 * time.Second)
			}
			bound = append(bound, address)
			return boundListener{ip: "fd00::1"}, nil
		})
		synctest.Wait()
		require.NoError(t, err)
		require.Equal(t, []string{"own:1", "[fd00::1]:2", ":3", ":4"}, bound)
		require.Equal(t, 1, strings.Count(log.String(), "lookup own: "+lookup.Unanswered))
	})
}
