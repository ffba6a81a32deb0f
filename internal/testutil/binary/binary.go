// Package binary gives tests the lockstep binary.
package binary

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// Variable is the environment variable in which make passes the binary that it has built, so that
// it is linked once and not for each package.
const Variable = "TEST_BINARY"

// Path returns the binary that make has built. Under a plain `go test` it builds one in dir, which
// takes seconds, so a package calls it once. That build has no flags of its own, so that it finds
// the packages that `go test` has compiled.
func Path(dir string) (string, error) {
	if path := os.Getenv(Variable); path != "" {
		_, err := os.Stat(path)
		return path, err
	}
	path := filepath.Join(dir, "lockstep")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", path, "github.com/lockstepdb/lockstep/cmd/lockstep")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build lockstep: %w\n%s", err, out)
	}
	return path, nil
}
