package transport

import (
	"context"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/loglimit"
)

// Handler is what the transport needs of the node's driver. Methods are called from many goroutines, and some of them from
// within Send and Forward; none may block for long but Verify and Snapshot.
type Handler interface {
	// Hello is what this node says of itself to target (0: not known yet). Versions and Target are filled in by the transport.
	Hello(target uint64) Hello
	// Verify checks a peer whose cluster, version and target are right. What it records is durable when it returns nil.
	// An error that is a *Refusal is told to the peer; any other one as RefusedFailed.
	Verify(peer Hello) error
	// Refused reports a handshake that this node began and that one of the two refused; peer is the node that it wanted to reach.
	Refused(peer uint64, r *Refusal)
	// Receive takes messages from a peer; it owns them. It may call Send, Forward and SetPeers. Until it returns, the link reads nothing and answers no ping.
	Receive(from uint64, messages []*raftpb.Message)
	// Unreachable says that messages to the peer were or may have been dropped; once per episode.
	Unreachable(peer uint64)
	// Ended says that the peer's process has ended: it was connected, and now no process listens at its address.
	Ended(peer uint64)
	// Forwarded takes requests of a peer. Each is answered once through answers.Answer, now or later, or never when the node stops.
	Forwarded(from uint64, calls []Call, answers *Answers)
	// Answered takes answers to requests given to Forward. Reply.ID is Call.ID.
	Answered(replies []cluster.Reply)
	// Snapshot takes a snapshot that a peer streams. It returns nil once the snapshot is durable and given to the node.
	Snapshot(in *SnapshotReceiver) error
}

// Options of a Transport.
type Options struct {
	Node    uint64
	Handler Handler
	Logger  *slog.Logger
	// Keyring secures all links, and says which node a peer may be; nil: plain text.
	Keyring *certificate.Keyring
	// Protocol is this node's choice for its lasting links; empty: GRPC.
	Protocol Protocol
}

// Transport connects a node with its peers.
type Transport struct {
	node    uint64
	handler Handler
	log     *slog.Logger
	keyring *certificate.Keyring // nil: plain text
	direct  bool                 // it offers and accepts direct streams
	// Lines about those who speak no TLS with this node, and about those whose certificate is for another one.
	strangers, mismatches loglimit.Limiter
	server                *grpc.Server
	receiving             atomic.Int64 // bytes of unfinished messages, on all connections that others dialled

	snapshotSilenceMax, snapshotFinishMax time.Duration

	began  time.Time
	ctx    context.Context // ends with Close
	cancel context.CancelFunc
	work   sync.WaitGroup

	mu     sync.RWMutex
	closed bool
	peers  map[uint64]*peer
	places map[uint64]Place     // what peers said of themselves
	idle   map[uint64]*counters // of peers that are not dialled any more: counters never go back
}

// New returns a transport that neither accepts nor dials yet.
func New(o Options) *Transport {
	ctx, cancel := context.WithCancel(context.Background())
	t := &Transport{
		strangers: loglimit.Limiter{Every: refusalLogEvery}, mismatches: loglimit.Limiter{Every: refusalLogEvery},
		node: o.Node, handler: o.Handler, log: o.Logger, keyring: o.Keyring, began: time.Now(), ctx: ctx, cancel: cancel,
		direct: o.Protocol == Direct, snapshotSilenceMax: snapshotSilenceMax, snapshotFinishMax: snapshotFinishMax,
		peers: map[uint64]*peer{}, places: map[uint64]Place{}, idle: map[uint64]*counters{},
	}
	t.server = grpc.NewServer(
		grpc.Creds(t.accepting()),
		grpc.ForceServerCodecV2(rawCodec{}),
		grpc.MaxRecvMsgSize(FrameBytesMax), grpc.MaxSendMsgSize(FrameBytesMax),
		grpc.InitialWindowSize(windowBytes), grpc.InitialConnWindowSize(windowBytes),
		grpc.ConnectionTimeout(handshakeTimeout),
		grpc.MaxConcurrentStreams(1), // each link has a connection of its own
		grpc.WaitForHandlers(true),
		// A connection without a link is a stranger's, or was left behind.
		grpc.KeepaliveParams(keepalive.ServerParameters{MaxConnectionIdle: peerSilenceMax, Time: 2 * peerSilenceMax, Timeout: peerSilenceMax}),
		// gRPC takes more than two pings within five minutes for an attack, on a link that carries nothing back: it would break
		// every such link each 40 s.
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: keepaliveInterval / 2, PermitWithoutStream: true}),
	)
	t.server.RegisterService(&serviceDesc, t)
	return t
}

// now is a monotonic clock, above 0.
func (t *Transport) now() time.Duration { return time.Since(t.began) + 1 }

// Serve accepts peers until Close; it owns the listener.
func (t *Transport) Serve(l net.Listener) error {
	err := t.server.Serve(l)
	if t.ctx.Err() != nil {
		return nil
	}
	return err
}

// SetPeers says whom to dial and where: node id to host:port. Peers that are gone or moved lose their links.
func (t *Transport) SetPeers(addresses map[uint64]string) {
	var gone []*peer
	t.mu.Lock()
	for id, p := range t.peers {
		if addresses[id] != p.route.recorded {
			gone = append(gone, p)
			t.idle[id] = p.counters
			delete(t.peers, id)
		}
	}
	for id, address := range addresses {
		if _, ok := t.peers[id]; !ok && id != t.node && address != "" && !t.closed {
			t.peers[id] = t.startPeer(id, address)
		}
	}
	t.mu.Unlock()
	for _, p := range gone {
		p.stop()
	}
}

// Send queues each message for the peer it is addressed to and takes it over. It never blocks.
func (t *Transport) Send(messages []*raftpb.Message) {
	due := make([]*link, 0, 8)
	for _, m := range messages {
		if p := t.peer(m.GetTo()); p != nil {
			due = p.queue(m, due)
		}
	}
	for _, l := range due {
		l.flush()
	}
}

// Close ends all links and the server, and returns when nothing of them runs any more.
func (t *Transport) Close() {
	t.mu.Lock()
	t.closed = true
	t.mu.Unlock()
	t.cancel()
	t.SetPeers(nil)
	t.server.Stop()
	t.work.Wait()
}

func (t *Transport) peer(id uint64) *peer {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.peers[id]
}

// hello is this node's, for the target and its instance as the handler knows it.
func (t *Transport) hello(target uint64) Hello {
	h := t.handler.Hello(target)
	h.Version, h.Frames, h.Node, h.Target = ProtocolVersion, frameVersions, t.node, target
	h.Commands = Versions{max(h.Commands.Oldest, commandVersions.Oldest), commandVersions.Newest}
	return h
}
