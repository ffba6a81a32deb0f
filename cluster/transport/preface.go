package transport

import (
	"context"
	"errors"
	"io"
	"net"
	"time"

	"google.golang.org/grpc/credentials"
	grpcpeer "google.golang.org/grpc/peer"
)

// directPreface and the LinkKind begin a direct stream, and the acceptor repeats both. Together they are as long as the preface of HTTP/2: so an acceptor
// reads the same number of bytes to distinguish the two, and a release that knows only gRPC closes the connection at once.
const directPreface = "LOCKSTEP PEER LINK 1\r\n\n"

type preface [clientPrefaceBytes]byte

func prefaceOf(k LinkKind) preface { return preface(append([]byte(directPreface), byte(k))) }

// errOnlyGRPC means that what listens at an address did not accept a direct stream: a node that
// is set to gRPC, an earlier release, or a proxy for HTTP/2.
var errOnlyGRPC = errors.New("transport: the peer accepts no direct stream")

// dialDirect connects and shakes hands within handshakeTimeout. The stream ends with ctx at the latest.
func (t *Transport) dialDirect(ctx context.Context, node uint64, address string, k LinkKind) (s *directStream, err error) {
	handshake, cancel := context.WithTimeoutCause(ctx, handshakeTimeout, errHandshakeLate)
	defer cancel()
	raw, err := dialSocket(handshake, address)
	if err != nil {
		return nil, err
	}
	inTime := context.AfterFunc(handshake, func() { raw.Close() })
	under := &backlogConn{Conn: raw}
	conn, _, err := t.dialling(node).ClientHandshake(handshake, address, under)
	if err == nil {
		err = offerDirect(conn, k)
	}
	if err == nil {
		s = newDirectStream(ctx, under, conn, nil)
		_, err = t.greet(s, node)
	}
	if !inTime() {
		err = context.Cause(handshake)
	}
	if err != nil {
		raw.Close()
		if s != nil {
			s.Close()
		}
		return nil, err
	}
	return s, nil
}

// offerDirect exchanges prefaces. After any failure gRPC is tried, which reports the same one if it had another cause.
func offerDirect(conn net.Conn, k LinkKind) error {
	var answer preface
	own := prefaceOf(k)
	if _, err := conn.Write(own[:]); err != nil {
		return errOnlyGRPC
	}
	if _, err := io.ReadFull(conn, answer[:]); err != nil || answer != own {
		return errOnlyGRPC
	}
	return nil
}

// dispatch reads the preface of an accepted connection. It serves a direct stream to its end and then returns credentials.ErrConnDispatched; nil
// leaves the connection to gRPC.
func (t *Transport) dispatch(under *backlogConn, info inboundInfo) error {
	defer context.AfterFunc(t.ctx, func() { under.Close() })()
	in := info.conn
	var theirs preface
	if _, err := io.ReadFull(in.Conn, theirs[:]); err != nil { // within gRPC's deadline for a handshake
		return err
	}
	k := LinkKind(theirs[len(directPreface)])
	if theirs != prefaceOf(k) || k >= Snapshot || !t.direct {
		in.unread = theirs[:]
		return nil
	}
	if _, err := in.Write(theirs[:]); err != nil {
		return err
	}
	if err := under.SetDeadline(time.Time{}); err != nil {
		return err
	}
	s := newDirectStream(grpcpeer.NewContext(t.ctx, &grpcpeer.Peer{Addr: in.RemoteAddr(), AuthInfo: info}), under, in.Conn, in)
	defer s.Close()
	_ = t.accept(k, s) // the dialler reports the end of its link
	return credentials.ErrConnDispatched
}
