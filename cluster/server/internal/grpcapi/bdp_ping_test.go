package grpcapi

import (
	"bytes"
	"context"
	"net"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
)

// recordingConn keeps what is written to it, and passes it on unless Conn is nil.
type recordingConn struct {
	net.Conn
	mu      sync.Mutex
	written []byte
}

func (c *recordingConn) Write(p []byte) (int, error) {
	c.mu.Lock()
	c.written = append(c.written, p...)
	c.mu.Unlock()
	if c.Conn == nil {
		return len(p), nil
	}
	return c.Conn.Write(p)
}

// take returns what was written since its last call.
func (c *recordingConn) take() (written []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	written, c.written = c.written, nil
	return written
}

func TestAcknowledgementsOfBDPPingsAreDelayed(t *testing.T) {
	encode := func(write func(*http2.Framer) error) []byte {
		var b bytes.Buffer
		require.NoError(t, write(http2.NewFramer(&b, nil)))
		return b.Bytes()
	}
	data := func(payload []byte) []byte {
		return encode(func(f *http2.Framer) error { return f.WriteData(1, false, payload) })
	}
	small, large, lookalike := data([]byte("response")), data(make([]byte, bdpAckBytes)), data(bdpAck)
	keepaliveAck := encode(func(f *http2.Framer) error { return f.WritePing(true, [8]byte{}) })
	headers := encode(func(f *http2.Framer) error {
		return f.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: []byte("begin")})
	})
	continuation := encode(func(f *http2.Framer) error { return f.WriteContinuation(1, true, []byte("end")) })
	join := slices.Concat[[]byte]

	synctest.Test(t, func(t *testing.T) {
		socket := &recordingConn{}
		f := &frameConn{Conn: socket}
		for _, step := range []struct {
			what        string
			write, want []byte
			wait        time.Duration
		}{
			{what: "the first is not delayed", write: bdpAck, want: bdpAck},
			{what: "other pings are not", write: keepaliveAck, want: keepaliveAck},
			{what: "a payload is no frame", write: lookalike, want: lookalike},
			{what: "the second is delayed", write: join(small, bdpAck, small), want: join(small, small)},
			{what: "only one waits", write: bdpAck, want: bdpAck},
			{what: "before its time", wait: bdpAckInterval - 1},
			{what: "at its time", wait: 1, want: bdpAck},

			{what: "during a frame", write: join(bdpAck, small[:12]), wait: bdpAckInterval, want: small[:12]},
			{what: "after that frame", write: small[12:], want: join(small[12:], bdpAck)},

			{what: "during a header block", write: join(bdpAck, headers), wait: bdpAckInterval, want: headers},
			{what: "after that block", write: continuation, want: join(continuation, bdpAck)},

			{what: "much data ends the delay", write: join(bdpAck, large), want: join(large, bdpAck)},
			{what: "more data", write: large, want: large},
			{what: "no delay after much data", write: bdpAck, want: bdpAck},

			{what: "a divided frame", write: bdpAck[:12], want: bdpAck[:12]},
			{what: "is not delayed", write: bdpAck[12:], want: bdpAck[12:]},
			{what: "nothing is sent twice", wait: time.Second},
			{what: "no delay after a pause", write: bdpAck, want: bdpAck},
		} {
			n, err := f.Write(step.write)
			require.NoError(t, err, step.what)
			require.Equal(t, len(step.write), n, step.what)
			time.Sleep(step.wait)
			synctest.Wait()
			require.Equal(t, step.want, socket.take(), step.what)
		}
	})
}

func TestTheBDPPingOfGRPCIsRecognized(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	g := grpc.NewServer()
	healthpb.RegisterHealthServer(g, health.NewServer())
	go g.Serve(l)
	defer g.Stop()
	raw, err := net.Dial("tcp", l.Addr().String())
	require.NoError(t, err)
	socket := &recordingConn{Conn: raw}
	conn, err := grpc.NewClient(l.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(context.Context, string) (net.Conn, error) { return socket, nil }))
	require.NoError(t, err)
	defer conn.Close()

	for range 2 { // the first response causes a ping, which leaves before the second request
		_, err = healthpb.NewHealthClient(conn).Check(t.Context(), &healthpb.HealthCheckRequest{})
		require.NoError(t, err)
	}
	ping := slices.Clone(bdpAck)
	ping[4] &^= byte(http2.FlagPingAck)
	require.True(t, bytes.Contains(socket.take(), ping))
}
