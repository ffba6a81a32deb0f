package lock

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// adoptsOrphans is false: macOS gives every orphan to launchd. The process that holds the lock
// knows only the descendants that it has listed while their parents were running.
const adoptsOrphans = false

func adoptOrphans() {}

// dieWithKeeper returns nil, because macOS has no parent-death signal.
func dieWithKeeper() *syscall.SysProcAttr { return nil }

// Values of p_stat in sys/proc.h.
const (
	stateStopped = 4
	stateZombie  = 5
)

func listProcesses() (all []processInfo) {
	rows, _ := unix.SysctlKinfoProcSlice("kern.proc.all")
	for i := range rows {
		if rows[i].Proc.P_stat != stateZombie {
			all = append(all, newProcessInfo(&rows[i]))
		}
	}
	return all
}

func readProcess(pid int) (processInfo, error) {
	row, err := unix.SysctlKinfoProc("kern.proc.pid", pid)
	if err != nil {
		return processInfo{}, err
	}
	return newProcessInfo(row), nil
}

func newProcessInfo(row *unix.KinfoProc) processInfo {
	pid := int(row.Proc.P_pid)
	session, _ := unix.Getsid(pid) // fails if the process has just exited
	return processInfo{
		pid: pid, parent: int(row.Eproc.Ppid), group: int(row.Eproc.Pgid), session: session,
		started: uint64(row.Proc.P_starttime.Nano()), stopped: row.Proc.P_stat == stateStopped,
		ignored: uint64(row.Proc.P_sigignore),
	}
}
