package storage

import (
	"crypto/sha256"
	"errors"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// SizeUnknown is the size of a file that can only be read from its beginning to its end, such as a pipe. OpenBackup reads such files, too.
const SizeUnknown = -1

// OpenBackup opens a snapshot file that lies anywhere, of whatever cluster. A backup is such a file.
func OpenBackup(fsys vfs.FS, name string) (*SnapshotReader, error) {
	r, _, err := openAnySnapshot(fsys, name)
	if err == nil && (r.size == SizeUnknown || r.size%sectorBytes == sha256.Size) {
		r.hash = sha256.New()
		r.hash.Write(r.Raw())
	}
	return r, err
}

// BackupWriter writes a file in the format of a snapshot that never becomes one of the store's.
type BackupWriter struct{ w *SnapshotWriter }

// CreateBackup begins a backup next to the snapshots, one at a time.
func (s *Store) CreateBackup(mark cluster.SnapshotMark) (BackupWriter, error) {
	// No snapshot has term 0, and every release removes such a temporary file when it starts.
	w, err := s.createSnapshot(cluster.SnapshotMark{Index: mark.Index}, mark)
	return BackupWriter{w}, err
}

// Write appends one chunk, as SnapshotWriter.Write does.
func (b BackupWriter) Write(chunk []byte) error { return b.w.Write(chunk) }

// Abort removes the file.
func (b BackupWriter) Abort() { b.w.Abort() }

// Finish opens the complete file and removes its name: it is gone when the reader is closed.
func (b BackupWriter) Finish() (*SnapshotReader, error) {
	defer b.w.Abort()
	if err := b.w.writeTrailer(); err != nil {
		return nil, err
	}
	r, _, err := openAnySnapshot(b.w.s.fs, b.w.temp)
	return r, err
}

// sectorBytes: a backup that was saved through etcd's API continues with zeros up to a multiple of this, and the SHA-256 of all that. etcdctl keeps no other file.
const sectorBytes = 512

// etcdSuffix is what may follow the trailer; nil: nothing.
func (r *SnapshotReader) etcdSuffix() []byte {
	if r.hash == nil {
		return nil
	}
	padding := make([]byte, (sectorBytes-r.off%sectorBytes)%sectorBytes)
	r.hash.Write(padding)
	return r.hash.Sum(padding)
}

// Restore makes a directory as Create does, but with a snapshot, which write fills in, and a log that begins behind it. The identity comes last here,
// too: until then nothing takes the directory for a node's. After a crash in the middle it holds a snapshot without an identity, and Create and
// Restore refuse it: empty it first.
func Restore(fsys vfs.FS, dir string, id Identity, mark cluster.SnapshotMark, write func(*SnapshotWriter) error) error {
	if id.Join {
		return errors.New("storage: a node that joins gets its state from the cluster, and not from a backup")
	}
	return create(fsys, dir, id, func() error {
		o, err := Options{}.checked()
		if err != nil {
			return err
		}
		w, err := (&Store{fs: fsys, dir: dir, o: o, owner: id.owner()}).CreateSnapshot(mark)
		if err != nil {
			return err
		}
		if err := write(w); err != nil {
			w.Abort()
			return err
		}
		if err := w.Commit(); err != nil {
			return err
		}
		return createGenesis(fsys, dir, id, restored(mark))
	})
}

// restored is what the log of such a directory says: everything up to the snapshot is committed and was dropped.
func restored(m cluster.SnapshotMark) checkpoint {
	return checkpoint{hard: cluster.HardState{Term: m.Term, Commit: m.Index}, mark: m, last: point{m.Index, m.Term}}
}
