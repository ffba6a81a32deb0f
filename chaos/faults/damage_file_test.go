package faults

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

func TestEachDamageChangesOneFile(t *testing.T) {
	directory := func(text string) string {
		dir := t.TempDir()
		require.NoError(t, os.CopyFS(dir, fstest.MapFS{"log/1": {Data: []byte(text)}}))
		return dir
	}
	below := rand.New(rand.NewPCG(1, 1)).IntN
	for damage, want := range map[string]string{
		plan.FileMissing: `^$`, plan.FileCut: `^a{0,3}$`, plan.FileZeroed: `^a{0,3}\x00+$`,
		plan.FileExtended: `(?s)^aaaa\x00\x00.`, plan.FileOlder: `^b$`, plan.FileForeign: `^b$`,
	} {
		dir := directory("aaaa\x00\x00")
		name, err := damageFile(dir, directory("b"), damage, below)
		require.NoError(t, err)
		require.Equal(t, "log/1", name)
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.Equal(t, damage == plan.FileMissing, os.IsNotExist(err), damage)
		require.Regexp(t, want, string(text), damage)
	}
	_, err := damageFile(directory("a"), directory("a"), plan.FileOlder, below)
	require.ErrorContains(t, err, "no file", "a fault without an effect is reported as not run")
}
