//go:build linux || darwin

package vfs

// The file system marks preallocated blocks as unwritten. The first write to a block clears that
// mark, so its fsync must also write metadata and takes about twice as long. Therefore a small
// write that reaches unwritten blocks also writes zeros to the next zeroAheadBytes, and one slow
// fsync covers many later writes. The file reads the same either way, also after a crash.
const (
	zeroAheadBytes = 256 << 10
	// zeroAheadWriteMax is the largest write that is followed by zeros. Larger writes gain too
	// little to justify writing each block twice.
	zeroAheadWriteMax = 32 << 10
	// zeroPieceBytes is the size of each write of zeros. The page cache would keep a larger piece
	// as one unit, and process all of it in each sync.
	zeroPieceBytes = 4 << 10
)

var zeroPiece [zeroPieceBytes]byte

// unwrittenRange holds the offsets of the preallocated part of an open file that lies after
// everything written to it so far.
type unwrittenRange struct{ from, to int64 }

// WriteAt writes b at offset. If a small write reaches preallocated blocks that were never written,
// it also writes zeros to about zeroAheadBytes after it, which makes the fsyncs of later writes
// there faster.
func (f *osFile) WriteAt(b []byte, offset int64) (int, error) {
	n, err := f.File.WriteAt(b, offset)
	u, end := &f.unwritten, offset+int64(len(b))
	if u.from >= min(end, u.to) {
		return n, err
	}
	u.from = end
	if err != nil || len(b) > zeroAheadWriteMax {
		return n, err
	}
	for until := min(end-end%zeroPieceBytes+zeroAheadBytes, u.to); u.from < until; {
		zeros, err := f.File.WriteAt(zeroPiece[:min(zeroPieceBytes-u.from%zeroPieceBytes, until-u.from)], u.from)
		if err != nil {
			// Ignore the error and stop writing zeros, which are only an optimization. A later
			// write of data to this range will report the error.
			*u = unwrittenRange{}
			break
		}
		u.from += int64(zeros)
	}
	return n, nil
}

func (f *osFile) Truncate(size int64) error {
	f.unwritten = unwrittenRange{}
	return f.File.Truncate(size)
}
