package peering

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/storage"
)

// CheckDirectory returns an error if a node may not use the data directory dir, which has the
// identity found. want is the identity that the node would give a new directory; its instance does
// not matter.
func CheckDirectory(dir string, found, want storage.Identity) error {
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
// affect the results of commands.
type SettingsError struct{ Dir, Made, Configured string }

func (e *SettingsError) Error() string {
	return fmt.Sprintf(
		"directory %s was made with %q, but the configuration has %q: these settings are fixed when a cluster is made, "+
			"since replaying the log must give the same state; restore the original values", e.Dir,
		e.Made, e.Configured)
}
