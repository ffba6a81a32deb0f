// Package textfile converts text files to UTF-8 from the encodings in which editors and shells save
// them.
//
// Use Decode for a file in memory and NewReader for a stream. Both drop a byte order mark and
// convert UTF-16, which PowerShell's > writes. Without a byte order mark, UTF-16 is recognized by
// the zero byte in its first character, if that character is ASCII. UTF-32 and invalid UTF-16 yield
// an *Error.
//
// All other input is returned unchanged, including line ends and bytes that are not UTF-8: the
// caller decides what they mean. No character is ever replaced by U+FFFD.
package textfile

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/transform"
)

// Error reports text that can't be converted.
type Error struct {
	Line   int // counts from 1
	Reason string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Reason) }

// Decode returns text as UTF-8. The result may share memory with text. An error is an *Error.
func Decode(text []byte) ([]byte, error) {
	order, markBytes, err := detect(text)
	if err != nil {
		return nil, err
	}
	if order == nil {
		return text[markBytes:], nil
	}
	if text, _, err = transform.Bytes(&utf16Decoder{order: order}, text[markBytes:]); err != nil {
		return nil, err
	}
	return text, nil
}

// NewReader returns a reader of r's text as UTF-8. Its errors are those of r, or an *Error, which
// follows the text that could be converted.
func NewReader(r io.Reader) io.Reader { return &reader{r: r} }

// reader is the io.Reader that NewReader returns. It detects the encoding at the first Read.
type reader struct {
	r        io.Reader
	detected bool
	err      error // the error of detecting the encoding
}

func (r *reader) Read(p []byte) (int, error) {
	if !r.detected {
		r.detected = true
		r.r, r.err = open(r.r)
	}
	if r.err != nil {
		return 0, r.err
	}
	return r.r.Read(p)
}

// open reads the first bytes of r, and returns the reader for their encoding.
func open(r io.Reader) (io.Reader, error) {
	head, err := io.ReadAll(io.LimitReader(r, headBytes))
	if err != nil {
		return nil, err
	}
	order, markBytes, err := detect(head)
	if err != nil {
		return nil, err
	}
	var text io.Reader = bytes.NewReader(head[markBytes:])
	// Fewer bytes mean that r has ended. It is not read again, because a terminal would wait for
	// more input.
	if len(head) == headBytes {
		text = io.MultiReader(text, r)
	}
	if order == nil {
		return text, nil
	}
	return transform.NewReader(text, &utf16Decoder{order: order}), nil
}

// headBytes is how many bytes detect needs to recognize an encoding: one character of UTF-32.
const headBytes = 4

// detect returns the byte order of a text in UTF-16, or nil for UTF-8, and the length of the text's
// byte order mark.
func detect(text []byte) (order binary.ByteOrder, markBytes int, err error) {
	const mark = '\ufeff'
	isASCII := func(c uint32) bool { return 0 < c && c < utf8.RuneSelf }
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		switch {
		case len(text) >= 4 && (order.Uint32(text) == mark || isASCII(order.Uint32(text))):
			return nil, 0, &Error{1, "the text is in UTF-32: save it as UTF-8"}
		case len(text) >= 2 && order.Uint16(text) == mark:
			return order, 2, nil
		case len(text) >= 2 && isASCII(uint32(order.Uint16(text))):
			return order, 0, nil
		}
	}
	if bytes.HasPrefix(text, []byte(string(mark))) {
		return nil, utf8.RuneLen(mark), nil
	}
	return nil, 0, nil
}

// utf16Decoder converts UTF-16 to UTF-8, and fails on invalid input. The decoder of x/text would
// replace invalid input by U+FFFD, and so silently change a key.
type utf16Decoder struct {
	order binary.ByteOrder
	lines int // complete lines so far, for errors
}

func (d *utf16Decoder) Reset() { d.lines = 0 }

func (d *utf16Decoder) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	for read < len(src) {
		rest, size := src[read:], 2
		if len(rest) >= 2 && utf16.IsSurrogate(rune(d.order.Uint16(rest))) {
			size = 4
		}
		if len(rest) < size {
			if atEOF {
				return written, read, d.invalidInputError("ends in the middle of a character")
			}
			return written, read, transform.ErrShortSrc
		}
		r := rune(d.order.Uint16(rest))
		if size == 4 {
			if r = utf16.DecodeRune(r, rune(d.order.Uint16(rest[2:]))); r == utf8.RuneError {
				return written, read, d.invalidInputError("has half of a surrogate pair")
			}
		}
		if len(dst)-written < utf8.RuneLen(r) {
			return written, read, transform.ErrShortDst
		}
		written += utf8.EncodeRune(dst[written:], r)
		read += size
		if r == '\n' {
			d.lines++
		}
	}
	return written, read, nil
}

func (d *utf16Decoder) invalidInputError(how string) error {
	return &Error{d.lines + 1, "the text is in UTF-16 but " + how + ": save it again, as UTF-8"}
}
