package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/machine"
	"github.com/lockstepdb/lockstep/bench/report"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/harness/rundir"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

// testbed holds the resources of a running benchmark: its output directory, the started stores, and
// the clients that are connected to them.
type testbed struct {
	*settings
	dir      string
	line     *progress.Line
	stores   storeSet
	subjects []*bench.Subject
	report   report.Report
}

// openTestbed creates the output directory, starts the stores, and loads their keys. The caller
// must close the testbed, even after an error. abort is called if a node exits unexpectedly.
func (s *settings) openTestbed(ctx context.Context, abort context.CancelCauseFunc) (*testbed, error) {
	n := &testbed{settings: s, line: progress.NewLine(s.Errs)}
	w, err := workload.New(s.Workload)
	if err != nil {
		return n, exit.Wrap(exit.Usage, "", err)
	}
	// rundir.New cleans up processes that earlier runs have left, in the directories that match its
	// second argument. That is a wildcard because every earlier run has its own directory, with a
	// subdirectory for each store.
	if n.dir, err = rundir.New(s.Dir, filepath.Join(s.Dir, "*"), s.Errs); err != nil {
		return n, err
	}
	n.stores = storeSet{settings: s, dir: n.dir, all: map[string]*store{}, abort: abort}
	n.report = report.Report{
		Command: s.Command, Began: time.Now(), Workload: w, Model: s.Model, Connections: s.Connections,
		Nodes: s.nodeCount(),
	}
	if n.report.Machine, err = machine.Describe(n.dir); err != nil {
		return n, err
	}
	for i := range s.Subjects {
		if err := n.addSubject(ctx, &s.Subjects[i]); err != nil {
			return n, exit.Wrap(exit.Failure, "see "+n.dir, err)
		}
	}
	return n, nil
}

// nodeCount returns the cluster size for the report: that of the first external store, or else
// --nodes.
func (s *settings) nodeCount() int {
	for i := range s.Subjects {
		if all := s.Subjects[i].addresses(); len(all) > 0 {
			return len(all)
		}
	}
	return s.Nodes
}

// addSubject starts the store that the command-line argument spec names, connects to it with spec's
// client protocol, and writes the initial keys, unless the server stores nothing. A store that an
// earlier argument has named is neither started nor filled again.
func (n *testbed) addSubject(ctx context.Context, spec *subjectSpec) error {
	n.line.Show(spec.Name, progress.Bar(0, 1)+" starting "+spec.Name)
	st, fresh, err := n.stores.getOrStart(ctx, spec)
	if err != nil {
		return fmt.Errorf("%s: %w", spec.Name, err)
	}
	form, cancel := context.WithTimeout(ctx, startupTimeout)
	defer cancel()
	subject, err := bench.Connect(form,
		bench.Options{Name: spec.Name, Driver: spec.Driver, Store: st, Connections: n.Connections, Timeout: n.Timeout,
			Workload: n.Workload, Beside: n.subjects, Nap: load.Nap, Recorder: st.history.recorderOrNil()})
	if err != nil {
		return err
	}
	n.subjects = append(n.subjects, subject)
	if !fresh || n.SkipPreload || !spec.Driver.Server.Stores() {
		return nil
	}
	if st.cluster == nil {
		n.line.Clear()
		fmt.Fprintf(n.Errs, "note: the store at %s will keep %s keys, which begin with %s\n",
			spec.Where, human.Thousands(n.Workload.Keys), n.Workload.Prefix)
	}
	return subject.Preload(ctx, func(done, of int) {
		n.line.Show("preload "+spec.Name, fmt.Sprintf("%s %s: %s of %s keys written",
			progress.Bar(float64(done), float64(of)), spec.Name, human.Thousands(done), human.Thousands(of)))
	})
}

// showProgress shows the elapsed time, rate and errors of a run on the progress line, labeled with
// the text `what`.
func (n *testbed) showProgress(what string, p load.Progress) {
	text := fmt.Sprintf("%s %s: %v of %v", progress.Bar(p.After.Seconds(), p.Of.Seconds()), what,
		p.After.Truncate(time.Second), p.Of.Round(time.Second))
	if p.After >= time.Second { // the rate is that of the last full second
		text += fmt.Sprintf(", %s ops/s", human.Thousands(p.Rate))
	}
	if p.Failed > 0 {
		text += fmt.Sprintf(", %s failed", human.Thousands(p.Failed))
	}
	if p.Dropped > 0 {
		text += fmt.Sprintf(", %s dropped", human.Thousands(p.Dropped))
	}
	n.line.Show(what, text)
}

// abortError returns why a measurement did not complete, or nil if it did. err is the error that
// the measurement returned.
func (n *testbed) abortError(ctx context.Context, err error) error {
	n.line.Clear()
	var exited *nodeExitError
	switch cause := context.Cause(ctx); {
	case errors.As(cause, &exited): // err is only a consequence of the node's exit
		return exit.New(exit.Failure, "see "+n.dir, "%w", exited)
	case cause != nil:
		return exit.New(exit.Undecided, "", "interrupted: not everything was measured")
	}
	return exit.Wrap(exit.Failure, "see "+n.dir, err)
}

// close disconnects the clients and stops the stores.
func (n *testbed) close() error {
	n.line.Clear()
	var all []error
	for _, s := range n.subjects {
		all = append(all, s.Close())
	}
	return errors.Join(append(all, n.stores.close())...)
}
