package grpcapi

import (
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
)

// codec is gRPC's own for protobuf, except that it watches large responses and leaves requests
// to incoming.decode.
type codec struct{ encoding.CodecV2 }

// Marshal encodes a message, or a largeAnswer.
func (c codec) Marshal(v any) (mem.BufferSlice, error) {
	switch a := v.(type) {
	case *largeAnswer:
		return a.marshal()
	case *etcdAnswer:
		return a.marshal()
	case *etcd.Page:
		return mem.BufferSlice{mem.SliceBuffer(a.Append(make([]byte, 0, a.Size())))}, nil
	case *unhurriedAnswer:
		return a.marshal()
	}
	return c.CodecV2.Marshal(v)
}

// Unmarshal keeps a reference to the bytes of an *encoded, which all calls receive into.
func (c codec) Unmarshal(data mem.BufferSlice, v any) error {
	v.(*encoded).buffer = data.MaterializeToBuffer(mem.DefaultBufferPool())
	return nil
}
