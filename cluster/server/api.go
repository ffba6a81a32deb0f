package server

import (
	"net"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/httpapi"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/prometheus/client_golang/prometheus"
)

// The types that New and the node need are declared in package service, which all APIs share.
// Their fields and methods are documented there.
type (
	// Options configure a Server. Only Backend is required; other zero values become the defaults.
	Options = service.Options
	// Backend is the node behind a Server. Package host implements it.
	Backend = service.Backend
	// Request is a write or a linearizable read that the Server submits to its Backend.
	Request = service.Request
	// RequestKind is Write or Read.
	RequestKind = service.RequestKind
	// Backup is an open snapshot file, as Backend.Backup returns it.
	Backup = service.Backup
	// Watcher is an open watch, as Backend.Watch returns it.
	Watcher = service.Watcher
	// PeerDirectory is what a node has learned about other nodes from their handshakes.
	PeerDirectory = service.PeerDirectory
)

// The kinds of requests.
const (
	Write = service.Write // proposes Request.Command
	Read  = service.Read  // waits until a read of Backend.Machine is linearizable
)

// The values of Options.Writes, which decides what a follower does with a write.
const (
	WritesForward  = service.WritesForward  // a follower forwards writes to the leader; the default
	WritesAuto     = service.WritesAuto     // gRPC forwards, HTTP redirects with 307
	WritesRedirect = service.WritesRedirect // HTTP redirects, gRPC refuses with a leader hint
)

// EscapeKey encodes a key as one path segment for use after /v1/. It escapes everything except
// letters, digits and -_.~, so that no client, proxy or redirect finds anything to normalize. The
// keys "." and ".." are escaped completely; browsers cannot name these two at all.
func EscapeKey(key []byte) string { return httpapi.EscapeKey(key) }

// LimitConnections returns a listener that keeps at most max connections of l open, and closes
// further ones at once. It owns l. open tracks the open connections, refused counts the others.
func LimitConnections(l net.Listener, max int, open prometheus.Gauge, refused prometheus.Counter) net.Listener {
	return admission.NewListener(l, max, open, refused)
}
