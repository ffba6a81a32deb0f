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

// Saved is what `lockstep backup` reports of a file.
type Saved struct {
	File  string `json:"file"`
	Bytes int64  `json:"bytes"`
	Index uint64 `json:"index"` // of the last entry of the log that is in it
}

// Save has download write a backup and keeps it under the name, durably. It never writes over a file.
func Save(fsys vfs.FS, name string, download func(io.Writer) error) (Saved, error) {
	if err := absent(fsys, name); err != nil {
		return Saved{}, err
	}
	part := name + partSuffix
	if IsStream(part) {
		return Saved{}, exit.New(exit.Failure, "name another file", "%s is a pipe or a device, and a file of that name is needed for a moment", part)
	}
	if err := fsys.Remove(part); err != nil && !errors.Is(err, fs.ErrNotExist) { // of one that was killed
		return Saved{}, err
	}
	saved, err := write(fsys, part, download)
	if err == nil {
		err = fsys.Rename(part, name)
	}
	if err != nil {
		return Saved{}, errors.Join(err, removed(fsys, part))
	}
	saved.File = name
	return saved, fsys.SyncDir(filepath.Dir(name))
}

func absent(fsys vfs.FS, name string) error {
	f, err := fsys.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = errors.Join(fmt.Errorf("%s exists already", name), f.Close())
	}
	return exit.Wrap(exit.Failure, "name another file, or move this one away", err)
}

func removed(fsys vfs.FS, part string) error {
	if err := fsys.Remove(part); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// write downloads into a new file and reads it again.
func write(fsys vfs.FS, part string, download func(io.Writer) error) (Saved, error) {
	f, err := fsys.Create(part)
	if err != nil {
		return Saved{}, exit.Wrap(exit.Failure, "name a file in a directory that exists and can be written, or - for standard output", err)
	}
	if err = download(io.NewOffsetWriter(f, 0)); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return Saved{}, err
	}
	saved, err := check(fsys, part)
	return saved, exit.Wrap(exit.BadData, "it was not kept; try again", err)
}

// check reads all of a file, so that nothing incomplete is ever kept as a backup.
func check(fsys vfs.FS, part string) (Saved, error) {
	r, err := storage.OpenBackup(fsys, part)
	for err == nil {
		_, err = r.Next()
	}
	if !errors.Is(err, io.EOF) {
		return Saved{}, err
	}
	return Saved{Bytes: r.Bytes(), Index: r.Mark().Index}, r.Close()
}
