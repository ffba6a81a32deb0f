package proxy

import (
	"bufio"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/stretchr/testify/require"
)

const testTimeout = time.Minute

// fixture is a server behind a proxy. Node 1 connects to node 2's server.
type fixture struct {
	t       *testing.T
	network *Network
	address string
	server  net.Listener
}

var (
	up   = network.Link{From: 1, To: 2}
	down = network.Link{From: 2, To: 1}
)

func start(t *testing.T) *fixture {
	return startWith(t, func(net.Addr, net.Addr) (int, bool) { return 1, true })
}

func startWith(t *testing.T, identify Identify) *fixture {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	n := New(identify)
	address, err := n.Add(2, server.Addr().String(), true)
	require.NoError(t, err)
	t.Cleanup(func() {
		require.NoError(t, n.Close())
		server.Close()
	})
	return &fixture{t, n, address, server}
}

// dial connects through the proxy.
func (r *fixture) dial() *endpoint {
	c, err := net.Dial("tcp", r.address)
	require.NoError(r.t, err)
	return r.end(c)
}

// expectRefused connects, and requires a reset, at once or shortly afterwards.
func (r *fixture) expectRefused() {
	c, err := net.Dial("tcp", r.address)
	if err != nil {
		require.ErrorIs(r.t, err, syscall.ECONNRESET)
		return
	}
	r.end(c).expectClose(syscall.ECONNRESET)
}

// accept takes the connection that arrives at the server.
func (r *fixture) accept() *endpoint {
	require.NoError(r.t, r.server.(*net.TCPListener).SetDeadline(time.Now().Add(testTimeout)))
	c, err := r.server.Accept()
	require.NoError(r.t, err)
	return r.end(c)
}

// expectNoConnection requires that no connection has arrived at the server.
func (r *fixture) expectNoConnection() {
	require.NoError(r.t, r.server.(*net.TCPListener).SetDeadline(time.Now().Add(50*time.Millisecond)))
	_, err := r.server.Accept()
	require.ErrorIs(r.t, err, os.ErrDeadlineExceeded)
}

// pair is a connection's two ends, after a line went each way.
func (r *fixture) pair() (client, server *endpoint) {
	client = r.dial()
	client.send("hello")
	server = r.accept()
	server.expect("hello")
	server.send("welcome")
	client.expect("welcome")
	return client, server
}

// endpoint is one side of a connection.
type endpoint struct {
	t *testing.T
	*net.TCPConn
	lines *bufio.Reader
}

func (r *fixture) end(c net.Conn) *endpoint {
	r.t.Cleanup(func() { c.Close() })
	return &endpoint{r.t, c.(*net.TCPConn), bufio.NewReader(c)}
}

func (e *endpoint) send(text string) {
	_, err := e.Write([]byte(text + "\n"))
	require.NoError(e.t, err)
}

func (e *endpoint) expect(text string) {
	e.t.Helper()
	require.NoError(e.t, e.SetReadDeadline(time.Now().Add(testTimeout)))
	line, err := e.lines.ReadString('\n')
	require.NoError(e.t, err)
	require.Equal(e.t, text, strings.TrimSpace(line))
}

// expectNothing requires that no data arrives for a short time. A slow machine can make it miss a
// violation, but never report a false one.
func (e *endpoint) expectNothing() {
	e.t.Helper()
	require.NoError(e.t, e.SetReadDeadline(time.Now().Add(50*time.Millisecond)))
	_, err := e.lines.ReadByte()
	require.ErrorIs(e.t, err, os.ErrDeadlineExceeded)
}

func (e *endpoint) expectClose(want error) {
	e.t.Helper()
	require.NoError(e.t, e.SetReadDeadline(time.Now().Add(testTimeout)))
	_, err := io.Copy(io.Discard, e.lines)
	if want == io.EOF {
		require.NoError(e.t, err)
		return
	}
	require.ErrorIs(e.t, err, want)
}

