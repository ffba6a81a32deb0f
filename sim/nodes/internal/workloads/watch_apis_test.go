package workloads

import (
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

func TestOnlyTheFirstResponseOfAWatchFromNowMayBeginEarly(t *testing.T) {
	confirmed := func(fromNow bool) *clientv3Start {
		s := &clientv3Start{fromNow: fromNow}
		require.True(t, s.trim(&pb.WatchResponse{Created: true, Header: &pb.ResponseHeader{Revision: 7}}))
		return s
	}
	remaining := func(s *clientv3Start, revisions ...int64) (left []int64) {
		r := &pb.WatchResponse{}
		for _, revision := range revisions {
			r.Events = append(r.Events, &mvccpb.Event{Kv: &mvccpb.KeyValue{ModRevision: revision}})
		}
		require.Equal(t, s.trim(r), len(r.Events) > 0)
		for _, e := range r.Events {
			left = append(left, e.Kv.ModRevision)
		}
		return left
	}
	require.Equal(t, []int64{6, 8}, remaining(confirmed(true), 6, 7, 7, 8))
	require.Equal(t, []int64{7}, remaining(confirmed(false), 7))
	s := confirmed(true)
	require.Empty(t, remaining(s, 7))
	require.Equal(t, []int64{7}, remaining(s, 7), "a repetition is still found")
}
