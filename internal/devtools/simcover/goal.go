package main

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
)

const goalsDir = "sim/testdata/uncovered"

// goal is a package to measure, with the reasons for what no seed executes. Its file reads:
//
//	package cluster/replica
//
//	A reason, in one line.
//		Function Type.Method
//		file.go
//
// The indented lines name the functions and files in which the reason holds. A function's name
// takes precedence over its file's.
type goal struct {
	file    string
	dir     string            // the package, relative to the module's root
	reasons map[string]string // by the name of a function or file
}

func readGoals(dir string) (goals []*goal, err error) {
	names, _ := filepath.Glob(filepath.Join(dir, "*.txt"))
	if len(names) == 0 {
		return nil, fmt.Errorf("%s has no files; run this in the module's root", dir)
	}
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		g, err := parseGoal(name, string(text))
		if err != nil {
			return nil, err
		}
		goals = append(goals, g)
	}
	return goals, nil
}

func parseGoal(file, text string) (*goal, error) {
	g := &goal{file: file, reasons: map[string]string{}}
	reason := ""
	for i, line := range strings.Split(text, "\n") {
		words := strings.Fields(line)
		switch {
		case len(words) == 0:
		case line[0] == '\t' || line[0] == ' ':
			for _, name := range words {
				if reason == "" || g.reasons[name] != "" {
					return nil, fmt.Errorf("%s:%d: %s needs exactly one reason, in a line above it", file, i+1, name)
				}
				g.reasons[name] = reason
			}
		case len(words) == 2 && words[0] == "package":
			g.dir = words[1]
		default:
			reason = line
		}
	}
	if g.dir == "" {
		return nil, fmt.Errorf("%s needs the line `package DIRECTORY`", file)
	}
	return g, nil
}

// selectGoals returns the goals that the argument of -list names: none, all, or one by its
// package's directory or name.
func selectGoals(goals []*goal, name string) (map[*goal]bool, error) {
	selected := map[*goal]bool{}
	var known []string
	for _, g := range goals {
		if known = append(known, g.dir); name == "all" || name == g.dir || name == path.Base(g.dir) {
			selected[g] = true
		}
	}
	if name != "" && len(selected) == 0 {
		return nil, fmt.Errorf("-list %q: use all, or one of %s", name, strings.Join(known, ", "))
	}
	return selected, nil
}
