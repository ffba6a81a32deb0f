package fleet

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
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
