package transport

import (
	"encoding/binary"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/wire"
)

// frameHeaderBytes is the size of the kind and length that begin each frame in a packet:
//
//	+--------+----------------+---------+
//	| kind 1 | length 4, LE   | payload |
//	+--------+----------------+---------+
const frameHeaderBytes = 5

// frameKind is the type of a frame. The numbers are part of the protocol and must never change.
type frameKind uint8

// The kinds of frames, each with its payload.
const (
	frameHello   frameKind = iota + 1 // carries a Hello
	frameRefusal                      // carries a Refusal
	frameMessage                      // a Raft message; see cluster.AppendMessage
	framePing                         // empty
	// framePong has the time of the sender's clock (see clockDrift). Earlier releases send it
	// empty.
	framePong
	frameCall         // carries a Call
	frameAnswer       // carries the cluster.Reply to a Call
	frameSnapshot     // carries a SnapshotHeader
	frameChunk        // bytes of a snapshot
	frameSnapshotEnd  // the number of chunks
	frameSnapshotBusy // empty; the receiver is still working
	// frameSnapshotResult has an empty payload if the snapshot was accepted, and otherwise the text
	// of the error.
	frameSnapshotResult
	frameTrace // the Trace of the next Call; see acceptsTracesHeader
)

// ProtocolError reports that a peer sent bytes that violate the protocol.
type ProtocolError struct {
	Peer   uint64 // 0 before the handshake
	Offset int    // within the packet
	Text   string
}

func (e *ProtocolError) Error() string {
	return fmt.Sprintf("transport: node %d broke the protocol at offset %d: %s", e.Peer, e.Offset, e.Text)
}

// beginFrame appends a frame header and returns its offset. After the payload is appended, endFrame
// fills in the length.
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

// frameReader iterates over the frames of one packet.
type frameReader struct {
	b    []byte
	at   int
	peer uint64
}

func (f *frameReader) more() bool { return f.at < len(f.b) }

// next returns the next frame. The payload aliases the packet.
func (f *frameReader) next() (frameKind, []byte, error) {
	rest := f.b[f.at:]
	if len(rest) < frameHeaderBytes {
		return 0, nil, f.protocolError("a frame's header is cut off")
	}
	n := int64(binary.LittleEndian.Uint32(rest[1:]))
	if n > int64(len(rest)-frameHeaderBytes) {
		return 0, nil, f.protocolError(fmt.Sprintf("a frame of %d bytes is cut off", n))
	}
	end := frameHeaderBytes + int(n)
	f.at += end
	return frameKind(rest[0]), rest[frameHeaderBytes:end:end], nil
}

func (f *frameReader) protocolError(text string) error {
	return &ProtocolError{Peer: f.peer, Offset: f.at, Text: text}
}

func (f *frameReader) unexpectedFrame(k frameKind) error {
	return f.protocolError(fmt.Sprintf("frame kind %d does not belong here", k))
}

// readInstance decodes a node's instance id.
func readInstance(r *wire.Reader) (i cluster.Instance) {
	r.Fill(i[:])
	return i
}
