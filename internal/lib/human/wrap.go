package human

import (
	"strings"
	"unicode/utf8"
)

// Wrap breaks text at blanks into at most linesMax lines of at most columnsMax characters. A longer
// word gets a line of its own. If text is left out, the last line ends with an ellipsis.
func Wrap(text string, columnsMax, linesMax int) []string {
	var lines []string
	for word := range strings.FieldsSeq(text) {
		last := len(lines) - 1
		switch {
		case last >= 0 && utf8.RuneCountInString(lines[last]+" "+word) < columnsMax:
			lines[last] += " " + word
		case len(lines) == linesMax:
			lines[last] += "…"
			return lines
		default:
			lines = append(lines, word)
		}
	}
	return lines
}
