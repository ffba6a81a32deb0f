package server

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
	"google.golang.org/grpc/codes"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// rawGRPCClient is a gRPC client that does only what a test says, frame by frame: real ones keep to
// the limits that the server announces. On a slow machine the server may have closed the connection
// before all is written, so writes don't fail a test: what is read next tells.
type rawGRPCClient struct {
	t *testing.T
	net.Conn
	*http2.Framer
}

func (g *testServer) dialRaw(t *testing.T, settings ...http2.Setting) *rawGRPCClient {
	conn := sendPartialRequest(t, g.grpcAddr, http2.ClientPreface)
	c := &rawGRPCClient{t, conn, http2.NewFramer(conn, conn)}
	_ = c.WriteSettings(settings...)
	return c
}

// headers are those of a call, encoded.
func headers(method string, more ...string) []byte {
	var b bytes.Buffer
	e := hpack.NewEncoder(&b)
	all := append([]string{
		":method", "POST", ":scheme", "http", ":path", method, ":authority", "x", "content-type", "application/grpc",
		"te", "trailers",
	}, more...)
	for i := 0; i < len(all); i += 2 {
		if err := e.WriteField(hpack.HeaderField{Name: all[i], Value: all[i+1]}); err != nil {
			panic(err) // a buffer takes everything
		}
	}
	return b.Bytes()
}

func (c *rawGRPCClient) call(stream uint32, method string, more ...string) {
	_ = c.WriteHeaders(http2.HeadersFrameParam{
		StreamID: stream, BlockFragment: headers(method, more...), EndHeaders: true,
	})
}

// message is a gRPC message with its prefix.
func message(m proto.Message) []byte {
	b, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	return append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(b))), b...)
}

// until reads frames, and answers pings, until one is as wanted; false: the server closed the
// connection.
func (c *rawGRPCClient) until(wanted func(http2.Frame) bool) bool {
	for {
		f, err := c.ReadFrame()
		if err != nil {
			require.False(c.t, isTimeout(err), "the server did nothing")
			return false
		}
		if wanted(f) {
			return true
		}
		if p, ok := f.(*http2.PingFrame); ok && !p.IsAck() {
			// the connection may be closed by now, which the next read tells
			c.WritePing(true, p.Data)
		}
	}
}

// untilReset reads until the server resets a stream, and returns the error code.
func (c *rawGRPCClient) untilReset(stream uint32) (code http2.ErrCode) {
	require.True(c.t, c.until(func(f http2.Frame) bool {
		reset, ok := f.(*http2.RSTStreamFrame)
		if ok {
			code = reset.ErrCode
		}
		return ok && reset.StreamID == stream
	}), "the connection was closed")
	return code
}

// ping returns when the server has read all earlier frames.
func (c *rawGRPCClient) ping() {
	require.NoError(c.t, c.WritePing(false, [8]byte{}))
	require.True(c.t, c.until(func(f http2.Frame) bool { p, ok := f.(*http2.PingFrame); return ok && p.IsAck() }))
}

// untilData reads until a part of a response arrives.
func (c *rawGRPCClient) untilData() {
	require.True(c.t, c.until(func(f http2.Frame) bool { return f.Header().Type == http2.FrameData }))
}

// closed reads until the server has closed the connection.
func (c *rawGRPCClient) closed() { c.until(func(http2.Frame) bool { return false }) }

func ends(stream uint32) func(http2.Frame) bool {
	return func(f http2.Frame) bool {
		h, ok := f.(*http2.HeadersFrame)
		return ok && h.StreamID == stream && h.StreamEnded()
	}
}

// isClosedByServer says that a connection is closed before a byte came, within a time: one that is
// served may stay silent indefinitely.
func isClosedByServer(t *testing.T, address string, limit time.Duration) bool {
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(limit))
	_, err = conn.Read(make([]byte, 1))
	return err != nil && !isTimeout(err)
}

func isTimeout(err error) bool {
	var timeout net.Error
	return errors.As(err, &timeout) && timeout.Timeout()
}

