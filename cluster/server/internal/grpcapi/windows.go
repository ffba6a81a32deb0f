package grpcapi

import (
	"encoding/binary"
	"slices"
	"sync"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"golang.org/x/net/http2"
)

// gRPC lets a client send a whole message as soon as its length is known, however many do so at a time. That permission is a WINDOW_UPDATE frame: this
// file keeps it back until the call has its turn. Until then the client has only the stream's first window to fill.

// outgoing is what frames knows of the bytes that gRPC writes.
type outgoing struct {
	mu   sync.Mutex // held while something is written
	rest int        // of the frame that is being written
	part []byte     // of a frame whose kind is not known yet, and which is not written yet

	widened struct {
		sync.Mutex
		frames []byte // WINDOW_UPDATEs to be written between others
	}
}

const windowUpdateBytes = frameHeaderBytes + 4

// Write is called by gRPC, for one or more frames or parts of them.
func (f *frames) Write(p []byte) (int, error) {
	o := &f.out
	o.mu.Lock()
	defer o.mu.Unlock()
	n := len(p)
	if len(o.part) > 0 {
		p, o.part = slices.Concat(o.part, p), nil
	}
	written := 0
	i := min(o.rest, len(p))
	o.rest -= i
	for i < len(p) {
		frame := p[i:]
		if len(frame) < frameHeaderBytes || http2.FrameType(frame[3]) == http2.FrameWindowUpdate && len(frame) < windowUpdateBytes {
			o.part = slices.Clone(frame)
			p = p[:i]
			break
		}
		if http2.FrameType(frame[3]) == http2.FrameWindowUpdate && f.keepsBack(binary.BigEndian.Uint32(frame[5:]), binary.BigEndian.Uint32(frame[9:])) {
			if err := f.write(p[written:i]); err != nil {
				return 0, err
			}
			i += windowUpdateBytes
			written = i
			continue
		}
		if http2.FrameType(frame[3]) == http2.FrameRSTStream {
			f.unsent.aborted(binary.BigEndian.Uint32(frame[5:]))
		}
		size := frameHeaderBytes + (int(frame[0])<<16 | int(binary.BigEndian.Uint16(frame[1:])))
		here := min(size, len(frame))
		o.rest = size - here
		i += here
	}
	if err := f.write(p[written:]); err != nil {
		return 0, err
	}
	return n, f.writeWidened()
}

func (f *frames) write(p []byte) error {
	if len(p) == 0 {
		return nil
	}
	_, err := f.Conn.Write(p)
	return err
}

// keepsBack says that a call must wait for its turn before it gets a window. Small ones follow what was read.
func (f *frames) keepsBack(stream, window uint32) bool {
	if stream == 0 || window <= admission.BeginningBytesMax {
		return false
	}
	f.mu.Lock()
	c := f.calls[stream]
	f.mu.Unlock()
	if c == nil {
		return false
	}
	c.queue(window)
	return true
}

// widen sends what keepsBack kept.
func (f *frames) widen(stream, window uint32) {
	w := &f.out.widened
	w.Lock()
	w.frames = append(w.frames, 0, 0, 4, byte(http2.FrameWindowUpdate), 0)
	w.frames = binary.BigEndian.AppendUint32(w.frames, stream)
	w.frames = binary.BigEndian.AppendUint32(w.frames, window)
	w.Unlock()
	f.out.mu.Lock()
	defer f.out.mu.Unlock()
	f.writeWidened() // gRPC notices a broken connection itself
}

// writeWidened writes between two frames only; the end of the one that is being written calls it again.
func (f *frames) writeWidened() error {
	if f.out.rest > 0 {
		return nil
	}
	w := &f.out.widened
	w.Lock()
	all := w.frames
	w.frames = nil
	w.Unlock()
	return f.write(all)
}
