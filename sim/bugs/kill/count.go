package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/lockstepdb/lockstep/sim/bugs"
)

// errMissed means that the simulator failed to find a planted bug.
var errMissed = errors.New("some bugs were not found")

// countSeeds reports how many seeds it takes to find each bug.
func countSeeds(ctx context.Context, o *options, selected []bugs.Bug) error {
	rows, err := runTrials(ctx, o.trial, selected, !o.markdown && !o.bands)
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

// runTrials searches for one planted bug after another, and writes a line for each: to standard
// output if print is set, and otherwise to standard error.
func runTrials(ctx context.Context, t bugs.Trial, selected []bugs.Bug, print bool) (rows []bugs.Row, err error) {
	for i, b := range selected {
		fmt.Fprintf(os.Stderr, "%d of %d: %s\n", i+1, len(selected), b.Name)
		started := time.Now()
		row, err := t.Run(ctx, b)
		if err != nil {
			return rows, err
		}
		rows = append(rows, row)
		line := os.Stdout
		if !print {
			line = os.Stderr
		}
		fmt.Fprintf(line, "%-32s %-28s by %v, hidden without faults of: %s (%.0f s)\n",
			row.Name, row.SeedsText(), row.Kinds(), row.HiddenText(), time.Since(started).Seconds())
		for _, text := range []string{row.Error, row.NoPlan} {
			if text != "" {
				fmt.Fprintln(os.Stderr, text)
			}
		}
	}
	return rows, nil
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
