package server

import (
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/grpcapi"
	"github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	rpcstatus "google.golang.org/genproto/googleapis/rpc/status"
	"google.golang.org/grpc/codes"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

const putMethod, pipelineMethod = "/lockstep.kv.v1.KV/Put", "/lockstep.kv.v1.KV/Pipeline"

// callStatus is how a call ended: its code, and the reason of its ErrorInfo.
type callStatus struct {
	code   codes.Code
	reason string
}

// plain has the server send headers that each can be read for itself.
var plain = http2.Setting{ID: http2.SettingHeaderTableSize, Val: 0}

// readStatuses reads until so many streams have ended.
func (c *rawGRPCClient) readStatuses(n int) map[uint32]callStatus {
	c.t.Helper()
	all := map[uint32]callStatus{}
	c.SetDeadline(time.Now().Add(waitTimeout))
	require.True(c.t, c.until(func(f http2.Frame) bool {
		h, ok := f.(*http2.HeadersFrame)
		if !ok {
			return false
		}
		fields, err := hpack.NewDecoder(4096, nil).DecodeFull(h.HeaderBlockFragment())
		require.NoError(c.t, err)
		e, found := callStatus{}, false
		for _, field := range fields {
			switch field.Name {
			case "grpc-status":
				_, err := fmt.Sscan(field.Value, &e.code)
				require.NoError(c.t, err)
				found = true
			case "grpc-status-details-bin":
				raw, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(field.Value, "="))
				require.NoError(c.t, err)
				var s rpcstatus.Status
				require.NoError(c.t, proto.Unmarshal(raw, &s))
				for _, d := range s.Details {
					if info := new(errdetails.ErrorInfo); d.MessageIs(info) {
						require.NoError(c.t, d.UnmarshalTo(info))
						e.reason = info.Reason
					}
				}
			}
		}
		if found {
			all[h.StreamID] = e
		}
		return len(all) >= n
	}), "%v", all)
	return all
}

// data sends bytes in frames.
func (c *rawGRPCClient) data(stream uint32, b []byte) {
	for len(b) > 0 {
		n := min(len(b), frameBytesMax)
		_ = c.WriteData(stream, false, b[:n])
		b = b[n:]
	}
}

// requireNothingHeld says that all accounts are closed.
func (g *testServer) requireNothingHeld() {
	g.t.Helper()
	eventually(g.t, "nothing is held", func() bool {
		arriving, leaving := g.Arriving.Usage(), g.Leaving.Usage()
		return arriving.Bytes+leaving.Bytes == 0 && arriving.Waiting+leaving.Waiting == 0
	})
}

// The caller is authorized by the headers. Without a token nothing of a message is waited for.
func TestStrangersAreRefusedBeforeTheirMessage(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	c := g.dialRaw(t, plain)
	methods := []string{
		putMethod, "/lockstep.kv.v1.KV/Get", pipelineMethod, "/lockstep.kv.v1.Cluster/Status",
		"/lockstep.kv.v1.Cluster/Backup",
	}
	for i, method := range methods {
		c.call(uint32(2*i+1), method)
	}
	for stream, e := range c.readStatuses(len(methods)) {
		require.Equal(t, callStatus{codes.Unauthenticated, "UNAUTHENTICATED"}, e, methods[stream/2])
	}
	c.call(99, putMethod, "authorization", "Bearer "+readerToken)
	require.Equal(t, callStatus{codes.PermissionDenied, "PERMISSION_DENIED"}, c.readStatuses(1)[99])
	require.Contains(t, g.metricsText(),
		`lockstep_requests_total{code="UNAUTHENTICATED",method="put",transport="grpc"} 1`)
	g.requireNothingHeld()
}

