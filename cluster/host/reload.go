package host

import (
	"context"
	"os"
	"slices"
	"sync/atomic"
	"time"
)

// fileWatcher polls a set of files, and reloads them when they change.
type fileWatcher struct {
	description string // for the log
	files       []string
	load        func() error

	lastSeen, lastLoaded []fileStamp // the files' stamps at the last poll and at the last load
	// failure is the error of the last load. If it is not nil, older contents are in use.
	failure atomic.Pointer[error]
}

// fileStamp identifies a version of a file by its size and modification time.
type fileStamp struct {
	size     int64
	modified time.Time
}

// newFileWatcher returns a watcher of the files. The argument `what` describes them in log lines,
// such as "certificate". newFileWatcher must be called before the files are first read, so that no
// change is missed. The caller then sets the watcher's load function.
func newFileWatcher(what string, files ...string) *fileWatcher {
	w := &fileWatcher{description: what, files: files}
	w.lastLoaded = w.stamps()
	w.lastSeen = w.lastLoaded
	return w
}

// stamps returns the size and modification time of each file. They are zero for a file that can't
// be examined; loading that file reports the error.
func (w *fileWatcher) stamps() []fileStamp {
	all := make([]fileStamp, len(w.files))
	for i, file := range w.files {
		if s, err := os.Stat(file); err == nil {
			all[i] = fileStamp{s.Size(), s.ModTime()}
		}
	}
	return all
}

// poll reloads the files if they have changed and then stayed the same since the previous poll. It
// requires that because a certificate and its key are not replaced at the same moment. The result
// `read` is true if poll loaded the files, or failed to for the first time.
//
// A failed load is repeated, since a certificate can become valid, or a file readable, without a
// change of its stamp.
func (w *fileWatcher) poll() (read bool, err error) {
	now := w.stamps()
	stable := slices.Equal(now, w.lastSeen)
	w.lastSeen = now
	unchanged := slices.Equal(now, w.lastLoaded)
	if !stable || (unchanged && w.failure.Load() == nil) {
		return false, nil
	}
	w.lastLoaded = now
	if err = w.load(); err == nil {
		w.failure.Store(nil)
		return true, nil
	}
	w.failure.Store(new(err))
	if unchanged {
		return false, nil
	}
	return true, err
}

// runReloader reloads the certificate and the access file when they change, and warns before the
// certificate expires. It runs until ctx ends.
func (h *Host) runReloader(ctx context.Context) {
	if len(h.security.watchers) == 0 {
		return
	}
	if h.security.keyring != nil && h.applicant == nil { // an applicant has no peers
		h.goroutines.Go(func() { h.runTLSProbes(ctx) })
	}
	ticker := time.NewTicker(reloadInterval)
	defer ticker.Stop()
	var last certExpiryWarning
	for {
		if h.security.keyring != nil {
			h.warnOfExpiry(&last)
			h.recordAdvertisedHosts()
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		for _, w := range h.security.watchers {
			switch read, err := w.poll(); {
			case err != nil:
				h.log.Error(w.description+" can't be used, what it held before stays in use", "error", err.Error())
			case read:
				h.log.Info(w.description + " read again")
				if w == h.security.tlsFiles {
					h.onTLSReload()
				}
			}
		}
	}
}
