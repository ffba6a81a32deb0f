package e2e

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// releases are the commits whose stored files later builds must open, oldest first.
// CONTRIBUTING.md says how to add one.
var releases = []string{
	"dab7e6b07db07c40861f6fe3dcdf8b9c0bbb087e",
	"c84084d7b1b0eb18de80c7022b7b3b870d228a56",
	"b95e3ba550acfc5f0255fcb8275b8f13478672f4",
	"1d7094a3a43f9a3bcc01af3a5431f26520ce237c",
	"8bd554e97c2386e333e181e460e0fcdf6de38e81",
	"90b4dec070fae61f289fac43075f66f6824f3200",
	"1fae8d90802b19354920b68d2a2aa90fe004bd0b",
	"1a3e400cf9634129cbd0a5e3ef87a69cb718daf3",
	"ba2f9cc35a98dc53141d1775ba2e7bbddd8918ba",
}

// newestRelease can share a cluster with this build. It is the only one that the tests build.
var newestRelease = releases[len(releases)-1]

// releasesFrom returns the release whose hash begins with prefix, and all later releases.
func releasesFrom(prefix string) []string {
	return releases[slices.IndexFunc(releases, func(commit string) bool { return strings.HasPrefix(commit, prefix) }):]
}

// lastTwo returns the releases whose files `make test` opens. The newest alone would show little
// as long as it writes the same files as this build.
func lastTwo(commits []string) []string { return commits[max(0, len(commits)-2):] }

// buildRelease builds a commit from the repository's own history.
func buildRelease(t *testing.T, commit string) string {
	return buildOnce(t, commit, func(dir string) string {
		checkOut(t, commit, dir)
		output(t, exec.CommandContext(t.Context(), "go", "build", "-C", dir, "./cmd/lockstep"))
		return filepath.Join(dir, "lockstep")
	})
}

// checkOut writes the files of a commit to dir, without its tests.
func checkOut(t *testing.T, commit, dir string) {
	if out, err := exec.Command("git", "cat-file", "-e", commit+"^{commit}").CombinedOutput(); err != nil {
		t.Skipf("this copy of the repository lacks commit %.7s, whose binary is upgraded here (%v: %s); "+
			"a full clone has it: git fetch --unshallow", commit, err, out)
	}
	archive := filepath.Join(t.TempDir(), "source.tar")
	mustRun(t, "git", "-C", root(t), "archive", "--output", archive, commit, ":!*_test.go", ":!*/testdata/*")
	mustRun(t, "tar", "-xf", archive, "-C", dir)
}
