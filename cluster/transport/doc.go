// Package transport carries what nodes say to each other.
//
// Use New with a Handler, Serve to accept peers, SetPeers to say whom to dial, and then Send for raft messages, Forward
// for requests that the leader must answer, SendSnapshot for a snapshot file, and Meet for a handshake alone.
//
// # Model
//
// Every node dials every other one and sends on the streams that it dialled; what it receives arrives on streams that the
// peer dialled. For each peer there are three lasting links, each a connection and a stream of its own:
//
//	control   heartbeats, votes, read rounds, their responses, and the hand-over of leadership
//	bulk      appends and everything else of raft
//	forward   requests up, their answers down on the same stream
//
// A snapshot goes over a fourth connection that lives as long as the transfer. Separate connections, and not only
// streams, because streams of one connection share its window and its TCP queue: an append of many megabytes would hold
// up the heartbeat behind it.
//
// A stream carries packets. A packet is a sequence of frames, each a kind, a length and a payload (frame.go); all that is queued for a
// peer goes out in one, up to flushBytes. Each packet is a gRPC message. If both nodes choose the
// protocol Direct, their lasting links write the same packets straight to the connection
// (direct.go), on the same port: the first bytes decide (preface.go).
//
// # Handshake
//
// The first frame both ways is a Hello. It names the versions that its sender understands, cluster, node and instance of its sender and whom it believes to talk
// to. The acceptor checks first and answers with its own Hello or with a Refusal; then the dialler checks. Handler.Verify
// has the last word on both sides; it may record the peer durably before it returns, which is what the formation of a
// cluster rests on. The handshake is bounded by handshakeTimeout.
//
// With a Keyring every link is mutual TLS. The dialler tells nothing before the other side has proved to be the node that it dials; the
// acceptor refuses a Hello in the name of a node for which the peer's certificate does not speak.
//
// # Guarantees
//
//   - A raft message is delivered at most once per Send, to the node and instance it was meant for, or dropped. A drop and a
//     broken link are reported by Handler.Unreachable, once per episode.
//   - Send, Forward and answers never block. Each queue is bounded by messages and by bytes.
//   - A forwarded request is answered exactly once: by the peer; or as Unknown (ReasonConnectionLost) when it may have left
//     and its stream broke; or as Refused when it certainly did not leave.
//   - A received message is decoded into memory of its own.
//   - A peer that has moved is found at the address that it reports, and where it was told to be in SetPeers otherwise.
//   - A peer that does not answer pings for peerSilenceMax loses its connections and is dialled again. A single connection that
//     goes silent while pings are answered is replaced after unacknowledgedMax, or if a proxy acknowledges its bytes, after
//     keepaliveInterval and peerSilenceMax (gRPC), or directSilentMax intervals of directKeepalive.
package transport
