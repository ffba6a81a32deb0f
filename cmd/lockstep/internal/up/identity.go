package up

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/engine"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
)

// checkIdentities refuses a node's directory that belongs to another cluster, node or engine. It
// accepts one without an identity, and, in a cluster that has formed, one with a damaged identity:
// the node's peers decide what becomes of it.
func checkIdentities(p clusterPlan, formed bool) error {
	for _, n := range p.Nodes {
		id, err := storage.Inspect(vfs.OS(), n.Dir)
		switch {
		case errors.Is(err, fs.ErrNotExist), formed && storage.IsDamage(err):
		case err != nil:
			return exit.Wrap(exit.BadData, "restore it, or choose another --dir", err)
		case id.Cluster != p.Cluster || cluster.NodeNumber(id.Node) != n.ID:
			return exit.New(exit.BadData, "put it back where it belongs, or choose another --dir",
				"%s holds node %d of cluster %s, and node %d of cluster %s is expected",
				n.Dir, cluster.NodeNumber(id.Node), id.Cluster, n.ID, p.Cluster)
		case engine.NameInSettings(id.Settings) != engine.Linked().Name:
			return exit.New(exit.BadData, "choose another --dir; "+engine.SwitchAdvice,
				"%s was made with the engine %s, but this binary has the engine %s",
				n.Dir, engine.NameInSettings(id.Settings), engine.Linked().Name)
		}
	}
	return nil
}

// hasLostData reports whether the node's identity is absent or damaged. Damage in other files is
// found only by the node.
func (n plannedNode) hasLostData() bool {
	_, err := storage.Inspect(vfs.OS(), n.Dir)
	return errors.Is(err, fs.ErrNotExist) || storage.IsDamage(err)
}

// raftID returns the Raft id of the node's directory, or 0 if it has none. A replacement changes
// it.
func (n plannedNode) raftID() uint64 {
	id, err := storage.Inspect(vfs.OS(), n.Dir)
	if err != nil {
		return 0
	}
	return id.Node
}

// nodesWithData returns the nodes that have not lost their data.
func (p clusterPlan) nodesWithData() (intact []plannedNode) {
	for _, n := range p.Nodes {
		if !n.hasLostData() {
			intact = append(intact, n)
		}
	}
	return intact
}

// checkMajority returns an error that says what to do if the nodes that still have their data,
// intact, are too few to replace the others. The cluster must have formed. running says whether
// those nodes run.
func (p clusterPlan) checkMajority(intact []plannedNode, command string, running bool) error {
	if len(intact) > len(p.Nodes)/2 {
		return nil
	}
	afresh := "start afresh: stop `up` and run `rm -r " + quote.Word(p.Dir) + "`"
	if !running || len(intact) == 0 {
		afresh = "start afresh with `rm -r " + quote.Word(p.Dir) + "`"
	}
	if len(intact) == 0 {
		return exit.New(exit.BadData, "put the nodes' directories back, restore a backup into them, or "+afresh,
			"no node of cluster %s has its data, and `up` does not continue it empty", p.Cluster)
	}
	n := intact[0]
	rescue := fmt.Sprintf("`%s backup rescue.lockstep --data-dir %s`", command, quote.Word(n.Dir))
	if running {
		rescue = fmt.Sprintf("`%s backup rescue.lockstep --stale --endpoint %s%s`", command, n.GRPC, p.caFlag("--tls-ca"))
	}
	return exit.New(exit.BadData,
		fmt.Sprintf("put the lost directories back, save what node %d has with %s, or %s", n.ID, rescue, afresh),
		"the data is left on %d of %s, and a replacement needs %d",
		len(intact), human.Count(len(p.Nodes), "node"), len(p.Nodes)/2+1)
}
