// Package inodes distinguishes a file system without free inodes from a full one. The kernel
// reports both as ENOSPC, but deleting large files helps only with the latter.
package inodes

import (
	"errors"
	"fmt"
	"syscall"
)

// ErrUsedUp means that a file system has free bytes, but no free inode. It matches syscall.ENOSPC.
var ErrUsedUp = fmt.Errorf("%w, because no inode is free", syscall.ENOSPC)

// Advice says what to do about ErrUsedUp.
const Advice = "delete other programs' files (`df -i` counts the inodes), or enlarge the file system"

// Explain returns ErrUsedUp if that is why a file or directory could not be created in dir with
// the error err. Otherwise it returns err.
func Explain(dir string, err error) error {
	var st syscall.Statfs_t
	if errors.Is(err, syscall.ENOSPC) && syscall.Statfs(dir, &st) == nil && areUsedUp(&st) {
		return ErrUsedUp
	}
	return err
}

// areUsedUp reports whether only inodes are lacking. btrfs reports no inodes at all. XFS and ZFS
// compute the free inodes from the free bytes, so they also report none when the disk is full.
func areUsedUp(st *syscall.Statfs_t) bool {
	const freeBytesMin = 1 << 20
	return st.Files > 0 && st.Ffree == 0 && int64(st.Bavail)*int64(st.Bsize) >= freeBytesMin
}
