package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
)

// StopSignals returns the signals that stop a long-running command. It omits SIGHUP if that signal
// was ignored at startup, as under nohup, so that the command outlives its terminal.
func StopSignals() []os.Signal {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) {
		signals = append(signals, syscall.SIGHUP)
	}
	return signals
}

// NotifyContext returns a context that the first of the signals cancels. A second signal has its
// default effect, so that a second Ctrl-C terminates a command whose graceful stop hangs.
func NotifyContext(c *cobra.Command, signals ...os.Signal) (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(c.Context(), signals...)
	context.AfterFunc(ctx, stop)
	return ctx, stop
}
