package host

import (
	"fmt"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
)

// Whatever the limit is, connections leave the log its files, and each address has some.
func TestConnectionsLeaveTheLogItsFiles(t *testing.T) {
	for _, nodes := range []int{1, 2, 3, 5, 7, cluster.MembersMax, cluster.MembersMax + 1} {
		least := 0
		for limit := range 3000 {
			d, err := divideDescriptors(limit, nodes, 8192)
			if err != nil {
				require.Zero(t, least, "%d files do, and %d do not", least, limit)
				require.ErrorContains(t, err, fmt.Sprintf("may open %d files", limit))
				continue
			}
			if least == 0 {
				least = limit
				_, err := divideDescriptors(limit-1, nodes, 8192)
				require.ErrorContains(t, err, fmt.Sprintf("needs at least %d", least))
			}
			if e := d.withEtcd(); e.clients < 1 || reservedDescriptors+1+3*e.clients+e.admin+2*e.peers > limit {
				t.Fatalf("with etcd's API: %+v", e)
			}
			if used := reservedDescriptors + 2*d.clients + d.admin + 2*d.peers; used > limit ||
				d.clients < clientConnectionsMin || d.admin < adminConnectionsMin ||
				d.peers < peerConnectionsEach*min(nodes, cluster.MembersMax) {
				t.Fatalf("%d nodes, limit %d: %+v uses %d", nodes, limit, d, used)
			}
		}
		require.Less(t, least, 700)
	}
	d, err := divideDescriptors(1<<20, 3, 8192)
	require.NoError(t, err)
	require.Equal(t, descriptorBudget{limit: 1 << 20, clients: 8192, admin: 64, peers: 256}, d,
		"the bounds without a low limit")
	d, err = divideDescriptors(1<<20, 3, 1)
	require.NoError(t, err)
	require.Equal(t, 1, d.clients)
}

func TestTheSoftLimitIsRaised(t *testing.T) {
	var before, after syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &before))
	lower := syscall.Rlimit{Cur: before.Cur - 100, Max: before.Max}
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &lower))
	limit, err := raiseDescriptorLimit()
	require.NoError(t, err)
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &after))
	require.GreaterOrEqual(t, after.Cur, before.Cur)
	require.Equal(t, int(min(after.Cur, 1<<30)), limit)
}
