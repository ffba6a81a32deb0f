package host

import (
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// A node that starts reads as much of the log before its snapshot as raft.tail-bytes says.
func TestAStartReadsTheConfiguredTail(t *testing.T) {
	g := newGroup(t, 1, func(c *Config) { c.Raft.SnapshotBytes, c.Storage.SegmentBytes = 3<<20, 16<<20 }).start()
	m := g.leader()
	m.fill("k", 400, 10_000)
	eventually(t, "a snapshot is written", func() bool { return m.host.store.Stats().SnapshotIndex > 0 })
	var read []int
	for _, tail := range []Size{64 << 20, 1} {
		m.kill()
		m.config.Raft.TailBytes, m.logs = tail, &logs{}
		m.start()
		m.awaitReady()
		found := regexp.MustCompile(`msg=recovered .*snapshot=[1-9].* entries=(\d+)`).
			FindStringSubmatch(m.logs.String())
		require.NotNil(t, found, m.logs.String())
		n, err := strconv.Atoi(found[1])
		require.NoError(t, err)
		read = append(read, n)
	}
	require.Greater(t, read[0], read[1])
}
