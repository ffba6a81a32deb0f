package storage

import (
	"io"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// readAheadBytes is how much a readBuffer reads at once.
const readAheadBytes = 1 << 20

// readBuffer reads a file with read-ahead through one buffer, so that a scan needs few system calls
// and no allocation for each frame.
type readBuffer struct {
	file      vfs.File
	name      string
	size      int64
	buf       []byte
	off       int64 // the file offset of buf
	readAhead knobs.Knob
}

// bytesAt returns n bytes at off, or fewer at the end of the file. They are valid until the next
// call. An error is an I/O error, which callers must not treat as corruption or a torn tail.
func (b *readBuffer) bytesAt(off int64, n int64) ([]byte, error) {
	n = min(n, b.size-off)
	if n <= 0 {
		return nil, nil
	}
	if off < b.off || off+n > b.off+int64(len(b.buf)) {
		if err := b.fill(off, max(n, min(int64(b.readAhead.Or(readAheadBytes)), b.size-off))); err != nil {
			return nil, err
		}
	}
	n = min(n, int64(len(b.buf))-(off-b.off))
	if n <= 0 {
		return nil, nil
	}
	return b.buf[off-b.off:][:n], nil
}

func (b *readBuffer) fill(off, n int64) error {
	usual := b.readAhead.Or(readAheadBytes)
	if int64(cap(b.buf)) < n || cap(b.buf) > 4*usual && n <= int64(usual) {
		b.buf = make([]byte, n)
	}
	b.buf, b.off = b.buf[:n], off
	got, err := b.file.ReadAt(b.buf, off)
	b.buf = b.buf[:got]
	if err != nil && err != io.EOF {
		return &FailedError{Op: "read", File: b.name, Err: err}
	}
	return nil
}
