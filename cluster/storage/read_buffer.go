package storage

import (
	"io"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// readAheadBytes is how much a readBuffer reads at once.
const readAheadBytes = 1 << 20

// readBuffer reads a file with read-ahead through one buffer, so that a scan needs few system calls
// and no allocation for each frame.
type readBuffer struct {
	file vfs.File
	name string
	size int64
	buf  []byte
	off  int64 // the file offset of buf
}

// bytesAt returns n bytes at off, or fewer at the end of the file. They are valid until the next
// call. An error is an I/O error, which callers must not treat as corruption or a torn tail.
func (w *readBuffer) bytesAt(off int64, n int64) ([]byte, error) {
	n = min(n, w.size-off)
	if n <= 0 {
		return nil, nil
	}
	if off < w.off || off+n > w.off+int64(len(w.buf)) {
		if err := w.fill(off, max(n, min(readAheadBytes, w.size-off))); err != nil {
			return nil, err
		}
	}
	n = min(n, int64(len(w.buf))-(off-w.off))
	if n <= 0 {
		return nil, nil
	}
	return w.buf[off-w.off:][:n], nil
}

func (w *readBuffer) fill(off, n int64) error {
	if int64(cap(w.buf)) < n || cap(w.buf) > 4*readAheadBytes && n <= readAheadBytes {
		w.buf = make([]byte, n)
	}
	w.buf, w.off = w.buf[:n], off
	got, err := w.file.ReadAt(w.buf, off)
	w.buf = w.buf[:got]
	if err != nil && err != io.EOF {
		return &FailedError{Op: "read", File: w.name, Err: err}
	}
	return nil
}
