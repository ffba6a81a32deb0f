package admin

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
)

// partSuffix is appended to the name of a backup file while the file is being written.
const partSuffix = ".part"

// backupResult describes a saved backup. `lockstep backup --json` prints it.
type backupResult struct {
	File  string `json:"file"`
	Bytes int64  `json:"bytes"`
	// Index is the index of the last Raft log entry that the backup includes.
	Index uint64 `json:"index"`
	// Warnings say what a backup from a data directory may lack.
	Warnings []string `json:"warnings,omitempty"`
}

// saveBackupFile saves a backup in a new file; the function `download` writes the backup's bytes.
// The file gets its name only after it was fsynced and verified.
func saveBackupFile(fsys vfs.FS, name string, download func(io.Writer) error) (saved backupResult, err error) {
	err = createAtomically(fsys, name, func(part string) (err error) {
		saved, err = downloadAndVerify(fsys, part, download)
		return err
	})
	if err != nil {
		return backupResult{}, err
	}
	saved.File = name
	return saved, nil
}

// createAtomically lets the function `create` make and fsync a temporary file with the suffix
// ".part", and then renames it, so a file with the final name is always complete. An existing file
// is never overwritten.
func createAtomically(fsys vfs.FS, name string, create func(part string) error) error {
	if err := requireAbsent(fsys, name); err != nil {
		return err
	}
	part := name + partSuffix
	if isStream(part) {
		return exit.New(exit.Failure, "name another file",
			"%s is a pipe or a device, and a file of that name is needed for a moment", part)
	}
	// A command that was killed may have left its temporary file.
	if err := removeIfExists(fsys, part); err != nil {
		return err
	}
	err := create(part)
	if err == nil {
		err = requireAbsent(fsys, name) // the file may have appeared meanwhile
	}
	if err == nil {
		err = fsys.Rename(part, name)
	}
	if err != nil {
		return errors.Join(err, removeIfExists(fsys, part))
	}
	return fsys.SyncDir(filepath.Dir(name))
}

// requireAbsent returns an error if the named file exists, or if its absence cannot be verified.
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

// downloadAndVerify creates a temporary file at the path `part`, and lets the function `download`
// write a backup into it. It then fsyncs the file, and reads it back to verify its checksums.
func downloadAndVerify(fsys vfs.FS, part string, download func(io.Writer) error) (backupResult, error) {
	f, err := fsys.Create(part)
	if err != nil {
		return backupResult{}, exit.Wrap(exit.Failure,
			"name a file in a directory that exists and can be written, or - for standard output", err)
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

// verifyBackup reads the entire backup at the path `part`, which verifies its checksums, so that an
// incomplete download is never kept. It returns the backup's size and Raft log index.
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
