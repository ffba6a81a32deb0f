package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A node can't be replaced under its number while a member runs the second release, and that member
// must survive the attempt. After its upgrade, only the command switches the version.
func TestReplacementWaitsForAMemberOfTheSecondRelease(t *testing.T) {
	t.Parallel()
	leaveToNightly(t)
	old, m := buildRelease(t, secondRelease), newMixed(t)
	// A cluster that this build has founded would switch by itself once all members are upgraded.
	m.runAll(old)
	m.put(3, "k", "v")
	m.has("k", "v", 1, 2, 3)
	m.stop(2)
	m.run(2, binary)
	m.has("k", "v", 2)
	m.stop(3)
	require.NoError(t, os.RemoveAll(filepath.Join(m.dir, "3")))
	m.run(3, binary)
	require.Error(t, m.nodes[2].Wait())
	require.Equal(t, 65, m.nodes[2].ProcessState.ExitCode(), m.log(3))

	m.run(3, binary, "LOCKSTEP_AUTO_REPLACE=true")
	says := func(text string) {
		t.Helper()
		eventually(t, fmt.Sprintf("node 3 logs %q", text), func() bool { return strings.Contains(m.log(3), text) })
	}
	says("the release of node 1 can't replace a node")
	_, errs, code := lockstep(t, "member", "replace", "3", "--endpoint", m.grpc(2), "--timeout", "30s")
	require.NotZero(t, code, errs)
	m.put(1, "k", "w")

	m.stop(1)
	m.run(1, binary)
	says("to switch and replace")
	mustRun(t, binary, "member", "replace", "3", "--endpoint", m.grpc(2), "--timeout", "30s")
	m.has("k", "w", 1, 2, 3)
}
