package readers

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// formBytesMax bounds the size of one event in an EDN file. A longer one can't be an operation,
	// and indicates a file of another kind.
	formBytesMax = 4 << 20
	// nestingMax bounds the nesting of collections, and so the depth of the stack.
	nestingMax = 100
	// internedMax bounds the table of interned words.
	internedMax = 4096
)

// formKind is the type of an EDN form.
type formKind uint8

const (
	kindAtom     formKind = iota // nil, booleans, numbers, characters and symbols
	kindString                   // a string
	kindKeyword                  // text is the name without the colon
	kindSequence                 // a vector or a list; EDN compares them alike
	kindSet
	kindMap    // items are key, value, key, value
	kindTagged // text is the tag, and items[0] the tagged form
)

// form is one value of EDN (extensible data notation, the edn-format specification), as Clojure
// prints it.
type form struct {
	kind  formKind
	line  int
	text  string // canonical for atoms, the contents of strings
	items []form
}

// isNil reports whether the form is nil.
func (f *form) isNil() bool { return f.kind == kindAtom && f.text == "nil" }

// pair returns the items of a sequence of two.
func (f *form) pair() (first, second *form, ok bool) {
	if f.kind != kindSequence || len(f.items) != 2 {
		return nil, nil, false
	}
	return &f.items[0], &f.items[1], true
}

// eof is the value of scanner.ch at the end of the input.
const eof rune = -1

// scanner parses EDN forms one after another. Unlike the module olympos.io/encoding/edn, it reports
// the line of each form. The tests use that module as an oracle.
type scanner struct {
	r    *bufio.Reader
	ch   rune // the current rune, or eof
	line int  // of ch
	used int  // bytes read since the form began
	err  error

	token    []byte // the word or string being scanned
	pending  []form // the items of the collections being scanned
	interned map[string]string
}

// newScanner returns a scanner whose first line is number line.
func newScanner(r *bufio.Reader, line int) *scanner {
	s := &scanner{interned: map[string]string{}}
	s.reset(r, line)
	return s
}

// reset makes the scanner read from r, whose first line has the number `line`.
func (s *scanner) reset(r *bufio.Reader, line int) {
	s.r, s.line, s.err, s.ch, s.used = r, line, nil, 0, 0
	s.advance()
}

// advance moves to the next rune. After an error, which it stores in s.err, every rune is eof.
func (s *scanner) advance() {
	if s.ch == '\n' {
		s.line++
	}
	if s.err != nil {
		s.ch = eof
		return
	}
	r, size, err := s.r.ReadRune()
	s.used += size
	switch {
	case err != nil:
		s.ch = eof
		if !errors.Is(err, io.EOF) {
			s.err = err
		}
	case r == utf8.RuneError && size == 1:
		s.ch, s.err = eof, s.fail("a byte that is not UTF-8")
	case s.used > formBytesMax:
		s.ch, s.err = eof, s.fail("a record longer than %d bytes", formBytesMax)
	default:
		s.ch = r
	}
}

// fail returns an error at the current line.
func (s *scanner) fail(format string, args ...any) error { return failAt(s.line, format, args...) }

// failAt returns an error at a line.
func failAt(line int, format string, args ...any) error {
	return &Error{Line: line, Reason: fmt.Sprintf(format, args...)}
}

// skipSpace skips white space, commas and comments.
func (s *scanner) skipSpace() {
	for {
		switch {
		case s.ch == ';':
			for s.ch != '\n' && s.ch != '\r' && s.ch != eof {
				s.advance()
			}
		case s.ch == ',' || s.ch != eof && s.ch < 128 && unicode.IsSpace(s.ch):
			s.advance()
		default:
			return
		}
	}
}

