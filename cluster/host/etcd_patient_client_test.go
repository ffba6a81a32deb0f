package host

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// These tests use clients that never reopen a stream or repeat a call, unlike clientv3's KeepAlive.

// renewThrough sends keep-alives on one stream, and calls outage while they wait. Each must
// succeed, unless the stream has lasted as long as on etcd. The result is the stream's error.
func renewThrough(t *testing.T, c etcdClient, renewals int, outage func()) error {
	stream, err := c.LeaseKeepAlive(testContext(t))
	require.NoError(t, err)
	began := time.Now()
	for range renewals {
		require.NoError(t, stream.Send(&pb.LeaseKeepAliveRequest{ID: 1}))
	}
	outage()
	for ; renewals > 0 && err == nil; renewals-- {
		_, err = stream.Recv()
	}
	if err != nil {
		require.GreaterOrEqual(t, time.Since(began), 7*time.Second, err) // load only adds to it
	}
	return err
}

func TestAKeepAliveStreamOutlastsAnOutage(t *testing.T) {
	g, c := withoutQuorum(t, withoutRequestTimeout)
	if short.Pick(false, true) {
		require.Equal(t, codes.Unavailable, status.Code(renewThrough(t, c, 1, func() {})), "no client is trapped")
	}
	_ = renewThrough(t, c, 1, func() {
		require.Equal(t, codes.Unavailable, g.members[0].keepAliveThroughEtcd(1), "clientv3 is sent elsewhere")
		g.members[1].start()
	})
}

func TestAKeepAliveStreamOutlastsAFullQueue(t *testing.T) {
	g, c := withoutQuorum(t, func(c *Config) {
		withoutRequestTimeout(c)
		c.Server.PendingMax = 2
	})
	g.members[0].startWaiting(c)
	_ = renewThrough(t, c, 5, func() {
		require.Equal(t, codes.ResourceExhausted, g.members[0].keepAliveThroughEtcd(1), "clientv3 is refused")
		g.members[1].start()
	})
}

func TestTheGatewayWaitsForANodeThatStarts(t *testing.T) {
	g := newGroup(t, 2, withoutRequestTimeout).withEtcd()
	g.members[0].start()
	post := func(header http.Header) int {
		url := "http://" + g.members[0].host.listeners.Etcd.Addr().String() + "/v3/kv/range"
		q, _ := http.NewRequestWithContext(testContext(t), "POST", url, strings.NewReader(`{"key":"aw=="}`))
		q.Header = header
		r, err := httpClient.Do(q)
		if err != nil {
			return 0
		}
		r.Body.Close()
		return r.StatusCode
	}
	patient := make(chan int, 1)
	go func() { patient <- post(http.Header{}) }()
	require.Equal(t, http.StatusServiceUnavailable, post(http.Header{"Grpc-Metadata-Hasleader": {"true"}}))
	g.members[1].start()
	require.Equal(t, http.StatusOK, <-patient)
}