// Whatever is called, a message that is not finished ends the call, and nothing else does.
func TestUnfinishedCallsEnd(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.BodyTimeout = 300 * time.Millisecond })
	c := g.dialRaw(t, plain)
	part := message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 100)})[:50]
	methods := []string{putMethod, "/lockstep.kv.v1.Cluster/Status", "/lockstep.kv.v1.Cluster/Backup",
		"/grpc.health.v1.Health/Check", "/grpc.health.v1.Health/Watch",
		"/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
		"/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", pipelineMethod, "/lockstep.kv.v1.KV/Watch",
		"/lockstep.kv.v1.KV/List"}
	for i, method := range methods {
		c.call(uint32(4*i+1), method)
		c.data(uint32(4*i+1), part)
		if method != pipelineMethod {
			c.call(uint32(4*i+3), method) // and without any part of it
		}
	}
	idle := uint32(101)
	c.call(idle, pipelineMethod)
	for stream, e := range c.readStatuses(2*len(methods) - 1) {
		require.NotEqual(t, idle, stream, "a pipeline may rest")
		require.Equal(t, callStatus{codes.Unavailable, "DEADLINE"}, e, methods[stream/4])
	}
	c.data(idle, message(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{{Id: 1, Kind: opPut, Key: []byte("k")}}}))
	require.True(t, c.until(func(f http2.Frame) bool {
		return f.Header().StreamID == idle && f.Header().Type == http2.FrameData
	}), "it is answered")
	c.data(idle, part)
	require.Equal(t, callStatus{codes.Unavailable, "DEADLINE"}, c.readStatuses(1)[idle])
	g.requireNothingHeld()
}

// startWithEtcd returns a server, and the same one as a rig whose gRPC address is etcd's.
func startWithEtcd(t testing.TB, change func(*Options)) (own, etcd *testServer) {
	l := Listeners{HTTP: listen(t), GRPC: listen(t), Admin: listen(t), Etcd: listen(t)}
	own = startOn(t, change, l)
	other := *own
	other.grpcAddr = l.Etcd.Addr().String()
	return own, &other
}

// A stream may rest between messages but not within one, however its frames are made.
func TestUnfinishedMessagesEndEveryStream(t *testing.T) {
	t.Parallel()
	own, etcd := startWithEtcd(t, func(o *Options) { o.BodyTimeout = 100 * time.Millisecond })
	part := message(&kvpb.PutRequest{Key: make([]byte, 100_000)})[:1000]
	whole := message(&kvpb.PipelineRequest{}) // empty, so that it is one of every method
	for method, g := range map[string]*testServer{
		pipelineMethod: own, "/lockstep.kv.v1.Lease/KeepAlive": own,
		"/etcdserverpb.Watch/Watch": etcd, "/etcdserverpb.Lease/LeaseKeepAlive": etcd,
	} {
		c := g.dialRaw(t, plain)
		c.call(1, method) // rests
		require.NoError(t, c.WriteDataPadded(1, false, whole, make([]byte, 9)))
		c.call(3, method)
		c.data(3, part)
		c.call(5, method)
		require.NoError(t, c.WriteDataPadded(5, false, append(whole, part...), make([]byte, 9)))
		c.call(7, method, "grpc-encoding", "gzip")
		c.data(7, append(gzipped(nil), part...))
		endings := c.readStatuses(3)
		for _, stream := range []uint32{3, 5, 7} {
			require.Equal(t, codes.Unavailable, endings[stream].code, "%s: %v", method, endings)
		}
		c.Close()
	}
	own.requireNothingHeld()
}

// A pipeline first sends the results that it owes, but does not wait for a client that reads none.
func TestAnUnfinishedMessageEndsAPipelineThatIsNotRead(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.BodyTimeout, o.RequestTimeout = 100*time.Millisecond, time.Millisecond })
	c := g.dialRaw(t, plain, http2.Setting{ID: http2.SettingInitialWindowSize, Val: 0})
	c.call(1, pipelineMethod)
	// Each result leaves in a message of its own, too small to have a time limit, until gRPC's
	// buffer is full.
	g.node.write("k", strings.Repeat("v", 900))
	get := message(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{{Kind: opGet, Key: []byte("k"),
		Consistency: kvpb.Consistency_CONSISTENCY_STALE}}})
	for range 100 {
		c.data(1, get)
		time.Sleep(time.Millisecond)
	}
	c.data(1, get[:6])
	eventually(t, "it ends", func() bool {
		return strings.Contains(g.metricsText(), `method="pipeline",transport="grpc"} 1`)
	})
	g.requireNothingHeld()
}

// What a pipeline has sent before the message that it leaves unfinished is answered.
func TestAPipelineEndsBehindItsResults(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.BodyTimeout = 100 * time.Millisecond })
	g.node.hold(true)
	c := g.dialRaw(t, plain)
	c.call(1, pipelineMethod)
	whole := message(&kvpb.PipelineRequest{
		Operations: []*kvpb.Operation{{Id: 7, Kind: opPut, Key: []byte("k"), Value: []byte("v")}},
	})
	c.data(1, append(whole, whole[:9]...))
	eventually(t, "it is queued", func() bool { return g.node.queued() == 1 })
	time.AfterFunc(300*time.Millisecond, func() { g.node.hold(false) })
	c.untilData()
	require.Equal(t, codes.Unavailable, c.readStatuses(1)[1].code)
	_, _, found := g.node.machine.Get([]byte("k"))
	require.True(t, found)
}

