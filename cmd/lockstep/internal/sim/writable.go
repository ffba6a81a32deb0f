package sim

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
)

// checkWritable verifies that the results can be written, before any time is spent on simulating.
// It creates the directory of --out, except with --until. It does not create the directory of the
// --json file, so that a mistyped path is an error.
func (s *settings) checkWritable() error {
	if s.Until == 0 {
		if err := os.MkdirAll(s.Dir, 0o755); err != nil {
			return unwritableError("--out", err)
		}
		if err := checkDirWritable(s.Dir); err != nil {
			return unwritableError("--out", err)
		}
	}
	return s.checkJSONWritable()
}

func (s *settings) checkJSONWritable() error {
	if s.JSON == "" || s.JSON == stdio {
		return nil
	}
	return unwritableError("--json", checkFileWritable(s.JSON))
}

func unwritableError(flag string, err error) error {
	return exit.Wrap(exit.Usage, "name another place with "+flag, err)
}

// checkDirWritable creates and removes a temporary file in dir.
func checkDirWritable(dir string) error {
	f, err := os.CreateTemp(dir, ".try-*")
	if err != nil {
		return err
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}

// checkFileWritable verifies that a file can be written, without changing it.
func checkFileWritable(name string) error {
	switch found, err := os.Stat(name); {
	case errors.Is(err, os.ErrNotExist):
		dir := filepath.Dir(name)
		if _, err := os.Stat(dir); err != nil {
			return fmt.Errorf("there is no directory %s", dir)
		}
		return checkDirWritable(dir)
	case err != nil:
		return err
	case found.IsDir():
		return fmt.Errorf("%s is a directory", name)
	case !found.Mode().IsRegular():
		return nil // opening a pipe or a device may have side effects
	}
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return f.Close()
}

// traceWriter writes the trace to out and records the first error, because the simulator ignores
// write errors. A broken pipe does not count as an error.
type traceWriter struct {
	out io.Writer
	err error
}

func (t *traceWriter) Write(b []byte) (int, error) {
	n, err := t.out.Write(b)
	if t.err == nil && err != nil && !errors.Is(err, syscall.EPIPE) {
		t.err = err
	}
	return n, err
}
