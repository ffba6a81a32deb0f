package host

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// DirectoryError says that a data directory is not this node's.
type DirectoryError struct {
	Dir              string
	Cluster          string // the directory's
	Node             uint64
	WantedCluster    string // the configuration's
	WantedNode       uint64
	Joined, WantJoin bool
}

func (e *DirectoryError) Error() string {
	if e.Cluster == e.WantedCluster && e.Node == e.WantedNode {
		return fmt.Sprintf("directory %s was made with join=%v but the configuration has join=%v: restore the original value, or use another directory", e.Dir, e.Joined, e.WantJoin)
	}
	return fmt.Sprintf("directory %s belongs to node %d of cluster %q, not to node %d of cluster %q: name another directory, or correct node and cluster",
		e.Dir, e.Node, e.Cluster, e.WantedNode, e.WantedCluster)
}

// SettingsError says that a directory was made under other settings of those that decide what commands come to.
type SettingsError struct{ Dir, Made, Configured string }

func (e *SettingsError) Error() string {
	return fmt.Sprintf("directory %s was made with %q, but the configuration has %q: these settings are fixed when a cluster is made, "+
		"since replaying the log must give the same state; restore the original values", e.Dir, e.Made, e.Configured)
}

// openStore opens the node's directory and makes it first if it is absent. A directory of another node is not touched.
func openStore(fsys vfs.FS, c *Config) (s *storage.Store, created bool, err error) {
	id, err := storage.Inspect(fsys, c.DataDir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		created = true
		if err := createStore(fsys, c); err != nil {
			return nil, false, fmt.Errorf("making the data directory %s: %w", c.DataDir, err)
		}
	case err != nil:
		return nil, false, fmt.Errorf("data directory %s: %w", c.DataDir, err)
	case id.Cluster == c.Cluster && id.Node == c.Node && id.Join == c.Join && id.Settings != fixedSettings(c):
		return nil, false, &SettingsError{Dir: c.DataDir, Made: id.Settings, Configured: fixedSettings(c)}
	case id.Cluster != c.Cluster || id.Node != c.Node || id.Join != c.Join:
		return nil, false, &DirectoryError{Dir: c.DataDir, Cluster: id.Cluster, Node: id.Node, WantedCluster: c.Cluster, WantedNode: c.Node,
			Joined: id.Join, WantJoin: c.Join}
	}
	o := storage.Options{
		SegmentBytes: int64(c.Storage.SegmentBytes), DiskReserveBytes: int64(c.Storage.DiskReserve), SnapshotsKept: c.Storage.SnapshotsKept,
		TailBytes: int64(c.Raft.TailBytes),
	}
	if o.TailBytes == 0 {
		// A start holds these next to the store and to all entries after the snapshot.
		const dataPart = 16
		o.TailBytes = min(storage.Options{}.WithDefaults().TailBytes, int64(c.KV.DataBytesMax)/dataPart)
	}
	if c.Storage.DiskReserve == 0 {
		o.DiskReserveBytes = -1 // none; for the store 0 is the default
	}
	s, err = storage.Open(fsys, c.DataDir, o)
	if err != nil {
		return nil, false, fmt.Errorf("data directory %s: %w", c.DataDir, err)
	}
	return s, created, nil
}

func createStore(fsys vfs.FS, c *Config) error {
	id, err := newDirectoryIdentity(c)
	if err != nil {
		return err
	}
	return storage.Create(fsys, c.DataDir, id)
}

// newDirectoryIdentity draws one for a directory that is to be made.
func newDirectoryIdentity(c *Config) (storage.Identity, error) {
	id := storage.Identity{Cluster: c.Cluster, Node: c.Node, Join: c.Join, Settings: fixedSettings(c)}
	_, err := rand.Read(id.Instance[:])
	return id, err
}

