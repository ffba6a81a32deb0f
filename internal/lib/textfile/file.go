package textfile

import (
	"encoding/binary"
	"io/fs"
	"os"
	"unicode/utf16"
)

// ReadFile returns a file's text as UTF-8. An error is an *fs.PathError.
func ReadFile(name string) ([]byte, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	if text, err = Decode(text); err != nil {
		return nil, &fs.PathError{Op: "read", Path: name, Err: err}
	}
	return text, nil
}

// EncodeLike returns text in the encoding of the given file contents, so that it can be appended to
// the file.
func EncodeLike(file []byte, text string) []byte {
	order, _, err := detect(file)
	if err != nil || order == nil {
		return []byte(text)
	}
	// binary.Append fails only for an unsupported type.
	encoded, _ := binary.Append(nil, order, utf16.Encode([]rune(text)))
	return encoded
}
