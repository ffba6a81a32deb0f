package server

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
	"google.golang.org/grpc/codes"
)

// Far more is sent at a time than the budget holds, and nothing is refused.
func TestParallelUploadsWaitForMemory(t *testing.T) {
	const uploads, valueBytes = 200, 200_000
	g := start(t, func(o *Options) { o.ValueBytesMax, o.ReceivingBytesMax = valueBytes, 28<<20 })
	value := strings.Repeat("v", valueBytes)
	kv, ctx := g.kv(), t.Context() // a slow machine takes its time
	web := &http.Client{Transport: &http.Transport{}}
	defer web.CloseIdleConnections()
	for name, put := range map[string]func(key string) error{
		"grpc": func(key string) error {
			_, err := kv.Put(ctx, &kvpb.PutRequest{Key: []byte(key), Value: []byte(value)})
			return err
		},
		"http": func(key string) error {
			q, err := http.NewRequestWithContext(ctx, "PUT", "http://"+g.http+"/v1/"+key, strings.NewReader(value))
			if err != nil {
				return err
			}
			r, err := web.Do(q)
			if err != nil {
				return err
			}
			defer r.Body.Close()
			if r.StatusCode != http.StatusOK && r.StatusCode != http.StatusCreated {
				return errors.New(r.Status)
			}
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			var all sync.WaitGroup
			errs := make([]error, uploads)
			for i := range errs {
				all.Go(func() { errs[i] = put(fmt.Sprint(i)) })
			}
			all.Wait()
			require.NoError(t, errors.Join(errs...))
			g.requireNothingHeld()
		})
	}
}

// exhaust takes all memory of a budget that a reservation above 4 MiB could get.
func (g *testServer) exhaust(b *admission.Budget) *admission.Claim {
	var c admission.Claim
	c.Init(b, nil, nil) // it is not timed, so it is never evicted
	require.True(g.t, c.Reserve(g.t.Context(), admission.Size{Own: max(b.Limit, 5<<20)}, 0))
	g.t.Cleanup(c.Close)
	return &c
}

// withoutEvictions gives arriving requests a small budget, and all the time that they need.
func withoutEvictions(o *Options) {
	o.ReceivingBytesMax, o.BodyTimeout, o.RequestTimeout = 4<<20, time.Hour, time.Hour
}

// stallUploads begins HTTP puts of 100,000 bytes and sends a tenth of each, until some have to
// wait.
func (g *testServer) stallUploads(t *testing.T) (stalled []net.Conn) {
	for range g.Arriving.Limit/2/100_000 + 5 {
		stalled = append(stalled, sendPartialRequest(t, g.http,
			"PUT /v1/slow"+headersWithoutBody+strings.Repeat("v", 10_000)))
	}
	return stalled
}

// No upload is evicted here, so the other puts succeed only if they never wait behind the slow
// ones.
func TestSlowUploadsDoNotDelayOtherSizes(t *testing.T) {
	g := start(t, withoutEvictions)
	g.stallUploads(t)
	eventually(t, "uploads wait", func() bool { return g.Arriving.Usage().Waiting == 5 })
	kv := g.kv()
	for _, size := range []int{10, 30_000, 1 << 20} {
		g.put("k", strings.Repeat("v", size))
		_, err := kv.Put(background(t), &kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, size)})
		require.NoError(t, err)
	}
	require.Zero(t, g.Arriving.Usage().Evictions)
	for _, metric := range []string{`waiting{budget="arriving"} 5`, `limit_bytes{budget="arriving"} 4.194304e+06`,
		`used_bytes{budget="leaving"} 0`} {
		require.Contains(t, g.metricsText(), "lockstep_budget_"+metric)
	}
}

func TestSlowUploadsYieldToThoseThatWait(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) {
		o.ReceivingBytesMax, o.BodyTimeout, o.RequestTimeout = 4<<20, time.Hour, time.Second
	})
	responses := make(chan string, 100)
	for _, conn := range g.stallUploads(t) {
		go func() {
			line, _ := bufio.NewReader(conn).ReadString('\n')
			responses <- line
		}()
	}
	require.Contains(t, <-responses, "429")
	// on a busy machine it may be slow, too
	eventually(t, "a put of the same size succeeds", func() bool {
		r, _ := g.send("PUT /v1/k", "", strings.Repeat("v", 100_000))
		return r.StatusCode/100 == 2
	})
}

