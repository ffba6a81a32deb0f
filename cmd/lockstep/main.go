// Command lockstep is the whole product in one binary: a node (serve), a local cluster (up), and the commands that talk to
// either. `lockstep help` lists them; `lockstep help exit-codes` says how they end.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/linequeue"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
	"github.com/spf13/cobra"
)

func main() {
	os.Exit(run(lock.Args(), os.Stdin, os.Stdout, os.Stderr))
}

// run is main with its surroundings as arguments.
func run(args []string, in io.Reader, out, errs io.Writer) (code int) {
	root := newRoot()
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(root.ErrOrStderr(), "lockstep: internal error: %v; please report it with the lines below\n%s", p, debug.Stack())
			code = int(exit.Internal)
		}
		flush(root.OutOrStdout(), root.ErrOrStderr())
	}()
	setArgs(root, args)
	root.SetIn(in)
	root.SetOut(out)
	root.SetErr(errs)
	err := root.Execute()
	if errors.Is(err, errReaderGone) {
		return exitBySIGPIPE(root)
	}
	if err != nil && err.Error() != "" { // `lockstep lock` only gives on how its command ended
		fmt.Fprintf(root.ErrOrStderr(), "lockstep: %s\n", exit.OneLine(unprefixed(err).Error()))
	}
	return int(exit.CodeOf(err))
}

// flush writes what the queues hold that `serve` and `up` put before stdout and stderr, see queueOutput.
func flush(streams ...io.Writer) {
	for _, s := range streams {
		if q, ok := s.(*linequeue.Queue); ok {
			q.Flush()
		}
	}
}

// stopSignals are those that end a command which runs for long. SIGHUP is left ignored if it was at the start, as nohup has it, so that the
// command outlives its terminal.
func stopSignals() []os.Signal {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) {
		signals = append(signals, syscall.SIGHUP)
	}
	return signals
}

// queueOutput is for commands that run as long as a cluster does: from now on nothing that they print, their last error included, waits for a
// reader that hangs, and one that has exited doesn't end them by SIGPIPE.
func queueOutput(c *cobra.Command) (out, errs *linequeue.Queue) {
	signal.Ignore(syscall.SIGPIPE)
	out, errs = linequeue.New(c.OutOrStdout()), linequeue.New(c.ErrOrStderr())
	c.Root().SetOut(out)
	c.Root().SetErr(errs)
	return out, errs
}
