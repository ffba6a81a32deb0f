package host

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// A bit of the last acknowledged write flips while the node is down. It must not start without that
// write.
func TestDamageToTheLastWriteIsNoticed(t *testing.T) {
	t.Parallel()
	for what, end := range map[string]func(*member){
		"after a graceful stop": (*member).stop,
		"after a quiet moment": func(m *member) {
			eventually(m.t, "the log is sealed", func() bool { return m.isSealed() })
			m.kill()
		},
	} {
		t.Run(what, func(t *testing.T) {
			m := newGroup(t, 1, nil).start().leader()
			m.mustPut("k", "the last acknowledged write")
			end(m)
			corruptFile(t, m.dir, "the last acknowledged write")
			m.start()
			err := m.awaitExit()
			var damage *storage.CorruptionError
			require.ErrorAs(t, err, &damage)
			require.NotZero(t, damage.Offset)
			require.ErrorContains(t, err, damage.File)
			require.ErrorContains(t, err, "`lockstep member replace 1`")
		})
	}
}

// isSealed reports whether the newest frame of the log repeats the hard state and nothing else.
func (m *member) isSealed() bool {
	var text strings.Builder
	require.NoError(m.t, storage.Dump(vfs.OS(), m.dir, &text, storage.DumpOptions{}))
	return regexp.MustCompile(`(?m)append bytes 48 .*\n  end `).MatchString(text.String())
}

// corruptFile flips a bit of a text in the newest segment of a log.
func corruptFile(t *testing.T, dir, text string) {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "log", "*.seg"))
	require.NoError(t, err)
	name := names[len(names)-1]
	b, err := os.ReadFile(name)
	require.NoError(t, err)
	at := bytes.LastIndex(b, []byte(text))
	require.Positive(t, at)
	b[at] ^= 4
	require.NoError(t, os.WriteFile(name, b, 0o600))
}
