package policy

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestALeaseIsLostOneTTLAfterTheLastAcknowledgedKeepAliveWasSent(t *testing.T) {
	var l Lease
	l.Renewed(130, 100, 1600)
	require.EqualValues(t, 100+1500, l.LostAt(), "the answer's way counts, and so does drift")
	require.EqualValues(t, 100+533, l.RenewAt())
	l.Renewed(900, 700, 1600)
	require.EqualValues(t, 700+1500, l.LostAt())
	l.Renewed(1000, 300, 1600) // an answer that was overtaken
	require.EqualValues(t, 700+1500, l.LostAt())
	l.Renewed(2200, 2100, 1600)
	require.EqualValues(t, 700+1500, l.LostAt(), "what was lost stays lost")
}

// No holder believes in a lease that the store has ended, as long as the store's clock is not
// faster by more than was allowed for.
func TestNoHolderOutlivesItsLease(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const ttl = 16_000
		var l Lease
		now, ends := int64(0), int64(0) // ends: when the store ends the lease at the earliest
		for range rapid.IntRange(1, 20).Draw(t, "keep-alives") {
			sent := now
			arrives := sent + rapid.Int64Range(0, ttl).Draw(t, "way there")
			if ends != 0 && arrives >= ends {
				break
			}
			ends = arrives + ttl - ttl/LeaseDrift
			now = arrives + rapid.Int64Range(0, ttl).Draw(t, "way back")
			if rapid.Bool().Draw(t, "answered") {
				l.Renewed(now, sent, ttl)
			}
			require.LessOrEqual(t, l.LostAt(), ends)
		}
	})
}
