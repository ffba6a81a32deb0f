package fleet

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"regexp"
)

// readObject decodes the next line that begins with prefix into v. It skips other lines without
// storing them, however long they are.
func readObject(r *bufio.Reader, prefix string, v any) error {
	for {
		line, err := r.ReadSlice('\n')
		isWanted := bytes.HasPrefix(line, []byte(prefix))
		var text []byte
		for {
			if isWanted {
				text = append(text, line...)
			}
			if !errors.Is(err, bufio.ErrBufferFull) {
				break
			}
			line, err = r.ReadSlice('\n')
		}
		if err != nil {
			return err
		}
		if isWanted {
			return json.Unmarshal(text, v)
		}
	}
}

// stderrBytesMax is how much of a worker's standard error is kept.
const stderrBytesMax = 64 << 10

// crashLine matches the line with which the runtime begins the report of a crash or of all stacks.
var crashLine = regexp.MustCompile(`(panic: |fatal error: |SIGQUIT: ).*`)

// crashBuffer keeps the beginning of a crash's report, which has the cause. Until a report begins,
// it drops the oldest output, so that print statements can't displace it. It may be read only after
// the process has exited.
type crashBuffer struct{ text []byte }

func (b *crashBuffer) Write(p []byte) (int, error) {
	b.text = append(b.text, p...)
	if len(b.text) <= stderrBytesMax {
		return len(p), nil
	}
	begin := len(b.text) - stderrBytesMax/2
	if bytes.Contains(b.text, []byte("\ngoroutine ")) { // faster than crashLine
		if at := crashLine.FindIndex(b.text); at != nil {
			begin = at[0]
		}
	}
	b.text = b.text[:copy(b.text, b.text[begin:min(len(b.text), begin+stderrBytesMax)])]
	return len(p), nil
}

func (b *crashBuffer) String() string { return string(b.text) }
