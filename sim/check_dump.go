package sim

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/peering"
)

var probeDumpOfDamage = newProbe("damaged directory dumped",
	"the dump of a directory predicted why its node would refuse to start")

// dumpEvery is how many starts on an intact directory there are for each dump, which is expensive.
const dumpEvery = 16

// dumpDirectory runs storage.Dump on the directory of a process that is about to start, as an
// operator would, and returns the recovery that it predicts. It returns "" if it made no dump.
func (p *process) dumpDirectory() string {
	if p.needsDirectory || p.corruption == nil && (p.w.plan.Seed+p.number+p.incarnation)%dumpEvery != 0 {
		return ""
	}
	p.disk.mem.SetHook(nil) // the node's faults don't hit the operator
	defer p.disk.mount(p.disk.mem)
	if p.corruption != nil {
		p.checkSalvage(p.disk.mem)
	}
	return predictRecovery(p.disk.mem)
}

// predictRecovery returns the last line of a directory's dump.
func predictRecovery(disk *vfs.Mem) string {
	var text bytes.Buffer
	if err := storage.Dump(disk, dataDir, &text, storage.DumpOptions{DataBytes: 1}); err != nil {
		return refusalOf(err)
	}
	_, prediction, _ := bytes.Cut(text.Bytes(), []byte("\nrecovery: "))
	return strings.TrimSpace(string(prediction))
}

// refusalOf returns how a dump predicts a recovery that fails with err.
func refusalOf(err error) string { return "refused: " + err.Error() }

// checkDump verifies that a dump has predicted a recovery, which ended with r or err. Operators
// decide by the dump whether a directory can be saved.
func (p *process) checkDump(prediction string, r *cluster.Recovered, err error) {
	var want string
	switch {
	case prediction == "":
		return
	case err == nil:
		want = fmt.Sprintf("term %d vote %d commit %d; snapshot %d/%d;",
			r.HardState.Term, r.HardState.Vote, r.HardState.Commit, r.Snapshot.Index, r.Snapshot.Term)
	case p.corruption != nil && p.corruption.explains(err) && p.hasIdentity() &&
		!errors.As(err, new(*peering.DirectoryError)): // a dump expects no particular node
		want = refusalOf(err)
		p.w.probe(probeDumpOfDamage)
	}
	if !strings.Contains(prediction, want) {
		p.w.fail("dump", "the dump of n%d predicts %q, and its recovery results in %q", p.number, prediction, want)
	}
}
