package client

import (
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
	protobuf "google.golang.org/protobuf/proto"
)

// pageCodec is gRPC's protobuf codec with a faster decoder for RangeResponse. The generated decoder
// allocates three times per key, which makes a page as expensive for the client as for the node.
type pageCodec struct{ encoding.CodecV2 }

// withPageCodec is the call option for calls that return a RangeResponse.
var withPageCodec = grpc.ForceCodecV2(pageCodec{encoding.GetCodecV2(proto.Name)})

// arenaBytes bounds an allocation that several keys and values share. A caller that retains one of
// them keeps that much memory alive.
const arenaBytes = 4 << 10

// Unmarshal implements encoding.CodecV2.
func (c pageCodec) Unmarshal(data mem.BufferSlice, v any) error {
	r, ok := v.(*kvpb.RangeResponse)
	if !ok {
		return c.CodecV2.Unmarshal(data, v)
	}
	whole := data.MaterializeToBuffer(mem.DefaultBufferPool())
	defer whole.Free()
	b := whole.ReadOnlyData()
	if decodePage(b, r) {
		return nil
	}
	return protobuf.Unmarshal(b, r) // resets r first
}

// decodePage decodes a RangeResponse. It returns false for anything unexpected, such as a field of
// a newer version; the caller then falls back to the generated decoder.
func decodePage(b []byte, r *kvpb.RangeResponse) bool {
	protobuf.Reset(r)
	items := 0
	for rest := b; len(rest) > 0; {
		name, _, n := protowire.ConsumeField(rest)
		if n < 0 {
			return false
		}
		if name == 2 {
			items++
		}
		rest = rest[n:]
	}
	all, t := make([]kvpb.KeyValue, items), arena{expected: len(b)}
	r.Items = make([]*kvpb.KeyValue, 0, items)
	return eachField(b, func(name protowire.Number, number uint64, bytes []byte) bool {
		switch {
		case name == 1 && bytes == nil:
			r.Revision = number
		case name == 2 && bytes != nil:
			item := &all[len(r.Items)]
			r.Items = append(r.Items, item)
			return t.decode(bytes, item)
		case name == 3 && bytes == nil:
			r.Count = number
		case name == 4 && bytes == nil:
			r.More = number != 0
		default:
			return false
		}
		return true
	})
}

// arena copies small keys and values into shared allocations.
type arena struct {
	free     []byte
	expected int // upper bound of the bytes still to be copied
}

func (t *arena) decode(b []byte, item *kvpb.KeyValue) bool {
	return eachField(b, func(name protowire.Number, number uint64, bytes []byte) bool {
		switch {
		case name == 1 && bytes != nil:
			item.Key = t.copy(bytes)
		case name == 2 && bytes != nil:
			item.Value = t.copy(bytes)
		case name == 3 && bytes == nil:
			item.CreateRevision = number
		case name == 4 && bytes == nil:
			item.ModRevision = number
		case name == 5 && bytes == nil:
			item.Version = number
		case name == 6 && bytes == nil:
			item.Lease = number
		default:
			return false
		}
		return true
	})
}

func (t *arena) copy(text []byte) []byte {
	n := len(text)
	if n > arenaBytes/4 {
		return append([]byte(nil), text...)
	}
	if n > len(t.free) {
		t.free = make([]byte, max(n, min(arenaBytes, t.expected)))
	}
	t.expected -= n
	own := t.free[:n:n]
	t.free = t.free[n:]
	copy(own, text)
	return own
}

// eachField calls visit for each field of a protobuf message, with the field number (`name`) and
// the value: `number` for a varint, for which `bytes` is nil, or a non-nil `bytes` for a
// length-delimited field. eachField returns false for malformed input, for any other wire type, and
// if visit returns false.
func eachField(b []byte, visit func(name protowire.Number, number uint64, bytes []byte) bool) bool {
	for len(b) > 0 {
		name, kind, n := protowire.ConsumeTag(b)
		if n < 0 {
			return false
		}
		b = b[n:]
		var number uint64
		var bytes []byte
		switch kind {
		case protowire.VarintType:
			number, n = protowire.ConsumeVarint(b)
		case protowire.BytesType:
			bytes, n = protowire.ConsumeBytes(b)
		default:
			return false
		}
		if n < 0 || !visit(name, number, bytes) {
			return false
		}
		b = b[n:]
	}
	return true
}
