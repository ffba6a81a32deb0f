package transport

// Protocol is what carries the packets of a link.
type Protocol string

const (
	// GRPC sends each packet as a message of a gRPC stream. Every release understands it.
	GRPC Protocol = "grpc"
	// Direct writes packets straight to the connection, which takes less CPU time. A link is
	// direct only if both of its nodes choose that; otherwise it uses gRPC.
	Direct Protocol = "direct"
)
