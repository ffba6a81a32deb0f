package transport

import (
	"fmt"

	"google.golang.org/grpc/mem"
)

// packet is one message on a stream: a sequence of frames.
type packet struct{ frames []byte }

// rawCodec is a gRPC codec that passes the bytes of a packet through. Marshal copies them into a
// pooled buffer, so that the caller can reuse its own buffer immediately. Unmarshal allocates new
// memory, because decoded Raft entries keep pointing into it.
type rawCodec struct{}

func (rawCodec) Name() string { return "lockstep-raw" }

func (rawCodec) Marshal(v any) (mem.BufferSlice, error) {
	p, ok := v.(*packet)
	if !ok {
		return nil, fmt.Errorf("transport: the codec carries packets, not %T", v)
	}
	return mem.BufferSlice{mem.Copy(p.frames, mem.DefaultBufferPool())}, nil
}

func (rawCodec) Unmarshal(data mem.BufferSlice, v any) error {
	p, ok := v.(*packet)
	if !ok {
		return fmt.Errorf("transport: the codec carries packets, not %T", v)
	}
	p.frames = data.Materialize()
	return nil
}
