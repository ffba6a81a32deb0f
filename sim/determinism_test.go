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

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// buildHasher builds, for an architecture, the program that prints trace hashes.
func buildHasher(t *testing.T, arch string) string {
	_, err := os.ReadDir("testdata/hashes") // so that Go's test cache notices a change there
	require.NoError(t, err)
	binary := filepath.Join(t.TempDir(), "hashes")
	build := exec.Command("go", "build", "-o", binary, "./testdata/hashes")
	build.Env = append(os.Environ(), "GOARCH="+arch, "CGO_ENABLED=0")
	out, err := build.CombinedOutput()
	require.NoError(t, err, string(out))
	return binary
}

// hashes runs seeds in another process.
func hashes(t *testing.T, procs string, command ...string) string {
	c := exec.Command(command[0], command[1:]...)
	c.Env = append(os.Environ(), "GOMAXPROCS="+procs)
	out, err := c.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}

// Two processes with different addresses, map orders and numbers of threads produce the same runs.
func TestTwoProcessesRunTheSame(t *testing.T) {
	binary := buildHasher(t, runtime.GOARCH)
	for _, profile := range []string{"standard", "production"} {
		count := seedCount(8)
		one, four := hashes(t, "1", binary, profile, fmt.Sprint(count)),
			hashes(t, "4", binary, profile, fmt.Sprint(count))
		require.Equal(t, int(count), strings.Count(one, "\n"))
		require.Equal(t, one, four)
	}
}

// Another architecture has another memory order, register size and fused arithmetic, and produces
// the same runs.
func TestAnotherArchitectureRunsTheSame(t *testing.T) {
	short.Skip(t, "needs another architecture")
	emulator, err := exec.LookPath("qemu-aarch64")
	if err != nil || runtime.GOOS != "linux" || runtime.GOARCH != "amd64" {
		t.Skip("needs linux on amd64 with qemu-aarch64 to run arm64 code; install qemu-user")
	}
	own := hashes(t, "1", buildHasher(t, runtime.GOARCH), "standard", "2")
	require.Equal(t, own, hashes(t, "1", emulator, buildHasher(t, "arm64"), "standard", "2"))
}
