package grpcapi

import (
	"sync/atomic"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"google.golang.org/grpc/mem"
	protobuf "google.golang.org/protobuf/proto"
)

// codec is the server's gRPC codec. It leaves the encoding of large responses to sender.encode, and
// the decoding of all requests to callState.decode, since those reserve memory first.
type codec struct{}

func (codec) Name() string { return "proto" }

// pooledBytesMax is the largest buffer that is taken from gRPC's pool, whose next size is 1 MiB.
const pooledBytesMax = 32 << 10

// selfEncoding is a response that encodes itself, such as an *etcd.Page.
type selfEncoding interface {
	Size() int
	Append([]byte) []byte
}

// Marshal encodes a selfEncoding, or a protobuf message whose size was computed after its last
// change. A mem.BufferSlice is encoded already, and is returned unchanged.
func (codec) Marshal(v any) (_ mem.BufferSlice, err error) {
	if encoded, ok := v.(mem.BufferSlice); ok {
		return encoded, nil
	}
	cached := protobuf.MarshalOptions{UseCachedSize: true}
	size := encodedSize(v, cached)
	var b []byte
	var buffer mem.Buffer
	if mem.IsBelowBufferPoolingThreshold(size) || size > pooledBytesMax {
		b = make([]byte, size)
		buffer = mem.SliceBuffer(b)
	} else {
		buffer = mem.NewBuffer(mem.DefaultBufferPool().Get(size), mem.DefaultBufferPool())
		b = buffer.ReadOnlyData()
	}
	if m, ok := v.(selfEncoding); ok {
		m.Append(b[:0])
	} else {
		_, err = cached.MarshalAppend(b[:0], v.(protobuf.Message))
	}
	return mem.BufferSlice{buffer}, err
}

// Unmarshal does not decode. It stores the bytes in v, which is always a *receivedMessage.
func (codec) Unmarshal(data mem.BufferSlice, v any) error {
	v.(*receivedMessage).buffer = data.MaterializeToBuffer(mem.DefaultBufferPool())
	return nil
}

// encodedSize returns the length of a response, which is a selfEncoding or a protobuf message.
func encodedSize(message any, o protobuf.MarshalOptions) int {
	if m, ok := message.(selfEncoding); ok {
		return m.Size()
	}
	return o.Size(message.(protobuf.Message))
}

// encodeLazily returns the encoding of a range of etcd's API, which may be as large as the store.
// Each part is encoded only when gRPC is about to write it, and is freed after that. largest is
// the size of the largest part.
func encodeLazily(page *etcd.Page) (encoded mem.BufferSlice, largest int) {
	// A part gets half of a pooled buffer, which leaves space for the keys' revisions.
	for _, part := range page.Split(pooledBytesMax / 2) {
		b := &lazyBuffer{part: part}
		b.references.Store(1)
		encoded, largest = append(encoded, b), max(largest, part.Size())
	}
	return encoded, largest
}

// lazyBuffer is a part of an etcd range response that is encoded only when gRPC reads it. It
// implements the methods of mem.Buffer that gRPC uses to send.
type lazyBuffer struct {
	mem.Buffer // nil until gRPC reads it, which one goroutine does
	part       *etcd.Page
	references atomic.Int32
}

func (b *lazyBuffer) Len() int { return b.part.Size() }
func (b *lazyBuffer) Ref()     { b.references.Add(1) }

func (b *lazyBuffer) ReadOnlyData() []byte {
	if b.Buffer == nil {
		encoded, _ := codec{}.Marshal(b.part) // a page always has an encoding
		b.Buffer = encoded[0]
	}
	return b.Buffer.ReadOnlyData()
}

func (b *lazyBuffer) Free() {
	if b.references.Add(-1) == 0 && b.Buffer != nil {
		b.Buffer.Free()
		b.Buffer = nil
	}
}
