package config

import (
	"path/filepath"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
)

// CheckKVStoreData refuses to found a cluster next to kv-store's data, because clients would find
// an empty store at their usual addresses. kv-store writes to data-N in its working directory,
// where N is the node's position among the peers, whatever raft.data_dir says.
func (e Effective) CheckKVStoreData() error {
	if !e.FromKVStore || e.Config.Join || isNodeDir(e.Config.DataDir) {
		return nil
	}
	logs, _ := filepath.Glob("data-*[0-9]/log.wal") // fails only for a malformed pattern
	if len(logs) == 0 {
		return nil
	}
	return exit.New(exit.BadData, "save the keys by the recipe in "+manual.Dir+"migrating.md#data, stop kv-store, "+
		"rename each data-N to old-data-N, start this node again, and import the keys",
		"Lockstep can't read kv-store's data (%s), and would start empty", strings.Join(logs, ", "))
}
