package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/lockstepdb/lockstep/sim/bugs"
)

// errMissed means that the simulator failed to find a planted bug.
var errMissed = errors.New("some bugs were not found")

// countSeeds reports how much CPU time and how many seeds it takes to find each bug.
func countSeeds(ctx context.Context, o *options, selected []bugs.Bug) error {
	rows, err := runTrials(ctx, o.trial, selected, !o.markdown && !o.bands)
	if o.readme != "" && err == nil {
		err = writeReadme(o, rows)
	}
	if o.markdown {
		err = errors.Join(err, bugs.Table(os.Stdout, rows))
	}
	if o.bands {
		err = errors.Join(err, bugs.Bands(os.Stdout, rows))
	}
	if o.file != "" {
		err = errors.Join(err, writeJSON(o.file, rows))
	}
	if err != nil {
		return err
	}
	return checkAllFound(rows)
}

// runTrials searches for the planted bugs, and writes a line for each and the total: to standard
// output if print is set, and otherwise to standard error. It returns the rows of the completed
// searches, in the order of the bugs.
func runTrials(ctx context.Context, t bugs.Trial, selected []bugs.Bug, print bool) (rows []bugs.Row, err error) {
	out := os.Stdout
	if !print {
		out = os.Stderr
	}
	all, done, total := make([]*bugs.Row, len(selected)), 0, time.Duration(0)
	err = forEachBug(ctx, t, selected, (*bugs.Trial).Run, func(i int, row bugs.Row) {
		all[i], done, total = &row, done+1, total+row.CPU()
		hidden := ""
		if !row.Untold {
			hidden = ", hidden without faults of: " + row.HiddenText()
		}
		fmt.Fprintf(out, "%-32s %-28s by %v%s (%.2f s of CPU time; %d of %d)\n",
			row.Name, row.SeedsText(), row.Kinds(), hidden, row.CPU().Seconds(), done, len(selected))
		for _, text := range []string{row.Error, row.NoPlan} {
			if text != "" {
				fmt.Fprintln(os.Stderr, text)
			}
		}
	})
	fmt.Fprintf(out, "%d bugs: the medians add up to %.1f s of CPU time\n", done, total.Seconds())
	for _, row := range all {
		if row != nil {
			rows = append(rows, *row)
		}
	}
	return rows, err
}

// readBaseline reads a file that -json wrote. The baseline is named after the file.
func readBaseline(name string) (bugs.Baseline, error) {
	b := bugs.Baseline{Name: strings.TrimSuffix(filepath.Base(name), ".json")}
	text, err := os.ReadFile(name)
	if err == nil {
		err = json.Unmarshal(text, &b.Rows)
	}
	if err != nil {
		return b, fmt.Errorf("-baseline needs a file that -json wrote: %w", err)
	}
	return b, nil
}

// writeReadme writes the page with the method and the figures.
func writeReadme(o *options, rows []bugs.Row) error {
	var b bytes.Buffer
	command := "make sim-bugs " + quote.MakeArgs(os.Args[1:]...)
	if err := bugs.WriteReport(&b, rows, command, describeMachine(), o.baseline); err != nil {
		return err
	}
	return os.WriteFile(o.readme, b.Bytes(), 0o644)
}

// describeMachine returns the platform, with the CPU's model if Linux reports it.
func describeMachine() string {
	platform := runtime.GOOS + "/" + runtime.GOARCH
	text, _ := os.ReadFile("/proc/cpuinfo") // other systems lack the file
	for line := range strings.Lines(string(text)) {
		if name, model, _ := strings.Cut(line, ":"); strings.TrimSpace(name) == "model name" {
			return fmt.Sprintf("%s (%s)", platform, strings.TrimSpace(model))
		}
	}
	return platform
}

func writeJSON(name string, rows []bugs.Row) error {
	text, err := json.MarshalIndent(rows, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(name, append(text, '\n'), 0o644)
}

func checkAllFound(rows []bugs.Row) error {
	for i := range rows {
		if !rows[i].Found() && !rows[i].Seldom {
			return errMissed
		}
	}
	return nil
}
