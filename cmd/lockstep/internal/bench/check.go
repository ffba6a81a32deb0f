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
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/rundir"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/report"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

const (
	historyName = "history.jsonl"
	checkName   = "history.html"
)

// record is the history of a store: of all subjects that use it, since each sees what the others wrote.
type record struct {
	name     string // of these subjects
	dir      string
	file     *os.File
	recorder *linearizability.Recorder
	result   *verdict.Result // nil: it was not checked
}

// record begins the history of a subject's store. What revisions are worth is known of some stores only.
func (s *Settings) record(one *Subject, dir string) (*record, error) {
	r := &record{name: one.Name, dir: dir}
	err := os.MkdirAll(dir, 0o755) // a store that runs elsewhere has left no folder
	if err == nil {
		r.file, err = os.Create(filepath.Join(dir, historyName))
	}
	if err != nil {
		return nil, err
	}
	origin := history.Origin{Store: one.Driver.Name, Command: s.Command, Seed: s.Model.Seed, HasSeed: true}
	if one.Driver.Revisions {
		origin.Revisions = history.Contract
	}
	r.recorder, err = linearizability.NewRecorder(r.file, linearizability.RecorderOptions{Origin: origin})
	if err != nil {
		return nil, errors.Join(err, r.file.Close())
	}
	return r, nil
}

// to is the recorder for the clients; nil without a record.
func (r *record) to() *linearizability.Recorder {
	if r == nil {
		return nil
	}
	return r.recorder
}

func (r *record) close() error { return errors.Join(r.recorder.Close(), r.file.Close()) }

// judge checks the history and writes its page.
func (r *record) judge(ctx context.Context) error {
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
	return rundir.WriteFile(filepath.Join(r.dir, checkName), func(w io.Writer) error {
		return report.HTML(w, report.Checked{History: h, Result: result, Command: "lockstep check " + name, Nanoseconds: time.Since(began).Nanoseconds()})
	})
}

// failure says why a history is not accepted.
func (r *record) failure() error {
	see := "see " + filepath.Join(r.dir, checkName)
	switch r.result.Verdict {
	case verdict.Linearizable:
		return nil
	case verdict.Violation:
		return exit.New(exit.Failure, see, "the history of %s is not linearizable", r.name)
	}
	return exit.New(exit.Undecided, see, "the history of %s could not be checked: %s", r.name, r.result.Reason)
}

// check checks the histories of all stores, once nothing is measured any more.
func (n *session) check(ctx context.Context) error {
	defer n.line.Clear()
	for _, r := range n.records() {
		n.line.Show("check", progress.Bar(1, 1)+" checking the history of "+r.name)
		if err := r.judge(ctx); err != nil {
			return exit.Wrap(exit.Failure, "see "+n.dir, err)
		}
		n.report.Histories = append(n.report.Histories, benchreport.History{Store: r.name, Verdict: r.result.Verdict.String(), Checked: r.result.Checked})
	}
	return nil
}

// records are those of the stores, in the order of the subjects.
func (n *session) records() (all []*record) {
	seen := map[*record]bool{}
	for _, s := range n.subjects {
		if r := s.Store.(*store).record; r != nil && !seen[r] {
			seen[r] = true
			all = append(all, r)
		}
	}
	return all
}

// judged is the first history that is not accepted, the worst kind first.
func (n *session) judged() error {
	var undecided error
	for _, r := range n.records() {
		switch err := r.failure(); {
		case exit.CodeOf(err) == exit.Failure:
			return err
		case err != nil && undecided == nil:
			undecided = err
		}
	}
	return undecided
}
