package up

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

func claimDirectory(t *testing.T, dir string, w overrides) directory {
	t.Helper()
	d, err := inspectDirectory(dir, w)
	require.NoError(t, err)
	unlock, err := d.claim()
	require.NoError(t, err)
	unlock()
	return d
}

func names(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var all []string
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all
}

func TestExamineWritesNothing(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "b")
	_, err := inspectDirectory(dir, overrides{})
	require.NoError(t, err)
	require.NoFileExists(t, filepath.Dir(dir))
}

func TestADirectoryRemembersItsCluster(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	first := claimDirectory(t, dir, overrides{Nodes: 5, Ports: ports{HTTP: 18081}})
	again := claimDirectory(t, dir, overrides{})
	require.Equal(t, first.manifest, again.manifest)
	require.False(t, again.changed)
	require.Equal(t, 5, again.manifest.Nodes)
	require.Equal(t, 18081, again.manifest.Ports.HTTP)
	require.Equal(t, defaultPorts.GRPC, again.manifest.Ports.GRPC)
}

func TestPortsMayChangeAndAreRemembered(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	first := claimDirectory(t, dir, overrides{})
	second := claimDirectory(t, dir, overrides{Ports: ports{Admin: 20000}})
	third := claimDirectory(t, dir, overrides{})
	require.Equal(t, first.manifest.Cluster, third.manifest.Cluster)
	require.Equal(t, second.manifest, third.manifest)
	require.Equal(t, 20000, third.manifest.Ports.Admin)
}

func TestAnotherNumberOfNodesIsRefused(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	claimDirectory(t, dir, overrides{})
	before := names(t, dir)
	_, err := inspectDirectory(dir, overrides{Nodes: 5})
	require.Equal(t, exit.BadData, exit.CodeOf(err))
	require.ErrorContains(t, err, "of 3 nodes, not 5")
	require.Equal(t, before, names(t, dir))
}

func TestForeignFilesAreRefused(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, ".gitkeep"), nil, 0o600))
	_, err := inspectDirectory(dir, overrides{})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "thesis.tex"), nil, 0o600))
	_, err = inspectDirectory(dir, overrides{})
	require.Equal(t, exit.BadData, exit.CodeOf(err))
	require.ErrorContains(t, err, "thesis.tex")
	require.Equal(t, []string{".gitkeep", "thesis.tex"}, names(t, dir))
}

func TestDamagedMemoryIsRefused(t *testing.T) {
	for name, text := range map[string]string{"torn": `{"format":1,`, "newer": `{"format":2}`, "other": `{}`} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(dir, manifestFile), []byte(text), 0o600))
			_, err := inspectDirectory(dir, overrides{})
			require.Equal(t, exit.BadData, exit.CodeOf(err))
		})
	}
}

func TestAFileIsNoDirectory(t *testing.T) {
	name := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(name, nil, 0o600))
	for _, dir := range []string{name, filepath.Join(name, "below")} {
		_, err := inspectDirectory(dir, overrides{})
		require.Equal(t, exit.Failure, exit.CodeOf(err), dir)
		require.ErrorContains(t, err, "choose another --dir")
	}
}

func TestAnUnwritableDirectoryIsRefused(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.Chmod(dir, 0o500))
	if os.Geteuid() == 0 {
		if err := mountReadOnly(t, dir); err != nil {
			t.Skipf("root may write everywhere and can't mount a read-only directory here (%v); "+
				"run as another user to check that an unwritable directory is refused", err)
		}
	}
	_, err := inspectDirectory(filepath.Join(dir, "data"), overrides{})
	require.ErrorContains(t, err, "cannot write to")
}
