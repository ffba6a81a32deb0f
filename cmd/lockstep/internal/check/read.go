package check

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/readers"
)

// historyFileNames are the file names under which a history is looked for in a directory.
var historyFileNames = []string{"history.jsonl", "history.edn", "history.txt"}

// readHistory reads the history that an argument names: a file, a directory, or "-" for stdin.
func (s *settings) readHistory(ctx context.Context, name string, p *progressMeter) (*history.History, error) {
	h, err := s.readPath(readMonitor{ctx, p}, name)
	if err != nil {
		return nil, err
	}
	h.Origin.File = name
	if s.InitialGiven {
		h.Origin.Initial = history.Of(s.Initial)
		h.Origin.AlwaysRevision = false // the store was never empty
	}
	return h, nil
}

// readGuess reads an optional file next to the history file `name`, which gives the likely
// revisions of the writes whose outcome is unknown. It returns nil if there is no such file, or if
// the history h has no transactions.
func readGuess(name string, h *history.History) (map[int]uint64, error) {
	if name == "-" || !h.Origin.Transactions {
		return nil, nil
	}
	if at, err := os.Stat(name); err == nil && at.IsDir() {
		name = filepath.Join(name, historyFileNames[0])
	}
	guess, err := linearizability.ReadGuess(name, h)
	return guess, exit.Wrap(exit.BadData, "remove the file to check without it", err)
}

func (s *settings) readPath(from readMonitor, name string) (*history.History, error) {
	if name == "-" {
		return s.parse(from.wrap(s.In), "standard input")
	}
	at, err := os.Stat(name)
	if err == nil && at.IsDir() {
		return s.readDir(from, name)
	}
	return s.readFile(from, name)
}

func (s *settings) readFile(from readMonitor, name string) (*history.History, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, exit.Wrap(exit.BadData, "", err)
	}
	defer f.Close()
	return s.parse(from.wrap(f), name)
}

func (s *settings) parse(r io.Reader, name string) (*history.History, error) {
	h, err := readers.Read(r, readers.Options{Format: s.Format, Model: s.Model, File: name})
	return h, exit.Wrap(exit.BadData, "", err)
}

// readDir reads the history in a run's directory. That is a file from historyFileNames, or the
// per-client files of etcd's robustness tests.
func (s *settings) readDir(from readMonitor, dir string) (*history.History, error) {
	for _, name := range historyFileNames {
		file := filepath.Join(dir, name)
		if _, err := os.Stat(file); err == nil {
			return s.readFile(from, file)
		}
	}
	clients, err := readers.EtcdRunFiles(os.DirFS(dir))
	if err != nil {
		return nil, exit.Wrap(exit.BadData, "", err)
	}
	if len(clients) == 0 {
		return nil, exit.New(exit.BadData, "name a file",
			"%s holds no history: none of %v, nor client-*/operations.json", dir, historyFileNames)
	}
	if s.Format != "auto" && s.Format != "etcd-robustness" {
		return nil, exit.New(exit.BadData, "", "%s is a run of etcd's robustness tests, not %s", dir, s.Format)
	}
	h, err := readers.ReadEtcdRun(os.DirFS(dir), clients)
	if err != nil {
		return nil, exit.Wrap(exit.BadData, "", fmt.Errorf("%s: %w", dir, err))
	}
	return h, nil
}

// readMonitor wraps readers so that they report their progress to the meter, and fail once ctx is
// canceled.
type readMonitor struct {
	ctx   context.Context
	meter *progressMeter
}

func (s readMonitor) wrap(r io.Reader) io.Reader { return &monitoredReader{s, r} }

// monitoredReader reads a history file, reports the bytes read to the progress meter, and fails
// once the context is canceled.
type monitoredReader struct {
	readMonitor
	r io.Reader
}

func (w *monitoredReader) Read(b []byte) (int, error) {
	if err := w.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := w.r.Read(b)
	w.meter.addBytes(n)
	return n, err
}

// formatReadError returns why a file is unreadable. It omits the file name from a syntax error,
// because the caller prints the name.
func formatReadError(err error) string {
	var bad *readers.Error
	if !errors.As(err, &bad) {
		return err.Error()
	}
	if bad.Line == 0 {
		return bad.Reason
	}
	return fmt.Sprintf("line %d: %s", bad.Line, bad.Reason)
}
