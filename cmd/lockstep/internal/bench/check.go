package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	benchreport "github.com/lockstepdb/lockstep/bench/report"
	"github.com/lockstepdb/lockstep/internal/harness/rundir"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/report"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

const (
	historyName   = "history.jsonl"
	checkPageName = "history.html"
)

// historyFile records the operations on one store for the linearizability check. If the store is
// measured through several client protocols, they share the file, since each sees the writes of the
// others.
type historyFile struct {
	// name is the store's name in the report. If several client protocols measure the store, it
	// lists all their names, separated by commas.
	name     string
	dir      string
	file     *os.File
	recorder *linearizability.Recorder
	result   *verdict.Result // nil until the history is checked
}

// createHistoryFile starts to record, in dir, the history of the store that spec names. The
// revisions in the responses are checked only if spec's driver declares that the store guarantees
// them.
func (s *settings) createHistoryFile(spec *subjectSpec, dir string) (*historyFile, error) {
	r := &historyFile{name: spec.Name, dir: dir}
	err := os.MkdirAll(dir, 0o755) // an external store has no directory yet
	if err == nil {
		r.file, err = os.Create(filepath.Join(dir, historyName))
	}
	if err != nil {
		return nil, err
	}
	origin := history.Origin{Store: spec.Driver.Name, Command: s.Command, Seed: s.Model.Seed, HasSeed: true}
	if spec.Driver.Revisions {
		origin.Revisions = history.Contract
	}
	r.recorder, err = linearizability.NewRecorder(r.file, linearizability.RecorderOptions{Origin: origin})
	if err != nil {
		return nil, errors.Join(err, r.file.Close())
	}
	return r, nil
}

// recorderOrNil returns the recorder for the clients, or nil if r is nil.
func (r *historyFile) recorderOrNil() *linearizability.Recorder {
	if r == nil {
		return nil
	}
	return r.recorder
}

func (r *historyFile) close() error { return errors.Join(r.recorder.Close(), r.file.Close()) }

// check closes the recorder, checks the history for linearizability, and writes the HTML report.
func (r *historyFile) check(ctx context.Context) error {
	if err := r.recorder.Close(); err != nil {
		return err
	}
	name := filepath.Join(r.dir, historyName)
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	h, err := history.Read(f)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	h.Origin.File = historyName
	began := time.Now()
	result := linearizability.Check(ctx, h, linearizability.Options{})
	r.result = &result
	return rundir.WriteFile(filepath.Join(r.dir, checkPageName), func(w io.Writer) error {
		return report.HTML(w, report.Checked{
			History: h, Result: result, Command: "lockstep check " + name, Nanoseconds: time.Since(began).Nanoseconds(),
		})
	})
}

// exitError returns an error if the history is not linearizable or could not be decided.
func (r *historyFile) exitError() error {
	see := "see " + filepath.Join(r.dir, checkPageName)
	switch r.result.Verdict {
	case verdict.Linearizable:
		return nil
	case verdict.Violation:
		return exit.New(exit.Failure, see, "the history of %s is not linearizable", r.name)
	}
	return exit.New(exit.Undecided, see, "the history of %s could not be checked: %s", r.name, r.result.Reason)
}

// checkHistories checks the histories of all stores. Call it after the last measurement, since the
// check competes for the CPU.
func (n *testbed) checkHistories(ctx context.Context) error {
	defer n.line.Clear()
	for _, r := range n.historyFiles() {
		n.line.Show("check", progress.Bar(1, 1)+" checking the history of "+r.name)
		if err := r.check(ctx); err != nil {
			return exit.Wrap(exit.Failure, "see "+n.dir, err)
		}
		n.report.Histories = append(n.report.Histories,
			benchreport.History{Store: r.name, Verdict: r.result.Verdict.String(), Checked: r.result.Checked})
	}
	return nil
}

// historyFiles returns each store's history once, in the order of the command's arguments.
func (n *testbed) historyFiles() (all []*historyFile) {
	seen := map[*historyFile]bool{}
	for _, s := range n.subjects {
		if r := s.Store.(*store).history; r != nil && !seen[r] {
			seen[r] = true
			all = append(all, r)
		}
	}
	return all
}

// historyError returns the error of the first history with a violation, or else that of the first
// undecided history.
func (n *testbed) historyError() error {
	var undecided error
	for _, r := range n.historyFiles() {
		switch err := r.exitError(); {
		case exit.CodeOf(err) == exit.Failure:
			return err
		case err != nil && undecided == nil:
			undecided = err
		}
	}
	return undecided
}
