package netns

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/stretchr/testify/require"
)

// missing explains why the tests cannot get a network namespace, or is nil.
var missing error

// TestMain re-executes the tests in their own network namespace, if that is possible.
func TestMain(m *testing.M) {
	missing = Enter()
	os.Exit(m.Run())
}

const testTimeout = time.Minute

// fixture is a network of two nodes; one of them serves.
type fixture struct {
	t       *testing.T
	network *Network
	server  net.Listener
}

func start(t *testing.T) *fixture {
	if missing != nil {
		t.Skipf("no real network to break: %v", missing)
	}
	n, err := New()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, n.Close()) })
	r := &fixture{t: t, network: n}
	place := driver.Place{Slot: 2}
	require.NoError(t, n.Place(&driver.Place{Slot: 1}))
	require.NoError(t, n.Place(&place))
	require.NoError(t, n.Run(2, func() (err error) {
		r.server, err = net.Listen("tcp", place.Listen.HTTP)
		return err
	}))
	t.Cleanup(func() { r.server.Close() })
	return r
}

// dial connects to node 2's server, from node 1 or as a client.
func (r *fixture) dial(from int, limit time.Duration) (c net.Conn, err error) {
	connect := func() error {
		c, err = net.DialTimeout("tcp", r.server.Addr().String(), limit)
		return err
	}
	if from == network.Clients {
		err = connect()
	} else {
		err = r.network.Run(from, connect)
	}
	return c, err
}

// pair is both ends of a connection.
func (r *fixture) pair(from int) (near, far net.Conn) {
	near, err := r.dial(from, testTimeout)
	require.NoError(r.t, err)
	far, err = r.server.Accept()
	require.NoError(r.t, err)
	r.t.Cleanup(func() { near.Close(); far.Close() })
	return near, far
}

func (r *fixture) set(w network.Weather) { require.NoError(r.t, r.network.Set(w)) }

func (r *fixture) send(c net.Conn, text string) {
	_, err := io.WriteString(c, text)
	require.NoError(r.t, err)
}

// expectReceive reads as many bytes as the text has, within a time limit.
func expectReceive(c net.Conn, text string, limit time.Duration) error {
	_ = c.SetReadDeadline(time.Now().Add(limit)) // fails only where the read does
	got := make([]byte, len(text))
	if _, err := io.ReadFull(c, got); err != nil {
		return err
	}
	if string(got) != text {
		return fmt.Errorf("heard %q", got)
	}
	return nil
}

var (
	up   = network.Link{From: 1, To: 2}
	down = up.Back()
)

func isTimeout(err error) bool {
	late, ok := errors.AsType[net.Error](err)
	return ok && late.Timeout()
}

const moment = 300 * time.Millisecond

// No data passes a cut in its direction. The connection survives, and the data that was sent
// meanwhile arrives afterwards.
func TestAConnectionSurvivesACut(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	r.send(near, "before")
	require.NoError(t, expectReceive(far, "before", testTimeout))
	r.set(network.Weather{up: {Cut: true}})
	r.send(near, "meanwhile")
	require.ErrorIs(t, expectReceive(far, "meanwhile", moment), os.ErrDeadlineExceeded)
	_, err := r.dial(1, moment)
	require.True(t, isTimeout(err), "nobody answers a new connection: %v", err)
	client, served := r.pair(network.Clients)
	r.send(client, "clients reach it")
	require.NoError(t, expectReceive(served, "clients reach it", testTimeout))
	r.set(nil)
	require.NoError(t, expectReceive(far, "meanwhile", testTimeout))
}

func TestRefusedConnectionsAreReset(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	r.set(network.Weather{up: {Refuse: true}})
	_, err := r.dial(1, testTimeout)
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
	r.send(near, "anybody there?")
	require.ErrorIs(t, expectReceive(near, "yes", testTimeout), syscall.ECONNRESET)
	require.ErrorIs(t, expectReceive(far, "anybody there?", moment), os.ErrDeadlineExceeded, "it was not told")
	r.set(nil)
	r.pair(1)
}

// The accepting side is reset. The connecting side learns of that when it sends after the fault.
func TestHalfOpenConnections(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	r.set(network.Weather{up: {HalfOpen: true}, down: {HalfOpen: true}})
	r.send(far, "anybody there?")
	require.ErrorIs(t, expectReceive(far, "yes", testTimeout), syscall.ECONNRESET)
	require.ErrorIs(t, expectReceive(near, "anybody there?", moment), os.ErrDeadlineExceeded)
	r.set(nil)
	r.send(near, "still here")
	require.ErrorIs(t, expectReceive(near, "so am I", testTimeout), syscall.ECONNRESET)
}