func TestConnectionsBeyondTheBoundAreRefused(t *testing.T) {
	g := start(t, func(o *Options) { o.ConnectionsMax, o.RequestTimeout = 2, waitTimeout })
	g.node.hold(true) // the connections are busy, since a new one would replace one that is idle
	open := map[string][]net.Conn{}
	for range 2 {
		c := g.dialRaw(t)
		c.request(1, putMethod, &kvpb.PutRequest{Key: []byte("k")})
		open["grpc"] = append(open["grpc"], c.Conn)
		open["http"] = append(open["http"], sendPartialRequest(t, g.http, "GET /v1/k HTTP/1.1\r\nHost: x\r\n\r\n"))
	}
	eventually(t, "all are queued", func() bool { return g.node.queued() == 4 })
	for name, address := range map[string]string{"http": g.http, "grpc": g.grpcAddr} {
		labels := fmt.Sprintf(`{listener=%q}`, name)
		require.Contains(t, g.metricsText(), "lockstep_connections"+labels+" 2\n")
		require.True(t, isClosedByServer(t, address, waitTimeout))
		require.Contains(t, g.metricsText(), "lockstep_connections_refused_total"+labels+" 1\n")
		for _, c := range open[name] {
			c.Close()
		}
		eventually(t, "a connection is accepted again", func() bool {
			return !isClosedByServer(t, address, 100*time.Millisecond)
		})
	}
}

func (g *testServer) metricsText() string {
	_, body := g.admin("GET", "/metrics", "")
	return body
}

func TestRateOfOneAddress(t *testing.T) {
	t.Parallel()
	const burst = 30
	g := start(t, func(o *Options) { o.RateMax, o.RateBurst = 1, burst })
	g.put("k", "v")
	// admitted counts what passes until something is refused: each second that a slow machine takes
	// lets one more pass.
	admitted := func(refused func() bool) (n int) {
		eventually(t, "something is refused", func() bool { n++; return refused() })
		return n - 1
	}
	var r *http.Response
	var body string
	require.GreaterOrEqual(t, admitted(func() bool {
		r, body = g.send("GET /v1/k", "", "-")
		return r.StatusCode != 200
	}), burst-1)
	require.Equal(t, 429, r.StatusCode)
	require.Equal(t, "1", r.Header.Get("Retry-After"))
	require.True(t, strings.HasSuffix(problemOf(t, r, body).Type, "#rate-limited"))
	for range 10 { // a health check must always get an answer
		r, _ = g.send("GET /livez", "", "-")
		require.Equal(t, 200, r.StatusCode)
	}

	c := g.kv()
	var err error
	get := func() error {
		_, err = c.Get(background(t), &kvpb.GetRequest{Key: []byte("k")})
		return err
	}
	require.Less(t, admitted(func() bool { return get() != nil }), burst/2, "it is one bound for all ways in")
	require.Equal(t, codes.ResourceExhausted, status.Code(err))
	reason, retry, _ := details(t, err)
	require.Equal(t, "OVERLOADED", reason)
	require.Equal(t, time.Second, retry)
	eventually(t, "one more may pass", func() bool { return get() == nil })
}

// A pipeline's operations count each for itself.
func TestRateOfAPipeline(t *testing.T) {
	g := start(t, func(o *Options) { o.RateMax, o.RateBurst = 1, 4 })
	const operations = 100
	p := g.pipeline() // this is the first one
	var ops []*kvpb.Operation
	for id := range uint64(operations) {
		ops = append(ops, &kvpb.Operation{Id: id, Kind: kvpb.OperationKind_OPERATION_KIND_GET, Key: []byte("k")})
	}
	p.send(ops...)
	refused := 0
	for _, r := range p.receive(operations) {
		if r.Code == uint32(codes.ResourceExhausted) {
			refused++
		}
	}
	require.GreaterOrEqual(t, refused, operations/2, "each second that a slow machine takes lets one more pass")
	require.Less(t, refused, operations)
}

