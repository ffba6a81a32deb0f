package server

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

// gatewayClient is an HTTP client of etcd's port.
type gatewayClient struct {
	*testServer // its grpcAddr is etcd's port
	client      *http.Client
	security    []grpc.DialOption
}

// overEachProtocol runs a test with HTTP/1.1, and with both versions of HTTP over TLS. The TLS
// clients present the certificate "alice" if asAlice is set.
func overEachProtocol(t *testing.T, asAlice bool, change func(*Options), test func(*testing.T, *gatewayClient)) {
	for _, protocol := range []string{"plain", "HTTP/1.1", "HTTP/2.0"} {
		t.Run(protocol, func(t *testing.T) {
			f, transport := certificatetest.New(t), &http.Transport{ForceAttemptHTTP2: protocol == "HTTP/2.0"}
			_, etcd := startWithEtcd(t, func(o *Options) {
				if protocol != "plain" {
					o.TLS = f.Keyring("demo", 1).ForClients()
				}
				if change != nil {
					change(o)
				}
			})
			g := &gatewayClient{testServer: etcd, client: &http.Client{Transport: transport}}
			t.Cleanup(transport.CloseIdleConnections)
			if protocol != "plain" {
				transport.HTTP2 = &http.HTTP2Config{MaxReceiveBufferPerStream: 64 * kib}
				if transport.TLSClientConfig = f.ToServers(); asAlice {
					transport.TLSClientConfig = f.ToServers(f.Pair(f.Client("alice", time.Hour)))
				}
				g.security = append(g.security, grpc.WithTransportCredentials(credentials.NewTLS(f.ToServers())))
				require.Equal(t, protocol, g.open("GET /version", "").Proto)
			}
			test(t, g)
		})
	}
}

// open sends a request, whose line is such as "POST /v3/watch". headers are names and values.
func (g *gatewayClient) open(line, body string, headers ...string) *http.Response {
	method, path, _ := strings.Cut(line, " ")
	q, err := http.NewRequestWithContext(background(g.t), method, g.URL(g.grpcAddr)+path, strings.NewReader(body))
	require.NoError(g.t, err)
	for i := 0; i < len(headers); i += 2 {
		q.Header.Set(headers[i], headers[i+1])
	}
	r, err := g.client.Do(q)
	require.NoError(g.t, err, line)
	g.t.Cleanup(func() { r.Body.Close() })
	return r
}

// call returns the status and the body of a response, as in "200 ok".
func (g *gatewayClient) call(line, body string, headers ...string) string {
	r := g.open(line, body, headers...)
	all, err := io.ReadAll(r.Body)
	require.NoError(g.t, err, line)
	return fmt.Sprint(r.StatusCode, " ", strings.TrimSpace(string(all)))
}

func toBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func putJSON(key, value string) string {
	return fmt.Sprintf(`{"key":%q,"value":%q}`, toBase64(key), toBase64(value))
}

