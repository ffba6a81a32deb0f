package cli

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"syscall"

	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"
)

// ErrReaderGone ends a command whose output is no longer read.
var ErrReaderGone = errors.New("the reader of the output has exited")

// cancelWhenReaderExits cancels with errReaderGone when stdout is a pipe or socket that has lost
// its reader. A write would find that out, but a command that waits may never write again.
func cancelWhenReaderExits(c *cobra.Command, cancel context.CancelCauseFunc) {
	out, ok := c.OutOrStdout().(*os.File)
	if !ok {
		return
	}
	if info, err := out.Stat(); err != nil || info.Mode()&(fs.ModeNamedPipe|fs.ModeSocket) == 0 {
		return
	}
	// A pipe never has priority data. macOS reports a hangup only if some event is requested.
	fds := []unix.PollFd{{Fd: int32(out.Fd()), Events: unix.POLLPRI}}
	go func() {
		_, err := unix.Poll(fds, -1)
		for errors.Is(err, unix.EINTR) {
			_, err = unix.Poll(fds, -1)
		}
		if err == nil && fds[0].Revents&(unix.POLLERR|unix.POLLHUP) != 0 {
			cancel(ErrReaderGone)
		}
	}()
}

// RunWhileOutputIsRead runs the part of a command that may wait for long, and ends it when the reader of
// its output exits. If f fails after a cancellation, the cause replaces its error. If it has
// finished, that counts: `kv watch --limit 1 | head -1` succeeds.
func RunWhileOutputIsRead(c *cobra.Command, f func(cancel context.CancelCauseFunc) error) error {
	ctx, cancel := context.WithCancelCause(c.Context())
	defer cancel(nil)
	c.SetContext(ctx)
	cancelWhenReaderExits(c, cancel)
	err := f(cancel)
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// ExitBySIGPIPE ends the process as a write to the broken pipe does, which is the only way to have
// Go's runtime die of that signal. If the process survives, it returns the code that a shell shows.
func ExitBySIGPIPE(c *cobra.Command) int {
	_, _ = c.OutOrStdout().Write([]byte{'\n'})
	return 128 + int(syscall.SIGPIPE)
}
