package server

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func logIn(t *testing.T, c etcdpb.AuthClient, password string) error {
	_, err := c.Authenticate(background(t), &etcdpb.AuthenticateRequest{Name: password, Password: password})
	return err
}

// requireRetryAdvice requires an error after which clientv3 opens its stream again. It would not
// after an error that rpctypes knows, since that loses its gRPC code.
func requireRetryAdvice(t *testing.T, err error) {
	t.Helper()
	require.Equal(t, codes.Unavailable, status.Code(rpctypes.Error(err)), "%v", err)
	require.ErrorContains(t, err, "(server.rate-max); retry after 1s")
	require.Equal(t, time.Second, status.Convert(err).Details()[0].(*errdetails.RetryInfo).RetryDelay.AsDuration())
}

func TestWrongLoginsAreLoggedAndCounted(t *testing.T) {
	_, g := startWithEtcd(t, func(o *Options) { o.Access = newAccessList(t) })
	c, failures := etcdpb.NewAuthClient(g.dial()), g.Metrics.Failures[kvpb.Reason_REASON_UNAUTHENTICATED]
	auth, err := c.AuthStatus(background(t), &etcdpb.AuthStatusRequest{})
	require.NoError(t, err)
	require.True(t, auth.Enabled)
	require.NoError(t, logIn(t, c, writerToken))
	require.Zero(t, testutil.ToFloat64(failures))
	require.NotContains(t, g.logged.String(), "denied")

	for _, password := range []string{"old-secret", ""} {
		require.ErrorIs(t, logIn(t, c, password), rpctypes.ErrGRPCAuthFailed)
	}
	require.Equal(t, 2.0, testutil.ToFloat64(failures))
	require.Equal(t, 2, strings.Count(g.logged.String(),
		`msg="request denied" transport=etcd method=authenticate caller="" address=127.0.0.1`))
	require.NotContains(t, g.logged.String(), "secret")
}

func TestWrongLoginsAboveTheRateLockNoClientOut(t *testing.T) {
	_, g := startWithEtcd(t, func(o *Options) { o.Access, o.RateMax = newAccessList(t), 1 })
	c := etcdpb.NewAuthClient(g.dial())
	var err error
	for range 100 { // if they waited, the test would time out
		if wrong := logIn(t, c, "old-secret"); status.Code(wrong) != codes.InvalidArgument {
			err = wrong
		}
	}
	requireRetryAdvice(t, err)
	require.NoError(t, logIn(t, c, writerToken))
}

// A refused watch would end permanently, so its stream ends instead.
func TestAWatchThatMayNotWaitForTheRateEndsItsStream(t *testing.T) {
	const streams = 700 // more than one client may have waiting
	_, g := startWithEtcd(t, func(o *Options) { o.RateMax, o.RateBurst = 1, streams })
	c, ended := etcdpb.NewWatchClient(g.dial()), make(chan error, streams)
	ctx, cancel := context.WithCancel(background(t))
	defer cancel()
	create := &etcdpb.WatchRequest{RequestUnion: &etcdpb.WatchRequest_CreateRequest{
		CreateRequest: &etcdpb.WatchCreateRequest{Key: []byte("k")},
	}}
	for range streams {
		stream, err := c.Watch(ctx)
		require.NoError(t, err)
		go func() {
			var err error
			for r := new(etcdpb.WatchResponse); err == nil && !r.Canceled; r, err = stream.Recv() {
				_ = stream.Send(create) // Recv has the error
			}
			ended <- err
		}()
	}
	requireRetryAdvice(t, <-ended)
}

// While the nodes get an access list in turn, clientv3 logs in on one and calls the next.
func TestALoginOnANodeWithoutAListWorksOnANodeWithOne(t *testing.T) {
	password := access.NewToken()
	_, open := startWithEtcd(t, nil)
	_, guarded := startWithEtcd(t, func(o *Options) {
		o.Access = openAccessList(t, fmt.Sprintf("- {name: app, role: read, token: %q}", access.Hash(password)))
	})
	c := etcdpb.NewAuthClient(open.dial())
	for password, want := range map[string]error{password: nil, access.NewToken(): rpctypes.ErrGRPCInvalidAuthToken} {
		login, err := c.Authenticate(background(t), &etcdpb.AuthenticateRequest{Name: "app", Password: password})
		require.NoError(t, err)
		require.NotContains(t, login.Token, password)
		for g, want := range map[*testServer]error{open: nil, guarded: want} {
			_, err = etcdpb.NewKVClient(g.dial()).Range(contextWithToken(t, login.Token),
				&etcdpb.RangeRequest{Key: []byte("k")})
			require.ErrorIs(t, err, want)
		}
	}

	// In all else the node is like an etcd without authentication.
	for _, password := range []string{"", "chosen by a person", password + strings.Repeat("x", 256)} {
		require.ErrorIs(t, logIn(t, c, password), rpctypes.ErrGRPCAuthNotEnabled)
	}
	auth, err := c.AuthStatus(background(t), &etcdpb.AuthStatusRequest{})
	require.NoError(t, err)
	require.False(t, auth.Enabled)
}

func openAccessList(t *testing.T, text string) *access.List {
	file := filepath.Join(t.TempDir(), "access.yaml")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	list, err := access.Open(file)
	require.NoError(t, err)
	return list
}
