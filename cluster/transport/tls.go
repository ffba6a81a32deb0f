package transport

import (
	"context"
	"net"
	"time"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/lockstepdb/lockstep/internal/lib/socket"
)

// accepting are the credentials of the listening side.
func (t *Transport) accepting() credentials.TransportCredentials {
	c := &acceptingCredentials{TransportCredentials: insecure.NewCredentials(), t: t}
	if t.keyring != nil {
		c.TransportCredentials = credentials.NewTLS(t.keyring.ForPeers())
	}
	return c
}

// dialling are the credentials for a link to a node. Whoever answers must prove to be that node before the Hello leaves.
func (t *Transport) dialling(node uint64) credentials.TransportCredentials {
	if t.keyring == nil {
		return insecure.NewCredentials()
	}
	return credentials.NewTLS(t.keyring.ToNode(node))
}

// certificateMismatch refuses a peer whose certificate does not speak for the node that it says to be; nil: it may continue.
func (t *Transport) certificateMismatch(ctx context.Context, theirs *Hello) *Refusal {
	if t.keyring == nil || theirs.Version != ProtocolVersion { // of another version nothing else was read, and it is refused for that
		return nil
	}
	info := inboundOf(ctx)
	shown := info.AuthInfo.(credentials.TLSInfo).State.PeerCertificates // one at least: the handshake demands it
	err := t.keyring.Speaks(shown[0], theirs.Node)
	if err == nil {
		return nil
	}
	r := &Refusal{Code: RefusedCertificate, Node: theirs.Node, By: t.node, Text: err.Error() + ": give each node a certificate of its own"}
	if _, ok := t.mismatches.Admit(time.Now(), ""); ok {
		t.log.Warn("refused a peer for its certificate", "address", info.conn.RemoteAddr().String(), "error", r.Error())
	}
	return r
}

// acceptingCredentials bound what a connection may send, and log failed TLS handshakes, which gRPC keeps to itself: the one who dialled learns
// little more than that it failed.
type acceptingCredentials struct {
	credentials.TransportCredentials
	t *Transport
}

// ServerHandshake is called for each connection that arrives.
func (c *acceptingCredentials) ServerHandshake(raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	under := &backlogConn{Conn: socket.Wrap(raw)}
	conn, info, err := c.TransportCredentials.ServerHandshake(under)
	if err != nil {
		if _, ok := c.t.strangers.Admit(time.Now(), ""); ok {
			c.t.log.Warn("no TLS with a process that connected as a peer", "address", raw.RemoteAddr().String(), "error", err.Error())
		}
		return conn, info, err
	}
	in := inboundInfo{info, &inbound{Conn: conn, t: c.t}}
	return in.conn, in, c.t.dispatch(under, in)
}
