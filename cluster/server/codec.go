package server

import (
	"errors"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
	protobuf "google.golang.org/protobuf/proto"
)

// codec is gRPC's own for protobuf, except messages of many operations, which it counts before it decodes them: an
// operation that is two bytes on the wire takes some two hundred in memory, so that a bound on a message's bytes alone
// would be none on what it makes the server hold.
type codec struct {
	encoding.CodecV2
	operationsMax int
}

// excessFactor is how many times Options.MessageOperationsMax a message may have and still be answered operation by operation.
const excessFactor = 4

func newCodec(messageOperationsMax int) codec {
	return codec{encoding.GetCodecV2(proto.Name), excessFactor * messageOperationsMax}
}

var errOperationsCount = errors.New("the message holds far more operations than the server takes")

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

// Unmarshal decodes a message, or a sized one; the caller keeps data.
func (c codec) Unmarshal(data mem.BufferSlice, v any) error {
	if s, ok := v.(*sized); ok {
		s.bytes, v = data.Len(), s.message
	}
	if txn, ok := v.(*etcdpb.TxnRequest); ok {
		return unmarshalEtcdTxn(data, txn)
	}
	txn, transacts := v.(*kvpb.TxnRequest)
	message, ok := v.(*kvpb.PipelineRequest)
	if !ok && !transacts {
		return c.CodecV2.Unmarshal(data, v)
	}
	buffer := data.MaterializeToBuffer(mem.DefaultBufferPool())
	defer buffer.Free()
	b := buffer.ReadOnlyData()
	if transacts {
		if txnAbove(b) {
			txn.Transaction = tooManyOperations
			return nil
		}
		return protobuf.Unmarshal(b, txn)
	}
	if fieldsAbove(b, c.operationsMax) {
		return errOperationsCount
	}
	return unmarshalPipeline(b, message)
}

// unmarshalPipeline decodes into operations that were released. From the first field on that is no operation, it leaves the message to protobuf.
func unmarshalPipeline(b []byte, message *kvpb.PipelineRequest) error {
	const operationTag = 1<<3 | byte(protowire.BytesType)
	merge := protobuf.UnmarshalOptions{Merge: true}
	message.Reset()
	for len(b) > 0 && b[0] == operationTag {
		encoded, size := protowire.ConsumeBytes(b[1:])
		if size < 0 {
			break
		}
		op := operationRequestPool.Get().(*kvpb.Operation)
		if err := merge.Unmarshal(encoded, op); err != nil {
			return err
		}
		message.Operations, b = append(message.Operations, op), b[1+size:]
	}
	return merge.Unmarshal(b, message)
}

// fieldsAbove says whether an encoded message has more than n fields at its top. What is malformed is left to the decoder.
func fieldsAbove(b []byte, n int) bool {
	for count := 0; len(b) > 0; count++ {
		if count == n {
			return true
		}
		_, _, size := protowire.ConsumeField(b)
		if size < 0 {
			return false
		}
		b = b[size:]
	}
	return false
}

// unmarshalEtcdTxn counts the operations first, by the field numbers that both APIs share. Too many become a transaction that is refused for that.
func unmarshalEtcdTxn(data mem.BufferSlice, txn *etcdpb.TxnRequest) error {
	buffer := data.MaterializeToBuffer(mem.DefaultBufferPool())
	defer buffer.Free()
	left := kv.TxnOperationsLimit
	if countTxn(buffer.ReadOnlyData(), 1, &left); left < 0 {
		txn.Compare = make([]*etcdpb.Compare, kv.TxnOperationsLimit+1)
		return nil
	}
	return protobuf.Unmarshal(buffer.ReadOnlyData(), txn)
}
