package main

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

// position is a place in a source file, counted from 1.
type position struct{ line, column int }

// block is a sequence of statements that are executed together.
type block struct {
	file       string // relative to the module's root
	start, end position
	statements int
	executed   bool
}

// readProfile reads a coverage profile, and returns its blocks in the order of the source. A block
// that is listed several times is executed if any of its lines says so.
func readProfile(name string) ([]block, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	executed := map[block]bool{}
	for line := range strings.Lines(string(text)) {
		file, rest, _ := strings.Cut(line, ":")
		if file == "mode" {
			continue
		}
		b, count := block{file: strings.TrimPrefix(file, module)}, 0
		if _, err := fmt.Sscanf(rest, "%d.%d,%d.%d %d %d", &b.start.line, &b.start.column, &b.end.line,
			&b.end.column, &b.statements, &count); err != nil {
			return nil, fmt.Errorf("%s: %q is no line of a coverage profile: %w", name, line, err)
		}
		executed[b] = executed[b] || count > 0
	}
	blocks := slices.SortedFunc(maps.Keys(executed), func(a, b block) int {
		return cmp.Or(cmp.Compare(a.file, b.file), a.start.line-b.start.line, a.start.column-b.start.column)
	})
	for i, b := range blocks {
		blocks[i].executed = executed[b]
	}
	return blocks, nil
}
