package cluster

// Features is a set of additions to the messages between nodes. A node states its own in the
// handshake, and is sent no message that it would reject.
type Features uint64

const (
	// FeatureHealthReports means that the node takes part in finding slow nodes.
	FeatureHealthReports Features = 1 << iota

	// AllFeatures are those of this release.
	AllFeatures = FeatureHealthReports
)

// peerSupports reports whether a peer has stated a feature in its last handshake.
func (n *Node) peerSupports(peer uint64, f Features) bool { return n.memberFeatures[peer]&f != 0 }
