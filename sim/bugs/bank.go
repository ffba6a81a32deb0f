package bugs

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

// bankFiles holds one file for each bug. The package comment describes their format.
//
//go:embed bank/*/*
var bankFiles embed.FS

// Bank returns all planted bugs for the simulator, in the order in which reports list them.
func Bank() []Bug { return mustRead("bank/[0-9]*/*") }

// HostBugs returns bugs in package host and in the real file system layer, which the simulator does
// not run. Package chaos/canary tests them on real processes. Bank does not include them.
func HostBugs() []Bug { return mustRead("bank/host/*") }

// nodeBugs returns the bugs in host, transport and server that the simulator of whole nodes must
// find. Bank does not include them, and Find returns them only by name.
func nodeBugs() []Bug { return mustRead("bank/nodes/*") }

// raftCoreBugs returns the bugs that each remove a guard of the engine raft-core. They are found
// like nodeBugs.
func raftCoreBugs() []Bug { return mustRead("bank/raft-core/*") }

// mustRead returns the bugs in the files that match a pattern, in the order of the files' names. It
// panics if a file is malformed, since the files are part of the program.
func mustRead(pattern string) (bugs []Bug) {
	files, _ := fs.Glob(bankFiles, pattern)
	for _, file := range files {
		text, err := bankFiles.ReadFile(file)
		if err != nil {
			panic(err)
		}
		b, err := parseBug(file, string(text))
		if err != nil {
			panic(err)
		}
		bugs = append(bugs, b)
	}
	return bugs
}

var bugFileName = regexp.MustCompile(`/[0-9]+-([a-z0-9]+(?:-[a-z0-9]+)*)\.diff$`)

// parseBug parses the file of a bug.
func parseBug(file, text string) (Bug, error) {
	name := bugFileName.FindStringSubmatch(file)
	if name == nil {
		return Bug{}, fmt.Errorf("%s: the name must be like 07-lower-case-words.diff", file)
	}
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	b := Bug{Name: name[1], Title: lines[0]}
	var before, after *string // the texts of the current edit
	for i, line := range lines[1:] {
		var err error
		switch {
		case strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, "@@"):
			before, after, err = b.addEdit(strings.Fields(line[2:]))
		case line == "twice":
			b.Twice = true
		case line == "seldom":
			b.Seldom = true
		case strings.HasPrefix(line, "test ") && len(strings.Fields(line)) == 3:
			b.unitTest, b.Seldom = strings.Fields(line)[1:], true
		case strings.HasPrefix(line, "with ") && before == nil:
			err = b.addEditsOf(path.Dir(file), strings.Fields(line)[1:])
		case before == nil:
			err = fmt.Errorf(`expected "@@ FILE", "twice", "seldom", "test PACKAGE NAME" or a comment, not %q`, line)
		case line == "" || line[0] == ' ': // editors remove the space of an empty line
			*before += sourceOf(line)
			*after += sourceOf(line)
		case line[0] == '-':
			*before += sourceOf(line)
		case line[0] == '+':
			*after += sourceOf(line)
		default:
			err = fmt.Errorf(`a line of an edit begins with "-", "+" or a space, unlike %q`, line)
		}
		if err != nil {
			return Bug{}, fmt.Errorf("%s:%d: %w", file, i+2, err)
		}
	}
	if b.Title == "" || len(b.Edits)+len(b.Raft) == 0 {
		return Bug{}, fmt.Errorf("%s: expected a title on the first line, and at least one edit after it", file)
	}
	return b, nil
}

// sourceOf returns the source text of a diff's line: with a line break, unless the line ends with a
// backslash.
func sourceOf(line string) string {
	return strings.TrimSuffix(line[min(1, len(line)):]+"\n", "\\\n")
}

// addEdit adds the edit whose header has these words, and returns its old and new text to fill in.
func (b *Bug) addEdit(words []string) (before, after *string, err error) {
	switch {
	case len(words) == 1:
		b.Edits = append(b.Edits, Edit{File: words[0]})
		e := &b.Edits[len(b.Edits)-1]
		return &e.Old, &e.New, nil
	case (len(words) == 3 || len(words) == 5 && nodeMatchers[words[3]] != nil) && words[0] == "raft":
		b.Raft = append(b.Raft, RaftEdit{File: words[1], Func: words[2]})
		e := &b.Raft[len(b.Raft)-1]
		if len(words) == 5 {
			e.Place = firstNode(words[3], words[4])
		}
		return &e.Old, &e.New, nil
	}
	return nil, nil, errors.New(`expected "@@ FILE" or "@@ raft FILE FUNCTION [call|value|comparison NAME]"`)
}

// addEditsOf adds the edits of the bugs in dir that have these names.
func (b *Bug) addEditsOf(dir string, names []string) error {
	for _, name := range names {
		found := mustRead(dir + "/[0-9][0-9]-" + name + ".diff")
		if len(found) != 1 {
			return fmt.Errorf("no bug in %s is called %q", dir, name)
		}
		b.Edits = append(b.Edits, found[0].Edits...)
	}
	return nil
}
