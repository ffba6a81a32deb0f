package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"text/tabwriter"
)

// The reasons that no goal's file states.
const (
	assertion = "An assertion, which correct code never fails."
	noReason  = "No reason is known. Reach these, delete them, or give the reason."
)

// report is the coverage of one package.
type report struct {
	*goal
	statements, executed int
	deprecated           int                    // not counted, because no node runs them
	remaining            map[string][]remainder // by reason
}

// remainder is a block that no seed executes.
type remainder struct {
	block
	function, text string
}

// newReport evaluates the blocks of a goal's package. It fails if the goal names a function or file
// that does not exist.
func newReport(g *goal, blocks []block) (*report, error) {
	sources, err := readSources(g.dir)
	if err != nil {
		return nil, err
	}
	unknown := maps.Clone(g.reasons)
	for file, s := range sources {
		delete(unknown, file)
		for name := range s.functions() {
			delete(unknown, name)
		}
	}
	if len(unknown) > 0 {
		return nil, fmt.Errorf("%s names what %s does not have: %s",
			g.file, g.dir, strings.Join(slices.Sorted(maps.Keys(unknown)), " "))
	}
	r := &report{goal: g, remaining: map[string][]remainder{}}
	for _, b := range blocks {
		file := path.Base(b.file)
		if path.Dir(b.file) != g.dir || b.statements == 0 || sources[file] == nil {
			continue
		}
		if strings.HasPrefix(file, "deprecated") {
			r.deprecated += b.statements
			continue
		}
		if r.statements += b.statements; b.executed {
			r.executed += b.statements
			continue
		}
		rest := remainder{b, sources[file].functionAt(b.start.line), sources[file].firstStatement(&b)}
		reason := cmp.Or(g.reasons[rest.function], g.reasons[file], noReason)
		if strings.HasPrefix(rest.text, "panic(") {
			reason = assertion
		}
		r.remaining[reason] = append(r.remaining[reason], rest)
	}
	return r, nil
}

func (r *report) percent() float64 { return 100 * float64(r.executed) / float64(max(1, r.statements)) }

// count returns how many statements remain for a reason.
func (r *report) count(reason string) (statements int) {
	for _, b := range r.remaining[reason] {
		statements += b.statements
	}
	return statements
}

// printRemaining lists the blocks that no seed executes, by reason.
func (r *report) printRemaining(out io.Writer) {
	for _, reason := range slices.Sorted(maps.Keys(r.remaining)) {
		fmt.Fprintf(out, "%s, %d statements: %s\n", r.dir, r.count(reason), reason)
		for _, b := range r.remaining[reason] {
			fmt.Fprintf(out, "  %s:%d %s (%d): %.70s\n", b.file, b.start.line, b.function, b.statements, b.text)
		}
		fmt.Fprintln(out)
	}
}

func printTable(out io.Writer, reports []*report) {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "package\tstatements\texecuted\tremaining\twithout a reason\tdeprecated, not counted")
	for _, r := range reports {
		fmt.Fprintf(w, "%s\t%d\t%.1f%%\t%d\t%d\t%d\n",
			r.dir, r.statements, r.percent(), r.statements-r.executed, r.count(noReason), r.deprecated)
	}
	w.Flush()
}
