package transport

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"google.golang.org/grpc"
	grpcpeer "google.golang.org/grpc/peer"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/peering"
)

const serviceName = "lockstep.transport.v1.Peer"

// serviceDesc describes the gRPC service for peers. It is written by hand, because each method is
// just a bidirectional stream of packets.
var serviceDesc = grpc.ServiceDesc{
	ServiceName: serviceName,
	HandlerType: (*any)(nil),
	Streams: []grpc.StreamDesc{
		*streamDesc(Control), *streamDesc(Bulk), *streamDesc(Forward), *streamDesc(Snapshot),
	},
}

func streamDesc(k LinkKind) *grpc.StreamDesc {
	return &grpc.StreamDesc{
		StreamName: k.String(), ClientStreams: true, ServerStreams: true,
		Handler: func(srv any, s grpc.ServerStream) error { return srv.(*Transport).acceptGRPC(k, s) },
	}
}

func methodName(k LinkKind) string { return "/" + serviceName + "/" + k.String() }

// acceptGRPC serves an incoming gRPC stream.
func (t *Transport) acceptGRPC(k LinkKind, s grpc.ServerStream) error {
	conn := inboundOf(s.Context()).conn
	metered := &meteredStream{ServerStream: s, conn: conn}
	s = metered
	if k == Bulk || k == Forward {
		go metered.reportProgress()
	}
	defer conn.releaseBuffered(false) // the stream's unread messages are freed with it
	return t.accept(k, s)
}

// accept performs the handshake on an incoming stream of either protocol, and then serves the
// stream according to its kind.
func (t *Transport) accept(k LinkKind, s stream) error {
	theirs, err := t.acceptHandshake(s)
	if err != nil {
		return err
	}
	if k == Control {
		t.recordAdvertised(&theirs)
		if p := t.peer(theirs.Node); p != nil {
			p.retryNow()
		}
	}
	if k == Bulk || k == Snapshot {
		t.inbound.add(s.Context(), theirs.Node, k)
	}
	switch k {
	case Forward:
		return t.acceptForwards(theirs.Node, s)
	case Snapshot:
		return t.acceptSnapshot(theirs.Node, s)
	}
	return t.acceptMessages(theirs, k, s)
}

// acceptHandshake is the acceptor's half of the handshake. It answers only after the handler has
// verified the peer and, during cluster formation, durably recorded it.
func (t *Transport) acceptHandshake(s stream) (peering.Hello, error) {
	p, err := receiveWithin(s, handshakeTimeout, nil)
	if err != nil {
		return peering.Hello{}, err
	}
	theirs, err := peering.ReadHello(p.frames)
	if err != nil {
		return peering.Hello{}, err
	}
	var answer []byte
	refusal := t.checkCertificate(s.Context(), &theirs)
	if refusal != nil {
		answer = refusal.Packet()
	} else {
		answer, refusal = peering.Accept(handshaker{t}, &theirs)
	}
	if refusal != nil {
		level := slog.LevelDebug
		if refusal.Code == peering.RefusedVersion { // this node may never dial that peer
			if _, ok := t.badVersionLogLimiter.Admit(time.Now(), ""); ok {
				level = slog.LevelError
			}
		}
		t.log.Log(context.Background(), level, "refused a peer", "peer", cluster.NodeNumber(theirs.Node),
			"address", remoteAddress(s.Context()), "error", refusal.Error())
		if refusal.Node == t.node {
			// Only after the answer, since the handler may stop the node.
			defer t.handler.Refused(theirs.Node, refusal)
		}
		if err := s.SendMsg(&packet{answer}); err != nil {
			return peering.Hello{}, err
		}
		return peering.Hello{}, refusal
	}
	// Lift the byte limit for unverified peers before answering, because the answer allows the peer
	// to send.
	inboundOf(s.Context()).conn.verified.Store(true)
	return theirs, s.SendMsg(&packet{answer})
}

// receiveWithin is RecvMsg with a timeout and cancellation. After either, the caller must return
// from the stream's handler, which unblocks the pending RecvMsg.
func receiveWithin(s stream, d time.Duration, cancelled <-chan struct{}) (packet, error) {
	type received struct {
		p   packet
		err error
	}
	done := make(chan received, 1)
	go func() {
		var r received
		r.err = s.RecvMsg(&r.p)
		done <- r
	}()
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case r := <-done:
		return r.p, r.err
	case <-cancelled:
		return packet{}, errCancelled
	case <-timer.C:
		return packet{}, fmt.Errorf("transport: nothing came from %s within %v", remoteAddress(s.Context()), d)
	}
}

func remoteAddress(ctx context.Context) string {
	if p, ok := grpcpeer.FromContext(ctx); ok {
		return p.Addr.String()
	}
	return "an unknown address"
}

// acceptMessages receives Raft messages and answers pings until the stream ends. Each ping also
// rechecks the peer: if it was removed from the cluster, the stream ends, so that the peer dials
// again and gets a refusal.
func (t *Transport) acceptMessages(theirs peering.Hello, k LinkKind, s stream) error {
	for from := theirs.Node; ; {
		var p packet
		if err := s.RecvMsg(&p); err != nil {
			return err
		}
		messages, pings, err := t.decodeMessages(from, p.frames)
		if err != nil {
			t.log.Error("peer broke the protocol", "peer", cluster.NodeNumber(from), "link", k.String(),
				"error", err.Error())
			return err
		}
		t.countReceived(from, k, len(messages)+pings, len(p.frames))
		if len(messages) > 0 {
			t.handler.Receive(from, messages)
		}
		if pings > 0 {
			if refusal := peering.EndsLink(handshaker{t}, theirs); refusal != nil {
				return refusal
			}
			pong := peering.AppendFrame(nil, peering.FramePong, t.inbound.appendProgress(encodePongTime(t.now()), from))
			if err := s.SendMsg(&packet{pong}); err != nil {
				return err
			}
		}
	}
}

// decodeMessages decodes the Raft messages of one packet and counts its pings.
func (t *Transport) decodeMessages(from uint64, b []byte) (out []*raftpb.Message, pings int, err error) {
	f := peering.FrameReader{Packet: b, Peer: from}
	for f.More() {
		k, payload, err := f.Next()
		if err != nil {
			return nil, 0, err
		}
		switch k {
		case peering.FramePing:
			pings++
		case peering.FrameMessage:
			m, err := cluster.DecodeMessage(payload)
			if err != nil {
				return nil, 0, err
			}
			if err := t.validateMessage(from, m); err != nil {
				return nil, 0, f.Violation(err.Error())
			}
			out = append(out, m)
		default:
			return nil, 0, f.Unexpected(k)
		}
	}
	return out, pings, nil
}

// validateMessage rejects a message with the wrong sender or recipient, and the types that a peer
// must not send here: Raft's local messages, MsgSnap and MsgProp.
func (t *Transport) validateMessage(from uint64, m *raftpb.Message) error {
	switch {
	case m.GetFrom() != from:
		return fmt.Errorf("a message in the name of node %d", m.GetFrom())
	case m.GetTo() != t.node:
		return fmt.Errorf("a message for node %d", m.GetTo())
	case raft.IsLocalMsg(m.GetType()) || m.GetType() == raftpb.MsgSnap || m.GetType() == raftpb.MsgProp:
		return fmt.Errorf("a message of kind %v", m.GetType())
	}
	return nil
}