// recover reads the log and the newest snapshot and builds the node from them.
func (h *Host) recover() (*cluster.Node, error) {
	began := time.Now()
	read, err := h.store.Recover()
	if err != nil {
		return nil, h.adviseRecovery(fmt.Errorf("recovering %s: %w", h.config.DataDir, err))
	}
	r := cluster.Recovered{HardState: read.HardState, Snapshot: read.Snapshot, Entries: read.Entries, Restarted: read.Restarted}
	if err := h.recoverMachine(&r); err != nil {
		return nil, fmt.Errorf("recovering %s: %w", h.config.DataDir, err)
	}
	for _, text := range read.SnapshotsRejected {
		h.log.Warn("snapshot passed over", "reason", text)
	}
	h.log.Info("recovered", "epoch", read.Epoch, "term", read.HardState.Term, "snapshot", read.Snapshot.Index,
		"entries", len(read.Entries), "commit", read.HardState.Commit, "tail-cut-bytes", read.TailCutBytes,
		"keys", r.Machine.Stats().Keys, "took", time.Since(began).Round(time.Millisecond))
	h.machine.Store(r.Machine)
	h.identity.setMembership(r.Membership)
	c := h.nodeConfig(read.Epoch)
	if c.FoundersVersion, err = h.store.FoundersVersion(); err != nil {
		return nil, err
	}
	if c.FoundingVersion, err = h.store.FoundingVersion(); err != nil {
		return nil, err
	}
	return cluster.New(c, r)
}

// adviseRecovery adds what an operator does about a log that no longer holds what it held.
func (h *Host) adviseRecovery(err error) error {
	var damage *storage.CorruptionError
	var gap *storage.SnapshotError
	if !errors.As(err, &damage) && !errors.As(err, &gap) {
		return err
	}
	return fmt.Errorf("%w. Nothing was changed. Acknowledged writes may be missing here, so replace this node: run `lockstep member remove %d`, "+
		"then add a new node with a new id and an empty directory. If the cluster has no other node, restore a backup", err, h.config.Node)
}

// recoverMachine restores the snapshot's state, or founds an empty one.
func (h *Host) recoverMachine(r *cluster.Recovered) (err error) {
	if r.Snapshot.Index == 0 {
		h.bootstrap(r)
		r.Machine, err = kv.New(machineOptions(&h.config))
		return err
	}
	var meta kv.Meta
	if r.Machine, meta, err = h.restore(r.Snapshot); err != nil {
		return err
	}
	r.Membership, r.ConfState, err = cluster.DecodeMembership(meta.Cluster)
	if err == nil && len(r.Membership.Members) == 0 { // of a backup, see Restore
		h.bootstrap(r)
	}
	return err
}

// bootstrap gives a node the founding membership; none on one that joins.
func (h *Host) bootstrap(r *cluster.Recovered) {
	r.Membership = h.store.Identity().Founding
	r.ConfState = &raftpb.ConfState{}
	for _, m := range r.Membership.Members {
		r.ConfState.Voters = append(r.ConfState.Voters, m.ID)
	}
}

// raftLog passes raft's own lines on at debug level. A broken invariant panics, as raft expects of its logger.
type raftLog struct{ log *slog.Logger }

var _ raft.Logger = raftLog{}

func (l raftLog) Debug(v ...any)            { l.log.Debug("raft", "text", fmt.Sprint(v...)) }
func (l raftLog) Debugf(f string, v ...any) { l.debugf(f, v) }
func (l raftLog) Info(v ...any)             { l.log.Debug("raft", "text", fmt.Sprint(v...)) }
func (l raftLog) Infof(f string, v ...any)  { l.debugf(f, v) }

func (l raftLog) Warning(v ...any)            { l.log.Debug("raft", "text", fmt.Sprint(v...)) }
func (l raftLog) Warningf(f string, v ...any) { l.debugf(f, v) }
func (l raftLog) Error(v ...any)              { l.log.Warn("raft", "text", fmt.Sprint(v...)) }
func (l raftLog) Errorf(f string, v ...any)   { l.log.Warn("raft", "text", fmt.Sprintf(f, v...)) }

func (l raftLog) Fatal(v ...any)            { panic("raft: " + fmt.Sprint(v...)) }
func (l raftLog) Fatalf(f string, v ...any) { panic("raft: " + fmt.Sprintf(f, v...)) }
func (l raftLog) Panic(v ...any)            { panic("raft: " + fmt.Sprint(v...)) }
func (l raftLog) Panicf(f string, v ...any) { panic("raft: " + fmt.Sprintf(f, v...)) }

// debugf spares the formatting when nobody listens.
func (l raftLog) debugf(f string, v []any) {
	if l.log.Enabled(context.Background(), slog.LevelDebug) {
		l.log.Debug("raft", "text", fmt.Sprintf(f, v...))
	}
}
