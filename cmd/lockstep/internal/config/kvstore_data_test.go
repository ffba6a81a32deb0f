package config

import (
	"os"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/stretchr/testify/require"
)

func TestKVStoreDataStopsOnlyANewFounder(t *testing.T) {
	t.Chdir(t.TempDir())
	e := Effective{FromKVStore: true, Config: host.Config{DataDir: t.TempDir()}}
	require.NoError(t, os.Mkdir("old-data-0", 0o700))
	require.NoError(t, os.WriteFile("old-data-0/log.wal", nil, 0o600))
	require.NoError(t, e.CheckKVStoreData())
	require.NoError(t, os.Rename("old-data-0", "data-0"))
	require.ErrorContains(t, e.CheckKVStoreData(), "data-0")

	joiner, native := e, e
	joiner.Config.Join, native.FromKVStore = true, false
	require.NoError(t, joiner.CheckKVStoreData())
	require.NoError(t, native.CheckKVStoreData())

	require.NoError(t, storage.Create(vfs.OS(), e.Config.DataDir, storage.Identity{Cluster: "c", Node: 1}))
	require.NoError(t, e.CheckKVStoreData(), "a restart")
}
