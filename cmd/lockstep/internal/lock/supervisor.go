package lock

import (
	"context"
	"os"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// pollInterval is the time between two looks at signals and processes that are about to end.
	pollInterval = 25 * time.Millisecond
	// settleTime passes between the command's exit and SIGTERM to what it has left. A signal that
	// ended the command arrives at the keeper meanwhile, and a daemon can detach itself.
	settleTime = keeperDelayMax
	// lingerTime is how long a process may outlast SIGKILL before that is reported.
	lingerTime = 2 * time.Second
)

// supervisor forwards signals to a running command, and ends its processes.
type supervisor struct {
	*settings
	child   *child
	signals *signalState
	matcher signalMatcher

	exited bool
	code   int // the command's, once it has exited
	lost   bool

	// The last signal that asked the command to end; 0: none.
	stopSignal   syscall.Signal
	stopSignalAt time.Time

	// When the remaining processes get SIGTERM and SIGKILL, and when they are reported. Zero: not
	// planned, or done. SIGKILL is repeated, since a process may fork while the list is read.
	termAt, killAt, lingerAt time.Time
}

// run returns when the command and its processes have ended.
func (v *supervisor) run(holding context.Context) {
	gone, childless, arrivals := holding.Done(), v.child.childless, v.signals.received
	for {
		var poll <-chan time.Time
		if !v.killAt.IsZero() || len(v.matcher.unmatched) > 0 {
			poll = time.After(pollInterval)
		} else if !adoptsOrphans {
			v.child.descendants() // while their parents still show whose they are
			poll = time.After(10 * pollInterval)
		}
		select {
		case status := <-v.child.exited:
			v.exited, v.code = true, exitCode(status)
			if v.killAt.IsZero() {
				if time.Since(v.stopSignalAt) > v.Grace+wrapperDelayMax {
					v.stopSignal = 0 // it had another purpose, such as a SIGHUP to reload
				}
				v.scheduleTermination(settleTime, v.Grace)
			}
		case <-childless:
			childless = nil
		case got := <-arrivals:
			v.handleSignal(got)
		case <-gone:
			gone, v.lost = nil, true
			v.Report(event{Event: "lost", Name: v.Name, Reason: context.Cause(holding).Error()})
			if v.killAt.IsZero() {
				v.stopSignal = 0 // every process gets SIGTERM, whatever it has received before
				v.scheduleTermination(0, v.Grace)
			}
		case <-poll:
		}
		if len(arrivals) == 0 {
			for _, s := range v.matcher.expire(time.Now()) {
				v.forward(s, false)
			}
		}
		if v.killAt.IsZero() {
			continue
		}
		if v.exited && childless == nil && adoptsOrphans {
			return
		}
		remaining := v.remainingProcesses()
		// The list can miss a process that forks and exits while it is read. So it decides only
		// where the keeper's children do not: see adoptsOrphans, and daemons.
		if v.exited && len(remaining) == 0 && (!adoptsOrphans || v.sparesDaemons()) {
			return
		}
		v.terminate(remaining, time.Now())
	}
}

func (v *supervisor) scheduleTermination(delay, grace time.Duration) {
	v.termAt = time.Now().Add(delay)
	v.killAt = v.termAt.Add(grace)
	v.lingerAt = v.killAt.Add(lingerTime)
}

func (v *supervisor) handleSignal(a receivedSignal) {
	if a.signal != syscall.SIGUSR1 && a.signal != syscall.SIGUSR2 && !v.signals.ignored[a.signal] {
		v.stopSignal, v.stopSignalAt = a.signal, time.Now()
	}
	if a.signal == syscall.SIGKILL {
		v.scheduleTermination(0, 0)
	} else if v.matcher.add(a, time.Now()) {
		v.forward(a.signal, true)
	}
}

// forward sends a signal to the processes that would receive it if the command were a job of its
// own. If it was sent to the keeper's group, that leaves a group which the command has created.
func (v *supervisor) forward(s syscall.Signal, sentToGroup bool) {
	for _, p := range v.processes() {
		if v.inJob(p) && (!sentToGroup || p.group != syscall.Getpgrp()) {
			sendSignal(p, s)
		}
	}
}

func (v *supervisor) inJob(p processInfo) bool {
	return p.group == syscall.Getpgrp() || p.group == v.child.pid || p.pid == v.child.pid
}

// processes lists the command and its descendants.
func (v *supervisor) processes() []processInfo {
	all := v.child.descendants()
	listed := slices.ContainsFunc(all, func(p processInfo) bool { return p.pid == v.child.pid })
	if !v.exited && !listed { // without /proc
		all = append(all, processInfo{pid: v.child.pid, group: syscall.Getpgrp()})
	}
	return all
}

// sparesDaemons reports whether processes with a session of their own continue. They do after a
// command that ends by itself, such as one that starts a server.
func (v *supervisor) sparesDaemons() bool { return !v.lost && v.stopSignal == 0 }

// remainingProcesses lists the processes that must end before the lock is released.
func (v *supervisor) remainingProcesses() []processInfo {
	all := v.processes()
	if !v.sparesDaemons() {
		return all
	}
	session, _ := unix.Getsid(os.Getpid()) // it fails only for other processes
	return slices.DeleteFunc(all, func(p processInfo) bool { return p.session != session })
}

// terminate takes the steps that are due.
func (v *supervisor) terminate(remaining []processInfo, now time.Time) {
	if !v.termAt.IsZero() && !now.Before(v.termAt) {
		v.termAt = time.Time{}
		for _, p := range remaining {
			// A second signal would interrupt the cleanup that the first one has begun.
			if v.stopSignal == 0 || !v.inJob(p) || p.ignores(v.stopSignal) {
				sendSignal(p, syscall.SIGTERM)
			}
		}
	}
	if now.Before(v.killAt) {
		return
	}
	var pids []int
	for _, p := range remaining {
		sendSignal(p, syscall.SIGKILL)
		pids = append(pids, p.pid)
	}
	if !v.lingerAt.IsZero() && now.After(v.lingerAt) {
		v.lingerAt = time.Time{}
		v.Report(event{Event: "lingering", Name: v.Name, Processes: pids})
	}
}

// sendSignal ignores errors: the process has just ended, or it is another user's and will be reported.
func sendSignal(p processInfo, s syscall.Signal) {
	_ = syscall.Kill(p.pid, s)
	if p.stopped {
		_ = syscall.Kill(p.pid, syscall.SIGCONT) // it handles no signal while it is stopped
	}
}
