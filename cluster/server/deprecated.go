package server

// Acquaintances is the former name of PeerDirectory.
//
// Deprecated: Use PeerDirectory.
type Acquaintances = PeerDirectory
