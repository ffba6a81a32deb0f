//go:build !linux

package process

import "syscall"

// dieWithParent does nothing, since only Linux has a parent-death signal. The child watches
// ParentFD instead.
func dieWithParent(*syscall.SysProcAttr) {}