func TestTheGatewayReadsWhatEtcdsClientsSend(t *testing.T) {
	overEachProtocol(t, false, nil, func(t *testing.T, g *gatewayClient) {
		tooMany := `{"success":[` + strings.Repeat(`{},`, 1<<19) + `{}]}`
		for _, test := range [][3]string{
			{"POST /v3/kv/put", `{"key":"YQ","value":"-_8=","unknown":[1]}`, `^200 {"header":{"cluster_id":"\d+",`},
			{"POST /v3beta/kv/range", `{"key":"YQ==","rangeEnd":"Yg==","limit":"1","sort_order":1} rest`,
				`^200 {"header":{[^}]+},"kvs":\[{"key":"YQ==",[^}]+"version":"1","value":"\+/8="}\],"count":"1"}$`},
			{"POST /v3/kv/range", `{"key":"Yg=="}`, `^200 {"header":{[^}]+}}$`},
			{"POST /v3/kv/txn", ` `, `^200 .*"succeeded":true`},
			{"POST /v3/kv/range", ``, `^400 {"code":3,"error":"etcdserver: key is not provided","message":"etcds`},
			{"POST /v3/kv/put", `{"key":"a b"}`, `^400 {"code":3,.*invalid value`},
			{"POST /v3/kv/put", `{"key":"` + strings.Repeat("<", 1<<20) + `"}`, `^400 {"code":3,.*\.\.\."}$`},
			{"POST /v3/kv/put", putJSON("a", strings.Repeat("v", 5<<20)), `^400 .*too large`},
			{"POST /v3/kv/txn", tooMany, `^400 .*too many operations in txn request`},
			{"POST /v3/kv/txn", strings.Repeat(`{"success":[{"request_txn":`, 500), `^400 `},
			{"POST /v3/kv/lease/revoke", `{"ID":7}`, `^404 {"code":5,"error":"etcdserver: requested lease not found"`},
			{"POST /v3/lease/keepalive", `{"ID":7} {"ID":"8"}`, `^200 {"result":.*"ID":"7"}}\n{"result":.*"ID":"8"}}$`},
			{"POST /v3/watch", `{"create_request":`, `^400 {"error":{"code":3,"grpc_code":3,"http_code":400,`},
			{"POST /v3/auth/user/add", `{}`, `^501 .*access list`},
			{"POST /v3alpha/kv/range", `{}`, `^404 {"code":5,`},
			{"GET /v3/kv/range", ``, `^405 .*use POST`},
			{"GET /version", ``, `^200 {"etcdserver":"3.7.\d+","etcdcluster":"3.7.0","storage":"3.7.0"}$`},
			{"GET /metrics", ``, `grpc_server_handled_total{grpc_code="OK",grpc_method="Put",[^}]+} 1\n`},
		} {
			require.Regexp(t, test[2], g.call(test[0], test[1]), "%s %.80s", test[0], test[1])
		}
		require.Regexp(t, `^403 .*cors-origins`,
			g.call("POST /v3/kv/put", putJSON("a", "forged"), "Sec-Fetch-Site", "cross-site"))
		g.requireNothingHeld()
	})
}

func TestTheGatewayFollowsTheAccessList(t *testing.T) {
	withList := func(o *Options) { o.Access = newAccessList(t) }
	overEachProtocol(t, false, withList, func(t *testing.T, g *gatewayClient) {
		login := g.call("POST /v3/auth/authenticate", `{"name":"any","password":"`+writerToken+`"}`)
		var session struct{ Token string }
		require.NoError(t, json.Unmarshal([]byte(strings.TrimPrefix(login, "200 ")), &session))
		for _, test := range [][4]string{
			{"kv/put", putJSON("a/k", "v"), session.Token, `^200 `},
			{"kv/put", putJSON("a/k", "v"), "Bearer " + writerToken, `^200 `},
			{"kv/put", putJSON("b/k", "v"), session.Token, `^403 .*permission denied`},
			{"kv/put", putJSON("a/k", "v"), readerToken, `^403 `},
			{"kv/put", putJSON("a/k", "v"), "wrong", `^401 .*invalid auth token`},
			{"kv/put", putJSON("a/k", strings.Repeat("v", 100*kib)), "", `^400 .*user name is empty`},
			{"kv/txn", `{"failure":[{"request_put":` + putJSON("b", "") + `}]}`, session.Token, `^403 `},
			{"lock/lock", `{"name":"Yg=="}`, session.Token, `^403 `},
			{"maintenance/snapshot", ``, session.Token, `^403 {"error":{"code":7,`},
			{"auth/authenticate", `{"name":"` + strings.Repeat("x", 8*kib) + `"}`, "", `^400 .*too large`},
		} {
			require.Regexp(t, test[3], g.call("POST /v3/"+test[0], test[1], "Authorization", test[2]), test[0])
		}
		watch := g.open("POST /v3/watch", `{"create_request":{"key":"Yg=="}}`, "Authorization", session.Token)
		line, err := bufio.NewReader(watch.Body).ReadString('\n')
		require.NoError(t, err)
		require.Regexp(t, `"canceled":true.*permission denied`, line)
		require.Equal(t, "200 ok", g.call("GET /readyz", ""))
	})
	overEachProtocol(t, true, withList, func(t *testing.T, g *gatewayClient) {
		require.Equal(t, g.TLS != nil, strings.HasPrefix(g.call("POST /v3/kv/put", putJSON("b", "")), "200 "))
	})
}

