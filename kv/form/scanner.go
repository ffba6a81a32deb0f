package form

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// wordEnds are the bytes that end a word without quotes.
	wordEnds = " \t\r\n;"
	// otherQuotes are characters that look like quotes. Word processors and chat programs
	// substitute them.
	otherQuotes = "`´‘’‚“”„«»‹›"
)

// word is one token of a statement.
type word struct {
	offset int
	text   string
	quote  byte // the quote character that enclosed the word, or 0
}

// keyword returns the word in lower case. A quoted word is never a keyword.
func (w word) keyword() string {
	if w.quote != 0 || len(w.text) > len("revision") { // the longest keyword
		return ""
	}
	return strings.ToLower(w.text)
}

// scanner splits the text form into statements and words.
type scanner struct {
	text string
	at   int
	// invisibleAt is the offset of a character in this statement that looks like a blank but is
	// part of a word; 0: none. It is the likely cause of any error in the statement.
	invisibleAt int
}

func (s *scanner) fail(offset int, reason string, args ...any) error {
	if s.invisibleAt != 0 {
		return s.failInvisible(s.invisibleAt)
	}
	return errorAt([]byte(s.text), offset, reason, args...)
}

func (s *scanner) failInvisible(offset int) error {
	r, _ := utf8.DecodeRuneInString(s.text[offset:])
	return errorAt([]byte(s.text), offset, "the invisible character %U does not separate words: "+
		"replace it with a space, or quote the key or value that contains it", r)
}

// isInvisible reports whether r is displayed as a blank or not at all, like a no-break space.
func isInvisible(r rune) bool {
	return unicode.IsSpace(r) || strings.ContainsRune("\u200b\u200e\u200f\u2060\ufeff", r)
}

// nextStatement skips separators and comments, and reports whether a statement follows.
func (s *scanner) nextStatement() bool {
	s.invisibleAt = 0
	for s.at < len(s.text) {
		switch c := s.text[s.at]; {
		case c == '#':
			s.at += len(cutAtAny(s.text[s.at:], "\r\n"))
		case strings.IndexByte(wordEnds, c) >= 0:
			s.at++
		default:
			return true
		}
	}
	return false
}

// hasWord skips blanks, and reports whether the statement has another word. A carriage return
// before a space counts as a blank, because a shell variable that was read from a Windows file ends
// with a carriage return.
func (s *scanner) hasWord() bool {
	for ; s.at < len(s.text); s.at++ {
		if c := s.text[s.at]; c != ' ' && c != '\t' && !strings.HasPrefix(s.text[s.at:], "\r ") {
			return strings.IndexByte("\r\n;#", c) < 0
		}
	}
	return false
}

// endStatement requires that the statement has no more words.
func (s *scanner) endStatement() error {
	if start := s.at; !s.hasWord() || strings.Contains(s.text[start:s.at], "\r") {
		return nil
	}
	extra := cutAtAny(s.text[s.at:], wordEnds)
	if strings.HasPrefix(extra, "--") {
		return s.fail(s.at, "%s is too much here: statements have no flags. For ranges write "+
			"list PREFIX or delete prefix PREFIX; JSON has the other options", quote(extra))
	}
	return s.fail(s.at, "%s is too much here: quote keys and values with blanks, "+
		"and begin a new line or write ; before the next statement", quote(extra))
}

// word reads the statement's next word. The argument describes the expected word, such as "the
// key", for the error if there is none.
func (s *scanner) word(what string) (word, error) {
	if !s.hasWord() {
		if strings.HasPrefix(s.text[s.at:], "#") {
			return word{}, s.fail(s.at,
				"%s is missing, since # begins a comment: quote a word that begins with #", what)
		}
		return word{}, s.fail(s.at, "%s is missing", what)
	}
	w := word{offset: s.at}
	var err error
	if c := s.text[s.at]; c == '"' || c == '\'' {
		w.quote = c
		w.text, err = s.quoted()
	} else {
		w.text, err = s.unquoted()
	}
	return w, err
}

