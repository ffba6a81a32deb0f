package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// This file decides whether a disk has room for a successor, and which old files make way for it.

const (
	// keepName is an empty file in a set of old files. No replacement deletes such a set.
	keepName = "KEEP"
	// replacedKeptMax is how many sets without that file are kept.
	replacedKeptMax = 3
	// A replacement creates about probeFiles small files and directories before it deletes any.
	probeFiles, probeFileBytes = 12, 4 << 10
)

// OldFiles are the files of a node that waits for its replacement.
type OldFiles struct {
	FS      vfs.FS
	Dir     string
	Options Options // of the successor's store
	// Keep is set if the files may be the only copy of a write. Only an operator deletes them. The
	// methods also set it if the files record diverged logs.
	Keep bool
	// KeepEarlier is set if SetAside must not delete earlier sets either.
	KeepEarlier bool

	probed bool // files could be created, and the disk has not been full since
}

// DeletedSet describes a set of old files that a replacement has deleted.
type DeletedSet struct {
	Path   string
	Bytes  int64
	Reason string
}

// Fingerprint returns a text that changes if one of the store's files is added, removed or resized,
// or modified on a file system that records times. It is empty if there is none, and reads no log.
func (o *OldFiles) Fingerprint() (string, error) {
	names, err := listOwnFiles(o.FS, o.Dir)
	var text []byte
	for _, name := range slices.DeleteFunc(names, isTemp) {
		text = append(text, name...)
		f, err := o.FS.Open(path.Join(o.Dir, name))
		if isResourceShortage(err) {
			return "", err
		} else if err != nil {
			continue // an unreadable file can still be moved
		}
		size, _ := f.Size()
		text = fmt.Appendf(text, " %d ", size)
		if f, ok := f.(interface{ Stat() (fs.FileInfo, error) }); ok {
			if info, err := f.Stat(); err == nil {
				text = fmt.Appendf(text, "%d ", info.ModTime().UnixNano())
			}
		}
		f.Close()
	}
	return string(text), err
}

// CheckRoom returns an error that says what to do if SetAside or the successor would fail for lack
// of disk space. Before that, it deletes the store's temporary files. The caller holds the lock.
func (o *OldFiles) CheckRoom() error {
	o.Keep = o.Keep || hasDiverged(o.FS, o.Dir)
	err := o.checkRoom()
	if err != nil && removeTempFiles(o.FS, o.Dir) == nil {
		err = o.checkRoom()
	}
	o.probed = err == nil
	return err
}

func (o *OldFiles) checkRoom() error {
	free, err := o.FS.FreeBytes(o.Dir)
	if err != nil {
		return o.probe() // the free space is unknown, so let the replacement try
	}
	var copied, need int64
	for _, sub := range []string{logDir, snapshotDir} {
		// A successor takes a segment and a prepared one, and then receives a snapshot. That may be
		// larger than the old ones, or the first.
		dir, segment := path.Join(o.Dir, sub), o.Options.WithDefaults().SegmentBytes
		bytes, snapshot := storedBytes(o.FS, o.Dir, sub)
		least := snapshot + segment/4
		if sub == logDir {
			least = 2 * segment
		}
		if err := makeDir(o.FS, dir); errors.Is(err, fs.ErrExist) {
			return fmt.Errorf("%s leads nowhere: if it is a link to another disk, mount that disk", dir)
		}
		// Files on another file system are copied. Linux reports that also for a name without a
		// file.
		if !errors.Is(o.FS.Rename(path.Join(dir, probeName(0)), path.Join(o.Dir, probeName(0))), syscall.EXDEV) {
			need += least
			continue
		}
		if free, err := o.FS.FreeBytes(dir); err == nil && free+bytes < least {
			return noRoomError(dir, least-bytes, roomAdvice)
		}
		copied += bytes
	}
	deletable, err := listDeletable(o.FS, o.Dir)
	if err != nil {
		return err
	}
	// More is needed only next to files that stay: a small disk may never have had it.
	advice := roomAdvice
	if next, _, _ := nextReplacedDir(o.FS, o.Dir); o.Keep || isKept(o.FS, next) {
		need = o.successorBytes(o.Dir)
		advice = "the old files may be the only copy of a write, so they are not deleted: " + advice +
			", or stop the node and move the directory's contents to another disk"
	} else {
		deletable = append(deletable, o.Dir)
	}
	for _, set := range deletable {
		need -= setBytes(o.FS, set)
	}
	if need = copied + max(need, probeFiles*probeFileBytes); free < need {
		return noRoomError(o.Dir, need, advice)
	}
	return o.probe()
}

const roomAdvice = "free some space, or enlarge the disk"

func noRoomError(dir string, need int64, advice string) error {
	return fmt.Errorf("the disk of %s has no room for the replacement, which needs %d free bytes: %s",
		dir, need, advice)
}

