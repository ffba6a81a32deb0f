package transport

import (
	"encoding/binary"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/wire"
)

// A frame within a packet:
//
//	+--------+----------------+---------+
//	| kind 1 | length 4, LE   | payload |
//	+--------+----------------+---------+
const frameHeaderBytes = 5

// frameKind numbers are part of the protocol and never change.
type frameKind uint8

const (
	frameHello          frameKind = iota + 1 // Hello
	frameRefusal                             // Refusal
	frameMessage                             // raft message, as cluster.AppendMessage writes it
	framePing                                // empty
	framePong                                // the time of the sender's clock, see clockDrift; empty from earlier releases
	frameCall                                // Call
	frameAnswer                              // cluster.Reply
	frameSnapshot                            // snapshotHeader
	frameChunk                               // bytes of a snapshot
	frameSnapshotEnd                         // number of chunks
	frameSnapshotBusy                        // empty: the receiver is still at work
	frameSnapshotResult                      // empty: taken; otherwise why not
	frameTrace                               // Trace of the Call behind it; only to who announced takesTraces
)

// ProtocolError says that a peer sent bytes that are not the protocol's.
type ProtocolError struct {
	Peer   uint64 // 0 before the handshake
	Offset int    // within the packet
	Text   string
}

func (e *ProtocolError) Error() string {
	return fmt.Sprintf("transport: node %d broke the protocol at offset %d: %s", e.Peer, e.Offset, e.Text)
}

// beginFrame reserves a header; endFrame fills in the length of what was appended since.
func beginFrame(dst []byte, k frameKind) (b []byte, at int) {
	return append(dst, byte(k), 0, 0, 0, 0), len(dst)
}

func endFrame(b []byte, at int) []byte {
	binary.LittleEndian.PutUint32(b[at+1:], uint32(len(b)-at-frameHeaderBytes))
	return b
}

func appendFrame(dst []byte, k frameKind, payload []byte) []byte {
	dst, at := beginFrame(dst, k)
	return endFrame(append(dst, payload...), at)
}

// frames walks through the frames of one packet.
type frames struct {
	b    []byte
	at   int
	peer uint64
}

func (f *frames) more() bool { return f.at < len(f.b) }

// next returns the next frame; its payload aliases the packet.
func (f *frames) next() (frameKind, []byte, error) {
	rest := f.b[f.at:]
	if len(rest) < frameHeaderBytes {
		return 0, nil, f.broken("a frame's header is cut off")
	}
	n := int64(binary.LittleEndian.Uint32(rest[1:]))
	if n > int64(len(rest)-frameHeaderBytes) {
		return 0, nil, f.broken(fmt.Sprintf("a frame of %d bytes is cut off", n))
	}
	end := frameHeaderBytes + int(n)
	f.at += end
	return frameKind(rest[0]), rest[frameHeaderBytes:end:end], nil
}

func (f *frames) broken(text string) error {
	return &ProtocolError{Peer: f.peer, Offset: f.at, Text: text}
}

func (f *frames) unexpected(k frameKind) error {
	return f.broken(fmt.Sprintf("frame kind %d does not belong here", k))
}

// instance reads an instance of a node.
func instance(r *wire.Reader) (i cluster.Instance) {
	r.Fill(i[:])
	return i
}
