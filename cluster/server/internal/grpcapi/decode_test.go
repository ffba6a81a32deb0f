package grpcapi

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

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