// probe creates and removes some files, since free bytes show neither a quota nor a lack of inodes.
// It does not repeat that after a success, so that an operator can copy the directory undisturbed.
func (o *OldFiles) probe() (err error) {
	if o.probed {
		return nil
	}
	fsys := o.FS
	defer trackFiles(&fsys).assertFinished(nil)
	for i := 0; i < probeFiles && err == nil; i++ {
		name := path.Join(o.Dir, probeName(i))
		_ = fsys.Remove(name) // a crash may have left it; Create fails if it is still there
		var f vfs.File
		if f, err = fsys.Create(name); err == nil {
			defer fsys.Remove(name)
			err = errors.Join(f.Preallocate(probeFileBytes), f.Close())
		}
	}
	if err != nil {
		return &FailedError{Op: "create", File: "a file in " + o.Dir, Err: err}
	}
	return nil
}

func probeName(i int) string { return "PROBE-" + strconv.Itoa(i) + tempSuffix }

// successorBytes estimates the free space that a successor needs, from the files of a predecessor:
// as much log, a prepared segment, a snapshot and the next one. It adds the reserve, or at least a
// segment.
func (o *OldFiles) successorBytes(set string) int64 {
	options := o.Options.WithDefaults()
	log, _ := storedBytes(o.FS, set, logDir)
	_, snapshot := storedBytes(o.FS, set, snapshotDir)
	margin := max(options.SegmentBytes, options.DiskReserveBytes)
	return max(log, options.SegmentBytes) + options.SegmentBytes + 2*snapshot + margin
}

// prune deletes the oldest sets until they are few enough and the successor has room.
func (o *OldFiles) prune() (deleted []DeletedSet, err error) {
	all, _, err := listReplaced(o.FS, o.Dir)
	if len(all) == 0 || o.KeepEarlier {
		return nil, err
	}
	need := o.successorBytes(all[len(all)-1])
	sets, err := listDeletable(o.FS, o.Dir)
	for ; err == nil && len(sets) > 0; sets = sets[1:] {
		set := DeletedSet{Path: sets[0], Bytes: setBytes(o.FS, sets[0])}
		if free, unknown := o.FS.FreeBytes(o.Dir); unknown == nil && free < need {
			set.Reason = fmt.Sprintf("the successor needs %d bytes, and %d are free", need, free)
		} else if len(sets) > replacedKeptMax {
			set.Reason = fmt.Sprintf("only the last %d sets are kept", replacedKeptMax)
		} else {
			break
		}
		deleted = append(deleted, set)
		if err = removeFiles(o.FS, set.Path); err == nil {
			// A directory to which an operator has added a file is not empty, and stays.
			for _, name := range []string{logDir, snapshotDir, lockName, completeName, ""} {
				_ = o.FS.Remove(path.Join(set.Path, name))
			}
		}
	}
	return deleted, err
}

// listDeletable returns the sets of old files that a replacement may delete, oldest first.
func listDeletable(fsys vfs.FS, dir string) ([]string, error) {
	sets, _, err := listReplaced(fsys, dir)
	return slices.DeleteFunc(sets, func(set string) bool { return isKept(fsys, set) }), err
}

// isKept reports whether a set has the file keepName, or may have it.
func isKept(fsys vfs.FS, set string) bool {
	names, err := listNames(fsys, set)
	return err != nil || slices.Contains(names, keepName)
}

func setBytes(fsys vfs.FS, set string) int64 {
	log, _ := storedBytes(fsys, set, logDir)
	snapshots, _ := storedBytes(fsys, set, snapshotDir)
	return log + snapshots
}

// storedBytes returns the total and the largest size of the store's readable files in a
// subdirectory, except for temporary ones.
func storedBytes(fsys vfs.FS, dir, sub string) (total, largest int64) {
	defer trackFiles(&fsys).assertFinished(nil)
	names, _ := fsys.List(path.Join(dir, sub)) // SetAside reports an unreadable directory
	for _, name := range names {
		if isTemp(name) || !isOwnFile(sub, name) {
			continue
		}
		if f, err := fsys.Open(path.Join(dir, sub, name)); err == nil {
			size, _ := f.Size()
			total, largest = total+size, max(largest, size)
			f.Close()
		}
	}
	return total, largest
}

func isTemp(name string) bool { return strings.HasSuffix(name, tempSuffix) }

// removeTempFiles deletes the store's temporary files, which hold nothing that recovery reads.
func removeTempFiles(fsys vfs.FS, dir string) error {
	files, err := listOwnFiles(fsys, dir)
	for _, name := range files {
		if isTemp(name) && err == nil {
			err = removeDurably(fsys, path.Join(dir, name))
		}
	}
	return err
}
