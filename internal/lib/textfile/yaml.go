package textfile

import (
	"bytes"
	"fmt"
)

// ExplainYAML adds the likely cause to err, the error of parsing text as YAML. It looks for
// characters that come from copying a web page, and that the YAML parser's error does not mention.
// text is UTF-8; err may be nil.
func ExplainYAML(text []byte, err error) error {
	if err == nil {
		return nil
	}
	number := 0
	for line := range bytes.Lines(text) {
		number++
		switch line = bytes.TrimLeft(line, " "); {
		case bytes.HasPrefix(line, []byte("#")):
		case bytes.HasPrefix(line, []byte("\t")):
			return fmt.Errorf("%w (line %d is indented with a tab: use spaces)", err, number)
		case bytes.HasPrefix(line, []byte("```")):
			return fmt.Errorf("%w (line %d is a Markdown fence: remove it)", err, number)
		case bytes.ContainsRune(line, '\u00a0'):
			return fmt.Errorf("%w (line %d has a no-break space: use a plain one)", err, number)
		}
	}
	return err
}
