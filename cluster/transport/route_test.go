package transport

import (
	"log/slog"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestWhereAPeerIsLookedFor(t *testing.T) {
	r := route{configured: "old:1"}
	require.Equal(t, []string{"old:1"}, r.addresses())
	r.setReached("old:1")
	r.setAdvertised(Place{Peer: "new:1"})
	require.Equal(t, []string{"new:1", "old:1"}, r.addresses(), "where it says that it is now comes first")
	_, moved := r.moved()
	require.False(t, moved, "it was not reached there yet")
	r.setReached("old:1") // it can't be reached from here by the name that it has for itself
	r.setAdvertised(Place{Peer: "new:1"})
	require.Equal(t, []string{"old:1", "new:1"}, r.addresses())
	r.setReached("new:1")
	place, moved := r.moved()
	require.True(t, moved)
	require.Equal(t, Place{Peer: "new:1"}, place)
	r.setAdvertised(Place{Peer: "old:1"})
	require.Equal(t, []string{"old:1"}, r.addresses(), "it has moved back")
	for _, useless := range []string{"", "0.0.0.0:1", "[::]:1", ":1", "127.0.0.1:1", "localhost:1", "new", "new:0"} {
		r.setAdvertised(Place{Peer: useless})
		require.Equal(t, []string{"old:1"}, r.addresses(), useless)
	}
}

// A node that starts again elsewhere is found by those that know its old address alone, since it
// dials them.
func TestAPeerThatMovedIsFound(t *testing.T) {
	noLeaks(t)
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	connect(a, b)
	awaitLinks(t, a, b)
	b.Close()
	moved := newEndpoint(t, 2)
	moved.SetPeers(map[uint64]string{1: a.address})
	eventually(t, "messages arrive there", func() bool {
		a.Send([]*raftpb.Message{message(raftpb.MsgApp, 1, 2, 10), message(raftpb.MsgHeartbeat, 1, 2, 0)})
		return moved.count(raftpb.MsgApp) > 0 && moved.count(raftpb.MsgHeartbeat) > 0
	})
	require.Equal(t, moved.address, a.Moved()[2].Peer)
}

// The address that a peer advertises is used even if it dialled before this node knew its peers.
func TestAPeerIsFoundThatCameEarly(t *testing.T) {
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	b.SetPeers(map[uint64]string{1: a.address})
	eventually(t, "it has dialled", func() bool { return b.connected(1, Control) })
	a.SetPeers(map[uint64]string{2: closed.Address(t)})
	eventually(t, "it is found", func() bool { return a.connected(2, Control) })
}

// An address that a peer has for itself may lead nowhere from here.
func TestTheRecordedAddressStaysOfUse(t *testing.T) {
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	real := b.address
	b.mu.Lock()
	b.address = closed.Address(t)
	b.mu.Unlock()
	b.SetPeers(map[uint64]string{1: a.address})
	eventually(t, "it has dialled", func() bool { return b.connected(1, Control) })
	a.SetPeers(map[uint64]string{2: real})
	eventually(t, "it is found", func() bool { return a.connected(2, Control) })
	require.Empty(t, a.Moved())
}

// Who is not found for a while is worth a warning, once, with all addresses that were tried.
func TestAPeerThatIsNotFoundIsLogged(t *testing.T) {
	log := &logBuffer{}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	a := newEndpointOf(t, l, Options{Node: 1, Logger: slog.New(slog.NewTextHandler(log, nil))})
	nowhere := closed.Address(t)
	a.SetPeers(map[uint64]string{2: nowhere})
	eventually(t, "there is a warning", func() bool {
		return countLines(log.String(), "level=WARN",
			"peer not reachable: start it, or check its address in the setting peers", nowhere) == 1
	})
	require.LessOrEqual(t, countLines(log.String(), "peer not reachable"), 2)
}

// countLines counts the lines that hold all the texts.
func countLines(log string, texts ...string) (n int) {
	for line := range strings.Lines(log) {
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(line, text) }) {
			n++
		}
	}
	return n
}
