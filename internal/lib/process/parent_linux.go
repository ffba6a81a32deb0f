package process

import "syscall"

// dieWithParent makes the kernel kill the child when this process exits. It uses SIGKILL because a
// paused child would not handle another signal, and a killed node loses no data.
func dieWithParent(a *syscall.SysProcAttr) { a.Pdeathsig = syscall.SIGKILL }
