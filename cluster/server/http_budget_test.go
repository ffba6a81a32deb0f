package server

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// observedClient is a response's writer and a request's body that calls observe before each
// transfer.
type observedClient struct {
	*httptest.ResponseRecorder
	body                        io.Reader
	readDeadline, writeDeadline time.Time
	observe                     func(deadline time.Time)
}

func (c *observedClient) SetReadDeadline(t time.Time) error  { c.readDeadline = t; return nil }
func (c *observedClient) SetWriteDeadline(t time.Time) error { c.writeDeadline = t; return nil }

func (c *observedClient) Read(b []byte) (int, error) {
	c.observe(c.readDeadline)
	return c.body.Read(b)
}

func (c *observedClient) Write(b []byte) (int, error) {
	c.observe(c.writeDeadline)
	return c.ResponseRecorder.Write(b)
}

// serveObserved calls the handler without a socket.
func (g *testServer) serveObserved(method, target, body string, observe func(time.Time)) *observedClient {
	c := &observedClient{ResponseRecorder: httptest.NewRecorder(), body: strings.NewReader(body), observe: observe}
	r := httptest.NewRequest(method, target, nil)
	if body != "" {
		r.Body, r.ContentLength = io.NopCloser(c), int64(len(body))
	}
	g.HTTPHandler().ServeHTTP(c, r)
	require.Less(g.t, c.Code, 300, c.Body)
	return c
}

// A control byte takes six bytes in JSON. A response that reserved less would have to be evicted.
func TestHTTPResponsesReserveWhatTheyHold(t *testing.T) {
	g := start(t, func(o *Options) { o.BodyTimeout, o.RequestTimeout = time.Hour, time.Hour })
	zeros := strings.Repeat("\x00", 200*kib)
	g.node.write("z", zeros)
	g.node.write("text", strings.Repeat("v", 200*kib))
	g.node.grant5()
	for i := range 300 {
		for _, c := range []kv.Command{
			{Kind: kv.Put, Key: fmt.Append(nil, "l", zeros[:100], i), Lease: 5},
			{Kind: kv.GrantLease, Lease: uint64(1<<60 + i), TTLMillis: 10_000},
		} {
			g.node.answer(&Request{Kind: Write, Command: c})
		}
	}
	heldFor := func(method, target, body string) (held, sent int) {
		c := g.serveObserved(method, target, body, func(time.Time) { held = max(held, int(g.Leaving.Usage().Bytes)) })
		return held, c.Body.Len()
	}
	for _, r := range [][3]string{
		{"GET", "/keys?prefix=z"}, {"GET", "/keys?prefix=l&limit=299"}, {"GET", "/keys?prefix=t&encoding=base64"},
		{"POST", "/txn", "then get z"}, {"GET", "/leases/5"}, {"GET", "/leases"},
	} {
		held, sent := heldFor(r[0], r[1], r[2])
		require.GreaterOrEqual(t, held, sent, r[1])
	}
	held, sent := heldFor("GET", "/keys?prefix=t", "")
	require.InDelta(t, sent, held, kib, "the bound is tight for text")
	held, _ = heldFor("GET", "/openapi.json", "")
	require.Zero(t, held)

	// The pin for the keys of a long list grows to its largest page.
	for i := range 5000 {
		g.node.write(fmt.Sprint("y", i), "")
	}
	g.node.write("z", strings.Repeat(zeros, 5))
	held, _ = heldFor("GET", "/keys?from=y", "")
	require.Greater(t, held, 6*5*len(zeros))

	conn := sendPartialRequest(t, g.http, "GET /watch?key=z&previous=true HTTP/1.1\r\nHost: x\r\n\r\n")
	require.NoError(t, conn.(*net.TCPConn).SetReadBuffer(64*kib))
	_, err := http.ReadResponse(bufio.NewReader(conn), nil)
	require.NoError(t, err)
	g.node.write("z", zeros)
	eventually(t, "the event is reserved", func() bool { return g.Leaving.Usage().Bytes > int64(6*6*len(zeros)) })
	conn.Close()
	g.requireNothingHeld()
}

// A socket's deadline would also count the time in which the node is paused. It is only for
// transfers that no budget times.
func TestOnlySmallHTTPTransfersHaveDeadlines(t *testing.T) {
	g := start(t, func(o *Options) { o.BodyTimeout = time.Hour })
	for _, size := range []int{100, 200 * kib} {
		value := strings.Repeat("v", size)
		var deadlines []time.Time
		record := func(deadline time.Time) { deadlines = append(deadlines, deadline) }
		put := g.serveObserved("PUT", "/v1/k", value, record)
		if put.Body.Len() > 0 {
			deadlines = deadlines[:len(deadlines)-1] // that of the small response
		}
		get := g.serveObserved("GET", "/v1/k", "", record)
		require.Equal(t, value, get.Body.String())
		require.True(t, get.writeDeadline.After(time.Now()), "net/http still has to flush")
		require.NotEmpty(t, deadlines)
		for _, deadline := range deadlines {
			require.Equal(t, size > 100, deadline.IsZero(), size)
		}
	}
}

// panickingWriter panics between the reservation for a response and its first byte.
type panickingWriter struct{ http.ResponseWriter }

func (panickingWriter) WriteHeader(int) { panic(http.ErrAbortHandler) }

func TestAnAbortedHTTPResponseReturnsItsReservation(t *testing.T) {
	g := start(t, nil)
	g.node.write("k", strings.Repeat("v", 200*kib))
	w, r := panickingWriter{httptest.NewRecorder()}, httptest.NewRequest("GET", "/v1/k", nil)
	require.PanicsWithValue(t, http.ErrAbortHandler, func() { g.HTTPHandler().ServeHTTP(w, r) })
	require.Zero(t, g.Leaving.Usage().Bytes)
}
