package run

import (
	"fmt"
	"os"
	"sync"
	"testing"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/lockstepdb/lockstep/internal/testutil/binary"
)

// buildDir is for the binary that the tests of real processes run.
var buildDir string

var lockstepBinary = sync.OnceValues(func() (string, error) { return binary.Path(buildDir) })

// runSlots limits the runs at once. They share this process, and a dozen of them on a busy machine
// leave it too little CPU time to query their nodes. The two longest tests take no slot.
var runSlots = make(chan struct{}, 3)

func inParallel(t *testing.T) {
	t.Parallel()
	runSlots <- struct{}{}
	t.Cleanup(func() { <-runSlots })
}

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
