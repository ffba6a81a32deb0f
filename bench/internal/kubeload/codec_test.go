package kubeload

import (
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// Whatever the library decodes, the codec decodes to the same content.
func FuzzCodecAgreesWithProtobuf(f *testing.F) {
	old := &mvccpb.KeyValue{Key: []byte("k"), Value: []byte("old"), CreateRevision: 2, ModRevision: 3, Lease: 9}
	for _, m := range []proto.Message{
		&pb.RangeResponse{Header: &pb.ResponseHeader{Revision: 7}, Kvs: []*mvccpb.KeyValue{old, {}}, Count: 5},
		&pb.WatchResponse{Canceled: true, CancelReason: "why", CompactRevision: 4},
		&pb.WatchResponse{Header: &pb.ResponseHeader{Revision: 7}, Events: []*mvccpb.Event{
			{Kv: old}, {Type: mvccpb.Event_DELETE, Kv: &mvccpb.KeyValue{Key: old.Key, ModRevision: 7}, PrevKv: old},
		}},
	} {
		encoded, err := proto.Marshal(m)
		require.NoError(f, err)
		f.Add(encoded)
	}
	f.Fuzz(func(t *testing.T, encoded []byte) {
		same := func(want *mvccpb.KeyValue, got keyValue) {
			require.Equal(t, []any{string(want.GetKey()), string(want.GetValue()), want.GetModRevision()},
				[]any{string(got.key), string(got.value), got.revision})
		}
		var r watchResponse
		var wantResponse pb.WatchResponse
		if err := r.decode(encoded); proto.Unmarshal(encoded, &wantResponse) == nil {
			require.NoError(t, err)
			require.Len(t, r.events, len(wantResponse.Events))
			for i, e := range wantResponse.Events {
				require.Equal(t, e.Type == mvccpb.Event_DELETE, r.events[i].deleted)
				same(e.Kv, r.events[i].current)
				same(e.PrevKv, r.events[i].previous)
			}
			wantResponse.Events = nil
			require.True(t, proto.Equal(&wantResponse, &r.WatchResponse))
		}
		var p page
		var wantPage pb.RangeResponse
		if err := p.decode(encoded); proto.Unmarshal(encoded, &wantPage) == nil {
			require.NoError(t, err)
			require.Len(t, p.keys, len(wantPage.Kvs))
			for i, k := range wantPage.Kvs {
				same(k, p.keys[i])
			}
			wantPage.Kvs = nil
			require.True(t, proto.Equal(&wantPage, &p.RangeResponse))
		}
	})
}
