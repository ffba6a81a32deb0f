package admin

import (
	"context"
	"os"
	"regexp"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
)

// descriptorPath matches the names of what the shell opened: bash writes /dev/fd/63 for >(gzip).
var descriptorPath = regexp.MustCompile(`^/(dev|proc/[^/]+)/fd/[0-9]+$|^/dev/std(in|out|err)$`)

// isStream says that a name stands for something that exists and is written from its beginning to its end: a pipe, a device, or what the shell
// opened. It is never replaced or removed.
func isStream(name string) bool {
	found, err := os.Stat(name)
	return err == nil && !found.IsDir() && (!found.Mode().IsRegular() || descriptorPath.MatchString(name))
}

// isSameFile says that a name stands for the open file f.
func isSameFile(name string, f any) bool {
	open, ok := f.(*os.File)
	if !ok {
		return false
	}
	a, err := os.Stat(name)
	b, err2 := open.Stat()
	return err == nil && err2 == nil && os.SameFile(a, b)
}

// openStream opens a stream for writing. A named pipe opens only when a process reads from it, which ctx bounds.
func openStream(ctx context.Context, name string) (*os.File, error) {
	type result struct {
		f   *os.File
		err error
	}
	opened := make(chan result, 1)
	go func() {
		flags := os.O_WRONLY
		if found, err := os.Stat(name); err == nil && found.Mode().IsRegular() {
			flags |= os.O_APPEND // after what the shell, or another command, has written there
		}
		f, err := os.OpenFile(name, flags, 0)
		opened <- result{f, err}
	}()
	select {
	case r := <-opened:
		return r.f, exit.Wrap(exit.Failure, "name a file, or - for standard output", r.err)
	case <-ctx.Done():
		return nil, exit.New(exit.Failure, "start the process that reads it first", "no process reads from %s", name)
	}
}