// Callers on the access list share an address and not their rate.
func TestRateOfOneCaller(t *testing.T) {
	list := newAccessList(t)
	g := start(t, func(o *Options) { o.RateMax, o.Access = 1, list })
	status := func(token string) int {
		r, _ := g.send("GET /v1/a/k", "Authorization: Bearer "+token, "-")
		return r.StatusCode
	}
	require.Equal(t, 404, status(writerToken))
	require.Equal(t, 404, status(adminToken))
	eventually(t, "its second is used up", func() bool { return status(adminToken) == 429 })
	require.Equal(t, 401, status("guess"))
	guesses := 0
	eventually(t, "strangers count by address", func() bool {
		guesses++
		return status(fmt.Sprint("guess ", guesses)) == 429
	})
}

func TestSlowHeaders(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.ReadHeaderTimeout, o.SilenceMax = 100*time.Millisecond, service.SilenceMin })
	_, err := io.ReadAll(sendPartialRequest(t, g.http, "GET /v1/k HTTP/1.1\r\nHost: "))
	require.False(t, isTimeout(err), "the server closed it")

	_, err = io.ReadAll(sendPartialRequest(t, g.grpcAddr, ""))
	require.NoError(t, err, "the server closed what did not begin to speak")

	c := g.dialRaw(t)
	all := headers("/lockstep.kv.v1.KV/Get")
	_ = c.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: all[:5]})
	c.closed()
}

// A valid request on a slow link must not get status 400, after which no client would retry.
func TestHeadersThatTimeOutWithinALineGetNoResponse(t *testing.T) {
	t.Parallel()
	g, etcd := startWithEtcd(t, func(o *Options) { o.ReadHeaderTimeout = 100 * time.Millisecond })
	for _, address := range []string{g.http, strings.TrimPrefix(g.adminURL, "http://"), etcd.grpcAddr} {
		for _, part := range []string{"GET /v1/the-first-half-of-a-key", "GET /v1/k HTTP/1.1\r\nHost: x\r\nAcc"} {
			response, err := io.ReadAll(sendPartialRequest(t, address, part))
			require.False(t, isTimeout(err), "the server closed it")
			require.Empty(t, string(response), "%q at %s", part, address)
		}
	}
}

// The call of a client that sends half a message and then only answers pings ends; its connection
// stays.
func TestSlowBodyOverGRPC(t *testing.T) {
	g := start(t, func(o *Options) {
		o.BodyTimeout, o.RequestTimeout = 50*time.Millisecond, 50*time.Millisecond // and the grace
	})
	c := g.dialRaw(t)
	c.call(1, "/lockstep.kv.v1.KV/Put")
	body := message(&kvpb.PutRequest{Key: []byte("k"), Value: []byte("value")})
	_ = c.WriteData(1, false, body[:7])
	require.True(t, c.until(ends(1)))
	_, _, found := g.node.machine.Get([]byte("k"))
	require.False(t, found)
	stream := uint32(1)
	// a busy machine may send it too slowly as well
	eventually(t, "a whole message is taken", func() bool {
		stream += 2
		c.call(stream, "/lockstep.kv.v1.KV/Put")
		_ = c.WriteData(stream, true, body)
		require.True(t, c.until(ends(stream)))
		_, _, found = g.node.machine.Get([]byte("k"))
		return found
	})
}

// startWithLargeValue has a value of a megabyte under k.
func startWithLargeValue(t *testing.T) *testServer {
	g := start(t, func(o *Options) { o.BodyTimeout, o.RequestTimeout = 300*time.Millisecond, 300*time.Millisecond })
	g.node.write("k", strings.Repeat("v", 1<<20)) // a slow machine would not receive it in time
	return g
}

// The client asks for more than the system's buffers take, and reads none of it.
func TestSlowReaderOverHTTP(t *testing.T) {
	t.Parallel()
	g := startWithLargeValue(t)
	conn := sendPartialRequest(t, g.http, "")
	require.NoError(t, conn.(*net.TCPConn).SetReadBuffer(4<<10))
	_, err := io.WriteString(conn, strings.Repeat("GET /v1/k HTTP/1.1\r\nHost: x\r\n\r\n", 50))
	require.NoError(t, err)
	_, err = io.ReadFull(conn, make([]byte, 1))
	require.NoError(t, err, "it is served")
	eventually(t, "it is closed", func() bool {
		return strings.Contains(g.metricsText(), `lockstep_connections{listener="http"} 0`+"\n")
	})
}