func TestResetTellsBothSides(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	client, served := r.pair(network.Clients)
	require.NoError(t, r.network.Reset(1))
	require.ErrorIs(t, expectReceive(near, "x", testTimeout), syscall.ECONNABORTED)
	require.ErrorIs(t, expectReceive(far, "x", testTimeout), syscall.ECONNRESET)
	r.send(client, "another node's")
	require.NoError(t, expectReceive(served, "another node's", testTimeout))
	r.pair(1)
}

// Datagrams reveal packet loss, because they are not retransmitted.
func TestAShareOfPacketsIsLost(t *testing.T) {
	const sent = 200
	r := start(t)
	var server net.PacketConn
	require.NoError(t, r.network.Run(2, func() (err error) {
		server, err = net.ListenPacket("udp", r.server.Addr().String())
		return err
	}))
	defer server.Close()
	r.set(network.Weather{{From: network.Clients, To: 2}: {LosePPM: 300_000}})
	client, err := net.Dial("udp", server.LocalAddr().String())
	require.NoError(t, err)
	defer client.Close()
	for range sent {
		r.send(client, "x")
	}
	heard := 0
	for b := make([]byte, 1); err == nil; heard++ {
		_ = server.SetReadDeadline(time.Now().Add(moment)) // fails only where the read does
		_, _, err = server.ReadFrom(b)
	}
	require.InDelta(t, sent*7/10, heard-1, sent/5, "six standard deviations")
}

func TestLargePacketsAreLost(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	large := strings.Repeat("x", 20_000)
	r.set(network.Weather{up: {PacketBytesMax: 1500}})
	r.send(near, large)
	require.NoError(t, expectReceive(far, large, testTimeout), "the limit is for a packet, not for a write")

	r.set(network.Weather{up: {PacketBytesMax: 1200}})
	r.send(near, large[:1000])
	require.NoError(t, expectReceive(far, large[:1000], testTimeout))
	r.send(far, large)
	require.NoError(t, expectReceive(near, large, testTimeout), "the other direction")
	r.send(near, large[:1200])
	r.send(near, "small")
	require.ErrorIs(t, expectReceive(far, "x", moment), os.ErrDeadlineExceeded)
	r.set(nil)
	require.NoError(t, expectReceive(far, large[:1200]+"small", testTimeout))
}

func TestTheEndIsToldLate(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	r.set(network.Weather{up: {CloseDelay: time.Second}})
	require.NoError(t, near.Close())
	require.ErrorIs(t, expectReceive(far, "x", moment), os.ErrDeadlineExceeded)
	r.set(nil)
	require.ErrorIs(t, expectReceive(far, "x", testTimeout), io.EOF)
}

// can skips the test if the kernel does not support the condition.
func (r *fixture) can(c network.Condition) {
	if err := r.network.Can(c); err != nil {
		r.t.Skip(err)
	}
}

func TestARateIsBounded(t *testing.T) {
	r := start(t)
	slow := network.Condition{BytesPerSecond: 100_000}
	r.can(slow)
	near, far := r.pair(1)
	r.set(network.Weather{up: slow})
	text := strings.Repeat("x", 60_000)
	began := time.Now()
	r.send(near, text)
	require.NoError(t, expectReceive(far, text, testTimeout))
	require.Greater(t, time.Since(began), moment)
	r.set(nil)
	// at that rate it would arrive too late
	text = strings.Repeat("x", 2*int(testTimeout.Seconds())*slow.BytesPerSecond)
	go r.send(near, text)
	require.NoError(t, expectReceive(far, text, testTimeout))
}

func TestPacketsAreDelayed(t *testing.T) {
	r := start(t)
	late := network.Condition{Delay: moment, Jitter: moment / 10}
	r.can(late)
	near, far := r.pair(1)
	r.set(network.Weather{up: late})
	began := time.Now()
	r.send(near, "hello")
	require.NoError(t, expectReceive(far, "hello", testTimeout))
	require.GreaterOrEqual(t, time.Since(began), moment)
}

// The peers of a machine that lost power are not notified, and are reset once it is back. Its
// clocks then count from its restart.
func TestAMachineStartsAgain(t *testing.T) {
	r := start(t)
	near, far := r.pair(1)
	r.set(network.Weather{up: {Cut: true}, down: {Cut: true}})
	require.NoError(t, r.network.Reboot(1))
	require.Error(t, expectReceive(near, "x", testTimeout))
	require.ErrorIs(t, expectReceive(far, "x", moment), os.ErrDeadlineExceeded)
	r.set(nil)
	r.send(far, "still there?")
	require.ErrorIs(t, expectReceive(far, "yes", testTimeout), syscall.ECONNRESET)

	var uptime float64
	require.NoError(t, r.network.Run(1, func() error {
		out, err := exec.Command("cat", "/proc/uptime").Output()
		if err != nil {
			return err
		}
		_, err = fmt.Sscan(string(out), &uptime)
		return err
	}))
	require.Less(t, uptime, testTimeout.Seconds())
}