// expectLoss waits until the proxy has dropped data that was sent over a cut link.
func (r *fixture) expectLoss() {
	p := r.network.proxies[0]
	require.Eventually(r.t, func() bool {
		p.mu.Lock()
		defer p.mu.Unlock()
		for c := range p.open {
			if c.lostData.Load() {
				return true
			}
		}
		return false
	}, testTimeout, time.Millisecond)
}

func TestBytesPassBothWays(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	big := strings.Repeat("x", 4<<20)
	go client.send(big)
	server.expect(big)
	require.NoError(t, client.CloseWrite())
	server.expectClose(io.EOF)
	server.send("after the other's end")
	client.expect("after the other's end")
}

func TestAResetIsPassedOn(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	abort(server.TCPConn)
	client.expectClose(syscall.ECONNRESET)

	client, server = r.pair()
	r.network.Reset(2)
	client.expectClose(syscall.ECONNRESET)
	server.expectClose(syscall.ECONNRESET)
	r.network.Reset(3)
	client, server = r.pair()
	r.network.Reset(3)
	client.send("still there")
	server.expect("still there")
}

func TestACutLosesWhatWasUnderWay(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	w := network.Weather{}
	w.Both(1, 2, network.Condition{Cut: true})
	r.network.Set(w)
	client.send("lost")
	r.expectLoss()
	server.expectNothing()
	late := r.dial()
	late.send("waits")
	r.expectNoConnection()
	r.network.Set(nil)
	client.expectClose(syscall.ECONNRESET)
	server.expectClose(syscall.ECONNRESET)
	r.accept().expect("waits")
}

// A connection that sent nothing during a cut is not affected.
func TestACutLeavesSilentConnections(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	w := network.Weather{}
	w.Both(1, 2, network.Condition{Cut: true})
	r.network.Set(w)
	r.network.Set(network.Weather{})
	client.send("back")
	server.expect("back")
}

func TestAOneWayCut(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	r.network.Set(network.Weather{down: {Cut: true}})
	client.send("passes")
	server.expect("passes")
	server.send("lost")
	r.expectLoss()
	client.expectNothing()
	r.network.Set(nil)
	client.expectClose(syscall.ECONNRESET)
}

func TestWhatIsHeldArrivesInTheEnd(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	r.network.Set(network.Weather{up: {Hold: true}})
	client.send("one")
	client.send("two")
	server.expectNothing()
	r.network.Set(nil)
	server.expect("one")
	server.expect("two")
	server.send("fine")
	client.expect("fine")
}

// A direction that is held back takes a bounded amount, and the sender has to wait.
func TestTheQueueIsBounded(t *testing.T) {
	r := start(t)
	client, _ := r.pair()
	r.network.Set(network.Weather{up: {Hold: true}})
	require.NoError(t, client.SetWriteDeadline(time.Now().Add(time.Second)))
	n, err := client.Write(make([]byte, 256<<20))
	require.ErrorIs(t, err, os.ErrDeadlineExceeded)
	require.Less(t, n, 64<<20)
}

func TestRefusedConnections(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	r.network.Set(network.Weather{up: {Refuse: true}})
	client.expectClose(syscall.ECONNRESET)
	server.expectClose(syscall.ECONNRESET)
	r.expectRefused()
	r.network.Set(nil)
	r.pair()
}

func TestHalfOpenConnections(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	w := network.Weather{}
	w.Both(1, 2, network.Condition{HalfOpen: true})
	r.network.Set(w)
	server.expectClose(syscall.ECONNRESET)
	client.send("into the void")
	client.expectNothing()
	nowhere := r.dial()
	nowhere.send("anybody?")
	r.expectNoConnection()
	r.network.Set(nil)
	client.expectClose(syscall.ECONNRESET)
	nowhere.expectClose(syscall.ECONNRESET)
	r.pair()
}

// A new condition reaches one direction after the other. Until it reaches the second one, the
// client must not notice the reset either.
func TestAHalfOpenConnectionIsKeptByItsFirstDirectionAlone(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	r.network.Set(network.Weather{up: {HalfOpen: true}})
	server.expectClose(syscall.ECONNRESET)
	client.send("into the void")
	client.expectNothing()
	r.network.Set(nil)
	client.expectClose(syscall.ECONNRESET)
}

