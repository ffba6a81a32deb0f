package lint_test

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// oddWords are everyday words that are easily used instead of the field's terms: check, a client,
// continues, instead of, next to, the result, permanently, except, directory, exits with code,
// report, run, fixed, scenario. Only words that have no other use in this project are listed.
var oddWords = regexp.MustCompile(`(?i)\b(judge[sd]?|judging|nobody|somebody|anybody|everybody|whoever|` +
	`goes on|in place of|beside|(came|comes) of|comes? to|for ever|but for|folders?|ends with \d+|` +
	`told|life|lives|mended|drama)\b`)

// keptNames contain odd words but can't change: exported Go names, a file of the simulator's
// reports, the names of two planted bugs, and a probe's name, which is part of trace hashes.
var keptNames = regexp.MustCompile(`\b(Beside|Folder|Judged?|Life|Lives|life\.json|old-leader-not-told|` +
	`unknown-told-as-refused|leader's end told)\b`)

// textFiles are the endings of files that are checked line by line: docs, web pages, build scripts,
// deployment recipes and protocol definitions.
var textFiles = []string{
	".md", ".html", ".js", ".css", "Makefile", "Dockerfile", ".ci/run", ".sh", ".yml", ".yaml", ".proto",
}

const (
	// commentColumnsMax bounds every line that has a comment. A tab counts as 4 columns.
	commentColumnsMax = 100
	// codeColumnsMax bounds all other lines of Go. The contents of one string literal don't count,
	// so that a message can stay in one piece for those who search for it.
	codeColumnsMax = 120
)

// Docs, pages, scripts, messages and comments use one word for one thing.
func TestPlainWords(t *testing.T) {
	inRoot(t)
	check := func(name string, line int, text string) {
		if word := oddWords.FindString(keptNames.ReplaceAllString(text, "")); word != "" {
			t.Errorf("%s:%d: use the field's term instead of %q: %s", name, line, word, text)
		}
	}
	eachHandWrittenFile(t, func(name, text string) {
		if slices.ContainsFunc(textFiles, func(ending string) bool { return strings.HasSuffix(name, ending) }) {
			for i, line := range strings.Split(text, "\n") {
				isExample := strings.HasSuffix(name, ".md") && strings.HasPrefix(line, "    ")
				if !isExample {
					check(name, i+1, line)
				}
			}
		}
		if strings.HasSuffix(name, ".go") {
			eachToken(text, func(line int, kind token.Token, literal string) {
				// A string without a blank is a path or a name, which formats and seeds depend on.
				isMessage := kind == token.STRING && strings.Contains(literal, " ")
				if kind == token.COMMENT ||
					isMessage && !strings.HasSuffix(name, "_test.go") {
					check(name, line, literal)
				}
			})
		}
	})
}

// Go code and its comments can be read in a side-by-side review.
func TestLineWidths(t *testing.T) {
	inRoot(t)
	eachHandWrittenFile(t, func(name, text string) {
		if strings.HasSuffix(name, ".go") {
			for _, line := range wideLines(text) {
				t.Errorf("%s:%d: wrap comments at %d columns, and code at %d",
					name, line, commentColumnsMax, codeColumnsMax)
			}
		}
	})
}

func TestWideLinesAreFound(t *testing.T) {
	long := strings.Repeat("x", 115)
	require.Equal(t, []int{1, 2, 4}, wideLines(strings.Join([]string{
		"// " + long[:98],
		"\t" + long[:90] + " // too wide",
		"\t" + long,
		"\t\t" + long,
		`f("` + long + long + `")`,
		"f(`\n" + long + long + "`)",
	}, "\n")))
}

// wideLines returns the numbers of the lines of Go source that are too wide.
func wideLines(source string) (wide []int) {
	hasComment, exempt := map[int]bool{}, map[int]int{}
	eachToken(source, func(line int, kind token.Token, literal string) {
		switch {
		case kind == token.COMMENT && !strings.HasPrefix(literal, "//go:") && !strings.HasPrefix(literal, "//lint:"):
			hasComment[line] = true
		case kind == token.STRING || kind == token.COMMENT:
			for i, part := range strings.Split(literal, "\n") {
				exempt[line+i] = max(exempt[line+i], columns(part))
			}
		}
	})
	for i, text := range strings.Split(source, "\n") {
		line := i + 1
		if hasComment[line] && columns(text) > commentColumnsMax || columns(text)-exempt[line] > codeColumnsMax {
			wide = append(wide, line)
		}
	}
	return wide
}

func columns(text string) int { return utf8.RuneCountInString(text) + 3*strings.Count(text, "\t") }

// eachToken calls visit for each token of Go source, including comments.
func eachToken(source string, visit func(line int, kind token.Token, literal string)) {
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, []byte(source), nil, scanner.ScanComments)
	for at, kind, literal := s.Scan(); kind != token.EOF; at, kind, literal = s.Scan() {
		visit(file.Line(at), kind, literal)
	}
}

// eachHandWrittenFile visits the repository's files, except test data, generated code and output.
func eachHandWrittenFile(t *testing.T, visit func(name, text string)) {
	skipped := []string{".git", "testdata", "bin", "reports", "data", "dist", "node_modules"}
	require.NoError(t, filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains(skipped, d.Name()):
			return filepath.SkipDir
		case !d.Type().IsRegular() || strings.HasSuffix(name, ".pb.go"):
			return nil
		}
		text, err := os.ReadFile(name)
		visit(filepath.ToSlash(name), string(text))
		return err
	}))
}