func TestGrpcTimeoutEndsACallOfTheGateway(t *testing.T) {
	overEachProtocol(t, false, nil, func(t *testing.T, g *gatewayClient) {
		const watch = `{"create_request":{"key":"YQ=="}}`
		require.Regexp(t, `"error":{"code":4,`, g.call("POST /v3/watch", watch, "Grpc-Timeout", "50m"))
		for _, valid := range []string{"0S", "1M", "99999999H"} {
			require.Regexp(t, `^200 `, g.call("POST /v3/kv/put", putJSON("a", "1"), "Grpc-Timeout", valid))
		}
		for _, invalid := range []string{"5", "5s", "S", "-1S", "1.5S"} {
			require.Regexp(t, `^400 .*invalid grpc-timeout`,
				g.call("POST /v3/kv/put", putJSON("a", "1"), "Grpc-Timeout", invalid))
		}
	})
}

func TestAnExpiredGrpcTimeoutHidesNoOtherError(t *testing.T) {
	overEachProtocol(t, false, nil, func(t *testing.T, g *gatewayClient) {
		require.Regexp(t, `^501 .*access list`, g.call("POST /v3/auth/user/add", `{}`, "Grpc-Timeout", "1n"))
	})
}

func TestEtcdsProbes(t *testing.T) {
	overEachProtocol(t, false, nil, func(t *testing.T, g *gatewayClient) {
		expect := func(responses map[string]string) {
			t.Helper()
			for path, response := range responses {
				require.Equal(t, response, g.call("GET "+path, ""), path)
			}
		}
		const healthy = `200 {"health":"true","reason":""}`
		expect(map[string]string{"/health": healthy, "/livez": "200 ok", "/readyz/linearizable_read": "200 ok",
			"/readyz/non_learner": "200 ok", "/readyz/data_corruption": "200 ok",
			"/readyz?verbose": "200 [+]serializable_read ok\n[+]linearizable_read ok\nok"})

		for _, request := range []string{"OPTIONS /", "OPTIONS /health", "HEAD /health", "POST /metrics"} {
			require.Regexp(t, `^200`, g.call(request, ""), request)
		}

		g.node.set(func(s *cluster.Status) { s.Contradictions = make([]cluster.Contradiction, 1) })
		require.Regexp(t, `^503 .*contradiction`, g.call("GET /readyz/data_corruption", ""))

		g.node.set(func(s *cluster.Status) { s.DiskLow = true })
		expect(map[string]string{"/health": `503 {"health":"false","reason":"ALARM NOSPACE"}`,
			"/health?exclude=NOSPACE": healthy, "/readyz": "200 ok"})

		g.node.set(func(s *cluster.Status) { s.DiskLow = false })
		g.node.refuse(cluster.ReasonNoLeader) // it still takes itself for ready
		require.Regexp(t, `^503 .*RANGE ERROR`, g.call("GET /health", ""))

		g.node.set(func(s *cluster.Status) { s.Ready, s.Role.Leader = false, 0 })
		expect(map[string]string{"/health": `503 {"health":"false","reason":"RAFT NO LEADER"}`,
			"/health?serializable=true": healthy, "/livez": "200 ok", "/readyz?exclude=linearizable_read": "200 ok",
			"/readyz": "503 [+]serializable_read ok\n[-]linearizable_read failed: no leader known"})
		require.Regexp(t, `^200`, g.call("OPTIONS /health", ""))
	})
}

