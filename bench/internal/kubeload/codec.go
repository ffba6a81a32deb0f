package kubeload

import (
	"errors"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// codec is gRPC's protobuf codec, except that it decodes watch responses and pages without
// allocating their keys and values. They are most of the bytes that the generator receives, and it
// shares the CPUs with the store.
type codec struct{ encoding.CodecV2 }

func (c codec) Unmarshal(data mem.BufferSlice, v any) error {
	switch m := v.(type) {
	case *watchResponse:
		return m.decode(m.copyOf(data))
	case *page:
		return m.decode(m.copyOf(data))
	}
	return c.CodecV2.Unmarshal(data, v)
}

// buffers is the memory that a decoded message refers to. The next message reuses it.
type buffers struct{ encoded, rest []byte }

func (b *buffers) copyOf(data mem.BufferSlice) []byte {
	b.encoded = b.encoded[:0]
	for _, part := range data {
		b.encoded = append(b.encoded, part.ReadOnlyData()...)
	}
	return b.encoded
}

// decodeExcept decodes a message into m, but passes each element of one repeated field to take
// instead.
func (b *buffers) decodeExcept(
	encoded []byte, m proto.Message, except protowire.Number, take func([]byte) error,
) error {
	b.rest = b.rest[:0]
	err := eachField(encoded, func(f field) error {
		if f.number == except && f.kind == protowire.BytesType {
			return take(f.bytes)
		}
		b.rest = append(b.rest, f.encoded...)
		return nil
	})
	return errors.Join(err, proto.Unmarshal(b.rest, m))
}

// watchResponse is a pb.WatchResponse whose events are in the field events instead of Events.
type watchResponse struct {
	pb.WatchResponse
	events []event
	buffers
}

type event struct {
	deleted           bool
	current, previous keyValue
}

// keyValue is the part of mvccpb.KeyValue that the generator uses.
type keyValue struct {
	key, value []byte
	revision   int64 // the mod revision; 0 if the key is absent
}

func (r *watchResponse) decode(encoded []byte) error {
	r.events = r.events[:0]
	return r.decodeExcept(encoded, &r.WatchResponse, 11, func(encoded []byte) error {
		var e event
		err := eachField(encoded, func(f field) error {
			switch {
			case f.number == 1 && f.kind == protowire.VarintType:
				e.deleted = mvccpb.Event_EventType(f.varint) == mvccpb.Event_DELETE
			case f.number == 2:
				return e.current.decode(f.bytes)
			case f.number == 3:
				return e.previous.decode(f.bytes)
			}
			return nil
		})
		r.events = append(r.events, e)
		return err
	})
}

// page is a pb.RangeResponse whose keys are in the field keys instead of Kvs.
type page struct {
	pb.RangeResponse
	keys []keyValue
	buffers
}

func (p *page) decode(encoded []byte) error {
	p.keys = p.keys[:0]
	return p.decodeExcept(encoded, &p.RangeResponse, 2, func(encoded []byte) error {
		p.keys = append(p.keys, keyValue{})
		return p.keys[len(p.keys)-1].decode(encoded)
	})
}

func (k *keyValue) decode(encoded []byte) error {
	return eachField(encoded, func(f field) error {
		switch {
		case f.number == 1 && f.kind == protowire.BytesType:
			k.key = f.bytes
		case f.number == 3 && f.kind == protowire.VarintType:
			k.revision = int64(f.varint)
		case f.number == 5 && f.kind == protowire.BytesType:
			k.value = f.bytes
		}
		return nil
	})
}

// field is one field of an encoded protobuf message.
type field struct {
	number  protowire.Number
	kind    protowire.Type
	encoded []byte // with the tag
	bytes   []byte // the value, if kind is BytesType
	varint  uint64 // the value, if kind is VarintType
}

func eachField(b []byte, take func(field) error) error {
	for len(b) > 0 {
		var f field
		var tag, n int
		if f.number, f.kind, tag = protowire.ConsumeTag(b); tag < 0 {
			return protowire.ParseError(tag)
		}
		switch f.kind {
		case protowire.BytesType:
			f.bytes, n = protowire.ConsumeBytes(b[tag:])
		case protowire.VarintType:
			f.varint, n = protowire.ConsumeVarint(b[tag:])
		default:
			n = protowire.ConsumeFieldValue(f.number, f.kind, b[tag:])
		}
		if n < 0 {
			return protowire.ParseError(n)
		}
		f.encoded, b = b[:tag+n], b[tag+n:]
		if err := take(f); err != nil {
			return err
		}
	}
	return nil
}
