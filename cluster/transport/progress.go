package transport

import (
	"context"
	"encoding/binary"
	"net"
	"sync"

	"github.com/lockstepdb/lockstep/internal/lib/socket"
)

// This file finds out whether a long append or a snapshot is still reaching a peer. The receiver
// knows that best, also behind a proxy, so each pong says it in one byte after its time. That needs
// no timer and no further packet. Earlier releases ignore the byte and don't send it; for such a
// peer the sender asks its kernel what was acknowledged.

// progressMeter detects the progress of a transfer from samples of its connection.
type progressMeter struct {
	reported int64 // the total at the last progress, or when no transfer was under way
}

// sample takes the total of the bytes that the connection has carried, and whether a long transfer
// is under way. It reports whether that has advanced by progressBytesMin since the last report.
func (m *progressMeter) sample(total int64, underWay bool) (progress bool) {
	progress = underWay && total-m.reported >= progressBytesMin
	if progress || !underWay {
		m.reported = total
	}
	return progress
}

// inboundTransfers holds the accepted bulk and snapshot connections.
type inboundTransfers struct {
	mu    sync.Mutex
	conns map[*inboundConn]*inboundTransfer
}

type inboundTransfer struct {
	from  uint64
	kind  LinkKind
	meter progressMeter
}

// add tracks the connection of an accepted stream, until the stream's context ends.
func (t *inboundTransfers) add(ctx context.Context, from uint64, k LinkKind) {
	conn := inboundOf(ctx).conn
	t.mu.Lock()
	defer t.mu.Unlock()
	t.conns[conn] = &inboundTransfer{from: from, kind: k}
	context.AfterFunc(ctx, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		delete(t.conns, conn)
	})
}

// appendProgress appends to a pong's payload whether a long message or a snapshot from the peer has
// made progress since the last pong.
func (t *inboundTransfers) appendProgress(pong []byte, from uint64) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	progress := byte(0)
	for conn, in := range t.conns {
		if in.from != from {
			continue
		}
		underWay := in.kind == Snapshot || conn.addBuffered(0) >= progressBytesMin
		if in.meter.sample(conn.arrivedBytes.Load(), underWay) || conn.storing.Load() {
			progress = 1
		}
	}
	return append(pong, progress)
}

// outboundSocket is the latest connection that was dialled for one kind of link.
type outboundSocket struct {
	conn  net.Conn
	meter progressMeter // used only by the goroutine that reads the control link
}

// hasProgress reports whether a pong, with the given payload, shows that a long message or a
// snapshot is reaching the peer.
func (p *peer) hasProgress(pong []byte) (progress bool) {
	if _, n := binary.Uvarint(pong); n > 0 && n < len(pong) {
		return pong[n] == 1
	}
	for _, k := range [...]LinkKind{Bulk, Snapshot} {
		s := p.sockets[k].Load()
		if s == nil || p.counters[k].connected.Load() == 0 {
			continue
		}
		acknowledged, pending, ok := socket.Acknowledged(s.conn)
		// A transfer that has nothing to send stays open only while its receiver reports that it
		// is busy.
		storing := ok && k == Snapshot && pending == 0
		if s.meter.sample(acknowledged, pending >= progressBytesMin) || storing {
			progress = true
		}
	}
	return progress
}