// next parses a form (an EDN value) that is nested `depth` levels deep. ok is false if there is
// none: at the end of the input, before a closing bracket, and after a discarded form (#_).
func (s *scanner) next(depth int) (f form, ok bool, err error) {
	s.skipSpace()
	f.line = s.line
	if depth > nestingMax {
		return f, false, s.fail("collections nested more than %d deep", nestingMax)
	}
	switch s.ch {
	case eof, ')', ']', '}':
		return f, false, s.err
	case '(':
		return s.scanCollection(f, kindSequence, ')', depth)
	case '[':
		return s.scanCollection(f, kindSequence, ']', depth)
	case '{':
		return s.scanCollection(f, kindMap, '}', depth)
	case '"':
		f.kind = kindString
		f.text, err = s.scanString()
	case '\\':
		f.text, err = s.scanChar()
	case '#':
		return s.scanDispatch(f, depth)
	default:
		err = s.scanWord(&f)
	}
	if err == nil {
		err = s.err
	}
	return f, err == nil, err
}

// scanCollection parses the items up to the bracket `closing`, and returns f as a collection of
// kind k with those items. depth is its level of nesting. The bool is false on error.
func (s *scanner) scanCollection(f form, k formKind, closing rune, depth int) (form, bool, error) {
	f.kind = k
	base := len(s.pending)
	defer func() { s.pending = s.pending[:base] }()
	s.advance()
	for {
		item, ok, err := s.next(depth + 1)
		switch {
		case err != nil:
			return f, false, err
		case ok:
			s.pending = append(s.pending, item)
			continue
		}
		s.skipSpace()
		switch s.ch {
		case closing:
			s.advance()
			f.items = slices.Clone(s.pending[base:])
			err := s.checkCollection(&f)
			return f, err == nil, err
		case ')', ']', '}':
			return f, false, s.fail("%q closes what line %d opened with another bracket", s.ch, f.line)
		case eof:
			if s.err != nil {
				return f, false, s.err
			}
			return f, false, s.fail("the file ends within what line %d opened: %q is missing", f.line, closing)
		}
	}
}

// checkCollection validates a map or set after its closing bracket.
func (s *scanner) checkCollection(f *form) error {
	if s.err != nil {
		return s.err
	}
	switch f.kind {
	case kindMap:
		if len(f.items)%2 != 0 {
			return failAt(f.line, "a map with a key that has no value")
		}
		return checkDistinct(f.items, 2)
	case kindSet:
		return checkDistinct(f.items, 1)
	}
	return nil
}

// pairwiseMax is the most items that checkDistinct compares pairwise. For the few keywords of a
// Jepsen event, that is faster than a Go map.
const pairwiseMax = 16

// checkDistinct checks that items 0, step, 2*step and so on are distinct. step is 1 for the
// elements of a set, and 2 for the keys of a map.
func checkDistinct(items []form, step int) error {
	if len(items) > pairwiseMax*step || !allScalars(items, step) {
		return checkDistinctByText(items, step)
	}
	for i := step; i < len(items); i += step {
		for j := 0; j < i; j += step {
			if items[i].text == items[j].text && items[i].kind == items[j].kind {
				return duplicateError(&items[i])
			}
		}
	}
	return nil
}

// allScalars reports whether items 0, step, 2*step and so on have no items of their own, so that
// kind and text identify them.
func allScalars(items []form, step int) bool {
	for i := 0; i < len(items); i += step {
		switch items[i].kind {
		case kindSequence, kindSet, kindMap, kindTagged:
			return false
		}
	}
	return true
}

// checkDistinctByText checks that every step-th item, starting with the first, is unique among
// those, with a map of their canonical texts. It is used if there are many items, or nested ones.
func checkDistinctByText(items []form, step int) error {
	seen := make(map[string]bool, len(items)/step)
	for i := 0; i < len(items); i += step {
		key := items[i].canonical()
		if seen[key] {
			return duplicateError(&items[i])
		}
		seen[key] = true
	}
	return nil
}

func duplicateError(f *form) error {
	return failAt(f.line, "%s is there twice", quoteShort(f.canonical()))
}

