package admin

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/serve"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
)

// backupDirectory writes a backup of a stopped node's data directory to w, and returns warnings.
func backupDirectory(ctx context.Context, dir string, w io.Writer, progress host.Progress) ([]string, error) {
	if _, err := os.ReadDir(dir); err != nil {
		return nil, exit.Wrap(exit.BadData, "name a node's data directory that you may read", err)
	}
	if files, err := (&storage.OldFiles{FS: vfs.OS(), Dir: dir}).Fingerprint(); files == "" && err == nil {
		return nil, exit.New(exit.BadData, "name the directory that is the node's data-dir",
			"%s is not a node's data directory", dir)
	}
	// A shared lock keeps a node out. Unlike the node's own lock it writes nothing, so it works on
	// a read-only mount. A directory without the file is not in use.
	if lock, err := os.Open(filepath.Join(dir, "LOCK")); err == nil {
		defer lock.Close()
		if errors.Is(syscall.Flock(int(lock.Fd()), syscall.LOCK_SH|syscall.LOCK_NB), syscall.EWOULDBLOCK) {
			return nil, exit.New(exit.Failure,
				"stop the node; one that has loaded its data also serves `lockstep backup FILE --stale`",
				"a running node has locked %s", dir)
		}
	}
	warnings, err := host.BackupDirectory(ctx, vfs.OS(), dir, w, progress)
	if err != nil && ctx.Err() == nil {
		err = serve.ClassifyError(err)
	}
	return warnings, err
}
