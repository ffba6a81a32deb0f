package lock

import (
	"context"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"
)

// forwardedSignals are the signals that `lockstep lock` passes on to the user's command. The list
// includes SIGALRM, which the Go runtime would discard, and SIGABRT, which watchdogs send and which
// would crash the runtime.
var forwardedSignals = []os.Signal{
	syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGUSR1, syscall.SIGUSR2,
	syscall.SIGALRM, syscall.SIGABRT,
}

// signalsMax limits the signals that are buffered in a channel, and those that signalMatcher holds.
const signalsMax = 64

// receivedSignal is a signal that has arrived at the wrapper (the `lockstep lock` that the user
// started) or at the keeper (its child process, which holds the lock).
type receivedSignal struct {
	signal syscall.Signal
	// atWrapper is true if the parent process received the signal, and false if this process did.
	atWrapper bool
}

// signalState collects the signals that arrive at this process, which holds the lock, and those
// that its parent, `lockstep lock`, reports through a pipe.
type signalState struct {
	own chan os.Signal
	// received has the signals of this process and of its parent. The parent's exit arrives as a
	// SIGKILL.
	received chan receivedSignal
	// ignored has the signals that were already ignored when `lockstep lock` started, as under
	// nohup. The user's command inherits them as ignored.
	ignored map[syscall.Signal]bool
}

// receiveSignals starts to collect the signals that arrive at this process, and those that its
// parent, `lockstep lock`, reports through a pipe.
func receiveSignals() *signalState {
	s := &signalState{
		own:      make(chan os.Signal, signalsMax),
		received: make(chan receivedSignal, signalsMax),
		ignored:  inheritedIgnored(),
	}
	for _, sig := range forwardedSignals {
		if s.ignored[sig.(syscall.Signal)] {
			signal.Ignore(sig)
		} else {
			signal.Notify(s.own, sig)
		}
	}
	go func() {
		for got := range s.own {
			s.received <- receivedSignal{signal: got.(syscall.Signal)}
		}
	}()
	go func() {
		var got syscall.Signal
		for fromWrapper.Decode(&got) == nil {
			s.received <- receivedSignal{got, true}
		}
		s.received <- receivedSignal{syscall.SIGKILL, true}
	}()
	return s
}

// inheritedIgnored returns the signals that were already ignored when this process started, as far
// as a Go program can know: the runtime replaces the dispositions of the other signals before main
// begins.
func inheritedIgnored() map[syscall.Signal]bool {
	ignored := map[syscall.Signal]bool{
		syscall.SIGHUP: signal.Ignored(syscall.SIGHUP),
		syscall.SIGINT: signal.Ignored(syscall.SIGINT),
	}
	self, _ := readProcess(os.Getpid()) // after an error, no signal counts as ignored
	for _, s := range jobControlSignals {
		ignored[s] = self.ignores(s)
	}
	// The Go runtime hides whether SIGQUIT was ignored at startup, so it is inferred. POSIX
	// requires a script to start its background jobs with /dev/null as stdin, and with both SIGINT
	// and SIGQUIT ignored.
	stdin, _ := os.Stdin.Stat()
	null, _ := os.Stat(os.DevNull)
	ignored[syscall.SIGQUIT] = ignored[syscall.SIGINT] && os.SameFile(stdin, null)
	return ignored
}

// waitForSignal waits for a signal that is not ignored, and returns an error with that signal's
// exit code. It returns nil when ctx is canceled.
func (s *signalState) waitForSignal(ctx context.Context) error {
	for {
		select {
		case got := <-s.received:
			if !s.ignored[got.signal] {
				return silentExit(signalCode(got.signal))
			}
		case <-ctx.Done():
			return nil
		}
	}
}

// jobControlSignals are the signals by which a terminal stops a process group.
var jobControlSignals = []syscall.Signal{syscall.SIGTSTP, syscall.SIGTTIN, syscall.SIGTTOU}

// aroundFork calls the function `fork`, which starts the user's command, with the signal
// dispositions that the command should inherit. Afterwards this process ignores job control signals
// such as Ctrl-Z, so that it keeps renewing the lock. Before the fork they still stop it, so that a
// suspended job does not take the lock.
func (s *signalState) aroundFork(fork func() error) error {
	for _, sig := range jobControlSignals {
		if !s.ignored[sig] {
			// The signal is caught during the fork, because exec resets a caught signal to its
			// default action in the child.
			signal.Notify(make(chan os.Signal, 1), sig)
		}
	}
	err := fork()
	for _, sig := range jobControlSignals {
		signal.Ignore(sig) // a caught SIGTTOU would interrupt a write to the terminal forever
	}
	signal.Notify(s.own, forwardedSignals...)
	return err
}

