package sim

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// hasher builds the program that prints the trace hashes of lives, for an architecture.
func hasher(t *testing.T, arch string) string {
	binary := filepath.Join(t.TempDir(), "hashes")
	build := exec.Command("go", "build", "-o", binary, "./testdata/hashes")
	build.Env = append(os.Environ(), "GOARCH="+arch, "CGO_ENABLED=0")
	out, err := build.CombinedOutput()
	require.NoError(t, err, string(out))
	return binary
}

// hashes has another process live seeds.
func hashes(t *testing.T, procs string, command ...string) string {
	c := exec.Command(command[0], command[1:]...)
	c.Env = append(os.Environ(), "GOMAXPROCS="+procs)
	out, err := c.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}

// Two processes, which have other addresses, other maps and another number of threads, live the
// same lives.
func TestTwoProcessesRunTheSame(t *testing.T) {
	binary := hasher(t, runtime.GOARCH)
	for _, profile := range []string{"standard", "production"} {
		count := seedCount(8)
		one, four := hashes(t, "1", binary, profile, fmt.Sprint(count)), hashes(t, "4", binary, profile, fmt.Sprint(count))
		require.Equal(t, int(count), strings.Count(one, "\n"))
		require.Equal(t, one, four)
	}
}

// Another architecture orders its memory, sizes its registers and fuses its arithmetic in other
// ways. The lives are the same.
func TestAnotherArchitectureRunsTheSame(t *testing.T) {
	emulator, err := exec.LookPath("qemu-aarch64")
	if err != nil || runtime.GOOS != "linux" || runtime.GOARCH != "amd64" {
		t.Skip("needs linux on amd64 with qemu-aarch64 to run arm64 code; install qemu-user")
	}
	if testing.Short() {
		t.Skip("builds the simulator for arm64; run without -short")
	}
	own := hashes(t, "1", hasher(t, runtime.GOARCH), "standard", "2")
	require.Equal(t, own, hashes(t, "1", emulator, hasher(t, "arm64"), "standard", "2"))
}
