package form

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Error says what is wrong with a transaction, and where. Lines and columns count from 1, columns in characters.
type Error struct {
	Line, Column int
	Reason       string
}

func (e *Error) Error() string {
	return fmt.Sprintf("line %d, column %d: %s", e.Line, e.Column, e.Reason)
}

// Unwrap returns ErrTooLarge if that is the reason, and otherwise nil.
func (e *Error) Unwrap() error {
	if e.Reason == ErrTooLarge.Error() {
		return ErrTooLarge
	}
	return nil
}

// operationsMax is kv.TxnOperationsLimit. Parsers stop there, since an operation takes a hundred
// times more memory than text.
const operationsMax = 1 << 12

// ErrTooLarge is in the Error for a transaction that no cluster takes, whatever its limits.
var ErrTooLarge = fmt.Errorf("more than %d compares and operations, the most that kv.txn-operations-max can allow",
	operationsMax)

// quote quotes a part of the input for an error, which must not grow with it.
func quote(text string) string {
	const bytesMax = 100
	if len(text) > bytesMax {
		return strconv.Quote(strings.ToValidUTF8(text[:bytesMax], "")) + "..."
	}
	return strconv.Quote(text)
}

// failAt is the error at a place in the input.
func failAt(input []byte, offset int, reason string, args ...any) *Error {
	before := input[:min(offset, len(input))]
	line := before[bytes.LastIndexByte(before, '\n')+1:]
	return &Error{bytes.Count(before, []byte{'\n'}) + 1, utf8.RuneCount(line) + 1, fmt.Sprintf(reason, args...)}
}

// ParseTxn reads a transaction in either form: JSON if it begins with a brace. An error is an *Error.
func ParseTxn(input []byte) (*kvpb.Transaction, error) {
	if bytes.HasPrefix(bytes.TrimLeft(input, " \t\r\n"), []byte{'{'}) {
		return ParseTxnJSON(input)
	}
	return parseText(input)
}
