package cli

import (
	"os"
	"os/signal"
	"syscall"
)

// StopSignals are those that end a command which runs for long. SIGHUP is left ignored if it was at the start, as nohup has it, so that the
// command outlives its terminal.
func StopSignals() []os.Signal {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) {
		signals = append(signals, syscall.SIGHUP)
	}
	return signals
}
