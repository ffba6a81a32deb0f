package etcdhttp

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"io"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	_ "github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"pgregory.net/rapid"
)

// fill sets random fields of m. It fails on a kind of field that the encoder does not know.
func fill(t *rapid.T, m protoreflect.Message, depth int) {
	draw := func(f protoreflect.FieldDescriptor, empty protoreflect.Value) protoreflect.Value {
		switch f.Kind() {
		case protoreflect.MessageKind:
			fill(t, empty.Message(), depth+1)
			return empty
		case protoreflect.BytesKind:
			times := rapid.SampledFrom([]int{1, 1, 1, flushBytes / 2}).Draw(t, "times")
			return protoreflect.ValueOf(bytes.Repeat(rapid.SliceOfN(rapid.Byte(), 0, 5).Draw(t, "bytes"), times))
		case protoreflect.StringKind:
			return protoreflect.ValueOf(rapid.StringMatching(`[a-zé"\\\n]{0,5}`).Draw(t, "text"))
		case protoreflect.EnumKind:
			return protoreflect.ValueOfEnum(protoreflect.EnumNumber(rapid.IntRange(0, 3).Draw(t, "enum")))
		case protoreflect.BoolKind:
			return protoreflect.ValueOf(rapid.Bool().Draw(t, "bool"))
		case protoreflect.Int64Kind:
			return protoreflect.ValueOf(rapid.Int64().Draw(t, "int64"))
		case protoreflect.Uint64Kind:
			return protoreflect.ValueOf(rapid.Uint64().Draw(t, "uint64"))
		}
		require.Equal(t, protoreflect.Uint32Kind, f.Kind(), f.FullName())
		return protoreflect.ValueOf(rapid.Uint32().Draw(t, "uint32"))
	}
	for all, i := m.Descriptor().Fields(), 0; i < all.Len() && depth < 6; i++ {
		switch f := all.Get(i); {
		case rapid.IntRange(0, 4).Draw(t, "omit") == 4:
		case f.IsList():
			for range rapid.IntRange(0, 3).Draw(t, "length") {
				list := m.Mutable(f).List()
				list.Append(draw(f, list.NewElement()))
			}
		default:
			m.Set(f, draw(f, m.NewField(f)))
		}
	}
}

func TestTheEncoderWritesWhatProtojsonDoes(t *testing.T) {
	var responses []protoreflect.MessageType
	services := pb.File_rpc_proto.Services()
	for i := range services.Len() {
		for methods, j := services.Get(i).Methods(), 0; j < methods.Len(); j++ {
			m := methods.Get(j)
			if service.MethodOf("/"+string(m.Parent().FullName())+"/"+string(m.Name())) != service.MethodOther {
				response, err := protoregistry.GlobalTypes.FindMessageByName(m.Output().FullName())
				require.NoError(t, err)
				responses = append(responses, response)
			}
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		for _, response := range responses {
			m := response.New()
			fill(t, m, 0)
			spaced, err := protojson.MarshalOptions{UseProtoNames: true}.Marshal(m.Interface())
			require.NoError(t, err)
			var want, got bytes.Buffer
			require.NoError(t, json.Compact(&want, spaced))
			e := encoder{flush: func(b []byte) bool {
				require.Less(t, len(b), 3*flushBytes)
				got.Write(b)
				return true
			}}
			e.message(m)
			require.Equal(t, want.String(), got.String()+string(e.b))
			if watch, ok := m.Interface().(*pb.WatchResponse); ok {
				require.LessOrEqual(t, want.Len(),
					base64.StdEncoding.EncodedLen(proto.Size(watch))+(1+len(watch.Events))*eventBytesMax)
			}
		}
	})
}

// measureMessage must find the same messages as a JSON decoder, and Receive must always end.
func FuzzRequests(f *testing.F) {
	for _, body := range []string{
		``, `{}`, ` {"create_request":{"key":"YQ=="}}` + "\n" + `{"progress_request":{}}`, `{"x":"}\"{","y":[{},[]]} {`,
		`]]{`, `"\`, `{"createRequest":{"filters":["NOPUT",1],"start_revision":"7"}}null`,
	} {
		f.Add([]byte(body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		x := &exchange{route: route{receivesStream: true}}
		x.body.Bytes = body
		decoder := json.NewDecoder(bytes.NewReader(body))
		for {
			var object json.RawMessage
			var got, want pb.WatchRequest
			err, reference := x.Receive(&got), decoder.Decode(&object)
			if reference == nil {
				reference = unmarshalOptions.Unmarshal(object, &want)
			}
			if reference != nil {
				require.True(t, reference != io.EOF || err == io.EOF, "%v", err)
				return
			}
			require.NoError(t, err)
			require.True(t, proto.Equal(&want, &got))
		}
	})
}
