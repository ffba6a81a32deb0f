package admission

import (
	"errors"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// Transfer is the body of an HTTP request or response, with its claim on a budget. While the claim
// is timed the socket has no deadline: that would also count the time in which the node itself is
// paused.
type Transfer struct {
	Claim
	conn        *Connection
	setDeadline func(time.Time) error // of the transfer's direction
	// isOnlyWriter is true for a response of HTTP/1.1 on a Listener, which is all that its
	// connection sends.
	isOnlyWriter bool
	stalled      atomic.Bool // the client was evicted because it moved no byte
}

// NewUpload returns the transfer of a request's body.
func NewUpload(b *Budget, w http.ResponseWriter, r *http.Request) *Transfer {
	t := &Transfer{conn: ConnectionOf(r), setDeadline: http.NewResponseController(w).SetReadDeadline}
	t.Init(b, t, t.conn)
	return t
}

// NewDownload returns the transfer of a response.
func NewDownload(b *Budget, w http.ResponseWriter, r *http.Request) *Transfer {
	t := &Transfer{conn: ConnectionOf(r), setDeadline: http.NewResponseController(w).SetWriteDeadline}
	t.isOnlyWriter = r.ProtoMajor == 1 && t.conn.listener != nil
	t.Init(b, t, t.conn)
	return t
}

// Evict implements Holder. It interrupts the transfer by a deadline in the past, which ends the
// connection of HTTP/1.1, and the stream of HTTP/2.
func (t *Transfer) Evict(stalled, again bool) {
	if !again {
		t.stalled.Store(stalled)
	}
	t.setDeadline(time.Unix(1, 0))
	// With Listener.WriteTimeout, Connection.Write replaces that deadline.
	if l := t.conn.listener; l != nil && l.WriteTimeout > 0 && (again || t.isOnlyWriter) {
		go t.conn.Close()
	}
}

// writeBytesMax is how much of a response is written at a time, and so how often its progress is
// seen.
const writeBytesMax = 64 << 10

// Write writes a part of the response, and returns false if the client is gone or evicted. The
// client can be evicted for being slow until the next Release.
func (t *Transfer) Write(w io.Writer, b []byte) bool {
	t.setDeadline(time.Time{}) // this may undo an eviction, which Progress then reports
	ok := t.Progress(0, 0, true)
	for ; ok && len(b) > 0; b = b[min(len(b), writeBytesMax):] {
		n, err := w.Write(b[:min(len(b), writeBytesMax)])
		ok = err == nil && t.Progress(n, 0, true)
	}
	if !ok {
		t.setDeadline(time.Unix(1, 0))
	}
	return ok
}

// WriteChunk is Write for bytes that must be a single chunk of HTTP/1.1, and flushes them. net/http
// makes a chunk of each write, so here the connection reports the progress.
func (t *Transfer) WriteChunk(w http.ResponseWriter, b []byte) bool {
	if t.isOnlyWriter {
		t.conn.writer.Store(&t.Claim)
		defer t.conn.writer.Store(nil)
		if _, err := w.Write(b); err != nil {
			return false
		}
	} else if !t.Write(w, b) {
		return false
	}
	return http.NewResponseController(w).Flush() == nil
}

// ErrEvicted ends a request's body whose memory other requests need.
var ErrEvicted = errors.New("evicted from the budget for arriving requests")

// Body reads the body of an HTTP request within a budget.
type Body struct {
	Bytes []byte // what has been read; Read reuses its memory
	// Upload is the body's claim, or nil if it needed none. The caller closes it when the request's
	// memory is free.
	Upload *Transfer
}

// BodyLimits are the limits of Body.Read.
type BodyLimits struct {
	Budget   *Budget
	BytesMax int
	Copies   int           // the reservation is that many times the body's length
	Timeout  time.Duration // how long a small body may pause
}

// Read reads the complete body. Its error is ErrEvicted, an *http.MaxBytesError, or else means that
// the body ended early or paused for too long.
//
// The first SmallBytesMax bytes need no reservation, so that a small request never waits, and a
// client that only announces a large one holds nothing. A body of HTTP/1.1 that is announced as
// small has a deadline instead of a claim, which spares it the budget's lock; the limit on
// connections bounds those.
func (b *Body) Read(w http.ResponseWriter, r *http.Request, l BodyLimits) (err error) {
	from, size := r.Body, int(r.ContentLength)
	switch b.Bytes = b.Bytes[:0]; {
	case size == 0:
		return nil
	case r.ContentLength > int64(l.BytesMax):
		return &http.MaxBytesError{Limit: int64(l.BytesMax)}
	case size < 0:
		from = http.MaxBytesReader(w, from, int64(l.BytesMax))
		size = l.BytesMax + 1 // one more, to see the end, or that the body is too long
	}
	if size <= SmallBytesMax && r.ProtoMajor == 1 {
		err = b.readUpTo(w, from, size, l.Timeout)
	} else {
		b.Upload = NewUpload(l.Budget, w, r)
		err = b.readClaimed(w, r, from, size, l)
	}
	if err != nil && err != io.EOF { // a body that is shorter than announced has another error
		b.Bytes = nil // the rest of the body may be drained for a long time
		return err
	}
	// net/http keeps reading to notice a client that disconnects, and would mistake a deadline for
	// that.
	SetReadDeadline(w, time.Time{})
	return nil
}

func (b *Body) readClaimed(w http.ResponseWriter, r *http.Request, from io.Reader, size int, l BodyLimits) error {
	t := b.Upload
	SetReadDeadline(w, time.Time{}) // a server that embeds the handler may have a deadline
	var streamBytes int64           // what an unfinished stream of HTTP/2 holds besides b.Bytes
	if r.ProtoMajor == 2 {
		streamBytes = int64(streamOverheadBytes + min(size, StreamWindowBytes))
		t.Progress(0, streamBytes, true)
	}
	err := b.readUpTo(w, from, min(size, SmallBytesMax), 0)
	held := streamBytes
	for err == nil && len(b.Bytes) < size {
		next := size
		// Many bodies that wait after a large step would overflow the budget, and evict each other.
		if r.ContentLength < 0 && (len(b.Bytes) == SmallBytesMax || l.Budget.Usage().Bytes < l.Budget.Limit/8) {
			next = min(size, growthFactor*len(b.Bytes))
		}
		// The clock starts anew with the reservation. What has arrived is charged meanwhile.
		if len(b.Bytes) > SmallBytesMax {
			held = streamBytes + int64(len(b.Bytes))
		}
		if t.Release(held); !t.Reserve(r.Context(), Size{Own: int64(l.Copies * next)}, 0) {
			return ErrEvicted
		}
		err = b.readUpTo(w, from, next, 0)
	}
	switch {
	case t.Progress(0, -held, false):
		return err
	case t.stalled.Load():
		return os.ErrDeadlineExceeded
	}
	return ErrEvicted
}

const (
	// StreamWindowBytes is how much of a body a client of HTTP/2 may send before it is read. A
	// server that serves HTTP/2 must set this window.
	StreamWindowBytes = 64 << 10
	// streamOverheadBytes estimates the stack and the headers of a stream.
	streamOverheadBytes = 16 << 10
	// growthFactor is by how much the buffer and the reservation of a body of unknown length grow.
	// The steps are few, since each may wait while it holds the bytes so far.
	growthFactor = 8
)

// readUpTo reads until the buffer has size bytes, or from fails or ends.
func (b *Body) readUpTo(w http.ResponseWriter, from io.Reader, size int, timeout time.Duration) (err error) {
	b.Bytes = slices.Grow(b.Bytes, size-len(b.Bytes))
	for n := 0; err == nil && len(b.Bytes) < size; b.Bytes = b.Bytes[:len(b.Bytes)+n] {
		if b.Upload == nil {
			SetReadDeadline(w, time.Now().Add(timeout))
		} else if !b.Upload.Progress(n, 0, true) {
			return ErrEvicted
		}
		n, err = from.Read(b.Bytes[len(b.Bytes):size])
	}
	return err
}

// closeAboveBytes is the size above which draining an unwanted body costs more than a new
// connection.
const closeAboveBytes = 256 << 10

// RespondBeforeBody has net/http send a response before it reads the rest of the request's body,
// which may never come. DrainBody must follow the response.
func RespondBeforeBody(w http.ResponseWriter, r *http.Request) {
	http.NewResponseController(w).EnableFullDuplex() // fails only on an httptest recorder
	if r.ProtoMajor == 1 && (r.ContentLength < 0 || r.ContentLength > closeAboveBytes) {
		w.Header()["Connection"] = []string{"close"}
	}
}

// DrainBody discards what the client still sends after the response. Many clients read nothing
// before they have sent everything, and would lose the response if the connection were closed
// meanwhile. DrainBody returns false if the connection is unusable and net/http does not know that.
func DrainBody(w http.ResponseWriter, r *http.Request, until time.Time) bool {
	if r.ProtoMajor == 2 { // it ends the stream, and keeps the response
		return true
	}
	http.NewResponseController(w).Flush()
	if strings.EqualFold(r.Header.Get("Expect"), "100-continue") { // reading would ask for the body
		SetReadDeadline(w, time.Unix(1, 0))
		return true
	}
	SetReadDeadline(w, until)
	_, err := io.Copy(io.Discard, r.Body)
	return err == nil || w.Header().Get("Connection") == "close"
}

// SetReadDeadline sets the deadline for the request's body.
func SetReadDeadline(w http.ResponseWriter, t time.Time) {
	http.NewResponseController(w).SetReadDeadline(t) // fails only on an httptest recorder
}
