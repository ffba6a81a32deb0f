package bench

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestWarningsAndSnapshotsAreReadFromALog(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "log"))
	require.NoError(t, err)
	defer f.Close()
	fmt.Fprintln(f, `level=WARN msg="before the run"`)
	var r Result
	tail := newLogTail(f.Name())
	add := func(at time.Duration, text string) {
		fmt.Fprint(f, text)
		tail.read(func(line []byte) { r.addLogLine(at, 2, line) })
	}
	add(1, strings.Repeat("x", 3*logLineBytesMax)+`
time=1 level=INFO msg="snapshot written" index=5
time=1 level=INFO msg=started flags=--log-level=warn
{"level":"warn","ts":1,"msg":"took \"too\" long","took":"1s"}
time=1 level=ERROR msg=sto`)
	add(2, "pped node=2\n"+`{"level":"warn","msg":"took \"too\" long"}`+"\n")
	require.Equal(t, []Snapshot{{1, 2}}, r.Snapshots)
	require.Equal(t, []NodeWarning{{1, 2, `took "too" long`, 2}, {2, 2, "stopped", 1}}, r.Warnings)

	for i := range 100 {
		add(3, fmt.Sprintf("level=WARN msg=%d\n", i))
	}
	require.Equal(t, []NodeWarning{{3, 2, "other messages", 102 - warningsMax}}, r.Warnings[warningsMax:])
}