// A node that starts without a quorum must pass its liveness probe, and serve no stale keys. Once
// it has reported that it is ready, it serves.
func TestOnlyProbesAreServedBeforeTheNodeWasReady(t *testing.T) {
	notReady := func(o *Options) { o.Backend.(*fakeNode).set(func(s *cluster.Status) { s.Ready = false }) }
	overEachProtocol(t, false, notReady, func(t *testing.T, g *gatewayClient) {
		const stale = `{"key":"YQ==","serializable":true}`
		require.Equal(t, "200 ok", g.call("GET /livez", ""))
		require.Regexp(t, `^503`, g.call("OPTIONS /", ""))
		require.Regexp(t, `^503 {"code":14,`, g.call("POST /v3/kv/range", stale, "Grpc-Timeout", "50m"))
		conn := g.dial(g.security...)
		conn.Connect()
		g.node.set(func(s *cluster.Status) { s.Ready = true })
		require.Equal(t, "200 ok", g.call("GET /readyz", ""))
		g.node.set(func(s *cluster.Status) { s.Ready = false }) // sooner than readiness is polled
		require.Regexp(t, `^200 `, g.call("POST /v3/kv/range", stale))
		_, err := etcdpb.NewKVClient(conn).Range(background(t), &etcdpb.RangeRequest{Key: []byte("a")})
		require.NoError(t, err)
	})
}

// Proxies, and programs that share one tls.Config, offer both versions of HTTP and then speak gRPC.
func TestGRPCClientsMayOfferHTTP1(t *testing.T) {
	t.Parallel()
	f := certificatetest.New(t)
	_, g := startWithEtcd(t, func(o *Options) {
		o.TLS, o.ReadHeaderTimeout = f.Keyring("demo", 1).ForClients(), time.Second
	})
	for _, pause := range []time.Duration{0, 1500 * time.Millisecond} {
		config := f.ToServers()
		config.NextProtos = []string{"http/1.1", "h2"}
		conn := g.dial(grpc.WithTransportCredentials(credentials.NewTLS(config)))
		conn.Connect()
		time.Sleep(pause)
		_, err := etcdpb.NewKVClient(conn).Put(background(t),
			&etcdpb.PutRequest{Key: []byte("k"), Value: make([]byte, 200*kib)}, grpc.WaitForReady(true))
		require.NoError(t, err)
	}
	silent, err := tls.Dial("tcp", g.grpcAddr, f.ToServers())
	require.NoError(t, err)
	defer silent.Close()
	require.NoError(t, silent.SetDeadline(time.Now().Add(waitTimeout)))
	_, err = silent.Read(make([]byte, 1))
	require.ErrorIs(t, err, io.EOF, "a client that sends nothing loses its connection")

	r, err := http.Get("http://" + g.grpcAddr + "/version")
	require.NoError(t, err)
	defer r.Body.Close()
	require.Equal(t, http.StatusBadRequest, r.StatusCode)
}

// The port sends SETTINGS before it chooses a server, and the server then sends its own. RFC 9218
// forbids that the second change this setting.
func TestTheSettingForPrioritiesDoesNotChange(t *testing.T) {
	t.Parallel()
	f := certificatetest.New(t)
	_, g := startWithEtcd(t, func(o *Options) { o.TLS = f.Keyring("demo", 1).ForClients() })
	config := f.ToServers()
	config.NextProtos = []string{"h2", "http/1.1"}
	// The port sends no SETTINGS until gRPC is served.
	grpcConn := g.dial(grpc.WithTransportCredentials(credentials.NewTLS(f.ToServers())))
	_, err := etcdpb.NewKVClient(grpcConn).Range(background(t), &etcdpb.RangeRequest{Key: []byte("k")})
	require.NoError(t, err)

	conn, err := tls.Dial("tcp", g.grpcAddr, config)
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, conn.SetDeadline(time.Now().Add(waitTimeout)))
	io.WriteString(conn, http2.ClientPreface)
	framer := http2.NewFramer(conn, conn)
	require.NoError(t, framer.WriteSettings())
	const getRoot = "\x82\x87\x84" // GET, https and / in HPACK's static table
	require.NoError(t, framer.WriteHeaders(http2.HeadersFrameParam{
		StreamID: 1, BlockFragment: []byte(getRoot), EndHeaders: true, EndStream: true,
	}))
	nextValue := func() uint32 {
		frame, err := framer.ReadFrame()
		require.NoError(t, err)
		require.IsType(t, &http2.SettingsFrame{}, frame)
		value, _ := frame.(*http2.SettingsFrame).Value(http2.SettingNoRFC7540Priorities)
		return value
	}
	ofPort := nextValue()
	require.Equal(t, ofPort, nextValue())
}

