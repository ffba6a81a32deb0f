package main

import (
	"bytes"
	_ "embed"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/page"
)

// These constants limit how much of a verdict's explanation is printed in the terminal. The HTML
// reports have the complete text.
const (
	whyLinesMax   = 3
	whyColumnsMax = 88
)

//go:embed index.html
var indexText string

var indexPage = page.New(page.Source{HTML: indexText, Style: page.Document + `
.panel { padding: 10px 22px; } .panel p + p { margin-top: 6px; } a { color: var(--accent); }
.failed { color: var(--bad); font-weight: 600; }`})

// overview is what `make check` found.
type overview struct {
	Runs     []ownRun
	Examples examples
}

// ownRun is the linearizability verdict on the history that a target of make recorded last, or
// the reason why that run did not pass.
type ownRun struct {
	Kind    string // "sim", "sim-nodes", "chaos" or "bench"
	Verdict string // empty if there was no run
	Failed  bool
	Counts  string
	Why     string // explains any verdict except "linearizable"
	// Page is the path of the HTML report, relative to outDir. It is empty if there is none.
	Page string
}

// examples is the result of testing the checker on the histories with known verdicts.
type examples struct {
	Bad, Good int
	Failure   string // empty if all verdicts are right
}

// Summary states the result in one line.
func (e examples) Summary() string {
	if e.Failure != "" {
		return fmt.Sprintf("some of the %d verdicts are wrong", e.Bad+e.Good)
	}
	return fmt.Sprintf("all %d verdicts are right: %d planted violations found, %d correct histories accepted",
		e.Bad+e.Good, e.Bad, e.Good)
}

// problems returns a short phrase for each check that failed.
func (o *overview) problems() (all []string) {
	for _, r := range o.Runs {
		if r.Failed {
			all = append(all, r.Kind+": "+r.Verdict)
		}
	}
	if o.Examples.Failure != "" {
		all = append(all, "wrong verdicts on examples")
	}
	return all
}

// headline returns the overall result of `make check`: its status, a title and a line of
// explanation. It passes only if a recorded run was checked, because testing the checker on known
// histories says nothing about Lockstep.
func (o *overview) headline() (standing page.Standing, title, lead string) {
	if problems := o.problems(); len(problems) > 0 {
		return page.Bad, "FAILED", strings.Join(problems, ", ")
	}
	for _, r := range o.Runs {
		if r.Verdict != "" {
			return page.Good, "passed", "Lockstep's recorded runs are linearizable"
		}
	}
	return page.Nothing, "no run checked", "only the checker was tested"
}

func (o *overview) print(out io.Writer) {
	_, title, lead := o.headline()
	fmt.Fprintf(out, "%s: %s; see %s/index.html\n\n", title, lead, outDir)
	fmt.Fprintln(out, "Lockstep's own runs")
	for _, r := range o.Runs {
		if r.Verdict == "" {
			fmt.Fprintf(out, "  %-9s no history: `make %s` has saved none\n", r.Kind, r.Kind)
			continue
		}
		fmt.Fprintf(out, "  %-9s %s\n", r.Kind, strings.TrimSuffix(r.Verdict+": "+r.Counts, ": "))
		printWhy(out, "            ", r.Why)
		if r.Page != "" {
			fmt.Fprintf(out, "            see %s\n", filepath.Join(outDir, r.Page))
		}
	}
	fmt.Fprintln(out, "\nPlanted examples, which test the checker and are not runs of Lockstep")
	fmt.Fprintf(out, "  %s\n", o.Examples.Summary())
	printWhy(out, "  ", o.Examples.Failure)
}

func printWhy(out io.Writer, indent, why string) {
	for _, line := range human.Wrap(why, whyColumnsMax, whyLinesMax) {
		fmt.Fprintln(out, indent+line)
	}
}

func (o *overview) writeIndex() error {
	standing, title, lead := o.headline()
	var b bytes.Buffer
	err := indexPage.Write(&b, map[string]any{"Standing": standing, "Lead": lead, "Runs": o.Runs,
		"Examples": o.Examples, "Title": strings.ToUpper(title[:1]) + strings.ToLower(title[1:])})
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(outDir, "index.html"), b.Bytes(), 0o644)
}
