package grpcapi

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"
	protobuf "google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// The size of a message on the wire does not bound its memory: gzip expands it up to 1,000 times,
// and an empty submessage of two bytes decodes to a struct of 200. So gRPC only receives messages.
// This file measures each one, refuses it or waits for memory, and then decodes it.

// Estimates and bounds of what decoding adds to the bytes of a message.
const (
	submessageBytes = service.SubmessageBytes
	fieldBytes      = 32
	// decodedBytesMax bounds the memory that decoding may add to a request other than a transaction
	// or a pipeline's message. Up to this size, decoding needs no reservation in the budget.
	decodedBytesMax = 64 << 10
	// txnOperationBytes is the estimated memory of a decoded transaction operation that has all of
	// its fields.
	txnOperationBytes  = 2*submessageBytes + 16*fieldBytes
	txnDecodedBytesMax = kv.TxnOperationsLimit * txnOperationBytes
	// messageDepthMax bounds the nesting of protobuf messages: one level for the request, two for
	// each nested transaction, and one for an operation.
	messageDepthMax = 2*kv.TxnDepthMax + 2
)

// receivedMessage is a message as it arrived. The codec fills it in.
type receivedMessage struct{ buffer mem.Buffer }

// receiveMessage takes the next message from gRPC and decodes it. It returns its size on the wire.
func (c *callState) receiveMessage(receive func(any) error, message any) (int, error) {
	err := receive(&c.next)
	buffer := c.next.buffer
	if c.next.buffer = nil; buffer == nil {
		return 0, err
	}
	defer buffer.Free()
	c.etcdMetrics.CountReceived(buffer.Len())
	if err == nil {
		err = c.decode(buffer.ReadOnlyData(), message)
	}
	return buffer.Len(), err
}

// decode checks the size limits of the message in b, reserves the memory that decompressing and
// decoding it will add, and decodes it.
func (c *callState) decode(b []byte, into any) error {
	s, size := c.s, len(b)
	compressed := isGzip(b)
	if compressed {
		size = int(binary.LittleEndian.Uint32(b[len(b)-4:])) // inflate verifies it
	}
	switch {
	case c.method.IsPublic() && size > publicMessageBytesMax:
		return s.fail(c, service.FailOverloaded.WithDetail(messageTooLong(publicMessageBytesMax)))
	case size > s.MessageBytesMax:
		return status.Errorf(codes.ResourceExhausted,
			"the message has %d bytes after decompression, and may have %d", size, s.MessageBytesMax)
	case c.hasShortMessages() && size > s.streamMessageBytesMax():
		return s.fail(c, service.Invalid(messageTooLong(s.streamMessageBytesMax())))
	}
	most := decodedBytesMax
	if c.method == service.MethodTxn {
		most = txnDecodedBytesMax
	}

	reserved := compressed && size > decodedBytesMax
	if reserved {
		if err := c.reserveDecoded(len(b) + size + most); err != nil {
			return err
		}
	}
	if compressed {
		var err error
		if b, err = inflate(b, size); err != nil {
			return status.Errorf(codes.Internal, "the message can't be decompressed: %v", err)
		}
	}

	if pipeline, ok := into.(*pipelineRequest); ok {
		most := excessFactor * s.MessageOperationsMax
		if err := pipeline.reserve(countOperations(b, most), len(b)); err != nil {
			return err
		}
		return decodeError(pipeline.unmarshal(b, most))
	}
	message := into.(protobuf.Message)
	// A shorter message can't exceed decodedBytesMax, since a submessage takes at least two bytes
	// on the wire.
	cost := 0
	if len(b)/2*submessageBytes > decodedBytesMax || c.method == service.MethodTxn {
		switch cost = decodedBytes(b, message.ProtoReflect().Descriptor(), 1, most); {
		case cost > most && c.method == service.MethodTxn:
			return s.fail(c, s.TxnTooLarge())
		case cost > most:
			return s.fail(c, service.Invalid(tooManyFields))
		case cost > decodedBytesMax && !reserved:
			if err := c.reserveDecoded(size + cost); err != nil {
				return err
			}
		}
	}
	// A call keeps its only message while it waits. A reservation covers one above the window.
	if bytes := size + cost; bytes > 1<<10 && cost <= decodedBytesMax && size <= grpcStreamWindowBytes &&
		!c.mayPause() && !c.method.IsPublic() && !c.hold.Grow(int64(bytes)) {
		return s.fail(c, service.QuotaFull(c.hold.Quota))
	}
	return decodeError(unmarshalOptions.Unmarshal(b, message))
}

