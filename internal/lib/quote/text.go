package quote

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Text formats a key or value for display. Plain text is returned unchanged. It uses Go's quoting
// if b is empty, is not printable, has white space at either end, or begins with a double quote. So
// two different values never look the same.
func Text(b []byte) string {
	text := string(b)
	hidden := func(r rune) bool { return r == utf8.RuneError || !unicode.IsPrint(r) }
	if text == "" || strings.TrimSpace(text) != text || text[0] == '"' || strings.ContainsFunc(text, hidden) {
		return strconv.Quote(text)
	}
	return text
}