// quoted reads a word in quotes. Single quotes keep every byte, as in a shell. Double quotes have
// Go's escapes; strconv.Unquote is not used because it replaces bytes that are not UTF-8.
func (s *scanner) quoted() (string, error) {
	open, q := s.at, s.text[s.at]
	var text strings.Builder
	text.Grow(len(cutAtAny(s.text[open+1:], string(q)+"\n"))) // enough unless a quote is escaped
	for s.at++; s.at < len(s.text) && s.text[s.at] != q && s.text[s.at] != '\n'; {
		if q == '\'' || s.text[s.at] != '\\' {
			text.WriteByte(s.text[s.at])
			s.at++
			continue
		}
		r, multibyte, rest, err := strconv.UnquoteChar(s.text[s.at:], q)
		switch {
		case err != nil:
			return "", s.fail(s.at, `this backslash begins no escape such as \", \n, \xff or `+
				`\u00e9: write \\ for a backslash, or use single quotes`)
		case multibyte:
			text.WriteRune(r)
		default:
			text.WriteByte(byte(r))
		}
		s.at = len(s.text) - len(rest)
	}
	if s.at == len(s.text) || s.text[s.at] != q {
		return "", s.fail(open, `the quote %c is not closed on its line: close it, or write `+
			`\n for a line end and \" or ' for a quote, within double quotes`, q)
	}
	if s.at++; cutAtAny(s.text[s.at:], wordEnds) != "" {
		return "", s.fail(s.at, `a blank is missing after the quote: put the complete word `+
			`in double quotes, and write \" or ' for a quote in it`)
	}
	return text.String(), nil
}

// unquoted reads a word that does not begin with a quote. Every byte is literal, also the quotes in
// O'Brien and {"a":1}. It refuses likely typing errors: an invisible character at either end, or a
// typographic, escaped or misplaced opening quote.
func (s *scanner) unquoted() (string, error) {
	start := s.at
	text := cutAtAny(s.text[start:], wordEnds)
	s.at += len(text)
	first, firstBytes := utf8.DecodeRuneInString(text)
	last, lastBytes := utf8.DecodeLastRuneInString(text)
	switch {
	case isInvisible(first):
		return "", s.failInvisible(start)
	case isInvisible(last):
		return "", s.failInvisible(s.at - lastBytes)
	// Refuse a word that begins with a typographic quote, if a second quote follows in the
	// statement. Without one, the character is an apostrophe, as in ’90s.
	case strings.ContainsRune(otherQuotes, first) &&
		strings.ContainsAny(cutAtAny(s.text[start+firstBytes:], "\r\n;"), otherQuotes+`"'`):
		return "", s.fail(start, `%c does not quote a word: use " or ', `+
			`also around a word that begins with %[1]c`, first)
	case strings.HasPrefix(text, `\"`), strings.HasPrefix(text, `\'`):
		return "", s.fail(start, "a backslash precedes the quote: remove it, or quote the word")
	}
	if i := strings.IndexFunc(text, isInvisible); i >= 0 && s.invisibleAt == 0 {
		s.invisibleAt = start + i
	}
	for _, q := range []string{`"`, `'`} {
		if strings.Count(text, q)%2 == 0 {
			continue
		}
		// Refuse a quote that opens within the word and closes later in the statement, as in
		// name="a b". A quote after a letter or a digit is accepted, as an apostrophe or a unit
		// such as 5".
		i := strings.LastIndex(text, q)
		previous, _ := utf8.DecodeLastRuneInString(text[:i])
		if !unicode.IsLetter(previous) && !unicode.IsDigit(previous) &&
			strings.Contains(cutAtAny(s.text[s.at:], "\r\n;"), q) {
			return "", s.failInnerQuote(start + i)
		}
	}
	return text, nil
}

func (s *scanner) failInnerQuote(offset int) error {
	return s.fail(offset, "a quote in the middle of a word does not quote: "+
		"put the complete word in quotes")
}

// cutAtAny returns text up to the first byte that is in ends, or all of text.
func cutAtAny(text, ends string) string {
	if i := strings.IndexAny(text, ends); i >= 0 {
		return text[:i]
	}
	return text
}
