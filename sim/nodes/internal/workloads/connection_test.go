package workloads

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/host"
)

func TestEveryByteOfAStoredValueIsChecked(t *testing.T) {
	mark := func(_ time.Time, _, text string) string { return text }
	c := New(Cluster{Config: host.Default(), MarkFailure: mark}, []string{"medium-values", "large-values"})
	n, largest := &connection{c: c}, ""
	for i := range 1000 {
		value := fmt.Sprint("7-", i)
		stored := c.Encode(value)
		require.Equal(t, value, n.decode(stored))
		if len(stored) > len(largest) {
			largest = stored
		}
	}
	require.Empty(t, c.failures)
	require.Len(t, largest, int(c.Config.KV.ValueBytesMax))

	n.decode(largest[:len(largest)-1])
	n.decode(largest[:5000] + "?" + largest[5001:])
	require.Len(t, c.failures, 2)
	require.Contains(t, c.failures[1], "at offset 5000")
}
