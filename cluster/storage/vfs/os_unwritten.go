//go:build linux || darwin

package vfs

// Preallocated blocks are marked as unwritten. The first write to each changes that mark, so that its sync writes the file system's metadata too, and takes
// about twice as long. So a small write that reaches such blocks also writes the zeros that follow it: one sync pays for many. What the file reads as, before
// or after a crash, is the same.
const (
	aheadBytes      = 256 << 10
	aheadWriteMax   = 32 << 10 // larger writes gain too little for writing every block twice
	aheadPieceBytes = 4 << 10  // the page cache keeps a larger piece as one unit, and would handle all of it in each sync
)

var zeroPiece [aheadPieceBytes]byte

// unwritten is the part of a file that its handle has preallocated, after everything that it has written.
type unwritten struct{ from, to int64 }

func (f *osFile) WriteAt(b []byte, offset int64) (int, error) {
	n, err := f.File.WriteAt(b, offset)
	u, end := &f.unwritten, offset+int64(len(b))
	if u.from >= min(end, u.to) {
		return n, err
	}
	u.from = end
	if err != nil || len(b) > aheadWriteMax {
		return n, err
	}
	for until := min(end-end%aheadPieceBytes+aheadBytes, u.to); u.from < until; {
		zeros, err := f.File.WriteAt(zeroPiece[:min(aheadPieceBytes-u.from%aheadPieceBytes, until-u.from)], u.from)
		if err != nil {
			*u = unwritten{} // nothing needs them; the write that needs this place gets the error
			break
		}
		u.from += int64(zeros)
	}
	return n, nil
}

func (f *osFile) Truncate(size int64) error {
	f.unwritten = unwritten{}
	return f.File.Truncate(size)
}
