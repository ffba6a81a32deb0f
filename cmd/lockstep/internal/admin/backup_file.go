package admin

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
)

// partSuffix is the ending of a file that is being written.
const partSuffix = ".part"

// backupResult is what `lockstep backup` reports of a file.
type backupResult struct {
	File  string `json:"file"`
	Bytes int64  `json:"bytes"`
	Index uint64 `json:"index"` // of the last entry of the log that is in it
}

// saveBackupFile has download write a backup and keeps it under the name, durably. It never writes over a file.
func saveBackupFile(fsys vfs.FS, name string, download func(io.Writer) error) (backupResult, error) {
	if err := requireAbsent(fsys, name); err != nil {
		return backupResult{}, err
	}
	part := name + partSuffix
	if isStream(part) {
		return backupResult{}, exit.New(exit.Failure, "name another file", "%s is a pipe or a device, and a file of that name is needed for a moment", part)
	}
	if err := fsys.Remove(part); err != nil && !errors.Is(err, fs.ErrNotExist) { // of one that was killed
		return backupResult{}, err
	}
	saved, err := downloadAndVerify(fsys, part, download)
	if err == nil {
		err = fsys.Rename(part, name)
	}
	if err != nil {
		return backupResult{}, errors.Join(err, removeIfExists(fsys, part))
	}
	saved.File = name
	return saved, fsys.SyncDir(filepath.Dir(name))
}

func requireAbsent(fsys vfs.FS, name string) error {
	f, err := fsys.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = errors.Join(fmt.Errorf("%s exists already", name), f.Close())
	}
	return exit.Wrap(exit.Failure, "name another file, or move this one away", err)
}

func removeIfExists(fsys vfs.FS, part string) error {
	if err := fsys.Remove(part); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// downloadAndVerify downloads into a new file and reads it again.
func downloadAndVerify(fsys vfs.FS, part string, download func(io.Writer) error) (backupResult, error) {
	f, err := fsys.Create(part)
	if err != nil {
		return backupResult{}, exit.Wrap(exit.Failure, "name a file in a directory that exists and can be written, or - for standard output", err)
	}
	if err = download(io.NewOffsetWriter(f, 0)); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return backupResult{}, err
	}
	saved, err := verifyBackup(fsys, part)
	return saved, exit.Wrap(exit.BadData, "it was not kept; try again", err)
}

// verifyBackup reads all of a file, so that nothing incomplete is ever kept as a backup.
func verifyBackup(fsys vfs.FS, part string) (backupResult, error) {
	r, err := storage.OpenBackup(fsys, part)
	for err == nil {
		_, err = r.Next()
	}
	if !errors.Is(err, io.EOF) {
		return backupResult{}, err
	}
	return backupResult{Bytes: r.Bytes(), Index: r.Mark().Index}, r.Close()
}
