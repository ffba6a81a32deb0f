package peering

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/engine"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// PrepareDirectory creates the data directory dir with the identity want if there is none, and
// otherwise verifies that the node may use it. It returns a cluster.Contradiction if the node has
// stopped because of an earlier cluster, and refuses an unfinished restore.
//
// It returns a *LostDirectoryError if the node would found an empty cluster although it has been a
// member: storage.MarkLost has marked the directory, or wasMember is true.
func PrepareDirectory(fsys vfs.FS, dir string, want storage.Identity, wasMember bool) (created bool, err error) {
	found, err := storage.Inspect(fsys, dir)
	absent := errors.Is(err, fs.ErrNotExist)
	switch {
	case absent:
		found = want
	case err != nil:
		return false, fmt.Errorf("data directory %s: %w", dir, err)
	}
	if err := CheckDirectory(dir, found, want); err != nil {
		return false, err
	}
	if err := storage.CheckRestoreFinished(fsys, dir); err != nil {
		return false, fmt.Errorf("data directory %s: %w", dir, err)
	}
	if !absent && !found.Formed && !found.Join {
		if err := storage.CheckUnformed(fsys, dir); err != nil {
			return false, fmt.Errorf("data directory %s: %w", dir, err)
		}
	}
	if !found.Formed && !found.Join && found.Restored == "" {
		switch lost, err := storage.IsMarkedLost(fsys, dir); {
		case err != nil:
			return false, fmt.Errorf("data directory %s: %w", dir, err)
		case lost || wasMember:
			return false, &LostDirectoryError{Dir: dir, Node: want.Node}
		}
	}
	if !absent {
		origin, err := storage.ReadOrigin(fsys, dir, found.Instance)
		if origin.Stopped {
			err = earlierClusterError(found.Node, origin)
		}
		return false, err
	}
	if err := storage.Create(fsys, dir, want); err != nil {
		return false, fmt.Errorf("making the data directory %s: %w", dir, err)
	}
	return true, nil
}

// CheckDirectory returns an error if a node may not use the data directory dir, which has the
// identity found. want is the identity that the node would give a new directory; its instance does
// not matter.
func CheckDirectory(dir string, found, want storage.Identity) error {
	if found.Node != want.Node && cluster.IsSuccessor(found.Node) {
		// A successor has joined, whatever the node's first directory did.
		found.Node, found.Join = cluster.NodeNumber(found.Node), want.Join
	}
	switch {
	case found.Cluster != want.Cluster || found.Node != want.Node || found.Join != want.Join:
		return &DirectoryError{Dir: dir, Cluster: found.Cluster, Node: found.Node, Joined: found.Join,
			WantedCluster: want.Cluster, WantedNode: want.Node, WantJoin: want.Join}
	case found.Settings != want.Settings:
		return &SettingsError{Dir: dir, Made: found.Settings, Configured: want.Settings}
	}
	return nil
}

// DirectoryError reports that a data directory belongs to another node or cluster, or was created
// with another value of the setting "join".
type DirectoryError struct {
	Dir              string
	Cluster          string // from the directory, like Node and Joined
	Node             uint64
	WantedCluster    string // from the configuration, like WantedNode and WantJoin
	WantedNode       uint64
	Joined, WantJoin bool
}

func (e *DirectoryError) Error() string {
	if e.Cluster == e.WantedCluster && e.Node == e.WantedNode {
		return fmt.Sprintf("directory %s was made with join=%v but the configuration has join=%v: "+
			"restore the original value, or use another directory", e.Dir, e.Joined, e.WantJoin)
	}
	return fmt.Sprintf("directory %s belongs to node %d of cluster %q, not to node %d of cluster %q: "+
		"name another directory, or correct node and cluster",
		e.Dir, e.Node, e.Cluster, e.WantedNode, e.WantedCluster)
}

// SettingsError reports that a data directory was created with other values of the settings that
// affect the results of commands, or with another engine.
type SettingsError struct{ Dir, Made, Configured string }

func (e *SettingsError) Error() string {
	if made, own := engine.NameInSettings(e.Made), engine.NameInSettings(e.Configured); made != own {
		return fmt.Sprintf("directory %s was made with the engine %s, but this binary has the engine %s: "+
			"run the binary that made it; %s", e.Dir, made, own, engine.SwitchAdvice)
	}
	return fmt.Sprintf(
		"directory %s was made with %q, but the configuration has %q: these settings are fixed when a cluster is made, "+
			"since replaying the log must give the same state; set the original values again. To change them, "+
			"take a backup, and restore it with the new values",
		e.Dir, e.Made, e.Configured)
}
