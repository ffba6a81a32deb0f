package transport

import (
	"errors"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/kv"
)

func TestMeetTellsWhatThePeerSaysOfItself(t *testing.T) {
	noLeaks(t)
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	b.mu.Lock()
	b.known[1] = instanceOf(1)
	b.mu.Unlock()
	h, err := a.Meet(background(t), 2, b.address)
	require.NoError(t, err)
	require.Equal(t, peering.Hello{
		Version: peering.ProtocolVersion, Frames: peering.Versions{Oldest: 2, Newest: 2},
		Commands: peering.Versions{Oldest: kv.BatchVersionOldest, Newest: kv.BatchVersion}, Cluster: "c", Node: 2,
		Instance: instanceOf(2), Address: b.address, Target: 1, TargetInstance: instanceOf(1), Founding: 7,
		Met: []peering.Met{{Node: 2, Instance: instanceOf(2)}},
	}, h)
}

// What the acceptor records is in its answer: it verifies first.
func TestThePeerIsVerifiedBeforeTheAnswer(t *testing.T) {
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	b.verify = func(h peering.Hello) error { b.known[h.Node] = h.Instance; return nil }
	h, err := a.Meet(background(t), 2, b.address)
	require.NoError(t, err)
	require.Equal(t, instanceOf(1), h.TargetInstance)
}

func TestHandshakeRefusals(t *testing.T) {
	tests := []struct {
		name    string
		arrange func(a, b *endpoint)
		target  uint64
		code    peering.RefusalCode
		text    string
	}{
		{"cluster", func(a, b *endpoint) { b.cluster = "other" }, 2, peering.RefusedCluster,
			`node 1 is refused by node 2: it belongs to cluster "c" and node 2 belongs to cluster "other"`},
		{"another node at the address", func(a, b *endpoint) {}, 3, peering.RefusedTarget,
			"it looks for node 3 and found node 2"},
		{"instance of the dialler", func(a, b *endpoint) { b.known[1] = instanceOf(9) }, 2, peering.RefusedInstance,
			"node 1 came back with another instance, so its data-dir is not the directory that it had: " +
				"if that is a mistake, start it with the right one"},
		{"instance of the acceptor", func(a, b *endpoint) { a.known[2] = instanceOf(9) }, 2, peering.RefusedInstance,
			"node 2 came back with another instance, so its data-dir is not the directory that it had: " +
				"if that is a mistake, start it with the right one"},
		{"removed", func(a, b *endpoint) {
			b.verify = func(h peering.Hello) error {
				return &peering.Refusal{Code: peering.RefusedRemoved, Node: h.Node, By: 2, Text: "it was removed"}
			}
		}, 2, peering.RefusedRemoved, "it was removed"},
		{"a failure of the acceptor", func(a, b *endpoint) {
			b.verify = func(h peering.Hello) error { return errors.New("disk broke") }
		}, 2, peering.RefusedFailed, "disk broke"},
		{"by the dialler", func(a, b *endpoint) {
			a.verify = func(h peering.Hello) error {
				return &peering.Refusal{Code: peering.RefusedUnknown, Node: h.Node, By: 1, Text: "who is that"}
			}
		}, 2, peering.RefusedUnknown, "who is that"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			a, b := newEndpoint(t, 1), newEndpoint(t, 2)
			test.arrange(a, b)
			_, err := a.Meet(background(t), test.target, b.address)
			r := refusalOf(t, err)
			require.Equal(t, test.code, r.Code, r.Text)
			require.Contains(t, r.Error(), test.text)
		})
	}
}

// A refused link keeps trying, tells the handler, and carries nothing.
func TestARefusedLinkCarriesNothing(t *testing.T) {
	noLeaks(t)
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	b.mu.Lock()
	b.known[1] = instanceOf(9)
	b.mu.Unlock()
	connect(a, b)
	eventually(t, "the refusal is told", func() bool {
		a.mu.Lock()
		defer a.mu.Unlock()
		return len(a.refused) > 2
	})
	require.False(t, a.connected(2, Control))
	require.Zero(t, a.stats(2, Bulk).SentFrames)
	b.mu.Lock()
	b.known[1] = cluster.Instance{}
	delete(b.known, 1)
	b.mu.Unlock()
	awaitLinks(t, a, b)
}

// A connection that sends nothing, or nonsense, does not keep its stream and does not affect other
// peers.
func TestStrangersAreDisconnected(t *testing.T) {
	noLeaks(t)
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	conn, err := net.Dial("tcp", a.address)
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Write([]byte("GET / HTTP/1.1\r\n\r\n"))
	require.NoError(t, err)
	connect(a, b)
	awaitLinks(t, a, b)
}

// oldBuild is the side of a handshake of a node that offers only frames of version 1.
type oldBuild struct{ handshaker }

func (o oldBuild) Hello(target uint64) peering.Hello {
	h := o.handshaker.Hello(target)
	h.Frames = peering.Versions{Oldest: 1, Newest: 1}
	return h
}

// The acceptor may never dial the old node, so its own log must show the refusal.
func TestAnAcceptorLogsOnceThatABuildIsTooOld(t *testing.T) {
	t.Parallel()
	f := certificatetest.New(t)
	a, _ := newTLSEndpoint(t, 1, f.Keyring("c", 1))
	b, log := newTLSEndpoint(t, 2, f.Keyring("c", 2))
	conn, err := grpc.NewClient("passthrough:///"+b.address, a.dialOptions(2, Control)...)
	require.NoError(t, err)
	defer conn.Close()
	for range 3 {
		s, err := conn.NewStream(background(t), streamDesc(Control), methodName(Control))
		require.NoError(t, err)
		_, greeting := peering.Greet(oldBuild{handshaker{a.Transport}}, 2)
		require.NoError(t, s.SendMsg(&packet{greeting}))
		var answer packet
		require.NoError(t, s.RecvMsg(&answer))
		_, err = peering.ReadHello(answer.frames)
		require.ErrorContains(t, err, "stop all nodes and upgrade them together")
	}
	require.Equal(t, 1, strings.Count(log.String(), "node 1 is refused by node 2: its build is too old"), log.String())
}
