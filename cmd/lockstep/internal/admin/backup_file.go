package admin

import (
	"errors"
	"io"
	"os"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/outfile"
)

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
func saveBackupFile(name string, download func(io.Writer) error) (saved backupResult, err error) {
	err = outfile.Create(name, func(f *os.File) (err error) {
		if err := download(io.NewOffsetWriter(f, 0)); err != nil { // leaves f at its start
			return err
		}
		saved, err = verifyBackup(pipeFS{Name: name, In: f}, name)
		return exit.Wrap(exit.BadData, "it was not kept; try again", err)
	})
	saved.File = name
	return saved, err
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
