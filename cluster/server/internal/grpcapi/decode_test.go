package grpcapi

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

// The codec decodes what protobuf decodes, and nothing else, except for the bound.
func FuzzPipelineRequest(f *testing.F) {
	seed, err := proto.Marshal(&kvpb.PipelineRequest{
		Operations: []*kvpb.Operation{
			{Id: 1, Kind: kvpb.OperationKind_OPERATION_KIND_PUT, Key: []byte("k"), Value: []byte("v")}, {},
		},
	})
	require.NoError(f, err)
	f.Add(seed)
	f.Add([]byte{0x0a, 0x80})
	f.Add([]byte{0x0a, 0, 0x0a, 0, 0x0a, 0, 0x0a, 0, 0x0a, 0})
	f.Fuzz(func(t *testing.T, b []byte) {
		var got, want kvpb.PipelineRequest
		gotErr := unmarshalPipeline(b, &got, excessFactor)
		wantErr := proto.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(b, &want)
		if hasMoreFields(b, excessFactor) {
			require.Greater(t, len(b), 2*excessFactor)
			require.Error(t, gotErr)
			return
		}
		require.Equal(t, wantErr == nil, gotErr == nil)
		require.LessOrEqual(t, len(got.Operations), excessFactor)
		if wantErr == nil {
			require.True(t, proto.Equal(&want, &got))
		}
	})
}

// Neither the estimate nor the decompressor fails on any input, and what inflates has its size.
func FuzzDecodeMessage(f *testing.F) {
	f.Add([]byte{0x12, 2, 0x22, 0})
	f.Add(gzipped([]byte("text"))[messagePrefixBytes:])
	f.Fuzz(func(t *testing.T, b []byte) {
		var q etcdpb.TxnRequest
		cost := decodedBytes(b, q.ProtoReflect().Descriptor(), 1, txnDecodedBytesMax)
		if cost <= txnDecodedBytesMax && unmarshalOptions.Unmarshal(b, &q) == nil {
			require.GreaterOrEqual(t, cost, (len(q.Compare)+len(q.Success)+len(q.Failure))*submessageBytes)
		}
		if isGzip(b) {
			size := int(binary.LittleEndian.Uint16(b[len(b)-4:]))
			if out, err := inflate(b, size); err == nil {
				require.Len(t, out, size)
			}
		}
	})
}

func gzipped(b []byte) []byte {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	w.Write(b)
	w.Close()
	return append(binary.BigEndian.AppendUint32([]byte{1}, uint32(out.Len())), out.Bytes()...)
}
