// Package assertions turns on the node's assertions in a test binary that imports it, and in the
// nodes that it starts. With -bench it turns them off.
package assertions

import (
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// The flags are not parsed yet, and TestMain may already start nodes.
func init() {
	on := os.Getenv(invariant.Variable) != "false" && !slices.ContainsFunc(os.Args, isBenchFlag)
	invariant.Configure(on)
	os.Setenv(invariant.Variable, strconv.FormatBool(on))
}

func isBenchFlag(arg string) bool {
	name, _, _ := strings.Cut(arg, "=")
	return strings.TrimLeft(name, "-") == "test.bench"
}