const (
	// keeperDelayMax is how long the keeper (this process, which holds the lock) waits for its own
	// copy of a signal that its parent has reported. It is short, because it delays every signal
	// that was sent to the parent alone.
	keeperDelayMax = 100 * time.Millisecond
	// wrapperDelayMax is how long this process waits, after it has received a signal, for the
	// wrapper (its parent, `lockstep lock`) to report the same signal, or a second copy of it. It
	// is longer than keeperDelayMax, because the wrapper must be scheduled first.
	wrapperDelayMax = time.Second
	// matcherTick is the unit in which signalMatcher counts these delays.
	matcherTick = 5 * time.Millisecond
)

// signalMatcher distinguishes signals to the process group, which the user's command has received
// already, from signals to one process, which must be forwarded.
//
// A signal to the process group, such as Ctrl-C or `kill %1`, arrives at the wrapper (the `lockstep
// lock` that the user started), the keeper (its child, which holds the lock) and the command.
// Forwarding it would deliver it twice, which many programs take as a demand to skip their cleanup.
// A signal that arrives at only the wrapper or only the keeper was sent to that process. The
// sender's identity does not help: Go does not report it, and kill(2) looks the same in both cases.
//
// timeout(1) signals its child and then its group, so the wrapper may report two copies. One more
// copy at the wrapper within wrapperDelayMax of a signal to the group counts as the same signal.
//
// The matcher counts ticks instead of reading a clock. On a busy machine the sender and both
// receivers wait for a CPU. So does each tick, which lengthens the delays accordingly.
type signalMatcher struct {
	now       time.Duration // the sum of all ticks
	unmatched []unmatchedSignal
	// lastGroup is the last signal that was sent to the process group, and 0 once the wrapper's
	// second copy of it has been dropped. That copy is expected until lastDue.
	lastGroup syscall.Signal
	lastDue   time.Duration
}

// unmatchedSignal is a signal that has so far arrived at this process or at its parent, but not at
// both. If the other process receives it before the deadline `due`, it was sent to the process
// group.
type unmatchedSignal struct {
	receivedSignal
	due time.Duration
}

// waiting reports whether the matcher needs ticks.
func (m *signalMatcher) waiting() bool { return len(m.unmatched) > 0 || m.now < m.lastDue }

// add records a signal that has arrived at this process or at its parent. It returns true if the
// other of the two has received the same signal, which means that it was sent to the whole process
// group.
func (m *signalMatcher) add(a receivedSignal) (toGroup bool) {
	other := receivedSignal{a.signal, !a.atWrapper}
	if i := slices.IndexFunc(m.unmatched, func(u unmatchedSignal) bool { return u.receivedSignal == other }); i >= 0 {
		m.unmatched = slices.Delete(m.unmatched, i, i+1)
		m.lastGroup, m.lastDue = a.signal, m.now+wrapperDelayMax
		return true
	}
	delay := wrapperDelayMax
	if a.atWrapper {
		delay = keeperDelayMax
	}
	if len(m.unmatched) < signalsMax {
		m.unmatched = append(m.unmatched, unmatchedSignal{a, m.now + delay})
	}
	return false
}

// tick advances the time by matcherTick, and removes the unmatched signals whose deadline has
// passed. Each arrived at only this process or only its parent, so it was not sent to the process
// group, and tick returns it for forwarding to the user's command. The exception is the parent's
// second copy of a signal to the group.
func (m *signalMatcher) tick() (toProcess []syscall.Signal) {
	m.now += matcherTick
	m.unmatched = slices.DeleteFunc(m.unmatched, func(u unmatchedSignal) bool {
		if m.now < u.due {
			return false
		}
		if arrived := u.due - keeperDelayMax; u.atWrapper && u.signal == m.lastGroup && arrived < m.lastDue {
			m.lastGroup = 0
		} else {
			toProcess = append(toProcess, u.signal)
		}
		return true
	})
	return toProcess
}
