package grpcapi

import (
	"bytes"
	"testing"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	_ "github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"
)

// A field that kv.proto gains must be added to pipeline_codec.go, and to the tests below.
func TestPipelineCodecKnowsAllFields(t *testing.T) {
	for m, fields := range map[proto.Message]int{
		&kvpb.PipelineRequest{}: 2, &kvpb.Operation{}: 13,
		&kvpb.PipelineResponse{}: 1, &kvpb.OperationResult{}: 16, &kvpb.LeaderHint{}: 4,
	} {
		require.Equal(t, fields, m.ProtoReflect().Descriptor().Fields().Len(), "%T", m)
	}
}

// The codec decodes what protobuf decodes, and nothing else, except for the bound.
func FuzzPipelineRequest(f *testing.F) {
	seed, err := proto.Marshal(&kvpb.PipelineRequest{
		Operations: []*kvpb.Operation{
			{Id: 1 << 40, Kind: kvpb.OperationKind_OPERATION_KIND_PUT, Key: []byte("k"), Value: []byte("v"),
				Condition: -1, ConditionRevision: 2, Session: 3, Sequence: 4, Acknowledged: 5, Consistency: 6, Lease: 7,
				Nonce: []byte("0123456789abcdef"), TimeoutMillis: 9},
			{Kind: kvpb.OperationKind_OPERATION_KIND_GET, Key: []byte("k"), Value: []byte("v"), Nonce: []byte("short")},
			{TimeoutMillis: 1},
		},
		WaitedMillis: 3,
	})
	require.NoError(f, err)
	f.Add(seed)
	f.Add([]byte{0x0a, 0x80})
	f.Add([]byte{0x0a, 0, 0x0a, 0, 0x0a, 0, 0x0a, 0, 0x0a, 0})
	// a withdrawn operation, and one with a long tag and fields of the wrong types
	f.Add([]byte{0x7a, 2, 0x08, 1, 0x8a, 0, 4, 0x0a, 0, 0x18, 1})

	f.Add([]byte{0x0a, 2, 0x0b, 0x0c, 0x0c})       // a group, and the end of none
	f.Add([]byte{0x80, 0x80, 0x80, 0x80, 0x10, 0}) // a field number that is too large
	f.Fuzz(func(t *testing.T, b []byte) {
		var got pipelineRequest
		var want kvpb.PipelineRequest
		input := bytes.Clone(b)
		gotErr, wantErr := got.unmarshal(input, excessFactor), proto.Unmarshal(b, &want)
		defer got.release()
		clear(input) // gRPC reuses the buffer
		require.LessOrEqual(t, len(*got.operations), excessFactor)
		if wantErr != nil || countFields(b) > excessFactor {
			require.Error(t, gotErr)
			return
		}
		require.NoError(t, gotErr)
		require.Len(t, *got.operations, len(want.Operations))
		for i, o := range want.Operations {
			q := operationRequest{id: o.Id, kind: o.Kind, condition: o.Condition, consistency: o.Consistency,
				key: append([]byte(nil), o.Key...), conditionRevision: o.ConditionRevision, lease: o.Lease,
				session: o.Session, sequence: o.Sequence, acknowledged: o.Acknowledged}
			if o.Kind != kvpb.OperationKind_OPERATION_KIND_GET {
				q.value = append(q.value, o.Value...)
			}
			if o.TimeoutMillis > want.WaitedMillis {
				q.timeoutMillis = o.TimeoutMillis - want.WaitedMillis
			} else if o.TimeoutMillis != 0 {
				q.timeoutMillis = 1
			}
			if len(o.Nonce) == kv.NonceBytes {
				q.hasNonce, q.nonce = true, [kv.NonceBytes]byte(o.Nonce)
			}
			require.Equal(t, q, (*got.operations)[i])
		}
	})
}

// countFields returns the number of top-level fields of a valid message.
func countFields(b []byte) (n int) {
	for ; len(b) > 0; n++ {
		_, _, size := protowire.ConsumeField(b)
		b = b[size:]
	}
	return n
}

func TestPipelineResponseIsProtobuf(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		number := func() uint64 { return rapid.Uint64().Draw(t, "number") }
		flag := func() bool { return rapid.Bool().Draw(t, "flag") }
		text := func() string { return rapid.String().Draw(t, "text") }
		var got pipelineResponse
		var want kvpb.PipelineResponse
		for range rapid.IntRange(0, 3).Draw(t, "results") {
			r := operationResult{id: number(), revision: number(), createRevision: number(), modRevision: number(),
				version: number(), session: number(), window: number(), lease: number(), ttlMillis: number(),
				value: rapid.SliceOfN(rapid.Byte(), 0, 300).Draw(t, "value"), conditionFailed: flag(), found: flag()}
			w := &kvpb.OperationResult{Id: r.id, Revision: r.revision, CreateRevision: r.createRevision,
				ModRevision: r.modRevision, Version: r.version, Session: r.session, Window: r.window, Lease: r.lease,
				TtlMillis: r.ttlMillis, Value: r.value, ConditionFailed: r.conditionFailed, Found: r.found}
			if flag() {
				w.Code, w.Reason, w.Message = uint32(number()), kvpb.Reason(number()), text()
				if flag() {
					w.Leader = &kvpb.LeaderHint{
						Node: number(), Term: number(), GrpcAddress: text(), HttpAddress: text(),
					}
				}
				r.failure = &operationFailure{w.Code, w.Reason, w.Message, w.Leader}
			}
			r.measure()
			got.add(&r)
			want.Results = append(want.Results, w)
		}
		encoded, err := proto.Marshal(&want)
		require.NoError(t, err)
		require.Equal(t, encoded, got.Append([]byte{}))
		require.Equal(t, len(encoded), got.Size())
	})
}
