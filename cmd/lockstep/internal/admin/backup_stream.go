package admin

import (
	"bufio"
	"errors"
	"io"
	"os"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
)

// stdio stands for standard input or output where a file is named.
const stdio = "-"

// streamBackup has download write a backup to out, and checks it on its way. After an error what was written is incomplete or damaged.
func streamBackup(out io.Writer, download func(io.Writer) error) (backupResult, error) {
	type result struct {
		saved backupResult
		err   error
	}
	received, copied := io.Pipe()
	checked := make(chan result, 1)
	go func() {
		saved, err := verifyBackup(pipeFS{Name: stdio, In: received}, stdio)
		received.CloseWithError(err) // ends the download early if it is damaged
		checked <- result{saved, err}
	}()
	err := download(io.MultiWriter(out, copied))
	copied.CloseWithError(err)
	r := <-checked
	if err == nil || r.err != nil && errors.Is(err, r.err) {
		err = exit.Wrap(exit.BadData, "try again", r.err)
	}
	r.saved.File = stdio
	return r.saved, err
}

// pipeFS is a file system from which a backup can also be read through a pipe: In, under Name, or one that a name stands for.
type pipeFS struct {
	vfs.FS
	Name string
	In   io.Reader
}

// gzipMagic begins compressed files.
const gzipMagic = "\x1f\x8b"

// Open opens a file for reading.
func (s pipeFS) Open(name string) (vfs.File, error) {
	f, err := s.open(name)
	if err != nil {
		return nil, err
	}
	head := make([]byte, len(gzipMagic))
	if in, ok := f.(*pipeFile); ok {
		head, _ = in.reader.Peek(len(head)) // the next read returns the error again
	} else if _, err := f.ReadAt(head, 0); err != nil {
		return f, nil // the same
	}
	if string(head) == gzipMagic {
		err := exit.New(exit.BadData, "decompress it: gunzip -c FILE | lockstep restore -", "%s is compressed with gzip", name)
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func (s pipeFS) open(name string) (vfs.File, error) {
	if name == s.Name {
		return newPipeFile(s.In, io.NopCloser(nil)), nil
	}
	if found, err := os.Stat(name); err != nil || found.Mode().IsRegular() || found.IsDir() {
		return s.FS.Open(name)
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	return newPipeFile(f, f), nil
}

// pipeFile is a file that can only be read once, from its beginning to its end.
type pipeFile struct {
	vfs.File // nil: nothing is ever written
	reader   *bufio.Reader
	closer   io.Closer
}

// pipeBufferBytes spares a system call for each of a backup's many short reads.
const pipeBufferBytes = 256 << 10

func newPipeFile(from io.Reader, c io.Closer) *pipeFile {
	return &pipeFile{reader: bufio.NewReaderSize(from, pipeBufferBytes), closer: c}
}

func (s *pipeFile) Close() error { return s.closer.Close() }

func (s *pipeFile) Size() (int64, error) { return storage.SizeUnknown, nil }

// ReadAt reads what comes next, whatever the offset: a backup is read in order.
func (s *pipeFile) ReadAt(b []byte, _ int64) (int, error) {
	n, err := io.ReadFull(s.reader, b)
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = io.EOF
	}
	return n, err
}