// etcd3gw parses each chunk as a message, and lua-resty-etcd waits for the newline.
func TestEachMessageOfAStreamIsOneChunk(t *testing.T) {
	_, g := startWithEtcd(t, nil)
	const body = `{"create_request":{"key":"aw=="}}`
	in := bufio.NewReader(sendPartialRequest(t, g.grpcAddr,
		fmt.Sprintf("POST /v3/watch HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s", len(body), body)))
	line := func() string {
		text, err := in.ReadString('\n')
		require.NoError(t, err)
		return text
	}
	chunk := func() string {
		length, err := strconv.ParseInt(strings.TrimSpace(line()), 16, 0)
		require.NoError(t, err)
		message := line()
		require.Len(t, message, int(length))
		require.Equal(t, "\r\n", line())
		return message
	}
	for line() != "\r\n" {
	}
	require.Contains(t, chunk(), `"created":true`)
	for _, length := range []int{1, 2 * kib, 1 << 20} {
		g.node.write("k", strings.Repeat("v", length))
		require.True(t, strings.HasSuffix(chunk(), toBase64(strings.Repeat("v", length))+"\"}}]}}\n"))
	}
	go g.Stop(background(t))
	require.Regexp(t, `^{"error":{"code":14,.*server stopped`, chunk())
}