// scanDispatch parses into f an EDN value that begins with #: a set, a discarded value (#_), a
// symbolic value (##Inf) or a tagged value. depth is its level of nesting. The bool is false for a
// discarded value and on error.
func (s *scanner) scanDispatch(f form, depth int) (form, bool, error) {
	s.advance()
	switch {
	case s.ch == '{':
		return s.scanCollection(f, kindSet, '}', depth)
	case s.ch == '_':
		s.advance()
		if _, err := s.scanRequired(depth, "#_"); err != nil {
			return f, false, err
		}
		return f, false, nil
	case s.ch == '#':
		return s.scanSymbolicValue(f)
	case !startsWord(s.ch) && s.ch != ':':
		return f, false, s.fail("# before %s", describeRune(s.ch))
	}
	f.kind = kindTagged
	f.text = s.scanToken()
	item, err := s.scanRequired(depth, "the tag #"+f.text)
	f.items = []form{item}
	return f, err == nil, err
}

// scanRequired parses an EDN value that must be present, one level deeper than `depth`. The text
// `after` names what precedes the value, for the error.
func (s *scanner) scanRequired(depth int, after string) (form, error) {
	for {
		item, ok, err := s.next(depth + 1)
		if err != nil || ok {
			return item, err
		}
		s.skipSpace()
		switch s.ch {
		case eof, ')', ']', '}':
			return item, s.fail("no form after %s", after)
		}
	}
}

// scanSymbolicValue parses ##Inf, ##-Inf or ##NaN into f. The bool is false on error.
func (s *scanner) scanSymbolicValue(f form) (form, bool, error) {
	s.advance()
	switch name := s.scanToken(); name {
	case "Inf", "-Inf", "NaN":
		f.text = "##" + name
		return f, s.err == nil, s.err
	default:
		return f, false, s.fail("##%s is no number", quoteShort(name))
	}
}

// scanWord parses a keyword, a symbol or a number.
func (s *scanner) scanWord(f *form) error {
	if s.ch == ':' {
		f.kind = kindKeyword
		s.advance()
		f.text = s.scanToken()
		if strings.Trim(f.text, ":") == "" {
			return s.fail("a keyword without a name")
		}
		return nil
	}
	if !startsWord(s.ch) {
		return s.fail("%s where a form was expected", describeRune(s.ch))
	}
	f.text = s.scanToken()
	if !startsNumber(f.text) {
		return nil
	}
	number, ok := canonicalNumber(f.text)
	if !ok {
		return s.fail("%s is no number", quoteShort(f.text))
	}
	f.text = number
	return nil
}

// scanToken consumes the characters of a word and returns them.
func (s *scanner) scanToken() string {
	s.token = s.token[:0]
	for continuesWord(s.ch) {
		s.token = utf8.AppendRune(s.token, s.ch)
		s.advance()
	}
	return s.intern()
}

// intern returns the token as a string, which equal words share until the table is full. Numbers
// are not interned, because times and indices would fill the table.
func (s *scanner) intern() string {
	if len(s.token) == 0 || s.token[0] <= '9' || len(s.token) > 32 {
		return string(s.token)
	}
	if known, ok := s.interned[string(s.token)]; ok {
		return known
	}
	word := string(s.token)
	if len(s.interned) < internedMax {
		s.interned[word] = word
	}
	return word
}

func startsWord(r rune) bool {
	return continuesWord(r) && r != ':' && r != '#' && r != '\''
}

func continuesWord(r rune) bool {
	switch {
	case r >= 'a' && r <= 'z', r >= 'A' && r <= 'Z', r >= '0' && r <= '9':
		return true
	case r < 128:
		return r > 0 && strings.ContainsRune(".*+!-_?$%&=<>/:#'|", r)
	}
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsSymbol(r) || unicode.IsMark(r)
}

func startsNumber(word string) bool {
	if len(word) > 1 && (word[0] == '-' || word[0] == '+') {
		word = word[1:]
	}
	return word[0] >= '0' && word[0] <= '9'
}

// describeRune formats a rune for an error message.
func describeRune(r rune) string {
	if r == eof {
		return "the end of the file"
	}
	return fmt.Sprintf("%q", r)
}
