// Package input reads texts and paths as people type them, or as tools hand them on: `docker run --env-file` keeps quotes, a file from Windows
// ends its lines with a carriage return, and no shell replaces the ~ in a YAML file or in --dir=~/data.
//
// What has one meaning is taken; the rest is an error that says how to write it.
//
// Apply makes the flags of a command follow these rules, and refuse empty values.
package input

import (
	"errors"
	"os"
	"regexp"
	"strings"
)

// quotePairs are the pairs that Text removes: those of shells, and those that word processors and web
// pages put in their place.
var quotePairs = [][2]string{{`"`, `"`}, {"'", "'"}, {"“", "”"}, {"‘", "’"}, {"„", "“"}, {"”", "”"}}

// Unquote removes the blanks around a text, and one pair of quotes. A second pair is part of the text.
func Unquote(text string) string {
	text = strings.TrimSpace(text)
	for _, pair := range quotePairs {
		if rest, ok := strings.CutPrefix(text, pair[0]); ok && strings.HasSuffix(rest, pair[1]) {
			return strings.TrimSuffix(rest, pair[1])
		}
	}
	return text
}

// shellVariable matches what a shell would replace.
var shellVariable = regexp.MustCompile(`\$(\{|[A-Za-z_])`)

// Path reads the path of a file or directory, with ~ for the home directory. Earlier releases took every path literally: what used says is in
// use under the literal path keeps being used, and Literal tells.
func Path(text string, used func(path string) bool) (string, error) {
	path, err := expandPath(text)
	if path != text && text != "" && used(text) {
		return text, nil
	}
	return path, err
}

func expandPath(text string) (string, error) {
	path := Unquote(text)
	switch {
	case path == "~", strings.HasPrefix(path, "~/"):
		home, err := os.UserHomeDir()
		if err != nil {
			return "", errors.New("the home directory that ~ stands for is not known: write the path in full")
		}
		return home + path[1:], nil
	case strings.HasPrefix(path, "~"):
		return "", errors.New("another user's home directory is not looked up: write the path in full, or ./" + path + " for that name")
	case shellVariable.MatchString(path):
		return "", errors.New("variables are not replaced here: write the path in full")
	case strings.Trim(path, `"'`) != path:
		return "", errors.New("it has a quote at one end: remove it")
	case strings.Contains(path, "://"):
		return "", errors.New("it is a URL: write a path")
	}
	return path, nil
}

// WasTakenLiterally says what a path that Path returned would be today, if it was only taken literally because it is in use.
func WasTakenLiterally(path string) (today string, literal bool) {
	today, err := expandPath(path)
	if err != nil {
		today = "an error"
	}
	return today, today != path
}

// InUse says that a path is a file, or a directory that holds something.
func InUse(path string) bool {
	found, err := os.Stat(path)
	if err != nil || !found.IsDir() {
		return err == nil
	}
	entries, err := os.ReadDir(path)
	return err == nil && len(entries) > 0
}