func TestARangeThroughTheGatewayHoldsOnlyWhatTheStoreDoesNot(t *testing.T) {
	short.SkipRace(t, "measures memory")
	const keys, size, all = 2000, 8 * kib, `{"key":"aw==","range_end":"bA=="}`
	limits := func(o *Options) { o.SendingBytesMax, o.BodyTimeout = 4<<20, time.Hour }
	overEachProtocol(t, false, limits, func(t *testing.T, g *gatewayClient) {
		g.node.keepNoHistory()
		for i := range keys {
			g.node.write(fmt.Sprint("k", i), strings.Repeat("v", size))
		}
		before := heapBytes()
		slow := g.open("POST /v3/kv/range", all)
		require.Less(t, heapBytes()-before, int64(keys*size/4))
		require.Less(t, g.Leaving.Usage().Bytes, int64(keys*size/10))
		want, err := etcdpb.NewKVClient(g.dial(g.security...)).Range(background(t),
			&etcdpb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l")}, grpc.MaxCallRecvMsgSize(math.MaxInt32))
		require.NoError(t, err)

		g.node.write("k0", "new")
		g.node.compact()
		var body strings.Builder
		eventually(t, "the values count", func() bool {
			_, err := io.CopyN(&body, slow.Body, 64*kib)
			require.NoError(t, err)
			return g.Leaving.Usage().Bytes > keys*size/10
		})
		_, err = io.Copy(&body, slow.Body)
		require.NoError(t, err)
		var got etcdpb.RangeResponse
		require.NoError(t, protojson.Unmarshal([]byte(body.String()), &got))
		require.True(t, proto.Equal(want, &got))
		g.requireNothingHeld()
	})
}

func TestGatewayClientsThatStopLoseTheirRequests(t *testing.T) {
	t.Parallel()
	impatient := func(o *Options) { o.BodyTimeout = time.Second }
	overEachProtocol(t, false, impatient, func(t *testing.T, g *gatewayClient) {
		idle := bufio.NewReader(g.open("POST /v3/watch", `{"create_request":{"key":"aQ=="}}`).Body)
		unreadWatch := g.open("POST /v3/watch", `{"create_request":{"key":"aw==","range_end":"bA=="}}`)
		for i := range 16 {
			g.node.write(fmt.Sprint("k", i), strings.Repeat("v", 1<<20))
		}
		unreadRange := g.open("POST /v3/kv/range", `{"key":"aw==","range_end":"bA=="}`)
		rest, more := io.Pipe()
		unfinished, err := g.client.Post(g.URL(g.grpcAddr)+"/v3/kv/put", "",
			io.MultiReader(strings.NewReader(`{"key":`), rest))
		require.NoError(t, err)
		more.Close()
		unfinished.Body.Close()
		require.Equal(t, http.StatusBadRequest, unfinished.StatusCode)

		eventually(t, "one watch ends", func() bool { open, _ := g.Watches.Stats(); return open == 1 })
		g.requireNothingHeld()
		for _, r := range []*http.Response{unreadWatch, unreadRange} {
			_, err := io.Copy(io.Discard, r.Body)
			require.Error(t, err, "an incomplete response must not look complete")
		}
		g.node.write("i", "a watch without events has no timeout")
		for _, part := range []string{"created", "events"} {
			line, err := idle.ReadString('\n')
			require.NoError(t, err)
			require.Contains(t, line, part)
		}
	})
}

// One message is one write to net/http, whose progress must count all the same.
func TestAGatewayWatcherThatKeepsReadingIsNotCutOff(t *testing.T) {
	t.Parallel()
	const timeout, body = 500 * time.Millisecond, `{"create_request":{"key":"aw=="}}`
	_, g := startWithEtcd(t, func(o *Options) { o.BodyTimeout = timeout })
	// It is repeated if it fails, since a busy machine may pause for longer than the timeout.
	eventually(t, "the event arrives", func() bool {
		conn := sendPartialRequest(t, g.grpcAddr, "")
		defer conn.Close()
		require.NoError(t, conn.(*net.TCPConn).SetReadBuffer(64*kib))
		fmt.Fprintf(conn, "POST /v3/watch HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s", len(body), body)
		_, err := conn.Read(make([]byte, kib))
		g.node.write("k", strings.Repeat("v", 1<<20))
		for i := 0; i < 85 && err == nil; i++ {
			time.Sleep(3 * timeout / 85)
			_, err = io.CopyN(io.Discard, conn, 16*kib)
		}
		return err == nil
	})
}

// Java's HttpClient has one connection to a server, and fails at its limit on streams.
func TestOneConnectionOfHTTP2CarriesManyWatches(t *testing.T) {
	f := certificatetest.New(t)
	_, g := startWithEtcd(t, func(o *Options) { o.TLS = f.Keyring("demo", 1).ForClients() })
	transport := &http.Transport{ForceAttemptHTTP2: true, TLSClientConfig: f.ToServers()}
	conn, err := transport.NewClientConn(background(t), "https", g.grpcAddr)
	require.NoError(t, err)
	defer conn.Close()
	client := &gatewayClient{testServer: g, client: &http.Client{Transport: conn}}
	for range 100 {
		require.Positive(t, conn.Available())
		require.Equal(t, "HTTP/2.0", client.open("POST /v3/watch", `{"create_request":{"key":"aw=="}}`).Proto)
	}
}

// Browsers connect ahead of their requests, and Go keeps the connection of a canceled one.
func TestAnUnusedConnectionOfHTTP2IsNotTakenForGRPC(t *testing.T) {
	t.Parallel()
	f := certificatetest.New(t)
	_, g := startWithEtcd(t, func(o *Options) {
		o.TLS, o.ReadHeaderTimeout = f.Keyring("demo", 1).ForClients(), time.Second
	})
	transport := &http.Transport{ForceAttemptHTTP2: true, TLSClientConfig: f.ToServers()}
	conn, err := transport.NewClientConn(background(t), "https", g.grpcAddr)
	require.NoError(t, err)
	defer conn.Close()
	eventually(t, "the connection ends", func() bool { return conn.Err() != nil })
}

// With a copy for each, 480 watchers that did not read delayed the others by 40 seconds.
func TestGatewayWatchersShareTheMemoryOfAnEvent(t *testing.T) {
	const watchers, size = 8, 1 << 20
	overEachProtocol(t, false, func(o *Options) { o.BodyTimeout = time.Hour }, func(t *testing.T, g *gatewayClient) {
		var streams []*bufio.Reader
		for i := range watchers {
			body := fmt.Sprintf(`{"create_request":{"key":"aw==","watch_id":%d}}`, 1+i%2)
			streams = append(streams, bufio.NewReader(g.open("POST /v3/watch", body).Body))
			_, err := streams[i].ReadString('\n')
			require.NoError(t, err)
		}
		g.node.write("k", strings.Repeat("v", size))
		for _, stream := range streams {
			_, err := stream.Peek(1)
			require.NoError(t, err)
		}
		require.Less(t, g.Leaving.Usage().Bytes, int64(3*size), "one copy in base64 for each id")
		for i, stream := range streams {
			line, err := stream.ReadString('\n')
			require.NoError(t, err)
			require.Contains(t, line[:kib], fmt.Sprintf(`"watch_id":"%d"`, 1+i%2))
			require.True(t, strings.Contains(line, toBase64(strings.Repeat("v", size))))
		}
		g.requireNothingHeld()
	})
}

// One connection of HTTP/2 carries a thousand requests, so even small unfinished ones must count.
func TestUnfinishedRequestsOfHTTP2AreCounted(t *testing.T) {
	overEachProtocol(t, false, func(o *Options) { o.BodyTimeout = time.Hour }, func(t *testing.T, g *gatewayClient) {
		if g.open("GET /livez", "").ProtoMajor != 2 {
			return
		}
		body := putJSON("k", "v")
		rest, more := io.Pipe()
		defer more.Close()
		q, err := http.NewRequestWithContext(background(t), "POST", g.URL(g.grpcAddr)+"/v3/kv/put", rest)
		require.NoError(t, err)
		q.ContentLength = int64(len(body))
		go g.client.Do(q)
		eventually(t, "it counts", func() bool { return g.Arriving.Usage().Bytes >= 16*kib })
		io.WriteString(more, body)
		more.Close()
		g.requireNothingHeld()
	})
}

func TestTheGatewayReservesTheDecodedSizeOfARequest(t *testing.T) {
	_, g := startWithEtcd(t, nil)
	reserved := make(chan int64, 1)
	g.node.answerBy(func(r *Request) (cluster.Reply, bool) {
		if r.Command.Kind == kv.Transaction && len(r.Command.Txn.Then) > 0 {
			reserved <- g.Arriving.Usage().Bytes
		}
		return cluster.Reply{}, false
	})
	const reads = 120
	body := `{"success":[` + strings.Repeat(`{"request_range":{"key":"YQ==","limit":1}},`, reads) +
		`{"request_put":{"key":"YQ=="}}]}`
	r, text := post(t, "POST", "http://"+g.grpcAddr+"/v3/kv/txn", strings.NewReader(body))
	require.Equal(t, http.StatusOK, r.StatusCode, text)
	require.Greater(t, <-reserved, int64(2*reads*service.SubmessageBytes))
	g.requireNothingHeld()
}

func TestStopWaitsForTheRequestsOfTheGateway(t *testing.T) {
	_, g := startWithEtcd(t, func(o *Options) { o.RequestTimeout = waitTimeout })
	g.node.hold(true)
	body := putJSON("a", "1")
	sendPartialRequest(t, g.grpcAddr,
		fmt.Sprintf("POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s", len(body), body))
	eventually(t, "queued", func() bool { return g.node.queued() == 1 })
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	require.ErrorIs(t, g.Stop(ctx), context.DeadlineExceeded)
}
