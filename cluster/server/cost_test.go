package server

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"runtime"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/httpapi"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"
)

// costlyRequest is as large as a node takes, and made to be as much work as possible for a parser.
type costlyRequest struct {
	name string
	want string // a part of the response
	send func() string
}

// rawCodec sends and receives messages as bytes.
type rawCodec struct{}

func (rawCodec) Name() string                         { return "proto" }
func (rawCodec) Unmarshal(mem.BufferSlice, any) error { return nil }
func (rawCodec) Marshal(v any) (mem.BufferSlice, error) {
	return mem.BufferSlice{mem.SliceBuffer(v.([]byte))}, nil
}

// field encodes a submessage or bytes.
func field(number protowire.Number, value string) string {
	return string(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), value))
}

// filled repeats a part until there are nearly so many bytes.
func filled(bytes int, part string) string { return strings.Repeat(part, (bytes-100)/len(part)) }

func costlyRequests(t testing.TB) []costlyRequest {
	own, etcd := startWithEtcd(t, nil)
	t.Cleanup(http.DefaultClient.CloseIdleConnections)
	request := func(method, url, body string, header ...string) func() string {
		return func() string {
			q, err := http.NewRequest(method, url, strings.NewReader(body))
			require.NoError(t, err)
			if len(header) > 0 {
				q.Header.Set(header[0], header[1])
			}
			r, err := http.DefaultClient.Do(q)
			require.NoError(t, err)
			defer r.Body.Close()
			text, err := io.ReadAll(r.Body)
			require.NoError(t, err)
			return r.Status + " " + string(text)
		}
	}
	url := "http://" + own.http
	txn := func(body string) func() string { return request("POST", url+"/txn", body) }
	ownConn, etcdConn := own.dial(), etcd.dial()
	call := func(method, message string) func() string {
		conn, b := ownConn, []byte(message)
		if strings.HasPrefix(method, "/etcdserverpb.") {
			conn = etcdConn
		}
		return func() string {
			ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
			defer cancel()
			stream, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true}, method,
				grpc.ForceCodecV2(rawCodec{}))
			require.NoError(t, err)
			stream.SendMsg(b) // the refusal may come first
			s := status.Convert(stream.RecvMsg(nil))
			return s.Code().String() + " " + s.Message()
		}
	}
	numbered := func(n int, format, separator string) string {
		parts := make([]string, n)
		for i := range parts {
			parts[i] = fmt.Sprintf(format, i*7919%n) // not sorted
		}
		return strings.Join(parts, separator)
	}
	var puts, nested string
	for i := range 1024 {
		puts += field(2, field(1, field(1, fmt.Sprintf("%020d", i*7919%1024))))
		nested = field(2, field(4, nested))
	}

	const body, header, stream = 4 << 20, 32 << 10, 128 << 10
	const ownTxn, etcdTxn = "/lockstep.kv.v1.KV/Txn", "/etcdserverpb.KV/Txn"
	value := strings.Repeat("v", 3000)
	return []costlyRequest{
		{"text/quoted", "200", txn(numbered(1000, `then put "k%d" "`+value+`"`, "\n"))},
		{"text/operations", "kv.txn-operations-max", txn("then " + filled(body, "get a;"))},
		{"text/words", "too much", txn("then " + filled(body, "get "))},
		{"text/word", "none of", txn("then " + filled(body, "\x01"))},
		{"text/number", "no number", txn("if version a = " + filled(body, "1"))},
		{"text/comments", "no operation", txn(filled(body, "#\n"))},
		{"json/puts",
			"200", txn(`{"success":[` + numbered(1000, `{"put":{"key":"k%d","value":"`+value+`"}}`, ",") + `]}`)},
		{"json/numbers", "kv.txn-operations-max", txn(`{"success":[` + filled(body, "1,") + `1]}`)},
		{"json/objects", "kv.txn-operations-max", txn(`{"compares":[` + filled(body, "{},") + `{}]}`)},
		{"json/members", "members", txn(`{` + numbered(body/12, `"%d":1`, ",") + `}`)},
		{"json/name twice", "comes twice", txn(`{` + strings.Repeat(`"`+filled(body/2, "\x7f")+`":1,`, 2) + `"":1}`)},
		{"json/name", "unknown member", txn(`{"` + filled(body, "\x7f") + `":1}`)},
		{"json/nested", "nested", txn(`{"success":` + filled(body, "["))},
		{"json/blanks", "ends too early", txn(`{` + filled(body, " "))},
		{"limits/name", "400", request("PUT", url+"/limits", `{"`+filled(httpapi.LimitsBytesMax, "\x7f")+`":1}`)},
		{"limits/nested", "400", request("PUT", url+"/limits", `{"leases":`+filled(httpapi.LimitsBytesMax, "["))},
		{"query/range", "400", request("GET", url+"/keys?"+numbered(6000, "%d", "&"), "")},
		{"query/watch", "400", request("GET", url+"/watch?"+numbered(6000, "%d", "&"), "")},
		{"query/lease", "400", request("POST", url+"/leases?"+numbered(6000, "%d", "&"), "")},
		{"query/ttl", "400", request("POST", url+"/leases?ttl="+filled(header, "0s"), "")},
		{"path/key", "414", request("PUT", url+"/v1/"+filled(header, "%00"), "")},
		{"header/tags", "entity tags", request("GET", url+"/v1/k", "", "If-Match", filled(header, `"1",`))},
		{"header/commas", "entity tags", request("GET", url+"/v1/k", "", "If-Match", filled(header, `,`))},
		{"admin/symbols", "200", request("POST", own.adminURL+"/debug/pprof/symbol",
			filled(body, fmt.Sprintf("%p+", New)))},
		{"grpc/puts", "OK", call(ownTxn, field(1, puts))},
		{"grpc/written twice", "two operations", call(ownTxn, field(1, puts[:len(puts)/2]+puts[:len(puts)/2]))},
		{"grpc/compares", "kv.txn-operations-max", call(ownTxn, field(1, filled(body, field(1, ""))))},
		{"grpc/oneof", "kv.txn-operations-max",
			call(ownTxn, field(1, field(2, filled(body, field(1, "")+field(3, "")))))},
		{"grpc/nested", "nested", call(ownTxn, field(1, nested))},
		{"grpc/keys", "fields", call(putMethod, filled(body, field(1, "k")))},
		{"grpc/groups", "fields", call(putMethod, filled(body, "\x7b"))},
		{"grpc/pipeline", "4096 operations", call(pipelineMethod, filled(body, field(1, "")))},
		{"etcd/compares", "too many operations", call(etcdTxn, filled(body, field(1, "")))},
		{"etcd/oneof", "too many operations", call(etcdTxn, field(2, filled(body, field(1, "")+field(2, ""))))},
		{"etcd/nested", "too many operations", call(etcdTxn, nested)},
		{"etcd/URLs", "fields", call("/etcdserverpb.Cluster/MemberAdd", filled(body, field(1, "")))},
		{"etcd/watch requests", "at most", call("/etcdserverpb.Watch/Watch", filled(body, field(1, "")+field(2, "")))},
		{"etcd/filters", "at most", call("/etcdserverpb.Watch/Watch", field(1, field(5, filled(body, "\x00"))))},
		{"etcd/fewer filters", "fields", call("/etcdserverpb.Watch/Watch", field(1, field(5, filled(stream, "\x00"))))},
	}
}

// A request of up to 4 MiB takes memory in proportion to its bytes, and not to its parts. That
// also finds parsers that copy their input again and again. Responses don't repeat the request.
func TestCostlyRequestsAllocateLittle(t *testing.T) {
	short.SkipRace(t, "counts allocations")
	for _, r := range costlyRequests(t) {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		response := r.send()
		runtime.ReadMemStats(&after)
		require.Less(t, len(response), 2<<20, r.name)
		require.Contains(t, response, r.want, r.name)
		require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(64<<20), r.name)
		require.Less(t, after.Mallocs-before.Mallocs, uint64(200_000), r.name)
	}
}

// BenchmarkCostlyRequests includes the client's part, which is in the same process.
func BenchmarkCostlyRequests(b *testing.B) {
	for _, r := range costlyRequests(b) {
		b.Run(r.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				r.send()
			}
		})
	}
}