// reserveDecoded waits until the given bytes are reserved for decoding a message. A unary call
// keeps them until its handler returns. A stream keeps them until RecvMsg returns; other limits
// bound what it keeps longer.
func (c *callState) reserveDecoded(bytes int) error {
	c.mu.Lock()
	c.awaiting, c.reserved = false, true
	c.mu.Unlock()
	if !c.claim.Reserve(c, admission.Size{Own: int64(bytes)}, c.s.RequestTimeout) {
		return c.s.failOrContext(c, service.BudgetFull(c.s.Arriving))
	}
	return nil
}

// hasShortMessages reports whether streamMessageBytesMax bounds the call's messages.
func (c *callState) hasShortMessages() bool {
	return c.method.IsLongLived() && c.method != service.MethodPipeline && c.method != service.MethodCampaign
}

// streamMessageBytesMax returns the size limit of a request on a long-lived stream other than a
// pipeline. The limit is low because no budget counts such a request once it has arrived. It allows
// for two keys, which may be longer in etcd's API.
func (s *Server) streamMessageBytesMax() int {
	return 2*max(s.KeyBytesMax, 64<<10) + service.MessageBytesSlack
}

func messageTooLong(bytesMax int) string {
	return fmt.Sprintf("a message of this method has at most %d bytes", bytesMax)
}

var tooManyFields = fmt.Sprintf("the message has more than %d fields or %d submessages",
	decodedBytesMax/fieldBytes, decodedBytesMax/submessageBytes)

// decodeError converts a decoder's error into gRPC's usual status for it. It returns nil for nil.
func decodeError(err error) error {
	if err == nil {
		return nil
	}
	return status.Errorf(codes.Internal, "grpc: failed to unmarshal the received message: %v", err)
}

// unmarshalOptions drops unknown fields: a watch would keep them for as long as it lasts.
var unmarshalOptions = protobuf.UnmarshalOptions{Merge: true, DiscardUnknown: true}

// decodedBytes estimates the memory that decoding the message in b takes, besides b itself. depth
// is the message's nesting level, from 1. Counting stops once the total exceeds the limit `most`.
// Malformed input is left for the decoder to report.
func decodedBytes(b []byte, message protoreflect.MessageDescriptor, depth, most int) (total int) {
	for fields := message.Fields(); len(b) > 0 && total <= most; {
		number, kind, tag := protowire.ConsumeTag(b)
		if tag < 0 {
			break
		}
		// Protobuf groups could nest deeply too. No API has any, so they count as too large.
		if depth > messageDepthMax || kind == protowire.StartGroupType {
			return most + 1
		}
		size := protowire.ConsumeFieldValue(number, kind, b[tag:])
		if size < 0 {
			break
		}
		cost := fieldBytes
		if field := fields.ByNumber(number); field != nil && kind == protowire.BytesType {
			switch value, _ := protowire.ConsumeBytes(b[tag:]); {
			case field.Message() != nil:
				cost = submessageBytes + decodedBytes(value, field.Message(), depth+1, most-total)
			case field.IsPacked():
				cost += len(value) * fieldBytes
			}
		}
		total, b = total+cost, b[tag+size:]
	}
	return total
}

// passthroughDecompressor replaces gRPC's decompressor, which would inflate the messages of all
// calls at once, without a bound on their sum. It leaves them compressed for decode.
type passthroughDecompressor struct{}

func (passthroughDecompressor) Type() string                   { return "gzip" }
func (passthroughDecompressor) Do(r io.Reader) ([]byte, error) { return io.ReadAll(r) }

// isGzip reports whether b has gzip's header and is long enough for its trailer. No protobuf
// message begins like that: 0x1f is the tag of a wire type that does not exist.
func isGzip(b []byte) bool { return len(b) >= 18 && b[0] == 0x1f && b[1] == 0x8b }

var gzipReaders = sync.Pool{New: func() any { return new(gzip.Reader) }}

// inflate decompresses a message that must have exactly size bytes.
func inflate(b []byte, size int) ([]byte, error) {
	compressed, r := bytes.NewReader(b), gzipReaders.Get().(*gzip.Reader)
	defer gzipReaders.Put(r)
	defer compressed.Reset(nil) // the pooled reader refers to it
	if err := r.Reset(compressed); err != nil {
		return nil, err
	}
	out := make([]byte, size+1)
	if _, err := io.ReadFull(r, out[:size]); err != nil {
		return nil, err
	}
	switch _, err := io.ReadFull(r, out[size:]); err { // the checksum is verified at the end
	case io.EOF:
		return out[:size], nil
	case nil:
		return nil, errors.New("it is longer than its trailer says")
	default:
		return nil, err
	}
}
