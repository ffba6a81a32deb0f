package admin

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/etcddb"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/inodes"
)

// restoration is one run of `lockstep restore`.
type restoration struct {
	config   host.Config
	check    bool
	again    uint64
	progress host.Progress

	dropAuthentication bool
}

// run restores or checks a backup or a file of etcd. The report is nil for a backup.
func (r restoration) run(fsys pipeFS, name string) (content host.Content, report *etcddb.ImportReport, err error) {
	if r.check {
		return r.process(fsys, name)
	}
	// Mark the directory before the input is opened, which may already wait for a pipe.
	err = guardRestore(r.config.DataDir, func(locked vfs.FS) error {
		fsys.FS = locked
		content, report, err = r.process(fsys, name)
		return err
	})
	return content, report, err
}

// process opens the input, and passes it to the function of package host for its kind.
func (r restoration) process(fsys pipeFS, name string) (content host.Content, _ *etcddb.ImportReport, err error) {
	if name != fsys.Name {
		name = etcddb.Locate(name)
	}
	f, err := fsys.Open(name)
	if err != nil {
		return content, nil, err
	}
	defer f.Close()
	if !isEtcdFile(f) {
		// A pipe cannot be opened twice.
		opened := openedFS{fsys, name, f}
		if r.check {
			content, err = host.ReadBackup(r.config, opened, name, r.progress)
		} else {
			content, err = host.Restore(r.config, opened, name, r.again, r.progress)
		}
		return content, nil, err
	}
	var file *os.File
	if pipe, ok := f.(*pipeFile); ok {
		file, err = r.spool(pipe.reader)
	} else {
		file, err = os.Open(name)
	}
	if err != nil {
		return content, nil, err
	}
	defer file.Close()
	source, err := etcddb.Open(file, name, r.progress)
	if err != nil {
		return content, nil, err
	}
	report, refusal := source.Report(), r.checkAuthentication(source.Report())
	switch {
	case r.check: // a job that verifies backups has no settings, and must not fail for that
		if refusal != nil {
			report.Warnings = append(report.Warnings, "a restore would be refused: "+refusal.Error())
		}
		content, err = host.CheckImport(r.config, source)
	case refusal != nil:
		err = refusal
	default:
		content, err = host.Import(r.config, fsys, source, r.again, r.progress)
	}
	return content, report, err
}

// checkAuthentication refuses to give every client the keys that etcd has protected.
func (r restoration) checkAuthentication(report *etcddb.ImportReport) error {
	if !report.AuthEnabled || r.dropAuthentication || r.config.AuthenticatesClients() {
		return nil
	}
	return exit.New(exit.Usage, "set server.access-file to a list from `lockstep token`, or use TLS with "+
		"tls.client-certificates: required, or pass --drop-authentication",
		"etcd had authentication enabled, but with these settings any client could read and write all keys")
}

// isEtcdFile reports whether f begins like a snapshot or database of etcd. It consumes nothing of a
// pipe. It ignores errors, because the next read returns them again.
func isEtcdFile(f vfs.File) bool {
	head := make([]byte, etcddb.HeadBytes)
	if pipe, ok := f.(*pipeFile); ok {
		head, _ = pipe.reader.Peek(len(head))
	} else {
		n, _ := f.ReadAt(head, 0)
		head = head[:n]
	}
	return etcddb.Recognize(head)
}

// openedFS is a file system in which one file is open already, and is closed by its owner.
type openedFS struct {
	vfs.FS
	name string
	file vfs.File
}

func (s openedFS) Open(name string) (vfs.File, error) {
	if name != s.name {
		return s.FS.Open(name)
	}
	return borrowedFile{s.file}, nil
}

type borrowedFile struct{ vfs.File }

func (borrowedFile) Close() error { return nil }

// spool copies a pipe into a temporary file, because a database is not read sequentially. The file
// is unlinked first, so that no copy of the data outlives the process.
func (r restoration) spool(in io.Reader) (*os.File, error) {
	const hint = "etcd's data is copied to a temporary file first: set TMPDIR to a directory with room, or name a file"
	f, err := os.CreateTemp("", "lockstep-restore-")
	if err != nil {
		return nil, exit.Wrap(exit.Failure, hint, inodes.Explain(os.TempDir(), err))
	}
	err = os.Remove(f.Name())
	for done := int64(0); err == nil; {
		var n int64
		n, err = io.CopyN(f, in, pipeBufferBytes)
		done += n
		r.progress("received", done, -1)
	}
	if !errors.Is(err, io.EOF) {
		return nil, exit.Wrap(exit.Failure, hint, errors.Join(err, f.Close()))
	}
	return f, nil
}

// describeImport returns the lines that follow the result of a restore from a file of etcd.
func describeImport(r *etcddb.ImportReport) string {
	kind := "Database of a member"
	if r.Snapshot {
		kind = "Snapshot"
	}
	text := fmt.Sprintf("%s of %s at its revision %d", kind, strings.TrimSpace("etcd "+r.Version), r.Revision)
	text += fmt.Sprintf(".\nNot imported: the history (%s), %s, %s",
		human.Count(r.HistoryRecords, "record"), human.Count(r.Users, "user"), human.Count(r.Roles, "role"))
	if r.Version == "3.4" || r.Version == "3.5" { // later releases have no such API
		text += ", any keys of the v2 API"
	}
	return text + ".\n"
}
