package admin

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// checkEarlierRestores returns a warning if --again was forgotten or too low for a cluster that
// begins at revision. The evidence is this node's old directory, if it was renamed by adding a
// suffix. It can't decide the revision, because the other nodes may have no such directory.
func checkEarlierRestores(c host.Config, revision uint64) (warnings []string) {
	parent, name := filepath.Split(filepath.Clean(c.DataDir))
	entries, _ := os.ReadDir(parent) // what can't be read is no evidence
	newest, highest := "", uint64(0)
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), name) {
			continue
		}
		id, err := storage.Inspect(vfs.OS(), parent+e.Name())
		if err != nil || id.Restored == "" || !id.Formed || id.Cluster != c.Cluster || id.Node != c.Node {
			continue
		}
		_, number, _ := strings.Cut(id.Restored, "revision=")
		began, _ := strconv.ParseUint(number, 10, 64) // earlier releases did not record it
		if began = max(began, kv.RestoreGap); began > highest {
			newest, highest = parent+e.Name(), began
		}
	}
	if highest/kv.RestoreGap < revision/kv.RestoreGap {
		return nil
	}
	return []string{fmt.Sprintf("%s has run in a cluster from an earlier restore, whose clients could now see "+
		"revisions and terms fall: delete the new directory %s, and restore every node with --again %d",
		newest, c.DataDir, highest)}
}
