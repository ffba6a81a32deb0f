package host

import (
	"context"
	"fmt"
	"io"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// BackupDirectory writes a backup of the intact part of a data directory to w, also if a node
// refuses that directory. It changes nothing there; the caller makes sure that no node does. The
// warnings say what the backup may lack, and what it may have that was never committed.
//
// Entries above the commit index are included, because that index is not synced: after a crash the
// last acknowledged writes are among them.
func BackupDirectory(
	ctx context.Context, fsys vfs.FS, dir string, w io.Writer, progress Progress,
) (warnings []string, err error) {
	warn := func(format string, args ...any) { warnings = append(warnings, fmt.Sprintf(format, args...)) }
	// Without the identity, accept every key and value: the node checked them before it proposed.
	o := kv.Options{KeyBytesMax: kv.KeyBytesLimit, ValueBytesMax: kv.ValueBytesLimit}
	id, _ := storage.Inspect(fsys, dir) // Salvage reports the error
	_, unknown := fmt.Sscanf(id.Settings, fixedSettingsFormat,
		&o.KeyBytesMax, &o.ValueBytesMax, &o.SessionsMax, &o.SessionWindow)
	report := func(phase string, done, of int64) error {
		progress(phase, done, of)
		return context.Cause(ctx)
	}
	var m *kv.Machine
	found, err := storage.Salvage(fsys, dir, func(r *storage.SnapshotReader) (err error) {
		var done int64
		m, _, err = cluster.RestoreMachine(o, func() ([]byte, error) {
			done += int64(len(r.Raw()))
			if err := report("read", done, r.Bytes()); err != nil {
				return nil, err
			}
			return r.Next()
		})
		return err
	}, func(done, of int64) error { return report("scanned", done, of) })
	if err == nil && found.Snapshot.Index == 0 {
		m, err = kv.New(o)
	}
	if err != nil {
		return nil, err
	}
	for _, defect := range found.Defects {
		warn("%v", defect)
	}
	if unknown != nil {
		warn("the node's settings are unknown: if kv.sessions-max or kv.session-window was not the default, " +
			"writes in sessions may have other results than they had")
	}

	mark := found.Snapshot
	var total, done int64
	for _, e := range found.Entries {
		total += int64(len(e.GetData()))
	}
	var results []kv.Result
	for _, e := range found.Entries {
		data := e.GetData()
		done += int64(len(data))
		if e.GetType() == raftpb.EntryConfChangeV2 {
			data = nil // a backup has no members
		}
		if _, results, err = m.Apply(e.GetIndex(), data, results[:0]); err != nil {
			warn("entry %d can't be applied: %v", e.GetIndex(), err)
			break
		}
		mark = cluster.SnapshotMark{Index: e.GetIndex(), Term: e.GetTerm()}
		if err := report("applied", done, total); err != nil {
			return nil, err
		}
	}
	if mark.Index == 0 {
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	switch {
	case found.Reached > mark.Index:
		warn("the backup ends with entry %d, but the log reached at least entry %d: the writes after entry %[1]d "+
			"are missing", mark.Index, found.Reached)
	case len(found.Defects) > 0:
		warn("the backup ends with entry %d: if the node had acknowledged later writes, they are missing", mark.Index)
	}
	if found.Commit < mark.Index {
		warn("the entries after %d are included, but not known to be committed: they may hold acknowledged "+
			"writes, and writes that never took effect", found.Commit)
	}
	warn("the backup has only what this node had stored: any other node of its cluster may have later writes")

	s := m.FreezeWithoutHistory(kv.Meta{
		Index: mark.Index, Term: mark.Term,
		Cluster: cluster.AppendMembership(nil, cluster.Membership{}, &raftpb.ConfState{}),
	})
	done, total = 0, s.Bytes()
	return warnings, found.WriteBackup(w, mark, func(b []byte) ([]byte, bool) {
		b, last := s.Next(b)
		done += int64(len(b))
		progress("written", min(done, total), total)
		return b, last
	})
}
