package transport

import "github.com/lockstepdb/lockstep/internal/peering"

// ProtocolVersion is the version of the handshake. A peer with another version is refused.
const ProtocolVersion = peering.ProtocolVersion

// The messages of the protocol. Their fields are documented with their definitions:
//
//	go doc github.com/lockstepdb/lockstep/internal/peering.Hello
type (
	// Hello is the handshake message, with which a node introduces itself.
	Hello = peering.Hello
	// Versions is an inclusive range of versions that a node supports.
	Versions = peering.Versions
	// Met is a founding node, and the instance that the sender of a Hello has recorded for it.
	Met = peering.Met
	// Refusal reports that one node has refused another in the handshake. Both sides get it as the
	// handshake's error.
	Refusal = peering.Refusal
	// RefusalCode is the reason for refusing a peer.
	RefusalCode = peering.RefusalCode
	// Call is a request that a node forwards to the leader.
	Call = peering.Call
	// CallKind is the type of a forwarded request.
	CallKind = peering.CallKind
	// Trace is the trace context of a Call: the W3C headers traceparent and tracestate.
	Trace = peering.Trace
	// ProtocolError reports that a peer sent bytes that violate the protocol.
	ProtocolError = peering.ProtocolError
)

// The reasons for refusing a peer.
const (
	RefusedVersion     = peering.RefusedVersion     // incompatible versions
	RefusedCluster     = peering.RefusedCluster     // another cluster
	RefusedTarget      = peering.RefusedTarget      // the address belongs to another node
	RefusedInstance    = peering.RefusedInstance    // the node has lost or replaced its directory
	RefusedRemoved     = peering.RefusedRemoved     // the node was removed from the cluster
	RefusedUnknown     = peering.RefusedUnknown     // no member, as far as the refusing node knows
	RefusedFounding    = peering.RefusedFounding    // the configured founding nodes differ
	RefusedBusy        = peering.RefusedBusy        // temporary; try again
	RefusedFailed      = peering.RefusedFailed      // the refusing node had an internal error
	RefusedSettings    = peering.RefusedSettings    // settings that all nodes must share differ
	RefusedCertificate = peering.RefusedCertificate // the certificate names another node
	RefusedApplicant   = peering.RefusedApplicant   // one side waits to be replaced
)

// The kinds of calls, each with the field of Call that it uses.
const (
	CallWrite        = peering.CallWrite        // a write; uses Call.Command
	CallChangeMember = peering.CallChangeMember // a membership change; uses Call.Change
	CallTransfer     = peering.CallTransfer     // a leader transfer; uses Call.Peer
)

// OtherInstance returns the refusal of a node that presents another instance (the random id of its
// data directory) than before, and so has lost that directory. The argument by is the refusing
// node.
func OtherInstance(node, by uint64) *Refusal { return peering.OtherInstance(node, by) }
