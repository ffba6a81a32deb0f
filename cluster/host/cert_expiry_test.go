package host

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The log warns once a day that a certificate expires: in its last two weeks, or in the last third
// of a short validity.
func TestRemindersOfACertificateThatExpires(t *testing.T) {
	const day = 24 * time.Hour
	begins := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	reminded := func(lasts time.Duration) (days []int) {
		var r certExpiryWarning
		for at := time.Duration(0); at < lasts+2*day; at += time.Hour {
			if r.shouldWarn(begins, begins.Add(lasts), begins.Add(at)) {
				days = append(days, int((lasts-at)/day))
			}
		}
		return days
	}
	require.Equal(t, []int{14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0, -1}, reminded(365*day))
	require.Equal(t, []int{2, 1, 0, -1}, reminded(6*day))

	var r certExpiryWarning
	now := begins.Add(29 * day)
	require.True(t, r.shouldWarn(begins, begins.Add(30*day), now))
	require.True(t, r.shouldWarn(begins, begins.Add(31*day), now), "another certificate is another matter")
	require.False(t, r.shouldWarn(begins, begins.Add(90*day), now), "it was renewed")
}