// Messages that are left unfinished hold no more than their bound, regardless of the sender, and a
// client that finishes its message is served.
func TestUnfinishedMessagesHoldLittle(t *testing.T) {
	t.Parallel()
	list := newAccessList(t)
	for name, method := range map[string]string{
		"on the list": putMethod, "open to everybody": "/grpc.health.v1.Health/Check",
	} {
		t.Run(name, func(t *testing.T) {
			g := start(t, func(o *Options) { o.ReceivingBytesMax, o.Access = 4<<20, list })
			const calls = 60
			ending, authorization := 10, "Bearer "+adminToken
			if method != putMethod {
				ending, authorization = calls, "" // none of its messages is that long
			}
			part := message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 100_000)})
			c := g.dialRaw(t, plain)
			for i := range uint32(calls) {
				c.call(2*i+1, method, "authorization", authorization)
			}
			go func() { // the answers come meanwhile
				for i := range uint32(calls) {
					for b := part[:60_000]; len(b) > 0; b = b[min(len(b), frameBytesMax):] {
						if c.WriteData(2*i+1, false, b[:min(len(b), frameBytesMax)]) != nil {
							return
						}
					}
				}
			}()
			for _, e := range c.readStatuses(ending) {
				require.Equal(t, callStatus{codes.ResourceExhausted, "OVERLOADED"}, e)
			}
			require.LessOrEqual(t, g.Arriving.Usage().Bytes, int64(4<<20))

			kv := g.kv()
			for i := range 5 {
				// a busy machine may be silent for so long that others get the memory
				eventually(t, "a whole message is taken", func() bool {
					_, err := kv.Put(contextWithToken(t, adminToken),
						&kvpb.PutRequest{Key: []byte{byte(i)}, Value: make([]byte, 1<<20)})
					require.Contains(t, []codes.Code{codes.OK, codes.ResourceExhausted}, status.Code(err), "%v", err)
					return err == nil
				})
			}
			r, err := healthpb.NewHealthClient(g.dial()).Check(contextWithToken(t, ""), &healthpb.HealthCheckRequest{})
			require.NoError(t, err)
			require.Equal(t, healthpb.HealthCheckResponse_SERVING, r.Status)
			c.Close()
			g.requireNothingHeld()
		})
	}
}

// Health checks have their own budget, so that unfinished writes of the same client don't end its
// watches.
func TestWatchesOutliveUnfinishedMessages(t *testing.T) {
	g := start(t, func(o *Options) { o.ReceivingBytesMax = 4 << 20 })
	watch, err := healthpb.NewHealthClient(g.dial()).Watch(background(t), &healthpb.HealthCheckRequest{})
	require.NoError(t, err)
	_, err = watch.Recv()
	require.NoError(t, err)
	c := g.dialRaw(t, plain)
	part := message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 500_000)})[:60_000]
	for i := range uint32(60) {
		c.call(2*i+1, putMethod)
		c.data(2*i+1, part)
	}
	c.readStatuses(10)
	g.node.set(func(s *cluster.Status) { s.Ready = false })
	r, err := watch.Recv()
	require.NoError(t, err)
	require.Equal(t, healthpb.HealthCheckResponse_NOT_SERVING, r.Status)
}

// A connection on which only unfinished calls came is closed soon after them; TestSlowBodyOverGRPC
// has one that is used again.
func TestConnectionsOfUnfinishedCallsEnd(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.BodyTimeout = 100 * time.Millisecond })
	c := g.dialRaw(t)
	c.call(1, putMethod)
	c.call(3, pipelineMethod)
	c.data(3, []byte{0})
	c.closed()
}

