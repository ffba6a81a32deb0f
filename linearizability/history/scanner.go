package history

import (
	"bytes"
	"encoding/base64"
	"errors"
	"math"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/internal/lib/manual"
)

// scannedValue is the value of one field of the current line.
type scannedValue struct {
	// text is the unescaped string, or the decoded base64. It is valid until the next line is
	// scanned.
	text    []byte
	number  uint64 // in two's complement for signedType
	boolean bool
	null    bool
}

// scanner parses one line: a JSON object with fields of the format, each at most once and of the
// right type. It replaces encoding/json, which is several times slower, accepts duplicate fields,
// matches names case-insensitively and silently repairs invalid strings.
type scanner struct {
	line    []byte
	at      int
	present fieldSet
	values  [fieldsCount]scannedValue
	scratch []byte // holds unescaped and decoded strings
	lists   txnLists
	// keys and allValues intern the strings within lists. If they are nil, strings are copied.
	keys, allValues *interner
}

// errTruncated means that the line ends prematurely, as the last line does if the writer was
// killed.
var errTruncated = errors.New("the line ends in the middle of an object")

// nameEntry maps a JSON name to a field.
type nameEntry struct {
	name   string
	field  field
	base64 bool
}

// nameTable is a hash table of field names with linear probing. A Go map takes three times as long,
// and each operation needs about a dozen lookups.
type nameTable [128]nameEntry

// fieldsByName has all fields. Those that can hold arbitrary bytes have a second entry, whose name
// has the suffix 64.
var fieldsByName = func() (t nameTable) {
	for f := range fieldsCount {
		t.add(nameEntry{name: fields[f].name, field: f})
		if s := fields[f].shape; s == textType || s == nullableType {
			t.add(nameEntry{name: fields[f].name + "64", field: f, base64: true})
		}
	}
	return t
}()

func nameHash(name []byte) uint {
	if len(name) == 0 {
		return 0
	}
	return uint(len(name))*29 + uint(name[0])*5 + uint(name[len(name)-1])
}

func (t *nameTable) add(n nameEntry) {
	i := nameHash([]byte(n.name)) % uint(len(t))
	for t[i].name != "" {
		i = (i + 1) % uint(len(t))
	}
	t[i] = n
}

func (t *nameTable) find(name []byte) (*nameEntry, bool) {
	for i := nameHash(name) % uint(len(t)); t[i].name != ""; i = (i + 1) % uint(len(t)) {
		if t[i].name == string(name) {
			return &t[i], true
		}
	}
	return nil, false
}

// scan parses a line. The error is errTruncated or a *RecordError; the fields before the error
// remain available.
func (s *scanner) scan(line []byte) error {
	s.line, s.at, s.present, s.scratch = line, 0, 0, s.scratch[:0]
	if err := s.expect('{'); err != nil {
		return err
	}
	for {
		if err := s.scanMember(); err != nil {
			return err
		}
		c, err := s.next()
		if err != nil {
			return err
		}
		switch c {
		case ',':
		case '}':
			return s.expectEnd()
		default:
			return recordErrorf("byte %d: %q where a comma or a brace belongs", s.at, c)
		}
	}
}

// expectEnd checks that only white space follows the object.
func (s *scanner) expectEnd() error {
	if c, err := s.next(); err == nil {
		return recordErrorf("byte %d: %q after the object; write one JSON object per line, and end each line "+
			"with LF or CRLF", s.at, c)
	}
	return nil
}

// next returns the next byte that is not white space.
func (s *scanner) next() (byte, error) {
	for s.at < len(s.line) {
		c := s.line[s.at]
		s.at++
		if c != ' ' && c != '\n' && c != '\r' && c != '\t' {
			return c, nil
		}
	}
	return 0, errTruncated
}

func (s *scanner) expect(want byte) error {
	c, err := s.next()
	if err == nil && c != want {
		return recordErrorf("byte %d: %q where %q belongs: each line is a JSON object", s.at, c, want)
	}
	return err
}

