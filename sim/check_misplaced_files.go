package sim

import (
	"errors"
	"io/fs"
	"path"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// checkMisplacedFiles makes one of an operator's mistakes with whole files on disk, a copy of the
// process's directory. Every checksum stays valid. Recovery must refuse the directory for the right
// reason, or do without the file.
func (p *process) checkMisplacedFiles(disk *vfs.Mem, random *plan.Stream) {
	read := func(m *vfs.Mem, name string) []byte {
		b, err := m.ReadFile(name)
		if err != nil {
			panic(err) // cannot happen: the file exists, and no fault hook is set
		}
		return b
	}
	segments, snapshots := readLogLayout(disk), snapshotFiles(disk)
	var mistake, snapshot string
	var want any = new(*storage.CorruptionError)
	switch n := random.Below(8); {
	case n == 0:
		mistake = "its log is deleted"
		removeFiles(disk, logDir)
	case n == 1:
		p.checkLostIdentity(disk)
		return
	case n == 2 && len(segments) > 1:
		mistake = "its newest segment is overwritten by the oldest"
		writeFiles(disk, []savedFile{{segments[len(segments)-1].name, read(disk, segments[0].name)}})
	case n == 3 && len(snapshots) > 1:
		mistake, snapshot = "its newest snapshot is overwritten by the oldest", snapshots[len(snapshots)-1]
		writeFiles(disk, []savedFile{{snapshot, read(disk, snapshots[0])}})
	case n <= 5 && len(snapshots) > 0:
		mistake, snapshot = "a copy is appended to its newest snapshot", snapshots[len(snapshots)-1]
		writeFiles(disk, []savedFile{{snapshot, slices.Repeat(read(disk, snapshot), 2)}})
	default:
		mistake, want = "it has the identity file of another directory", new(*storage.IdentityError)
		id, other := p.newIdentity(), vfs.NewMem()
		defer other.Discard()
		if n%2 == 0 {
			id.Cluster = "other"
		} else {
			id.Instance[0]++
		}
		if err := storage.Create(other, dataDir, id); err != nil {
			panic(err)
		}
		writeFiles(disk, []savedFile{{identityFile, read(other, identityFile)}})
	}
	if snapshot != "" {
		want = new(*storage.SnapshotError)
	}
	switch recovered, err := p.w.recoverCopy(disk); {
	case err == nil && (snapshot == "" || path.Base(snapshot) == snapshotFile(recovered.Snapshot)):
		p.w.fail("rot", "a copy of n%d's directory is recovered, though %s", p.number, mistake)
	case err != nil && !errors.As(err, want):
		p.w.fail("rot", "a copy of n%d's directory is refused, but that %s does not explain it: %v",
			p.number, mistake, err)
	}
}

// checkLostIdentity deletes the identity file on disk, a copy of the process's directory. A server
// then takes the directory for a new one, and must not replace the log that it finds there.
func (p *process) checkLostIdentity(disk *vfs.Mem) {
	if err := disk.Remove(identityFile); err != nil {
		panic(err)
	}
	if _, err := p.w.recoverCopy(disk); err == nil {
		p.w.fail("rot", "a copy of n%d's directory is recovered without its identity file", p.number)
	}
	if err := storage.Create(disk, dataDir, p.newIdentity()); !errors.Is(err, fs.ErrExist) {
		p.w.fail("rot", "a new directory is created over a copy of n%d's log: %v", p.number, err)
	}
}
