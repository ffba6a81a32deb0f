package host

import (
	"errors"
	"fmt"
	"io/fs"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// Progress is told how many bytes of a backup were read or written so far, and of how many.
type Progress func(phase string, done, of int64)

// Content is what a backup holds.
type Content struct {
	Index, Revision uint64
	Keys, Sessions  int
	DataBytes       int64
	LongestKey      int    // bytes
	Version         uint64 // of the state
}

// Warning says that nodes with these settings will refuse puts, since the backup's data reach their limit; empty if not.
func (c Content) Warning(config Config) string {
	config, _, err := config.WithinMemory()
	if err != nil {
		return "" // a node says so when it starts
	}
	most := config.KV.DataBytesMax
	if c.DataBytes < int64(most) {
		return ""
	}
	return fmt.Sprintf("the backup has %d bytes of data, and kv.data-bytes-max is %v: puts will be refused until keys are deleted or the limit is raised", c.DataBytes, most)
}

// ErrDirectoryUsed refuses to restore into a directory that is a node's.
var ErrDirectoryUsed = errors.New("it is a node's already: name another data directory, or move this one away")

// AgainError refuses to restore a backup so often that revisions grow too large for JSON clients.
type AgainError struct{ Again, Most uint64 }

func (e *AgainError) Error() string {
	return fmt.Sprintf("--again %d makes revisions too large for JSON clients: use at most %d for this backup", e.Again, e.Most)
}

// ReadBackup reads a whole backup and checks all of it. Nothing is changed.
func ReadBackup(c Config, fsys vfs.FS, file string, progress Progress) (Content, error) {
	m, _, err := readBackup(&c, fsys, file, progress)
	if err != nil {
		return Content{}, err
	}
	return contentOf(m), nil
}

func contentOf(m *kv.Machine) Content {
	s := m.Stats()
	return Content{Index: m.Applied(), Revision: s.Revision, Keys: s.Keys, Sessions: s.Sessions, DataBytes: s.DataBytes, LongestKey: m.LongestKey(),
		Version: m.Version()}
}

// checkKeys refuses a backup with a key that requests could not name.
func checkKeys(m *kv.Machine) error {
	if longest, most := m.LongestKey(), m.Bounds().KeyBytesMax; longest > most {
		return &ConfigError{Field: "kv.key-bytes-max", Value: most, Text: fmt.Sprintf("the backup has a key of %d bytes, which could be neither read nor deleted: set it to %d or more, the same on every node", longest, longest)}
	}
	return nil
}

// Restore makes the data directory of a founding node with the state of a backup. All founding nodes are made so, from the same file, which they
// make sure of when they meet; then the cluster starts as a new one does. again tells apart the clusters that are made from backups of one: how many
// there were before.
func Restore(c Config, fsys vfs.FS, file string, again uint64, progress Progress) (Content, error) {
	if c.Join {
		return Content{}, &ConfigError{Field: "join", Value: c.Join, Text: "restore the founding nodes; one that joins gets its state from them"}
	}
	switch _, err := storage.Inspect(fsys, c.DataDir); {
	case err == nil:
		return Content{}, fmt.Errorf("data directory %s: %w", c.DataDir, ErrDirectoryUsed)
	case !errors.Is(err, fs.ErrNotExist):
		return Content{}, fmt.Errorf("data directory %s: %w", c.DataDir, err)
	}
	m, meta, err := readBackup(&c, fsys, file, progress)
	if err != nil {
		return Content{}, err
	}
	if err := checkKeys(m); err != nil {
		return Content{}, err
	}
	if most := m.GapsMax() - 1; again > most {
		return Content{}, &AgainError{again, most}
	}
	m.SkipAhead(1 + again)
	id, err := newDirectoryIdentity(&c)
	if err != nil {
		return Content{}, err
	}
	mark := cluster.SnapshotMark{Index: meta.Index, Term: meta.Term}
	id.Restored = fmt.Sprintf("index=%d term=%d state=%016x", mark.Index, mark.Term, m.StateHash())
	err = storage.Restore(fsys, c.DataDir, id, mark, func(w *storage.SnapshotWriter) error { return writeState(w, m, mark, progress) })
	if err != nil {
		return Content{}, fmt.Errorf("making the data directory %s: %w", c.DataDir, err)
	}
	return contentOf(m), nil
}

func readBackup(c *Config, fsys vfs.FS, file string, progress Progress) (*kv.Machine, kv.Meta, error) {
	r, err := storage.OpenBackup(fsys, file)
	if err != nil {
		return nil, kv.Meta{}, err
	}
	defer r.Close()
	done := int64(len(r.Raw()))
	m, meta, err := cluster.RestoreMachine(machineOptions(c), func() ([]byte, error) {
		chunk, err := r.Next()
		done += int64(len(r.Raw()))
		progress("read", done, r.Bytes())
		return chunk, err
	})
	if err != nil {
		return nil, kv.Meta{}, fmt.Errorf("%s: %w", file, err)
	}
	return m, meta, nil
}

// writeState writes a machine without members: those of the old cluster are none of the new one's, whose members are known when they have met.
func writeState(w *storage.SnapshotWriter, m *kv.Machine, mark cluster.SnapshotMark, progress Progress) error {
	s := m.Freeze(kv.Meta{Index: mark.Index, Term: mark.Term, Cluster: cluster.AppendMembership(nil, cluster.Membership{}, &raftpb.ConfState{})})
	defer m.Thaw()
	var buffer []byte
	written, total := int64(0), m.DataBytes()
	for done := false; !done; {
		buffer, done = s.Next(buffer[:0])
		if err := w.Write(buffer); err != nil {
			return err
		}
		written += int64(len(buffer))
		progress("written", min(written, total), total)
	}
	return nil
}
