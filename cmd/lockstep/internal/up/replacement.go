package up

import (
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
)

// autoReplaceVariable is the environment variable by which a user can turn auto-replace off.
const autoReplaceVariable = "LOCKSTEP_AUTO_REPLACE"

// isAutoReplaceOn reports whether the nodes replace themselves, which is the default under `up`.
func isAutoReplaceOn() bool {
	on, err := input.Bool(input.Unquote(os.Getenv(autoReplaceVariable)))
	return on || err != nil
}

// noteLostData is called before a node starts. It records the node's Raft id for reportReplacement.
// If the node has lost its data, it reports that and marks the directory, so that the node never
// founds a new cluster with other empty nodes. It returns an error if no node has data.
func (s *supervisor) noteLostData(n plannedNode) error {
	if _, waiting := s.raftIDs[n.ID]; !waiting {
		s.raftIDs[n.ID] = n.raftID()
	}
	if !s.directory.manifest.Formed || !n.hasLostData() {
		return nil
	}
	intact := s.plan.nodesWithData()
	reason := "the other nodes replace it"
	if err := s.plan.checkMajority(intact, s.options.Command, true); len(intact) == 0 {
		return err
	} else if err != nil {
		reason = err.Error()
	} else if !isAutoReplaceOn() {
		reason = fmt.Sprintf("run `%s member replace %d%s`, and restart `up`",
			s.options.Command, n.ID, endpointFlag(s.plan))
	}
	if err := storage.MarkLost(vfs.OS(), n.Dir); err != nil {
		return exit.Wrap(exit.Failure, "make "+n.Dir+" writable", err)
	}
	s.reportEvents(event{Time: time.Now(), Kind: eventLost, Node: n.ID, Reason: reason})
	return nil
}

// reportReplacement is called when a node is ready. It reports if the node has been replaced since
// its start.
func (s *supervisor) reportReplacement(n plannedNode) {
	before, waiting := s.raftIDs[n.ID]
	if !waiting || n.PID == 0 {
		return
	}
	delete(s.raftIDs, n.ID)
	if id := n.raftID(); id == before || !cluster.IsSuccessor(id) {
		return
	}
	e := event{Time: time.Now(), Kind: eventReplaced, Node: n.ID}
	if kept, _ := os.ReadDir(filepath.Join(n.Dir, "replaced")); len(kept) > 0 {
		e.Reason = "its old files are in " + filepath.Join(n.Dir, "replaced")
	}
	s.reportEvents(e)
}
