package client

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	protobuf "google.golang.org/protobuf/proto"
)

func pageWith(items, valueBytes int) *kvpb.RangeResponse {
	r := &kvpb.RangeResponse{Revision: 1 << 40, Count: 77, More: true}
	for i := range items {
		r.Items = append(r.Items, &kvpb.KeyValue{Key: fmt.Appendf(nil, "key %d", i),
			Value: []byte(strings.Repeat(string(rune('a'+i%26)), valueBytes)), CreateRevision: 1,
			ModRevision: uint64(i) << 30, Version: 3, Lease: 1 << 62})
	}
	return r
}

// What the quick decoder reads is what the usual one reads, and what it does not know it leaves to
// that one.
func TestPagesAreDecodedAsUsual(t *testing.T) {
	odd := pageWith(2, 10)
	odd.Items[0].Key, odd.Items[1].Value = []byte{}, nil
	for _, page := range []*kvpb.RangeResponse{
		{}, {Revision: 3}, pageWith(1, 0), pageWith(1000, 256), pageWith(40, 3000), pageWith(3, 100_000), odd,
	} {
		b, err := protobuf.Marshal(page)
		require.NoError(t, err)
		got := &kvpb.RangeResponse{Revision: 9, Items: page.Items}
		require.True(t, decodePage(b, got))
		require.True(t, protobuf.Equal(page, got), "%v", got)
		for i := range got.Items { // appending to one changes no other
			_, _ = append(got.Items[i].Key, "xxx"...), append(got.Items[i].Value, "yyy"...)
		}
		require.True(t, protobuf.Equal(page, got))
	}
	c := pageCodec{encoding.GetCodecV2(proto.Name)}
	var got kvpb.RangeResponse
	later := append([]byte{8, 5}, 0x78, 1) // field 15
	require.False(t, decodePage(later, &got))
	require.NoError(t, c.Unmarshal(mem.BufferSlice{mem.SliceBuffer(later)}, &got))
	require.EqualValues(t, 5, got.Revision)
	require.Error(t, c.Unmarshal(mem.BufferSlice{mem.SliceBuffer([]byte{18, 200})}, &got))
}

// A field that the fast decoder does not know would make all pages slow.
func TestThePageDecoderKnowsAllFields(t *testing.T) {
	require.Equal(t, 4, (&kvpb.RangeResponse{}).ProtoReflect().Descriptor().Fields().Len())
	require.Equal(t, 6, (&kvpb.KeyValue{}).ProtoReflect().Descriptor().Fields().Len())
}

func BenchmarkDecodePage(b *testing.B) {
	encoded, err := protobuf.Marshal(pageWith(1000, 256))
	require.NoError(b, err)
	data := mem.BufferSlice{mem.SliceBuffer(encoded)}
	usual := encoding.GetCodecV2(proto.Name)
	for name, c := range map[string]encoding.CodecV2{"usual": usual, "pages": pageCodec{usual}} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				var r kvpb.RangeResponse
				if err := c.Unmarshal(data, &r); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