// scanMember scans a field's name and its value.
func (s *scanner) scanMember() error {
	if err := s.expect('"'); err != nil {
		return err
	}
	name, err := s.scanString()
	if err != nil {
		return err
	}
	n, known := fieldsByName.find(name)
	if !known {
		return recordErrorf("unknown field %s; %sformat/history.md lists the fields", Text(string(name)), manual.Dir)
	}
	if s.present.has(n.field) {
		return recordErrorf("the field %s is there twice", name)
	}
	if err := s.expect(':'); err != nil {
		return err
	}
	if err := s.scanValue(n); err != nil {
		return err
	}
	s.present |= setOf(n.field)
	return nil
}

// scanValue scans the value of a field.
func (s *scanner) scanValue(n *nameEntry) error {
	c, err := s.next()
	if err != nil {
		return err
	}
	v := &s.values[n.field]
	v.null = false
	switch kind := fields[n.field].shape; {
	case kind == unsignedType:
		err = s.scanUnsigned(v, c)
	case kind == signedType:
		err = s.scanSigned(v, c)
	case kind == boolType:
		v.boolean = c == 't'
		err = s.scanLiteral(c, "true", "false")
	case kind == listType:
		err = s.scanList(n.field, c)
	case kind == nullableType && c == 'n' && !n.base64:
		v.null = true
		err = s.scanLiteral(c, "null")
	case c != '"':
		err = recordErrorf("%q where a string belongs", c)
	default:
		v.text, err = s.scanString()
		if err == nil && n.base64 {
			v.text, err = s.decodeBase64(v.text)
		}
	}
	if err == nil || err == errTruncated {
		return err
	}
	return withFieldName(fields[n.field].name, withAdvice(err, typeAdvice[n.field]))
}

// typeAdvice says what to write in the fields to which recorders often give the wrong JSON type.
var typeAdvice = [fieldsCount]string{
	fieldID:       "number the operations 1, 2, 3 and so on",
	fieldAt:       "write the time of a monotonic clock as an integer number of nanoseconds",
	fieldClient:   "number the clients 1, 2, 3 and so on",
	fieldKey:      "write the key as a JSON string",
	fieldValue:    "write the value of a put or append as a JSON string, and omit the field otherwise",
	fieldIfValue:  "write the value as a JSON string, or null for an absent key",
	fieldObserved: "write the value as a JSON string, or null for an absent key",
}

// scanLiteral scans the rest of a JSON literal, which must be one of `words`, such as "true" or
// "null". c is its first byte, which was already consumed.
func (s *scanner) scanLiteral(c byte, words ...string) error {
	for _, word := range words {
		if c != word[0] {
			continue
		}
		n := min(len(word)-1, len(s.line)-s.at)
		if string(s.line[s.at:s.at+n]) != word[1:1+n] {
			break
		}
		s.at += n
		if n < len(word)-1 {
			return errTruncated
		}
		return nil
	}
	return recordErrorf("%q where %s belongs", c, strings.Join(words, " or "))
}

// scanUnsigned scans an unsigned integer whose first byte, c, was already consumed.
func (s *scanner) scanUnsigned(v *scannedValue, c byte) error {
	if c < '0' || c > '9' {
		return recordErrorf("%q instead of an integer from 0", c)
	}
	n, first := uint64(c-'0'), s.at
	for ; s.at < len(s.line); s.at++ {
		c := s.line[s.at]
		if c < '0' || c > '9' {
			break
		}
		digit := uint64(c - '0')
		if n > (math.MaxUint64-digit)/10 {
			return recordErrorf("a number above %d", uint64(math.MaxUint64))
		}
		n = 10*n + digit
	}
	if s.at == len(s.line) {
		return errTruncated
	}
	switch c := s.line[s.at]; {
	case s.line[first-1] == '0' && s.at > first:
		return recordErrorf("a number with a zero in front")
	case c == '.' || c == 'e' || c == 'E':
		return recordErrorf("a number with a fraction or an exponent instead of an integer")
	}
	v.number = n
	return nil
}

// scanSigned scans a signed integer whose first byte, c, was already consumed.
func (s *scanner) scanSigned(v *scannedValue, c byte) error {
	limit, sign := uint64(math.MaxInt64), uint64(1)
	if c == '-' {
		if s.at == len(s.line) {
			return errTruncated
		}
		c, limit, sign = s.line[s.at], 1<<63, math.MaxUint64
		s.at++
	}
	if err := s.scanUnsigned(v, c); err != nil {
		return err
	}
	if v.number > limit {
		return recordErrorf("a number that does not fit into 64 bits with its sign")
	}
	v.number *= sign
	return nil
}

