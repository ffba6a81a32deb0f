package driver_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// member is a fake node of etcd that counts its requests.
type member struct {
	etcdpb.UnimplementedKVServer
	etcdpb.UnimplementedMaintenanceServer
	leads, broken atomic.Bool
	asked         atomic.Int32
}

func (m *member) Put(context.Context, *etcdpb.PutRequest) (*etcdpb.PutResponse, error) {
	m.asked.Add(1)
	if m.broken.Load() {
		return nil, status.Error(codes.Unavailable, "leader changed")
	}
	return &etcdpb.PutResponse{}, nil
}

func (m *member) Status(context.Context, *etcdpb.StatusRequest) (*etcdpb.StatusResponse, error) {
	s := &etcdpb.StatusResponse{Header: &etcdpb.ResponseHeader{MemberId: 1}}
	if m.leads.Load() {
		s.Leader = 1
	}
	return s, nil
}

func startMember(t *testing.T, m *member) driver.Address {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	s := grpc.NewServer()
	etcdpb.RegisterKVServer(s, m)
	etcdpb.RegisterMaintenanceServer(s, m)
	go s.Serve(l)
	t.Cleanup(s.Stop)
	return driver.Address{GRPC: l.Addr().String()}
}

func TestEtcdAtItsLeader(t *testing.T) {
	var members [3]member
	var nodes []driver.Address
	for i := range members {
		nodes = append(nodes, startMember(t, &members[i]))
	}
	d, err := driver.Named("etcd-leader")
	require.NoError(t, err)
	all, err := d.Open(nodes, 1, testTimeout)
	require.NoError(t, err)
	defer driver.Close(all)
	outcome := func() history.Outcome { return all[0].Do(t.Context(), &put).Outcome }

	require.Equal(t, history.Refused, outcome(), "no leader")
	members[1].leads.Store(true)
	for range 6 {
		require.Equal(t, history.Done, outcome())
	}
	require.EqualValues(t, 6, members[1].asked.Load())

	members[1].leads.Store(false)
	members[1].broken.Store(true)
	members[2].leads.Store(true)
	require.Equal(t, history.Unknown, outcome())
	require.Equal(t, history.Done, outcome(), "the new leader was found")
	require.Zero(t, members[0].asked.Load())
}
