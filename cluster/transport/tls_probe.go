package transport

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"

	"golang.org/x/net/http2"

	"github.com/lockstepdb/lockstep/cluster"
)

// probeProtocol is the ALPN name that marks a handshake of ProbeTLS. It is never selected.
const probeProtocol = "lockstep-probe"

// ProbeTLS tests whether this node and a peer would accept each other's current certificates on a
// new connection. If one side refuses, the error says which. Otherwise accepted is false if the
// peer did not answer. The probe sends no Hello, so the peer's links and handler don't notice it.
func (t *Transport) ProbeTLS(ctx context.Context, node uint64) (accepted bool, refusal error) {
	p := t.peer(node)
	if p == nil || t.keyring == nil {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
	defer cancel()
	raw, err := t.dialSocket(ctx, p.route.addresses()[0], Control)
	if err != nil {
		return false, nil
	}
	defer raw.Close()
	defer context.AfterFunc(ctx, func() { raw.Close() })()

	config := t.keyring.ToNode(cluster.NodeNumber(node))
	config.NextProtos = []string{http2.NextProtoTLS, probeProtocol}
	verify := config.VerifyConnection
	config.VerifyConnection = func(s tls.ConnectionState) error {
		err := verify(s)
		if errors.As(err, new(x509.UnknownAuthorityError)) {
			err = errors.New("unknown certificate authority") // x509's text is very long
		}
		// Another node may have taken the address of a peer that is down.
		if err != nil && t.keyring.Speaks(s.PeerCertificates[0], p.number) == nil {
			refusal = fmt.Errorf("this node refuses the certificate of node %d (%w)", p.number, err)
		}
		return err
	}
	// In TLS 1.3 the dialler learns of a refusal only when it reads. A peer that accepts answers
	// the preface. Read also returns any error of the handshake.
	conn := tls.Client(raw, config)
	_, _ = io.WriteString(conn, http2.ClientPreface)
	_, err = conn.Read(make([]byte, 1))
	if alert := (*net.OpError)(nil); errors.As(err, &alert) && alert.Op == "remote error" {
		refusal = fmt.Errorf("node %d refuses the certificate of this node (%w)", p.number, alert.Err)
	}
	return err == nil, refusal
}