// scanString scans a string after its opening quote.
func (s *scanner) scanString() ([]byte, error) {
	start := s.at
	var escaped, wide, control bool
	for i := start; i < len(s.line); i++ {
		switch c := s.line[i]; {
		case c == '"':
			s.at = i + 1
			raw := s.line[start:i]
			if control || wide && !utf8.Valid(raw) {
				return nil, invalidStringError(control)
			}
			if escaped {
				return s.unescape(raw)
			}
			return raw, nil
		case c == '\\':
			escaped = true
			i++ // an escaped quote does not end the string
			wide = wide || i < len(s.line) && s.line[i] >= utf8.RuneSelf
		case c < ' ':
			control = true
		case c >= utf8.RuneSelf:
			wide = true
		}
	}
	return nil, errTruncated
}

// invalidStringError returns the error for a string with a control character, if `control` is set,
// and otherwise for one with invalid UTF-8. Replacing the invalid bytes, as other parsers do, would
// change the value.
func invalidStringError(control bool) error {
	if control {
		return recordErrorf("a control character in a string, which must be escaped")
	}
	return recordErrorf("a string that is not UTF-8: such bytes belong in base64, into a field whose name ends in 64")
}

// unescape decodes the escape sequences of a string into s.scratch.
func (s *scanner) unescape(raw []byte) ([]byte, error) {
	from := len(s.scratch)
	for len(raw) > 0 {
		i := bytes.IndexByte(raw, '\\')
		if i < 0 {
			s.scratch = append(s.scratch, raw...)
			break
		}
		s.scratch = append(s.scratch, raw[:i]...)
		n, err := s.unescapeOne(raw[i+1:])
		if err != nil {
			return nil, err
		}
		raw = raw[i+1+n:]
	}
	return s.scratch[from:], nil
}

// unescapeOne appends the meaning of one escape sequence, and returns how many bytes it has after
// the backslash.
func (s *scanner) unescapeOne(raw []byte) (int, error) {
	if i := bytes.IndexByte([]byte(`"\/bfnrt`), raw[0]); i >= 0 {
		s.scratch = append(s.scratch, "\"\\/\b\f\n\r\t"[i])
		return 1, nil
	}
	first, ok := hex4(raw)
	if !ok {
		return 0, recordErrorf("the unknown escape \\%c", raw[0])
	}
	n := 5
	if utf16.IsSurrogate(first) {
		second, ok := rune(0), false
		if len(raw) > n && raw[n] == '\\' {
			second, ok = hex4(raw[n+1:])
		}
		first = utf16.DecodeRune(first, second)
		if !ok || first == utf8.RuneError {
			return 0, recordErrorf(
				"half a surrogate pair: such bytes belong in base64, into a field whose name ends in 64")
		}
		n += 6
	}
	s.scratch = utf8.AppendRune(s.scratch, first)
	return n, nil
}

// hex4 reads the u and four digits of an escape.
func hex4(raw []byte) (r rune, ok bool) {
	if len(raw) < 5 || raw[0] != 'u' {
		return 0, false
	}
	for _, c := range raw[1:5] {
		switch {
		case '0' <= c && c <= '9':
			c -= '0'
		case 'a' <= c && c <= 'f':
			c -= 'a' - 10
		case 'A' <= c && c <= 'F':
			c -= 'A' - 10
		default:
			return 0, false
		}
		r = r<<4 | rune(c)
	}
	return r, true
}

// decodeBase64 decodes strict base64: the standard alphabet, with padding and without line breaks.
func (s *scanner) decodeBase64(text []byte) ([]byte, error) {
	from := len(s.scratch)
	out, err := base64.StdEncoding.Strict().AppendDecode(s.scratch, text)
	if err != nil || bytes.ContainsAny(text, "\r\n") {
		return nil, recordErrorf("a string that is not base64 in the standard alphabet with its padding")
	}
	s.scratch = out
	return out[from:], nil
}
