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
	*Settings
	command *command
	signals *signals
	matcher signalMatcher

	exited bool
	code   int // the command's, once it has exited
	lost   bool

	// The last signal that asked the command to end; 0: none.
	request     syscall.Signal
	requestedAt time.Time

	// When the remaining processes get SIGTERM and SIGKILL, and when they are reported. Zero: not
	// planned, or done. SIGKILL is repeated, since a process may fork while the list is read.
	termAt, killAt, lingerAt time.Time
}

// run returns when the command and its processes have ended.
func (v *supervisor) run(holding context.Context) {
	gone, childless, arrivals := holding.Done(), v.command.childless, v.signals.arrivals
	for {
		var poll <-chan time.Time
		if !v.killAt.IsZero() || len(v.matcher.unmatched) > 0 {
			poll = time.After(pollInterval)
		} else if !adoptsOrphans {
			v.command.descendants() // while their parents still show whose they are
			poll = time.After(10 * pollInterval)
		}
		select {
		case status := <-v.command.exited:
			v.exited, v.code = true, exitCode(status)
			if v.killAt.IsZero() {
				if time.Since(v.requestedAt) > v.Grace+wrapperDelayMax {
					v.request = 0 // it had another purpose, such as a SIGHUP to reload
				}
				v.planEnd(settleTime, v.Grace)
			}
		case <-childless:
			childless = nil
		case got := <-arrivals:
			v.receive(got)
		case <-gone:
			gone, v.lost = nil, true
			v.Report(Event{Event: "lost", Name: v.Name, Reason: context.Cause(holding).Error()})
			if v.killAt.IsZero() {
				v.request = 0 // every process gets SIGTERM, whatever it has received before
				v.planEnd(0, v.Grace)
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
		remaining := v.remaining()
		// The list can miss a process that forks and exits while it is read. So it decides only
		// where the keeper's children do not: see adoptsOrphans, and daemons.
		if v.exited && len(remaining) == 0 && (!adoptsOrphans || v.sparesDaemons()) {
			return
		}
		v.end(remaining, time.Now())
	}
}

func (v *supervisor) planEnd(delay, grace time.Duration) {
	v.termAt = time.Now().Add(delay)
	v.killAt = v.termAt.Add(grace)
	v.lingerAt = v.killAt.Add(lingerTime)
}

func (v *supervisor) receive(a arrival) {
	if a.signal != syscall.SIGUSR1 && a.signal != syscall.SIGUSR2 && !v.signals.ignored[a.signal] {
		v.request, v.requestedAt = a.signal, time.Now()
	}
	if a.signal == syscall.SIGKILL {
		v.planEnd(0, 0)
	} else if v.matcher.add(a, time.Now()) {
		v.forward(a.signal, true)
	}
}

// forward sends a signal to the processes that would receive it if the command were a job of its
// own. If it was sent to the keeper's group, that leaves a group which the command has created.
func (v *supervisor) forward(s syscall.Signal, sentToGroup bool) {
	for _, p := range v.processes() {
		if v.inJob(p) && (!sentToGroup || p.group != syscall.Getpgrp()) {
			send(p, s)
		}
	}
}

func (v *supervisor) inJob(p processInfo) bool {
	return p.group == syscall.Getpgrp() || p.group == v.command.pid || p.pid == v.command.pid
}

// processes lists the command and its descendants.
func (v *supervisor) processes() []processInfo {
	all := v.command.descendants()
	listed := slices.ContainsFunc(all, func(p processInfo) bool { return p.pid == v.command.pid })
	if !v.exited && !listed { // without /proc
		all = append(all, processInfo{pid: v.command.pid, group: syscall.Getpgrp()})
	}
	return all
}

// sparesDaemons reports whether processes with a session of their own continue. They do after a
// command that ends by itself, such as one that starts a server.
func (v *supervisor) sparesDaemons() bool { return !v.lost && v.request == 0 }

// remaining lists the processes that must end before the lock is released.
func (v *supervisor) remaining() []processInfo {
	all := v.processes()
	if !v.sparesDaemons() {
		return all
	}
	session, _ := unix.Getsid(os.Getpid()) // it fails only for other processes
	return slices.DeleteFunc(all, func(p processInfo) bool { return p.session != session })
}

// end takes the steps that are due.
func (v *supervisor) end(remaining []processInfo, now time.Time) {
	if !v.termAt.IsZero() && !now.Before(v.termAt) {
		v.termAt = time.Time{}
		for _, p := range remaining {
			// A second signal would interrupt the cleanup that the first one has begun.
			if v.request == 0 || !v.inJob(p) || p.ignores(v.request) {
				send(p, syscall.SIGTERM)
			}
		}
	}
	if now.Before(v.killAt) {
		return
	}
	var pids []int
	for _, p := range remaining {
		send(p, syscall.SIGKILL)
		pids = append(pids, p.pid)
	}
	if !v.lingerAt.IsZero() && now.After(v.lingerAt) {
		v.lingerAt = time.Time{}
		v.Report(Event{Event: "lingering", Name: v.Name, Processes: pids})
	}
}

// send ignores errors: the process has just ended, or it is another user's and will be reported.
func send(p processInfo, s syscall.Signal) {
	_ = syscall.Kill(p.pid, s)
	if p.stopped {
		_ = syscall.Kill(p.pid, syscall.SIGCONT) // it handles no signal while it is stopped
	}
}
