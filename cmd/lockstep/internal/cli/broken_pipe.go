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

// ErrReaderGone is the error of a command whose stdout has lost its reader. main responds to it
// with ExitBySIGPIPE.
var ErrReaderGone = errors.New("the reader of the output has exited")

// cancelWhenReaderExits calls cancel with ErrReaderGone when stdout is a pipe or socket whose
// reader has gone. A write would detect that too, but a waiting command may never write again.
func cancelWhenReaderExits(c *cobra.Command, cancel context.CancelCauseFunc) {
	out, ok := c.OutOrStdout().(*os.File)
	if !ok {
		return
	}
	if info, err := out.Stat(); err != nil || info.Mode()&(fs.ModeNamedPipe|fs.ModeSocket) == 0 {
		return
	}
	// poll(2) is only meant to report that the reader has gone (POLLHUP or POLLERR), but macOS
	// reports that only if some event is requested. POLLPRI is harmless, because a pipe never has
	// priority data.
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

// RunWhileOutputIsRead calls f, the long-running part of a command, and cancels the command's
// context when the reader of stdout exits. If f fails after a cancellation, the cause of the
// cancellation replaces its error. If f succeeds, so does the command, as in `kv watch --limit 1 |
// head -1`.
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

// ExitBySIGPIPE terminates the process by writing to its broken stdout, which is the only way to
// make the Go runtime die of SIGPIPE. If the process survives, it returns the exit code that a
// shell shows for that signal.
func ExitBySIGPIPE(c *cobra.Command) int {
	_, _ = c.OutOrStdout().Write([]byte{'\n'})
	return 128 + int(syscall.SIGPIPE)
}
