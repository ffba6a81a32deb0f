package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

//go:embed exceptions.yaml
var exceptionsYAML []byte

// exception is a group of tests that do not pass for the same reason.
type exception struct {
	Outcome outcome  `json:"outcome"`
	Reason  string   `json:"reason"`
	Tests   []string `json:"tests"`
}

// exceptions maps the name of each listed test or subtest to its group.
type exceptions map[string]*exception

// readExceptions parses the list, and replaces the files and directories in it with their tests.
func readExceptions(text []byte, tests []*test) (exceptions, error) {
	var groups []*exception
	if err := yaml.Unmarshal(text, &groups); err != nil {
		return nil, err
	}
	list := exceptions{}
	for _, g := range groups {
		if g.Reason == "" || !slices.Contains([]outcome{failed, skipped, varies, leftOut}, g.Outcome) {
			return nil, fmt.Errorf("%v need a reason, and one of the outcomes that the file's header names", g.Tests)
		}
		for _, entry := range g.Tests {
			var names []string
			for _, t := range tests {
				if entry == t.name || g.Outcome != leftOut && strings.HasPrefix(entry, t.name+"/") {
					names = append(names, entry)
				} else if entry == t.file || strings.HasPrefix(t.file, entry+"/") {
					names = append(names, t.name)
				}
			}
			if len(names) == 0 {
				return nil, fmt.Errorf("there is no test %s; remove it", entry)
			}
			for _, name := range names {
				if list[name] != nil {
					return nil, fmt.Errorf("%s is listed twice", name)
				}
				list[name] = g
			}
		}
	}
	return list, nil
}

// of returns the listed names of a test and its subtests, sorted.
func (list exceptions) of(t *test) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(list)), func(name string) bool {
		return !strings.HasPrefix(name+"/", t.name+"/")
	})
}

func (list exceptions) leavesOut(t *test) bool {
	return list[t.name] != nil && list[t.name].Outcome == leftOut
}

// mismatches describes where the outcomes of a test differ from the list.
func (list exceptions) mismatches(t *test) (found []string) {
	for _, name := range list.of(t) {
		if listed := list[name].Outcome; listed != leftOut && listed != varies && listed != t.outcomes[name] {
			found = append(found, fmt.Sprintf("%s: %s, but is listed as %q",
				name, cmp.Or(t.outcomes[name], "passed or does not exist"), listed))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.outcomes)) {
		if list[name] == nil {
			found = append(found, fmt.Sprintf("%s: %s, and is not listed", name, t.outcomes[name]))
		}
	}
	return found
}

// summary is the result of a run. It counts test functions: one passes only if all its subtests
// do, and otherwise counts under the reason of its first listed subtest.
type summary struct {
	Total      int          `json:"total"`
	Passed     int          `json:"passed"`
	Listed     []*exception `json:"listed"`
	Unexpected []string     `json:"unexpected"`
}

func (list exceptions) summarize(tests []*test) summary {
	s := summary{Total: len(tests), Listed: []*exception{}, Unexpected: []string{}}
	for _, t := range tests {
		if mismatches := list.mismatches(t); len(mismatches) > 0 {
			s.Unexpected = append(s.Unexpected, mismatches...)
		} else if names := list.of(t); len(names) == 0 {
			s.Passed++
		} else {
			g := list[names[0]]
			i := slices.IndexFunc(s.Listed, func(e *exception) bool { return e.Reason == g.Reason })
			if i < 0 {
				i, s.Listed = len(s.Listed), append(s.Listed, &exception{Outcome: g.Outcome, Reason: g.Reason})
			}
			s.Listed[i].Tests = append(s.Listed[i].Tests, t.name)
		}
	}
	slices.SortStableFunc(s.Listed, func(a, b *exception) int {
		return cmp.Or(cmp.Compare(b.Outcome, a.Outcome), len(b.Tests)-len(a.Tests))
	})
	return s
}

func (s summary) String() string {
	var b strings.Builder
	counts := map[outcome]int{}
	for _, g := range s.Listed {
		counts[g.Outcome] += len(g.Tests)
		fmt.Fprintf(&b, "%4d %-8s  %s\n", len(g.Tests), g.Outcome, g.Reason)
	}
	for _, line := range s.Unexpected {
		fmt.Fprintln(&b, "UNEXPECTED", line)
	}
	fmt.Fprintf(&b, "Of %d tests, %d were run and %d passed. As listed: %d failed, %d vary, %d skipped, %d left out. "+
		"Unexpected results: %d.\n", s.Total, s.Total-counts[leftOut], s.Passed,
		counts[failed], counts[varies], counts[skipped], counts[leftOut], len(s.Unexpected))
	return b.String()
}
