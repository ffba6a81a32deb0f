package transport

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/replica"
)

// Bounds of queues, frames and waits. Bytes are counted as encoded, within a few per cent.
const (
	controlMessagesMax = 4096    // queued for one peer
	controlBytesMax    = 4 << 20 // queued for one peer; read rounds carry small contexts
	bulkMessagesMax    = 4096    // queued for one peer; above cluster.Config.InflightMax
	bulkBytesMax       = 64 << 20
	forwardCallsMax    = 65536 // queued or without an answer, for one peer
	forwardBytesMax    = 64 << 20
	answersMax         = 65536 // calls of one peer's stream that are being answered

	flushBytes    = 1 << 20  // frames that go out in one packet, unless a single one is larger
	FrameBytesMax = 64 << 20 // largest packet that is accepted; a single raft entry or snapshot chunk must fit
	helloBytesMax = 64 << 10

	// What is held of messages that are not complete, at the side that was dialled.
	strangerBytesMax  = 2 * helloBytesMax             // by a connection whose node is not known yet, HTTP/2 included
	receivingBytesMax = FrameBytesMax + 2*windowBytes // by one connection
	receivingTotalMax = 256 << 20                     // by all of them; those that hold less than flushBytes don't wait
	// repliesBytesMax bounds a message at the side that dialled: answersMax of the largest answers, and pongs.
	repliesBytesMax = 8 << 20

	handshakeTimeout  = 2 * time.Second // dialling, both Hellos and the durable record in between
	pingInterval      = 500 * time.Millisecond
	peerSilenceMax    = 3 * time.Second  // without a pong on the control link
	keepaliveInterval = 10 * time.Second // between gRPC's own pings; the least that it allows
	progressInterval  = time.Second      // see reportProgress
	backoffMin        = 20 * time.Millisecond
	backoffMax        = time.Second
	desertedTimeout   = 500 * time.Millisecond // an answer takes a round trip, 200 ms between continents

	directBufferBytes = 64 << 10
	directKeepalive   = 2 * time.Second  // a direct stream sends something in at least every second of these intervals
	directSilentMax   = 5                // intervals in which nothing arrives, until it is closed
	unacknowledgedMax = 5 * time.Second  // until the kernel gives up sent bytes; above peerSilenceMax, since a peer that does not read counts too
	inlineBytesMax    = 32 << 10         // queued bytes that the caller of Send writes itself; more would hold the node up
	noticeDelayMax    = time.Millisecond // see noticeDelay

	snapshotSilenceMax   = time.Duration(replica.TransferSilenceNanos) // without progress of a transfer
	snapshotFinishMax    = time.Minute                                 // how long a receiver may be busy after the last chunk
	snapshotBusyInterval = time.Second                                 // how often a receiver that is still building says so

	windowBytes     = 4 << 20 // HTTP/2 window of bulk and snapshot connections
	refusalLogEvery = 30 * time.Second
	addressBytesMax = 300 // host names have 253 bytes at most
)
