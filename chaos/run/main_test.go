package run

import (
	"fmt"
	"os"
	"sync"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/binary"
)

// buildDir is for the binary that the tests of real processes run.
var buildDir string

var lockstepBinary = sync.OnceValues(func() (string, error) { return binary.Path(buildDir) })

func TestMain(m *testing.M) {
	if kind := os.Getenv("TINY"); kind != "" {
		fmt.Fprintln(os.Stderr, runTiny(kind))
		os.Exit(1)
	}
	dir, err := os.MkdirTemp("", "lockstep-chaos")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	buildDir = dir
	code := m.Run()
	_ = os.RemoveAll(dir) // a temporary directory
	os.Exit(code)
}
