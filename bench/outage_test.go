package bench

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// The wait for the last writes is no outage. An outage that lasts to the end of the load is one.
func TestSilenceEndsWithTheLoad(t *testing.T) {
	for _, lastAcknowledged := range []time.Duration{10 * time.Second, 7 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			var s outageMeter
			s.setEnd(time.Now().Add(10 * time.Second))
			for range lastAcknowledged / time.Second {
				time.Sleep(time.Second)
				s.recordAck()
			}
			time.Sleep(time.Minute)
			s.recordAck()
			outage, atLeast := s.longestOutage()
			require.Equal(t, outage > time.Second, atLeast)
			require.Equal(t, max(time.Second, 10*time.Second-lastAcknowledged), outage)
		})
	}
}
