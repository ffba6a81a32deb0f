package bench

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestOnlySlowWritesArePausesOfTheDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		millis, full := []time.Duration{1, 49, 305, 2}, errors.New("disk full")
		pauses, err := findPauses(t.Context(), time.Now(), func() error {
			if len(millis) == 0 {
				return full
			}
			time.Sleep(millis[0] * time.Millisecond)
			millis = millis[1:]
			return nil
		})
		require.ErrorIs(t, err, full)
		require.Equal(t, []DiskPause{{3*diskProbeInterval + 50*time.Millisecond, 305 * time.Millisecond}}, pauses)
	})
}
