package process

import (
	"io"
	"io/fs"
	"os"
	"strings"
)

// lastLineBytesMax bounds what is read of the end of a log.
const lastLineBytesMax = 4096

// Log is a file to which processes append what they print. As a command's Stdout and Stderr, its File is written by the process
// itself, and the Log through this one, which a limit on the process's files does not silence.
type Log struct {
	*os.File
	from int64 // where the output of the present process begins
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

// lastLine is empty when nothing was printed.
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
