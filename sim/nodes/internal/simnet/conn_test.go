package simnet

import (
	"bytes"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/network"
)

// withPair runs test in virtual time, with a connection from node 1 to node 2.
func withPair(t *testing.T, test func(t *testing.T, n *Network, a, b *conn)) {
	synctest.Test(t, func(t *testing.T) {
		n := &Network{bufferBytes: 1 << 10, machines: []*Machine{{Node: 1}, {Node: 2}}, wire: xxhash.New()}
		a, b := n.newConn(0, 1), n.newConn(1, 2)
		a.peer, b.peer = b, a
		test(t, n, a, b)
	})
}

var forward = network.Link{From: 1, To: 2}

func TestAStreamSurvivesACutAndANarrowLink(t *testing.T) {
	withPair(t, func(t *testing.T, n *Network, a, b *conn) {
		sent, began := bytes.Repeat([]byte("0123456789"), 1000), time.Now()
		n.Set(network.Weather{forward: {Cut: true}})
		time.AfterFunc(time.Minute, func() { n.Set(network.Weather{forward: {BytesPerSecond: 1000}}) })
		go func() {
			a.Write(sent)
			a.Close()
		}()
		got, err := io.ReadAll(b)
		require.NoError(t, err)
		require.Equal(t, sent, got)
		require.InDelta(t, 70, time.Since(began).Seconds(), 0.1)
	})
}

func TestTheUserTimeoutEndsAConnectionThatIsCutOrNotRead(t *testing.T) {
	for _, cut := range []bool{false, true} {
		withPair(t, func(t *testing.T, n *Network, a, _ *conn) {
			began := time.Now()
			n.Set(network.Weather{forward: {Cut: cut}})
			a.SetUserTimeout(5 * time.Second)
			_, err := a.Write(make([]byte, 2000))
			require.ErrorIs(t, err, syscall.ETIMEDOUT)
			require.InDelta(t, 5, time.Since(began).Seconds(), 0.1)
		})
	}
}

func TestAForgottenConnectionIsResetByAWriteOrAKeepalive(t *testing.T) {
	for writes, after := range map[bool]time.Duration{true: 0, false: keepalive} {
		withPair(t, func(t *testing.T, _ *Network, a, b *conn) {
			began := time.Now()
			b.Close()
			if b.forget(); writes {
				a.Write([]byte("?"))
			}
			_, err := a.Read(make([]byte, 1))
			require.ErrorIs(t, err, syscall.ECONNRESET)
			require.InDelta(t, after.Seconds(), time.Since(began).Seconds(), 0.1)
		})
	}
}

func TestDeadlinesAndCloseEndABlockedRead(t *testing.T) {
	withPair(t, func(t *testing.T, _ *Network, a, _ *conn) {
		time.AfterFunc(time.Second, func() { a.SetReadDeadline(time.Now()) })
		_, err := a.Read(make([]byte, 1))
		require.True(t, err.(net.Error).Timeout())

		a.SetReadDeadline(time.Time{})
		time.AfterFunc(time.Second, func() { a.Close() })
		_, err = a.Read(make([]byte, 1))
		require.ErrorIs(t, err, net.ErrClosed)
	})
}

func TestAStreamSticksAtItsFirstLargeSegment(t *testing.T) {
	withPair(t, func(t *testing.T, n *Network, a, b *conn) {
		began := time.Now()
		n.Set(network.Weather{forward: {PacketBytesMax: 5}})
		a.SetUserTimeout(5 * time.Second)
		for _, text := range []string{"small", "too large", "later"} {
			a.Write([]byte(text))
		}
		_, err := a.Read(make([]byte, 1))
		require.ErrorIs(t, err, syscall.ETIMEDOUT)
		require.InDelta(t, 5, time.Since(began).Seconds(), 0.1)
		got, err := io.ReadAll(b)
		require.ErrorIs(t, err, syscall.ECONNRESET)
		require.Equal(t, "small", string(got))
	})
}

func TestBlockSelectsConnectionsByTheirTraffic(t *testing.T) {
	for size, want := range map[int]error{1: nil, LargeBytes: syscall.ECONNRESET} {
		withPair(t, func(t *testing.T, n *Network, a, b *conn) {
			n.bufferBytes, b.accepted = LargeBytes, true
			a.Write(make([]byte, size))
			n.Block(forward, time.Now())
			time.AfterFunc(time.Second, n.Unblock)
			b.Write([]byte("?"))
			_, err := a.Read(make([]byte, 1))
			require.ErrorIs(t, err, want)
		})
	}
}

func TestAServerMustResumeWhereItsWriteTimedOut(t *testing.T) {
	for next, want := range map[string]error{"first": nil, "other": ErrGap} {
		withPair(t, func(t *testing.T, _ *Network, a, b *conn) {
			b.accepted = true
			b.SetWriteDeadline(time.Now())
			_, err := b.Write([]byte("first"))
			require.ErrorIs(t, err, os.ErrDeadlineExceeded)
			b.SetWriteDeadline(time.Time{})
			b.Write([]byte(next))
			b.Close()
			_, err = io.ReadAll(a)
			require.ErrorIs(t, err, want)
		})
	}
}