// An upload may take longer than the timeout, as long as it never pauses for that long.
func TestAnUploadThatKeepsSendingIsNotCutOff(t *testing.T) {
	t.Parallel()
	const timeout, parts = 500 * time.Millisecond, 20
	g := start(t, func(o *Options) { o.BodyTimeout = timeout })
	trickle := func(b []byte, write func([]byte)) {
		for part := range slices.Chunk(b, len(b)/parts) {
			time.Sleep(2 * timeout / parts)
			write(part)
		}
	}
	eventually(t, "HTTP takes it", func() bool { // a busy machine may pause for longer
		conn := sendPartialRequest(t, g.http, "PUT /v1/k"+headersWithoutBody)
		trickle(make([]byte, 100_000), func(b []byte) { conn.Write(b) })
		r, err := http.ReadResponse(bufio.NewReader(conn), nil)
		return err == nil && r.StatusCode/100 == 2
	})
	eventually(t, "gRPC takes it", func() bool {
		c := g.dialRaw(t, plain)
		c.call(1, putMethod)
		trickle(message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 50_000)}),
			func(b []byte) { c.data(1, b) })
		_ = c.WriteData(1, true, nil)
		return c.readStatuses(1)[1].code == codes.OK
	})
}

// Large puts keep their reservations until they are answered. So the node's own queue, which would
// refuse them, never has more of them than the budget.
func TestLargePutsWaitInsteadOfOverloadingTheNode(t *testing.T) {
	const puts, size, admitted = 60, 100_000, 4 << 20 / 2 / 100_000
	g := start(t, func(o *Options) {
		o.ReceivingBytesMax, o.InflightBytesMax, o.RequestTimeout = 4<<20, 3<<20, waitTimeout
	})
	g.node.hold(true)
	var conns []net.Conn
	for range puts {
		conn := sendPartialRequest(t, g.http, "PUT /v1/k"+headersWithoutBody)
		go conn.Write(make([]byte, size))
		conns = append(conns, conn)
	}
	eventually(t, "the others wait", func() bool {
		return g.node.queued() == admitted && g.Arriving.Usage().Waiting == puts-admitted
	})
	g.node.hold(false)
	for _, conn := range conns {
		r, err := http.ReadResponse(bufio.NewReader(conn), nil)
		require.NoError(t, err)
		require.Contains(t, []int{200, 201}, r.StatusCode)
	}
	g.requireNothingHeld()
}

// untilWindow reads until a stream gets the window for a large message, and returns its size.
func (c *rawGRPCClient) untilWindow() (stream, size uint32) {
	require.True(c.t, c.until(func(f http2.Frame) bool {
		update, ok := f.(*http2.WindowUpdateFrame)
		if ok {
			stream, size = update.StreamID, update.Increment
		}
		return ok && stream != 0 && size > 64*kib
	}))
	return stream, size
}

// The budget relies on gRPC granting a large message's window in one WINDOW_UPDATE. With several
// smaller ones it would hold back nothing.
func TestALargeMessageGetsItsWindowWithItsReservation(t *testing.T) {
	g := start(t, withoutEvictions)
	put := message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 1<<20)})
	c := g.dialRaw(t, plain)
	c.call(1, putMethod)
	c.data(1, put[:messagePrefixBytes])
	_, size := c.untilWindow()
	require.EqualValues(t, len(put)-messagePrefixBytes, size)
	c.call(3, putMethod)
	c.data(3, put[:60_000])
	eventually(t, "the second one waits", func() bool { return g.Arriving.Usage().Waiting == 1 })
	require.NoError(t, c.WritePing(false, [8]byte{}))
	require.True(t, c.until(func(f http2.Frame) bool {
		require.Zero(t, f.Header().StreamID, "%v", f)
		return f.Header().Type == http2.FramePing
	}))
	require.NoError(t, c.WriteRSTStream(1, http2.ErrCodeCancel))
	stream, _ := c.untilWindow()
	require.EqualValues(t, 3, stream)
}

// gRPC reads a second message of a unary call before the handler gets the first. A call that kept
// the first one's reservation while it waits for the second would wait for itself.
func TestASecondLargeMessageDoesNotDeadlock(t *testing.T) {
	g := start(t, withoutEvictions)
	put := message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 1<<20)})
	c := g.dialRaw(t, plain)
	c.call(1, putMethod)
	for range 2 {
		c.data(1, put[:messagePrefixBytes])
		c.untilWindow()
		c.data(1, put[messagePrefixBytes:])
	}
	require.NotEqual(t, codes.OK, c.readStatuses(1)[1].code)
	g.requireNothingHeld()
}

// net/http ends its side first after it has refused a request that is still arriving. The client
// then sees the response's end, and not a reset half a second later.
func TestARefusedHeaderEndsWithoutAReset(t *testing.T) {
	t.Parallel()
	g := start(t, nil)
	conn := sendPartialRequest(t, g.http, "GET /livez HTTP/1.1\r\nHost: x\r\nX: "+strings.Repeat("a", 60_000))
	response, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Contains(t, string(response), "431")
}
