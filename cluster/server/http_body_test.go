package server

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// sendPartialRequest sends a part of a request over a connection of its own.
func sendPartialRequest(t testing.TB, address, part string) net.Conn {
	t.Helper()
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(waitTimeout))
	_, err = io.WriteString(conn, part)
	require.NoError(t, err)
	return conn
}

const headersWithoutBody = " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100000\r\n\r\n"

// Whatever a client announces and does not send, its connection ends, also where the answer needs
// no body and on the admin address.
func TestRequestsWithoutTheirBodyEnd(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.BodyTimeout, o.Access = 200*time.Millisecond, newAccessList(t) })
	token := "\r\nAuthorization: Bearer " + adminToken
	admin := strings.TrimPrefix(g.adminURL, "http://")
	for _, c := range []struct {
		address, request string
		status           int
	}{
		{g.http, "PUT /v1/k HTTP/1.1\r\nHost: x" + token + "\r\nContent-Length: 100000\r\n\r\nsome", 400},
		{g.http, "PUT /v1/k HTTP/1.1\r\nHost: x" + token + "\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nsome\r\n", 400},
		{g.http, "PUT /v1/k" + headersWithoutBody, 401},
		{g.http, "PUT /v1/k HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n", 401},
		{g.http, "PUT /v1/k HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\nExpect: 100-continue\r\n\r\n", 401},
		{g.http, "GET /v1/k HTTP/1.1\r\nHost: x" + token + "\r\nContent-Length: 100000\r\n\r\n", 404},
		{g.http, "GET /livez" + headersWithoutBody, 200},
		{g.http, "POST /livez" + headersWithoutBody, 405},
		{admin, "GET /livez" + headersWithoutBody, 200},
		{admin, "PUT /log-level" + headersWithoutBody, 400},
	} {
		t.Run(fmt.Sprint(c.status, c.request[:10]), func(t *testing.T) {
			in := bufio.NewReader(sendPartialRequest(t, c.address, c.request))
			r, err := http.ReadResponse(in, nil)
			require.NoError(t, err)
			require.Equal(t, c.status, r.StatusCode)
			_, err = io.Copy(io.Discard, r.Body)
			require.NoError(t, err)
			_, err = in.ReadByte()
			require.Error(t, err)
			require.False(t, isTimeout(err), "it was not closed")
		})
	}
}

// A client that sends everything before it reads, as Python's http.client does, gets the answer to
// a body that is far too long.
func TestARefusedBodyLeavesTheAnswerReadable(t *testing.T) {
	g := start(t, nil)
	for _, framing := range []string{
		"Content-Length: 20000000\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n1312d00\r\n",
	} {
		conn := sendPartialRequest(t, g.http, "PUT /v1/k HTTP/1.1\r\nHost: x\r\n"+framing)
		_, err := conn.Write(make([]byte, 20_000_000))
		require.NoError(t, err)
		r, err := http.ReadResponse(bufio.NewReader(conn), nil)
		require.NoError(t, err)
		body, err := io.ReadAll(r.Body)
		require.NoError(t, err)
		require.Equal(t, 413, r.StatusCode)
		problemOf(t, r, string(body))
	}
}

// A refusal costs no connection if the body is small and comes.
func TestAConnectionOutlivesARefusal(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	conn := sendPartialRequest(t, g.http, "")
	in := bufio.NewReader(conn)
	for range 3 {
		_, err := io.WriteString(conn, "PUT /v1/k HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nvalue")
		require.NoError(t, err)
		r, err := http.ReadResponse(in, nil)
		require.NoError(t, err)
		require.Equal(t, 401, r.StatusCode)
		_, err = io.Copy(io.Discard, r.Body)
		require.NoError(t, err)
	}
}

// Announced bytes take nothing from others, however many there are.
func TestOthersWriteWhileUploadsStall(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.InflightBytesMax, o.ReceivingBytesMax = 16<<20, 16<<20 })
	for i := range 100 {
		if i%2 == 0 {
			sendPartialRequest(t, g.http, "PUT /v1/k HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n")
		} else {
			sendPartialRequest(t, g.http,
				"PUT /v1/k HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n30d40\r\n"+
					strings.Repeat("v", 100_000))
		}
	}
	eventually(t, "the server has read what came", func() bool {
		return g.Arriving.Usage().Bytes >= 2<<20
	})
	for i := range 2 { // each large one waits for the grace period of the stalled ones
		g.put(fmt.Sprint("small", i), "v")
		// a busy machine may be silent for so long that others get the memory
		eventually(t, "a large one is taken", func() bool {
			r, body := g.send(fmt.Sprint("PUT /v1/large", i), "", strings.Repeat("v", 1<<20))
			require.Contains(t, []int{201, 429, 503}, r.StatusCode, body)
			return r.StatusCode == 201
		})
	}
}

// A body returns all that it has reserved, however it is divided into a beginning and a rest.
func TestBodiesOfEverySizeReturnTheirBudget(t *testing.T) {
	g := start(t, nil)
	for _, size := range []int{1, 4 * kib, 4*kib + 1, 64 * kib, 64*kib + 1, 100_000, 128 * kib, 128*kib + 1, 1 << 20} {
		g.put("k", strings.Repeat("v", size))
		g.requireNothingHeld()
	}
}

// Calls are pooled with their buffers. An empty body must not be taken for the previous one.
func TestAnEmptyBodyIsNotThatOfAnEarlierRequest(t *testing.T) {
	g := start(t, nil)
	for range 20 { // the pool does not always return the same call
		r, body := g.send("POST /txn", "", "then put k v")
		require.Equal(t, 200, r.StatusCode, body)
		r, body = g.send("POST /txn", "", "")
		require.Equal(t, 400, r.StatusCode, body)
	}
}
