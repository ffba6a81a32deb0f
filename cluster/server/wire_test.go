package server

// These are parts of the protocols, written here as clients know them.
const (
	problemTypePrefix    = "https://github.com/lockstepdb/lockstep/blob/main/docs/api.md#"
	headerRevision       = "Lockstep-Revision"
	headerCreateRevision = "Lockstep-Create-Revision"
	headerVersion        = "Lockstep-Version"
	headerSession        = "Lockstep-Session"
	headerLease          = "Lockstep-Lease"
	keyMethods           = "GET, HEAD, PUT, DELETE, OPTIONS"
	plainText            = "text/plain; charset=utf-8"

	frameBytesMax      = 16 << 10 // HTTP/2's default bound on a frame's payload
	messagePrefixBytes = 5        // before each gRPC message
)

const kib = 1 << 10
