package lock

import (
	"context"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"
)

// forwardedSignals are the signals that the command receives when they are sent to the wrapper.
// Go's runtime would discard SIGALRM, and respond to SIGABRT, a watchdog's signal, with a crash.
var forwardedSignals = []os.Signal{
	syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGUSR1, syscall.SIGUSR2,
	syscall.SIGALRM, syscall.SIGABRT,
}

// signalsMax bounds the signals that wait in a channel, and those that wait for their match.
const signalsMax = 64

// receivedSignal is a signal that one of the two processes has received.
type receivedSignal struct {
	signal    syscall.Signal
	atWrapper bool // otherwise at the keeper
}

// signalState is what the keeper knows of signals.
type signalState struct {
	own      chan os.Signal
	received chan receivedSignal     // the end of the wrapper arrives as SIGKILL
	ignored  map[syscall.Signal]bool // by the caller, so the command inherits them as ignored
}

func receiveSignals() *signalState {
	s := &signalState{
		own:      make(chan os.Signal, signalsMax),
		received: make(chan receivedSignal, signalsMax),
		ignored:  inheritedIgnored(),
	}
	for _, one := range forwardedSignals {
		if s.ignored[one.(syscall.Signal)] {
			signal.Ignore(one)
		} else {
			signal.Notify(s.own, one)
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

// inheritedIgnored returns the signals that the caller has set to be ignored, as far as a Go
// program can know: the runtime replaces all other dispositions before main begins.
func inheritedIgnored() map[syscall.Signal]bool {
	ignored := map[syscall.Signal]bool{
		syscall.SIGHUP: signal.Ignored(syscall.SIGHUP),
		syscall.SIGINT: signal.Ignored(syscall.SIGINT),
	}
	self, _ := readProcess(os.Getpid()) // after an error it ignores nothing
	for _, s := range jobControlSignals {
		ignored[s] = self.ignores(s)
	}
	// POSIX has a script start its background jobs with /dev/null as stdin, and with both SIGINT
	// and SIGQUIT ignored.
	stdin, _ := os.Stdin.Stat()
	null, _ := os.Stat(os.DevNull)
	ignored[syscall.SIGQUIT] = ignored[syscall.SIGINT] && os.SameFile(stdin, null)
	return ignored
}

// waitForSignal returns the exit code for the first signal that is not ignored, or nil when ctx ends.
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

// aroundFork calls fork with the dispositions that the command inherits. From then on job control
// does not stop the keeper. Until then it does, so that a suspended job does not take the lock.
func (s *signalState) aroundFork(fork func() error) error {
	for _, one := range jobControlSignals {
		if !s.ignored[one] {
			signal.Notify(make(chan os.Signal, 1), one) // exec resets a caught signal to the default
		}
	}
	err := fork()
	for _, one := range jobControlSignals {
		signal.Ignore(one) // a caught SIGTTOU would interrupt a write to the terminal forever
	}
	signal.Notify(s.own, forwardedSignals...)
	return err
}

const (
	// keeperDelayMax is how long after the wrapper's report the keeper's own copy of a signal may
	// arrive. The kernel has delivered both before the report is written, so this is short.
	keeperDelayMax = 100 * time.Millisecond
	// wrapperDelayMax is the reverse: the wrapper must be scheduled before it can report.
	wrapperDelayMax = time.Second
)

// signalMatcher decides which signals the command has received already.
//
// A signal to the process group, such as Ctrl-C or `kill %1`, arrives at the wrapper, the keeper
// and the command. Forwarding it would deliver it twice, which many programs take as a demand to
// skip their cleanup. A signal that arrives at only one of the first two was sent to that process.
// The sender is no help here: Go does not report it, and kill(2) looks the same in both cases.
//
// timeout(1) signals its child and then its group, so the wrapper may report two copies. A copy at
// the wrapper within keeperDelayMax of a signal to the group therefore counts as the same signal.
type signalMatcher struct {
	unmatched []unmatchedSignal
	lastGroup syscall.Signal // the last signal to the group
	lastAt    time.Time
}

type unmatchedSignal struct {
	receivedSignal
	due time.Time
}

// add reports whether the arrival is the second copy of a signal to the group.
func (m *signalMatcher) add(a receivedSignal, now time.Time) (toGroup bool) {
	other := receivedSignal{a.signal, !a.atWrapper}
	if i := slices.IndexFunc(m.unmatched, func(u unmatchedSignal) bool { return u.receivedSignal == other }); i >= 0 {
		m.unmatched = slices.Delete(m.unmatched, i, i+1)
		m.lastGroup, m.lastAt = a.signal, now
		return true
	}
	delay := wrapperDelayMax
	if a.atWrapper {
		delay = keeperDelayMax
	}
	if len(m.unmatched) < signalsMax {
		m.unmatched = append(m.unmatched, unmatchedSignal{a, now.Add(delay)})
	}
	return false
}

// expire removes and returns the signals whose second copy has not arrived in time.
func (m *signalMatcher) expire(now time.Time) (toProcess []syscall.Signal) {
	m.unmatched = slices.DeleteFunc(m.unmatched, func(u unmatchedSignal) bool {
		if now.Before(u.due) {
			return false
		}
		arrived := u.due.Add(-keeperDelayMax)
		if !u.atWrapper || u.signal != m.lastGroup || arrived.Sub(m.lastAt) > keeperDelayMax {
			toProcess = append(toProcess, u.signal)
		}
		return true
	})
	return toProcess
}
