package client

import "strings"

// wrappedHandshake is the prefix with which gRPC wraps an error of the TLS handshake.
const wrappedHandshake = "transport: authentication handshake failed: "

// certificateRemedy ends the message for a node's TLS alert about the client's certificate.
const certificateRemedy = ": connect with a valid client certificate that the cluster's CA has signed" +
	"; if this is a node's peer port, use the gRPC port instead"

// withRemedy adds what to do to the cause of a failed connection, if the cause is a common mistake
// in an address or in the TLS settings. gRPC passes these causes on only as text.
func withRemedy(cause string) string {
	has := func(part string) bool { return strings.Contains(cause, part) }
	handshake, inHandshake := strings.CutPrefix(cause, wrappedHandshake)
	switch {
	case has("looked like an HTTP/1.1 header"), inHandshake && has("missing selected ALPN property"):
		return "this port serves HTTP, not gRPC: use the node's gRPC port, by default 9081"
	case has("deadline exceeded while waiting for connections to become ready"):
		return "no connection in time: check that the machine runs and that no firewall blocks the port"
	case has("remote error: tls: ") && has("certificate"):
		return cause + certificateRemedy
	case !inHandshake:
		return cause
	case has("first record does not look like a TLS handshake"):
		return handshake + ": this port uses plain text, so connect without TLS; " +
			"if it is a node's admin port, use the gRPC port instead"
	case has("signed by unknown authority"):
		return "the node's certificate is signed by an unknown authority: use the CA file of this cluster"
	case has("certificate is valid for"), has("not valid for any names"), has("doesn't contain any IP SANs"):
		return strings.TrimPrefix(handshake, "tls: failed to verify certificate: x509: ") +
			": connect by a name that the certificate has, or give the node a certificate with this one"
	}
	return cause
}