// The test checks only lower bounds: no data arrives early.
func TestSlowLinks(t *testing.T) {
	r := start(t)
	client, server := r.pair()
	const delay = 60 * time.Millisecond
	r.network.Set(network.Weather{up: {Delay: delay, Jitter: delay}})
	began := time.Now()
	client.send("one")
	client.send("two")
	server.expect("one")
	require.GreaterOrEqual(t, time.Since(began), delay)
	server.expect("two")

	r.network.Set(network.Weather{up: {BytesPerSecond: 50_000}})
	began = time.Now()
	client.send(strings.Repeat("x", 5_000))
	server.expect(strings.Repeat("x", 5_000))
	require.GreaterOrEqual(t, time.Since(began), 90*time.Millisecond)

	r.network.Set(network.Weather{up: {CloseDelay: delay}})
	began = time.Now()
	require.NoError(t, client.Close())
	server.expectClose(io.EOF)
	require.GreaterOrEqual(t, time.Since(began), delay)
}

func TestANodeThatIsDownRefuses(t *testing.T) {
	r := start(t)
	require.NoError(t, r.server.Close())
	r.expectRefused()
}

func TestClientsAndNodesAreToldApart(t *testing.T) {
	r := start(t)
	public, err := r.network.Add(2, r.server.Addr().String(), false)
	require.NoError(t, err)
	r.network.Set(network.Weather{up: {Cut: true}, down: {Cut: true}})
	c, err := net.Dial("tcp", public)
	require.NoError(t, err)
	client := r.end(c)
	client.send("hello")
	r.accept().expect("hello")
}

func TestUnknownCallersAreReset(t *testing.T) {
	r := startWith(t, func(net.Addr, net.Addr) (int, bool) { return 0, false })
	r.expectRefused()
	require.Equal(t, 1, r.network.Unidentified())
}

// The process that holds a connection is found by the connection's addresses.
func TestOwner(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer server.Close()
	c, err := net.Dial("tcp", server.Addr().String())
	require.NoError(t, err)
	defer c.Close()
	require.Equal(t, os.Getpid(), Owner(c.LocalAddr(), c.RemoteAddr(), []int{1, os.Getpid()}))
	require.Zero(t, Owner(c.LocalAddr(), c.RemoteAddr(), []int{os.Getppid()}))
	require.Zero(t, Owner(c.LocalAddr(), c.RemoteAddr(), nil))
}

func TestCloseEndsEverything(t *testing.T) {
	before := runtime.NumGoroutine()
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer server.Close()
	n := New(func(net.Addr, net.Addr) (int, bool) { return 1, true })
	address, err := n.Add(2, server.Addr().String(), true)
	require.NoError(t, err)
	w := network.Weather{}
	w.Both(1, 2, network.Condition{Hold: true})
	n.Set(w)
	for range 5 {
		c, err := net.Dial("tcp", address)
		require.NoError(t, err)
		defer c.Close()
	}
	require.NoError(t, n.Close())
	require.NoError(t, n.Close())
	require.Zero(t, n.Connections())
	_, err = n.Add(3, server.Addr().String(), true)
	require.ErrorContains(t, err, "closed")
	require.Eventually(t, func() bool { return runtime.NumGoroutine() <= before+1 }, testTimeout, time.Millisecond)
	_, err = net.Dial("tcp", address)
	require.True(t, errors.Is(err, syscall.ECONNREFUSED))
}

func TestWeatherAddsUp(t *testing.T) {
	a, b := network.Weather{}, network.Weather{}
	a.Both(1, 2, network.Condition{Delay: time.Second, BytesPerSecond: 10})
	b.Add(up, network.Condition{Delay: time.Second, Cut: true, BytesPerSecond: 5})
	sum := network.Over(a, b)
	require.Equal(t, network.Condition{Delay: 2 * time.Second, Cut: true, BytesPerSecond: 5}, sum[up])
	require.Equal(t, network.Condition{Delay: time.Second, BytesPerSecond: 10}, sum[down])
	require.Equal(t, network.Condition{Delay: time.Second, BytesPerSecond: 10}, a[up])
}
