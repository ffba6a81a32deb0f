package fleet

import (
	"errors"
	"os"
)

// traceFile writes a trace to disk, up to a limit. It does not buffer, because the last lines
// before a crash matter most. Errors are deferred to close, so that a full disk does not look like
// a failure of the run.
type traceFile struct {
	file      *os.File
	bytesLeft int
	cut       bool
	err       error
}

const truncationNotice = "the rest is cut off: replay with --trace to read it\n"

func newTraceFile(f *os.File, bytesMax int) *traceFile {
	return &traceFile{file: f, bytesLeft: bytesMax}
}

// Write always succeeds.
func (t *traceFile) Write(b []byte) (int, error) {
	n := len(b)
	if t.err != nil || t.cut {
		return n, nil
	}
	if n > t.bytesLeft {
		b, t.cut = []byte(truncationNotice), true
	}
	t.bytesLeft -= n
	_, t.err = t.file.Write(b)
	return n, nil
}

func (t *traceFile) close() error { return errors.Join(t.err, t.file.Close()) }
