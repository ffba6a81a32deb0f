package run

import (
	"context"
	"os"
	"path/filepath"

	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/readers"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// EtcdName is the subdirectory of a run that holds the history in the format of etcd's robustness
// tests.
const EtcdName = "etcd-robustness"

// checkAsEtcd writes the history in etcd's format, reads it back, and checks it against etcd's
// model, in which revisions have no gaps. persisted maps the index of each write of unknown outcome
// that took effect to its revision.
func (r *run) checkAsEtcd(persisted map[int]uint64) error {
	dir := filepath.Join(r.o.Dir, EtcdName)
	if err := readers.WriteEtcdRun(dir, r.result.History, persisted); err != nil {
		return err
	}
	names, err := readers.EtcdRunFiles(os.DirFS(dir))
	if err != nil || len(names) == 0 { // an empty history has already been reported
		return err
	}
	h, err := readers.ReadEtcdRun(os.DirFS(dir), names)
	if err != nil {
		return err
	}
	checked := linearizability.Check(context.Background(), h, linearizability.Options{})
	switch r.result.EtcdCheck = &checked; checked.Verdict {
	case verdict.Violation:
		r.fail("the history in etcd's format is not linearizable: %s", firstContradiction(&checked).Sentence)
	case verdict.Undecided:
		r.unchecked("the check of the history in etcd's format is undecided: %s", undecidedReason(&checked))
	}
	return nil
}
