package readers

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// scanString parses a string, starting at its opening quote, and returns its contents.
func (s *scanner) scanString() (string, error) {
	begun := s.line
	s.advance()
	s.token = s.token[:0]
	for s.ch != '"' {
		switch s.ch {
		case eof:
			if s.err != nil {
				return "", s.err
			}
			return "", s.fail("the file ends within the string that line %d opened", begun)
		case '\\':
			if err := s.scanEscape(); err != nil {
				return "", err
			}
		default:
			s.token = utf8.AppendRune(s.token, s.ch)
			s.advance()
		}
	}
	s.advance()
	return string(s.token), nil
}

// The letters that may follow a backslash and, at the same positions, their meanings.
const (
	escapeLetters = `tnrbf"\`
	escapeMeaning = "\t\n\r\b\f\"\\"
)

// scanEscape parses an escape sequence of a string, and appends its character to the token.
func (s *scanner) scanEscape() error {
	s.advance()
	if i := strings.IndexRune(escapeLetters, s.ch); i >= 0 && s.ch > 0 {
		s.token = append(s.token, escapeMeaning[i])
		s.advance()
		return nil
	}
	switch {
	case s.ch == 'u':
		s.advance()
		r, err := s.scanUnicodeEscape()
		s.token = utf8.AppendRune(s.token, r)
		return err
	case s.ch >= '0' && s.ch <= '7':
		digits := ""
		for len(digits) < 3 && s.ch >= '0' && s.ch <= '7' {
			digits += string(s.ch)
			s.advance()
		}
		n, _ := strconv.ParseUint(digits, 8, 16)
		s.token = utf8.AppendRune(s.token, rune(n))
		return nil
	}
	if s.err != nil {
		return s.err
	}
	return s.fail("a backslash before %s in a string", describeRune(s.ch))
}

// scanUnicodeEscape parses the four digits after \u, and a second escape if the two form a
// surrogate pair.
func (s *scanner) scanUnicodeEscape() (rune, error) {
	high, err := s.scanHex4()
	if err != nil || !utf16.IsSurrogate(high) {
		return high, err
	}
	if s.ch == '\\' {
		s.advance()
		if s.ch == 'u' {
			s.advance()
			low, err := s.scanHex4()
			if r := utf16.DecodeRune(high, low); err != nil || r != utf8.RuneError {
				return r, err
			}
		}
	}
	return 0, s.fail("half of a surrogate pair in a string")
}

// scanHex4 parses four hexadecimal digits.
func (s *scanner) scanHex4() (rune, error) {
	var n rune
	for range 4 {
		d := strings.IndexRune("0123456789abcdef", s.ch|0x20)
		if d < 0 || s.ch < '0' {
			return 0, s.fail(`\u without four hexadecimal digits`)
		}
		n = n<<4 | rune(d)
		s.advance()
	}
	return n, nil
}

// charNames are the characters that Clojure prints by name.
var charNames = map[string]rune{
	"newline": '\n', "space": ' ', "tab": '\t', "return": '\r', "backspace": '\b', "formfeed": '\f',
}

// scanChar parses a character literal and returns its canonical text.
func (s *scanner) scanChar() (string, error) {
	s.advance()
	if s.ch == eof || s.ch <= ' ' {
		if s.err != nil {
			return "", s.err
		}
		return "", s.fail("a backslash before %s", describeRune(s.ch))
	}
	s.token = utf8.AppendRune(s.token[:0], s.ch)
	wordy := continuesWord(s.ch)
	s.advance()
	for wordy && continuesWord(s.ch) {
		s.token = utf8.AppendRune(s.token, s.ch)
		s.advance()
	}
	name := string(s.token)
	r, size := utf8.DecodeRuneInString(name)
	if size == len(name) {
		return canonicalChar(r), nil
	}
	if r, ok := charNames[name]; ok {
		return canonicalChar(r), nil
	}
	if n, err := strconv.ParseUint(name[1:], 16, 16); err == nil && name[0] == 'u' && len(name) == 5 {
		return canonicalChar(rune(n)), nil
	}
	if n, err := strconv.ParseUint(name[1:], 8, 16); err == nil && name[0] == 'o' && n <= 0o377 {
		return canonicalChar(rune(n)), nil
	}
	return "", s.fail(`\%s is no character`, quoteShort(name))
}
