package transport

import (
	"context"
	"time"
)

// flush has the raft messages of the link sent, and never waits. If they are few and the socket is ready it writes them itself, which costs less than
// waking the link's goroutine.
func (l *link) flush() {
	o := l.box.(*outbox)
	if l.sending.TryLock() {
		inline := l.direct != nil && o.queuedBytes() <= inlineBytesMax && l.direct.socket.idle()
		if inline {
			_, _ = l.sendNext(l.direct.post) // a failure ends the session
		}
		l.sending.Unlock()
		if inline {
			return
		}
	}
	select {
	case o.signal <- struct{}{}:
	default:
	}
}

// write pumps the box into the stream, and pings on the control link.
func (l *link) write(ctx context.Context, s stream) (err error) {
	var pings <-chan time.Time
	if l.kind == Control {
		ticker := time.NewTicker(pingInterval)
		defer ticker.Stop()
		pings = ticker.C
	}
	direct, _ := s.(*directStream)
	l.setDirect(direct)
	defer l.setDirect(nil)
	send := func(frames []byte) error { return s.SendMsg(&packet{frames}) }
	for err == nil {
		select {
		case <-ctx.Done():
			err = ctx.Err()
		case <-pings:
			err = send(appendFrame(nil, framePing, nil))
		case <-l.box.wake():
			l.sending.Lock()
			for sent := true; sent; {
				sent, err = l.sendNext(send)
			}
			l.sending.Unlock()
		}
	}
	return err
}

func (l *link) setDirect(s *directStream) {
	l.sending.Lock()
	defer l.sending.Unlock()
	l.direct = s
}

// sendNext sends one packet, if anything is queued. l.sending is held.
func (l *link) sendNext(send func(frames []byte) error) (sent bool, err error) {
	b, n := l.box.take(l.buffer[:0])
	if n == 0 {
		return false, nil
	}
	l.buffer = retain(b)
	if err := send(b); err != nil {
		return false, err
	}
	l.box.sent()
	c := &l.peer.counters[l.kind]
	c.sentFrames.Add(uint64(n))
	c.sentBytes.Add(uint64(len(b)))
	return true, nil
}

// retain drops a buffer that one large message made larger than is worth keeping.
func retain(b []byte) []byte {
	if cap(b) > 2*flushBytes {
		return nil
	}
	return b
}
