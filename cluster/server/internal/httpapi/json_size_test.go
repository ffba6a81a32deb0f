package httpapi

import (
	"math"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

func FuzzStringBytesIsExact(f *testing.F) {
	for c := range 256 {
		f.Add([]byte{byte(c)}, false)
	}
	f.Add([]byte("é\u2027\u2028\u2029\ufffd😀"), false)
	f.Add([]byte("text"), true)
	f.Fuzz(func(t *testing.T, b []byte, forceBase64 bool) {
		member := string(form.AppendBytes(nil, "", b, forceBase64))
		frame := `"":""`
		if member[1] == '_' {
			frame = `"_base64":""`
		}
		require.Equal(t, len(member)-len(frame), stringBytes(b, forceBase64))
	})
}

func TestBoundsCoverTheLongestNumbers(t *testing.T) {
	const n = math.MaxUint64
	binary := []byte{0xff}
	k := &kvpb.KeyValue{Key: binary, Value: binary, CreateRevision: n, ModRevision: n, Version: n, Lease: n}
	for _, result := range []*kvpb.TxnResult{
		{},
		{Result: &kvpb.TxnResult_Put{Put: &kvpb.TxnPutResult{Previous: k}}},
		{Result: &kvpb.TxnResult_Delete{Delete: &kvpb.TxnDeleteResult{Deleted: n, Previous: []*kvpb.KeyValue{k, k}}}},
		{Result: &kvpb.TxnResult_Range{Range: &kvpb.RangeResponse{Count: n}}},
		{Result: &kvpb.TxnResult_Range{Range: &kvpb.RangeResponse{Count: n, Items: []*kvpb.KeyValue{k, k}}}},
	} {
		r := &kvpb.TxnResponse{Revision: n, Changed: n, ReadsUnavailable: true}
		for range 200 {
			r.Results = append(r.Results, result)
		}
		outer := &kvpb.TxnResponse{Results: []*kvpb.TxnResult{{Result: &kvpb.TxnResult_Transaction{Transaction: r}}}}
		require.Less(t, len(form.AppendTxn(nil, outer)), txnBytesMax(outer))
	}

	item := kv.KeyValue{Key: binary}
	item.Value, item.CreateRevision, item.ModRevision, item.Version, item.Lease = binary, n, n, n, n
	l := watchEncoder{q: &watchQuery{r: watch.Request{Previous: true}}, isEventStream: true}
	lines := l.encode(&watch.Batch{Changes: []*kv.Change{{KeyValue: item, Previous: &item}}})
	require.Less(t, len(lines), objectBytesMax+2*keyBytesMax(binary, binary, false))
}
