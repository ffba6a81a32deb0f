package process

import (
	"io"
	"io/fs"
	"os"
	"strings"
)

// lastLineBytesMax bounds how much of the end of a log lastLine reads.
const lastLineBytesMax = 4096

// Log is a file to which child processes append their output. There are two ways to use it. If
// Log.File is a command's Stdout and Stderr, the child writes to the file directly. If the Log
// itself is Stdout and Stderr, the output passes through the parent, so that a file size limit on
// the child does not cut the output off.
type Log struct {
	*os.File
	from int64 // offset at which the current process's output begins
}

// OpenLog opens a log, and creates it if there is none.
func OpenLog(name string, mode fs.FileMode) (*Log, error) {
	f, err := os.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_RDWR, mode)
	if err != nil {
		return nil, err
	}
	from, err := f.Seek(0, io.SeekEnd)
	return &Log{f, from}, err
}

// lastLine returns the last line that the process printed, or "" if it printed nothing.
func (l *Log) lastLine() string {
	if l == nil {
		return ""
	}
	end, err := l.Seek(0, io.SeekEnd)
	if err != nil {
		return ""
	}
	from := max(l.from, end-lastLineBytesMax)
	tail := make([]byte, max(end-from, 0))
	if _, err := l.ReadAt(tail, from); err != nil {
		return ""
	}
	lines := strings.Split(strings.TrimSpace(string(tail)), "\n")
	return lines[len(lines)-1]
}

func (l *Log) close() {
	if l != nil {
		l.Close()
	}
}