// A client that gives a response no window loses its stream, and keeps its connection.
func TestSlowReaderOverGRPC(t *testing.T) {
	t.Parallel()
	g := startWithLargeValue(t)
	get := &kvpb.GetRequest{Key: []byte("k"), Consistency: kvpb.Consistency_CONSISTENCY_STALE}
	for _, method := range []string{"Get", "Pipeline"} {
		q := message(get)
		if method == "Pipeline" {
			q = message(&kvpb.PipelineRequest{
				Operations: []*kvpb.Operation{
					{Id: 1, Kind: kvpb.OperationKind_OPERATION_KIND_GET, Key: get.Key, Consistency: get.Consistency},
				},
			})
		}
		// on a busy machine the request itself may come too late
		eventually(t, "it is reset", func() bool {
			c := g.dialRaw(t)
			c.call(1, "/lockstep.kv.v1.KV/"+method)
			_ = c.WriteData(1, method == "Get", q)
			if c.untilReset(1) != http2.ErrCodeProtocol {
				return false
			}
			c.ping()
			return true
		})
		g.requireNothingHeld()
	}
	require.Zero(t, testutil.ToFloat64(g.Metrics.ConnectionsCut))
	require.NotContains(t, g.logged.String(), "panic")
}

func TestIdleConnectionsAreClosed(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.IdleTimeout = 100 * time.Millisecond })
	answer, err := io.ReadAll(sendPartialRequest(t, g.http, "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n"))
	require.NoError(t, err)
	require.Contains(t, string(answer), "200 OK")
	g.dialRaw(t).closed()
}

func TestStreamsBeyondTheBoundAreRefused(t *testing.T) {
	g := start(t, func(o *Options) { o.StreamsMax = 2 })
	c := g.dialRaw(t)
	for stream := uint32(1); stream <= 5; stream += 2 {
		c.call(stream, "/lockstep.kv.v1.KV/Pipeline")
	}
	require.True(t, c.until(func(f http2.Frame) bool {
		reset, ok := f.(*http2.RSTStreamFrame)
		return ok && reset.StreamID == 5 && reset.ErrCode == http2.ErrCodeRefusedStream
	}))
}

func TestTooManyHeaders(t *testing.T) {
	g := start(t, func(o *Options) { o.HeadersMax = 20 })
	r, body := g.send("GET /v1/k", strings.Repeat("X: y\n", 21), "-")
	require.Equal(t, http.StatusRequestHeaderFieldsTooLarge, r.StatusCode)
	problemOf(t, r, body)
	r, _ = g.send("GET /v1/k", strings.Repeat("X: y\n", 15), "-")
	require.Equal(t, 404, r.StatusCode)

	many := func(n int) context.Context {
		md := metadata.MD{}
		for range n {
			md.Append("x", "y")
		}
		return metadata.NewOutgoingContext(background(t), md)
	}
	_, err := g.kv().Get(many(21), &kvpb.GetRequest{Key: []byte("k")})
	require.Equal(t, codes.ResourceExhausted, status.Code(err))
	_, err = g.kv().Get(many(10), &kvpb.GetRequest{Key: []byte("k")})
	require.NoError(t, err)
}

func TestTheLimitOnHeadersMayExceedThatOfNetHTTP(t *testing.T) {
	own, etcd := startWithEtcd(t, func(o *Options) { o.HeadersMax = 2 * http.DefaultMaxHeaderValueCount })
	headers := strings.Repeat("X: y\r\n", http.DefaultMaxHeaderValueCount+1)
	for _, address := range []string{own.http, etcd.grpcAddr} {
		r, _ := rawTo(t, address, "GET /livez HTTP/1.1\r\nHost: x\r\n"+headers+"\r\n")
		require.Equal(t, http.StatusOK, r.StatusCode)
	}
}

