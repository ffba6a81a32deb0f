package transport

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
)

// chosen is the protocol of the endpoints that a test creates.
var chosen Protocol

// useProtocol sets the protocol of the endpoints that the test creates from now on.
func useProtocol(t *testing.T, p Protocol) {
	chosen = p
	t.Cleanup(func() { chosen = "" })
}

// The tests of lasting links run with the default, gRPC. This repeats them with direct links.
func TestWithDirectLinks(t *testing.T) {
	useProtocol(t, Direct)
	for name, test := range map[string]func(*testing.T){
		"messages":       TestMessagesReachTheNodeTheyAreFor,
		"flood":          TestAFloodOfAppendsDoesNotDelayHeartbeats,
		"reconnect":      TestLinksComeBack,
		"silent peer":    TestASilentPeerIsDialledAgain,
		"moved peer":     TestAPeerThatMovesOrGoes,
		"false sender":   TestMessagesInAnothersNameAreRefused,
		"refusal":        TestARefusedLinkCarriesNothing,
		"cancellation":   TestACancellationReachesTheLeader,
		"forwarding":     TestForwardedRequestsAreAnswered,
		"broken forward": TestARequestWhoseStreamBreaksIsUnknown,
		"TLS":            TestLinksSpeakTLS,
		"certificates":   TestNodesProveWhoTheyAre,
		"snapshot":       TestASnapshotDoesNotDelayAppends,
	} {
		t.Run(name, test)
	}
}

// closingListener closes its first connections at once.
type closingListener struct {
	net.Listener
	left int
}

func (l *closingListener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if l.left--; l.left < 0 || err != nil {
			return c, err
		}
		c.Close()
	}
}

// A peer in a crash loop breaks any number of connections before it serves one.
func TestBrokenConnectionsDoNotLeaveALinkOnGRPC(t *testing.T) {
	useProtocol(t, Direct)
	for broken := 1; broken <= 2*offersMax+2; broken++ {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		a, b := newEndpoint(t, 1), newEndpointAt(t, 2, &closingListener{l, broken})
		eventually(t, "a direct stream opens", func() bool {
			conn, err := a.connect(t.Context(), 2, b.address, Bulk)
			if err != nil {
				return false
			}
			defer conn.Close()
			assert.Equal(t, Direct, conn.protocol, "after %d broken connections", broken)
			return true
		})
	}
}

// Send returns while the peer reads nothing, and what the caller, the link's goroutine and the
// backlog write arrives in order.
func TestAppendsKeepTheirOrderOnEveryKindOfLink(t *testing.T) {
	for _, c := range []struct {
		tls                    bool
		sender, receiver, want Protocol
	}{
		{false, "", "", GRPC}, {false, Direct, Direct, Direct},
		{false, GRPC, Direct, GRPC}, {false, Direct, GRPC, GRPC},
		{true, GRPC, GRPC, GRPC}, {true, Direct, Direct, Direct},
		{true, GRPC, Direct, GRPC}, {true, Direct, GRPC, GRPC},
	} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			noLeaks(t)
			f := certificatetest.New(t)
			start := func(id uint64, p Protocol) *endpoint {
				useProtocol(t, p)
				if !c.tls {
					return newEndpoint(t, id)
				}
				e, _ := newTLSEndpoint(t, id, f.Keyring("c", id))
				return e
			}
			a, b := start(1, c.sender), start(2, c.receiver)
			connect(a, b)
			awaitLinks(t, a, b)
			b.stall()
			const appends = 1000
			for i := range appends {
				m := message(raftpb.MsgApp, 1, 2, i%4*7000)
				m.Index = new(uint64(i))
				a.Send([]*raftpb.Message{m})
			}
			b.release()
			eventually(t, "all arrive", func() bool { return b.count(raftpb.MsgApp) == appends })
			for i, m := range b.received {
				require.EqualValues(t, i, m.GetIndex())
			}
			require.Equal(t, c.want, a.stats(2, Bulk).Protocol)
		})
	}
}

func TestADirectStreamEndsOnlyWhenItIsSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		receive := func(c net.Conn) chan error {
			under, ended := &backlogConn{Conn: c}, make(chan error, 1)
			s := newDirectStream(t.Context(), under, under, nil)
			go func() { ended <- s.RecvMsg(&packet{}) }()
			return ended
		}
		near, far := net.Pipe()
		halfOpen, _ := net.Pipe()
		a, b, began := receive(near), receive(far), time.Now()
		require.ErrorIs(t, <-receive(halfOpen), errSilent)
		require.Equal(t, 10*time.Second, time.Since(began))
		select {
		case err := <-a:
			t.Fatal(err)
		case err := <-b:
			t.Fatal(err)
		case <-time.After(time.Hour):
		}
	})
}

func TestStrangersAnnounceNoLargePackets(t *testing.T) {
	useProtocol(t, Direct)
	e, log := newTLSEndpoint(t, 1, nil)
	conn, err := net.Dial("tcp", e.address)
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, offerDirect(conn, Bulk))
	_, err = conn.Write(binary.LittleEndian.AppendUint32(nil, 8<<20))
	require.NoError(t, err)
	_, _ = io.Copy(io.Discard, conn) // until it is closed
	require.Contains(t, log.String(), "it sent more than 131072 bytes before it was known")
	require.Zero(t, e.bufferedBytes.Load())
}

func TestANoticeWaitsOnlyWhileEntriesFollowSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		late := make(chan time.Time, 2)
		d := commitNoticeDelay{max: ms, flush: func() { late <- time.Now() }}
		require.False(t, d.shouldDelay(10*ms), "a single write")
		d.onEntries(10*ms + ms/2)
		require.True(t, d.shouldDelay(11*ms))
		d.onEntries(11*ms + ms/2)
		<-time.After(time.Second)
		require.Empty(t, late, "it left with the entries")
		began := time.Now()
		require.True(t, d.shouldDelay(12*ms))
		require.Equal(t, ms, (<-late).Sub(began))
		require.False(t, d.shouldDelay(14*ms), "a probe")
		d.onEntries(20 * ms)
		require.False(t, d.shouldDelay(21*ms), "the last one waited in vain")
	})
}

func FuzzPacket(f *testing.F) {
	f.Add([]byte{2, 0, 0, 0, 7, 8})
	f.Add([]byte{255, 255, 255, 255})
	f.Fuzz(func(t *testing.T, b []byte) {
		frames, err := readPacket(bufio.NewReader(bytes.NewReader(b)), 1024, nil)
		require.LessOrEqual(t, cap(frames), 1024)
		if err == nil {
			require.True(t,
				bytes.HasPrefix(b, append(binary.LittleEndian.AppendUint32(nil, uint32(len(frames))), frames...)))
		}
	})
}
