package e2e

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A reader who runs `make bench` can confirm what the picture in docs/benchmarks.md shows.
func TestMakeBenchRunsWhatThePictureShows(t *testing.T) {
	t.Parallel()
	needs(t, "make")
	dryRun := exec.Command("make", "-n", "bench")
	dryRun.Dir, dryRun.Env = "../..", append(os.Environ(), "MAKEFLAGS=", "MAKELEVEL=")
	commands := output(t, dryRun)
	// This leaves the words of the pictures' commands, without the labels of the benchmark's rows.
	pictures := regexp.MustCompile(`"([\w-]+=)?|,`).
		ReplaceAllString(document(t, "internal/devtools/pictures/pictures.go"), "")
	pictures = strings.Join(strings.Fields(pictures), " ")
	for _, part := range []string{
		"compare lockstep-grpc lockstep-etcd", "etcd-leader etcd", "--keys 20000 --for 2s --warmup 500ms",
	} {
		require.Contains(t, commands, part)
		require.Contains(t, pictures, part)
	}
}
