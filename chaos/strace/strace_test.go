package strace

import (
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAcknowledgedMeansSyncedOnAQuorum(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts real processes and takes seconds; run without -short (make test)")
	}
	if err := Available(); errors.Is(err, ErrUnavailable) {
		t.Skip(err)
	}
	binary := filepath.Join(t.TempDir(), "lockstep")
	out, err := exec.Command("go", "build", "-buildvcs=false", "-o", binary, "github.com/lockstepdb/lockstep/cmd/lockstep").CombinedOutput()
	require.NoError(t, err, string(out))
	finding, err := Run(t.Context(), binary, filepath.Join(t.TempDir(), "run"))
	require.NoError(t, err)
	require.Empty(t, finding)
}

// parsed is the trace of some lines.
func parsed(t *testing.T, lines ...string) trace {
	tr := trace{writes: map[string][]systemCall{}}
	for _, line := range lines {
		c, ok := parseCall(line)
		require.True(t, ok, line)
		tr.add(c)
	}
	return tr
}

// The judgment must be able to fail: a sync that began before the write had ended, of another file,
// or that failed does not count.
func TestSynced(t *testing.T) {
	for _, c := range []struct {
		name string
		sync string
		want int64
	}{
		{"good", "100.000200 fdatasync(9) = 0 <0.000050>", 100_000250},
		{"began too early", "100.000100 fdatasync(9) = 0 <0.000500>", 0},
		{"another file", "100.000200 fdatasync(8) = 0 <0.000050>", 0},
		{"failed", "100.000200 fdatasync(9) = -1 EIO (Input/output error) <0.000050>", 0},
	} {
		tr := parsed(t, `100.000100 pwrite64(9, "..traced-key-0001..", 64, 4096) = 64 <0.000050>`, c.sync)
		require.Equal(t, c.want, tr.durableAt("traced-key-0001"), c.name)
	}
}

func TestOneWriteHoldsSeveralEntries(t *testing.T) {
	tr := parsed(t, `100.000100 pwrite64(9, "..traced-key-0001..traced-key-0002..", 128, 4096) = 128 <0.000050>`, "100.000200 fdatasync(9) = 0 <0.000050>")
	require.Equal(t, []int64{100_000250, 100_000250, 0}, []int64{tr.durableAt(key(1)), tr.durableAt(key(2)), tr.durableAt(key(3))})
}

// lines are a node's for all keys; each is answered at 500 µs of a second of its own, if the node
// leads.
func lines(leads bool, sync string) []string {
	var all []string
	for k := range keys {
		second := 100 + k
		all = append(all, fmt.Sprintf(`%d.000100 pwrite64(9, "..%s..", 64, 4096) = 64 <0.000050>`, second, key(k)))
		if sync != "" {
			all = append(all, fmt.Sprintf("%d.%s fdatasync(9) = 0 <0.000050>", second, sync))
		}
		if leads {
			all = append(all, fmt.Sprintf(`%d.000500 write(11, "HTTP/1.1 201 Created\r\n", 22) = 22 <0.000010>`, second))
		}
	}
	return all
}

func TestJudge(t *testing.T) {
	const early, late = "000200", "000600"
	for _, c := range []struct{ leader, second, third, want string }{
		{early, early, "", ""},
		{late, early, early, ""},
		{early, late, late, "than 1 of 3 nodes"},
		{"", "", "", "than 0 of 3 nodes"},
	} {
		finding, err := checkDurability([]trace{parsed(t, lines(true, c.leader)...), parsed(t, lines(false, c.second)...), parsed(t, lines(false, c.third)...)})
		require.NoError(t, err)
		if c.want == "" {
			require.Empty(t, finding)
		} else {
			require.True(t, strings.Contains(finding, c.want), finding)
		}
	}
	_, err := checkDurability([]trace{parsed(t, lines(false, early)...)})
	require.ErrorContains(t, err, "no conclusion is possible")
}