// gRPC's own client would not send them: it knows the server's bound.
func TestHeaderBytesOverGRPC(t *testing.T) {
	g := start(t, nil)
	c := g.dialRaw(t)
	var more []string
	for i := range 40 {
		more = append(more, fmt.Sprint("x-", i), strings.Repeat("a", 1000))
	}
	all := headers("/lockstep.kv.v1.KV/Pipeline", more...)
	first := min(len(all), 16<<10)
	require.NoError(t,
		c.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: all[:first], EndHeaders: first == len(all)}))
	for rest := all[first:]; len(rest) > 0; {
		n := min(len(rest), 16<<10)
		c.WriteContinuation(1, n == len(rest), rest[:n]) // it may have hung up by now
		rest = rest[n:]
	}
	refused := false
	c.until(func(f http2.Frame) bool {
		_, refused = f.(*http2.RSTStreamFrame)
		return refused
	})
	require.True(t, refused)
}

func TestRefusalsAtLimitsNameThem(t *testing.T) {
	limited := start(t, func(o *Options) { o.RateMax, o.RateBurst = 2, 1 })
	const rate = "2 a second (server.rate-max"
	eventually(t, "HTTP names the rate", func() bool {
		_, text := limited.send("PUT /v1/k", "", "v")
		return strings.Contains(text, rate)
	})
	client := limited.kv()
	eventually(t, "gRPC names the rate", func() bool {
		_, err := client.Put(background(t), &kvpb.PutRequest{Key: []byte("k")})
		return strings.Contains(fmt.Sprint(err), rate)
	})
	g := start(t, nil)
	for want, reply := range map[string]cluster.Reply{
		`\d+ bytes .*\(kv.data-bytes-max`: {Outcome: cluster.Refused, Reason: cluster.ReasonDataFull},
		`131072 \(kv.request-keys-max`:    {Outcome: cluster.Done, Result: kv.Result{Status: kv.RequestKeysFull}},
		`262144 \(kv.leases-max`:          {Outcome: cluster.Done, Result: kv.Result{Status: kv.LeasesFull}},
	} {
		g.node.force(reply)
		_, text := g.send("PUT /v1/k", "", "v")
		require.Regexp(t, want, text)
		_, err := g.kv().Put(background(t), &kvpb.PutRequest{Key: []byte("k")})
		require.Regexp(t, want, err)
	}
}

// Connections that never finish a request keep no health check and no other client out, however
// many there are.
func TestConnectionsInUseReplaceOthers(t *testing.T) {
	t.Parallel()
	const bound = 12
	g := start(t, func(o *Options) { o.ConnectionsMax, o.Access = bound, newAccessList(t) })
	used := g.dial()
	stream, err := kvpb.NewKVClient(used).Pipeline(contextWithToken(t, adminToken))
	require.NoError(t, err)
	ask := func(id uint64) {
		t.Helper()
		require.NoError(t,
			stream.Send(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{{Id: id, Kind: opPut, Key: []byte("k")}}}))
		_, err := stream.Recv()
		require.NoError(t, err)
	}
	ask(1)
	for i := range bound {
		sendPartialRequest(t, g.http, "PUT /v1/k"+headersWithoutBody)
		if i == 0 {
			continue // the stream has this place
		}
		c := g.dialRaw(t)
		c.call(1, []string{"/grpc.health.v1.Health/Watch", putMethod}[i%2], "authorization", "Bearer "+adminToken)
		if i%2 == 0 {
			c.data(1, message(&healthpb.HealthCheckRequest{}))
		}
	}
	fresh := http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	for range 2 * bound {
		eventually(t, "a health check is answered", func() bool {
			r, err := fresh.Get("http://" + g.http + "/livez")
			if err != nil {
				return false
			}
			r.Body.Close()
			return r.StatusCode == 200
		})
		eventually(t, "so is one over gRPC", func() bool {
			conn := g.dial()
			defer conn.Close()
			_, err := healthpb.NewHealthClient(conn).Check(contextWithToken(t, ""), &healthpb.HealthCheckRequest{})
			return err == nil
		})
	}
	ask(2) // a stream in use stays
	require.Contains(t, g.metricsText(), fmt.Sprintf("lockstep_connections_refused_total{listener=%q}", "http"))
}