// A caller that loses its rights while its message comes is refused.
func TestRightsAreThoseAtTheEndOfAMessage(t *testing.T) {
	t.Parallel()
	list, file := newAccessListFile(t)
	g := start(t, func(o *Options) { o.Access = list })
	c := g.dialRaw(t, plain)
	c.call(1, putMethod, "authorization", "Bearer "+adminToken)
	whole := message(&kvpb.PutRequest{Key: []byte("k"), Value: []byte("v")})
	c.data(1, whole[:7])
	c.ping() // the interval begins when the server sees the call
	time.Sleep(grpcapi.ReauthorizeInterval)
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	require.NoError(t, list.Load())
	require.NoError(t, c.WriteData(1, true, whole[7:]))
	require.Equal(t, callStatus{codes.Unauthenticated, "UNAUTHENTICATED"}, c.readStatuses(1)[1])
}

// A message in the smallest frames takes far more memory than it has bytes, and counts so.
func TestSmallFramesCountForWhatTheyTake(t *testing.T) {
	g := start(t, func(o *Options) { o.KeyBytesMax, o.ValueBytesMax, o.ReceivingBytesMax = 100, 10_000, 100_000 })
	c := g.dialRaw(t, plain)
	c.call(1, putMethod)
	go func() {
		for _, b := range message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 10_000)}) {
			if c.WriteData(1, false, []byte{b}) != nil {
				return
			}
		}
	}()
	require.Equal(t, callStatus{codes.ResourceExhausted, "OVERLOADED"}, c.readStatuses(1)[1])
}

// However the frames of many calls mix, each message arrives, and in the end nothing is held.
func TestCallsWhoseFramesMix(t *testing.T) {
	g := start(t, func(o *Options) { o.StreamsMax = 64 })
	seed := seeds.First(t, 1)
	random := rand.New(rand.NewPCG(seed, 0))
	for range 5 {
		c := g.dialRaw(t, plain)
		const calls = 50
		type sending struct {
			stream uint32
			rest   []byte
		}
		var open []*sending
		next := uint32(0)
		for next < calls || len(open) > 0 {
			if next < calls && (len(open) == 0 || random.IntN(2) == 0) {
				value := make([]byte, random.IntN(1+random.IntN(40_000)))
				s := &sending{2*next + 1, message(&kvpb.PutRequest{Key: fmt.Append(nil, next), Value: value})}
				c.call(s.stream, putMethod)
				open = append(open, s)
				next++
				continue
			}
			i := random.IntN(len(open))
			s := open[i]
			n := min(len(s.rest), random.IntN(frameBytesMax))
			last := n == len(s.rest)
			padding := make([]byte, random.IntN(3)*random.IntN(100))
			if len(padding) > 0 && n+len(padding) < frameBytesMax {
				require.NoError(t, c.WriteDataPadded(s.stream, last, s.rest[:n], padding))
			} else {
				require.NoError(t, c.WriteData(s.stream, last, s.rest[:n]))
			}
			if s.rest = s.rest[n:]; last {
				open = append(open[:i], open[i+1:]...)
			}
		}
		for stream, e := range c.readStatuses(calls) {
			require.Equal(t, codes.OK, e.code, stream)
		}
		g.requireNothingHeld()
	}
}

// A call whose deadline has passed when it arrives never gets a handler.
func TestCallsThatAreLateAtOnceHoldNothing(t *testing.T) {
	g := start(t, func(o *Options) { o.BodyTimeout = 100 * time.Millisecond })
	c := g.dialRaw(t, plain)
	for i := range uint32(50) {
		c.call(2*i+1, putMethod, "grpc-timeout", "1n")
		c.data(2*i+1, []byte{0})
	}
	for _, e := range c.readStatuses(50) {
		require.Equal(t, codes.DeadlineExceeded, e.code)
	}
	g.requireNothingHeld()
	_, err := g.kv().Get(background(t), &kvpb.GetRequest{Key: []byte("k")})
	require.Equal(t, codes.OK, status.Code(err))
}

func TestAPublicCallMayArriveInSeveralFrames(t *testing.T) {
	g := start(t, nil)
	c := g.dialRaw(t, plain)
	check := message(&healthpb.HealthCheckRequest{})
	c.call(1, "/grpc.health.v1.Health/Check")
	require.NoError(t, c.WriteData(1, false, check[:1]))
	c.call(3, "/grpc.health.v1.Health/Check") // its response shows that the frame was read
	require.NoError(t, c.WriteData(3, true, check))
	require.Equal(t, map[uint32]callStatus{3: {code: codes.OK}}, c.readStatuses(1))
	require.NoError(t, c.WriteData(1, true, check[1:]))
	require.Equal(t, codes.OK, c.readStatuses(1)[1].code)
}
