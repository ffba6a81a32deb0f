package host

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// withoutRequestTimeout makes the request timeout longer than any test, so that it cannot be what
// ends a request.
func withoutRequestTimeout(c *Config) { c.Server.RequestTimeout = Duration(10 * time.Minute) }

// grant returns a lease that all nodes have applied.
func (g *group) grant() (lease uint64) {
	eventually(g.t, "a lease is granted", func() bool {
		grant := kv.Command{Kind: kv.GrantLease, TTLMillis: 600_000}
		lease = g.leader().submit(&server.Request{Kind: server.Write, Command: grant}).Result.Lease
		return lease != 0
	})
	for _, m := range g.members {
		m.get("k")
	}
	return lease
}

// keepAlive renews a lease through etcd's API and HTTP at once, and waits for both results.
func (m *member) keepAlive(lease uint64) (etcd codes.Code, httpStatus int) {
	overHTTP := make(chan int, 1)
	go func() {
		defer close(overHTTP)
		url := fmt.Sprintf("http://%s/leases/%d/keep-alive", m.config.HTTPAddress, lease)
		if r, err := httpClient.Post(url, "", nil); err == nil {
			r.Body.Close()
			overHTTP <- r.StatusCode
		}
	}()
	return m.keepAliveThroughEtcd(lease), <-overHTTP
}

// keepAliveThroughEtcd acts as clientv3's KeepAlive. It sends the token "a", which a node without
// an access list ignores.
func (m *member) keepAliveThroughEtcd(lease uint64) codes.Code {
	ctx := requiringLeader(asClientv3(testContext(m.t)))
	ctx = metadata.AppendToOutgoingContext(ctx, rpctypes.TokenFieldNameGRPC, "a")
	stream, err := m.etcd().LeaseKeepAlive(withoutDeadline{ctx})
	require.NoError(m.t, err)
	require.NoError(m.t, stream.Send(&pb.LeaseKeepAliveRequest{ID: int64(lease)}))
	response, err := stream.Recv()
	if err == nil {
		require.Positive(m.t, response.TTL)
	}
	return status.Code(err)
}

// withoutDeadline hides a deadline from the server, as clientv3's streams have none.
type withoutDeadline struct{ context.Context }

func (withoutDeadline) Deadline() (time.Time, bool) { return time.Time{}, false }

func (m *member) mustKeepAlive(lease uint64) {
	m.t.Helper()
	eventually(m.t, fmt.Sprintf("node %d renews the lease", m.id), func() bool {
		etcd, httpStatus := m.keepAlive(lease)
		return etcd == codes.OK && httpStatus == http.StatusOK
	})
}

// Clients try another node only after an error, while the next leader counts the lease down.
func TestAKeepAliveFailsOnceItsLeaderIsLost(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name                  string
		atLeader, leaderIsCut bool
	}{
		{"at a leader that is cut off", true, true},
		{"through a follower to a leader that is cut off", false, true},
		{"at a follower that is cut off", false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newGroup(t, 3, withoutRequestTimeout).withEtcd()
			network := g.withNetwork()
			lease := g.start().grant()
			asked, cut := g.follower(), g.leader()
			if c.atLeader {
				asked = cut
			}
			if !c.leaderIsCut {
				cut = asked
			}
			network.isolated.Store(cut)
			etcd, httpStatus := asked.keepAlive(lease)
			// on a slow machine a follower may know the next leader
			if asked == cut || etcd != codes.OK {
				require.Equal(t, codes.Unavailable, etcd)
			}
			if asked == cut || httpStatus != http.StatusOK {
				require.Contains(t, []int{http.StatusServiceUnavailable, http.StatusGatewayTimeout}, httpStatus)
			}
			g.members[cut.id%3].mustKeepAlive(lease)
		})
	}
}

func TestKeepAlivesWhileADiskHangs(t *testing.T) {
	t.Parallel()
	for _, role := range []string{"leader", "follower"} {
		t.Run(role, func(t *testing.T) {
			g := newGroup(t, 3, withoutRequestTimeout).withEtcd()
			gates := g.withHangingDisks()
			lease := g.start().grant()
			hanging := g.follower()
			if role == "leader" {
				hanging = g.leader()
			}
			gates[hanging.id].Lock()
			defer gates[hanging.id].Unlock()
			etcd, httpStatus := hanging.keepAlive(lease)
			require.Contains(t, []codes.Code{codes.OK, codes.Unavailable}, etcd)
			require.NotZero(t, httpStatus, "no response")
			for _, m := range g.members { // the one that hangs forwards them
				m.mustKeepAlive(lease)
			}
		})
	}
}

// The follower can't check the caller's right to a lease that it has not applied.
func TestAKeepAliveDoesNotWaitForAnAccessCheckThatHangs(t *testing.T) {
	file := filepath.Join(t.TempDir(), "access.yaml")
	list := fmt.Appendf(nil, `[{name: a, role: write, prefix: a/, token: %q}]`, access.Hash("a"))
	require.NoError(t, os.WriteFile(file, list, 0o600))
	g := newGroup(t, 3, func(c *Config) { withoutRequestTimeout(c); c.Server.AccessFile = file })
	gates := g.withEtcd().withHangingDisks()
	g.start().grant()
	hanging := g.follower()
	gates[hanging.id].Lock()
	defer gates[hanging.id].Unlock()
	// A change of members is the only entry that a node does not apply without its disk.
	g.change(cluster.AddLearner, cluster.Member{ID: 4, Instance: cluster.Instance{4}})
	grant := kv.Command{Kind: kv.GrantLease, TTLMillis: 600_000}
	lease := g.leader().submit(&server.Request{Kind: server.Write, Command: grant}).Result.Lease
	require.NotZero(t, lease)
	require.Equal(t, codes.Unavailable, hanging.keepAliveThroughEtcd(lease))
}

func TestKeepAlivesWhilePutsAreRefusedAsFull(t *testing.T) {
	t.Parallel()
	for _, reason := range []cluster.Reason{cluster.ReasonDiskFull, cluster.ReasonDataFull} {
		t.Run(reason.Label(), func(t *testing.T) {
			g := newGroup(t, 3, func(c *Config) { c.KV.DataBytesMax = 4 << 20 }).withEtcd()
			fs := &meteredFS{FS: vfs.OS()}
			fs.free.Store(1 << 40)
			for _, m := range g.members {
				m.deps.FS = fs
			}
			lease := g.start().grant()
			keys, size := 0, 1<<20
			if reason == cluster.ReasonDiskFull {
				fs.free.Store(512 << 10)
				size = 0
			}
			eventually(t, "even an empty value is refused", func() bool {
				keys++
				refused := g.leader().put(fmt.Sprint(keys), strings.Repeat("v", size)).Reason == reason
				if refused && size > 0 {
					size, refused = size/2, false
				}
				return refused
			})
			for _, m := range g.members {
				m.mustKeepAlive(lease)
			}
		})
	}
}
