package main

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/lockstepdb/lockstep/chaos/run"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/outcome"
)

// mergedLog is the lines of all nodes and of the harness, each after its virtual time in seconds.
// It is not buffered, so it is complete after a panic.
type mergedLog struct {
	began time.Time
	last  run.Progress // only noteProgress uses it

	mu       sync.Mutex
	file     *os.File
	digest   *xxhash.Digest
	earliest string // the message of the first failure in the file
}

func newMergedLog() (*mergedLog, error) {
	f, err := os.Create(outcome.LogFile)
	return &mergedLog{began: time.Now(), file: f, digest: xxhash.New()}, err
}

// write appends a line to the merged log, and to the node's own unless that is nil.
func (l *mergedLog) write(line []byte, own *os.File) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	line = fmt.Appendf(nil, "%10.6f %s", time.Since(l.began).Seconds(), line)
	// One line has a limit of the real machine.
	if !bytes.Contains(line, []byte("open files are limited")) {
		l.digest.Write(line)
	}
	if own != nil {
		own.Write(line)
	}
	_, err := l.file.Write(line)
	return err
}

func (l *mergedLog) hash() uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.digest.Sum64()
}

// printf logs a line of the harness.
func (l *mergedLog) printf(format string, args ...any) {
	_ = l.write(fmt.Appendf(nil, "=== "+format+"\n", args...), nil) // the verdict does not need it
}

// markFailure inserts a line at the moment of a violation, which a check may find only after the
// run. It returns the failure's message.
func (l *mergedLog) markFailure(at time.Time, check, text string) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	seconds := at.Sub(l.began).Seconds()
	all, _ := os.ReadFile(l.file.Name()) // the verdict does not need the mark
	later := all
	for line := range bytes.Lines(all) {
		const rounding = 1e-6
		var logged float64
		if _, err := fmt.Sscan(string(line), &logged); err == nil && logged > seconds+rounding {
			break
		}
		later = later[len(line):]
	}
	_, _ = l.file.Seek(-int64(len(later)), io.SeekEnd)
	fmt.Fprintf(l.file, "%10.6f === FAILED %s: %s\n%s", seconds, check, text, later)
	message := fmt.Sprintf("%s: at %.3f s, %s", check, seconds, text)
	if before := all[:len(all)-len(later)]; !bytes.Contains(before, []byte("=== FAILED ")) {
		l.earliest = message
	}
	return message
}

// earliestFirst moves the failure that the log's excerpt shows to the front. Shrinking keeps it.
func (l *mergedLog) earliestFirst(failures []string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := slices.Index(failures, l.earliest); i > 0 {
		return slices.Concat(failures[i:i+1], failures[:i], failures[i+1:])
	}
	return failures
}

// noteProgress logs the phases and the faults of chaos's runner.
func (l *mergedLog) noteProgress(p run.Progress) {
	if p.Phase != l.last.Phase || !slices.Equal(p.Active, l.last.Active) {
		l.printf("%s; active faults: %q", p.Phase, p.Active)
	}
	l.last = p
}

// forNode returns the output of a node's process, which also goes to the file with that name.
func (l *mergedLog) forNode(slot int, name string) (io.Writer, error) {
	own, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	return nodeLog{l, own, slot}, err
}

type nodeLog struct {
	merged *mergedLog
	own    *os.File
	slot   int
}

func (l nodeLog) Write(line []byte) (int, error) {
	return len(line), l.merged.write(fmt.Appendf(nil, "n%d  %s", l.slot, line), l.own)
}

// omitTime drops slog's time, since each line begins with the virtual time.
func omitTime(_ []string, a slog.Attr) slog.Attr {
	if a.Key == slog.TimeKey {
		return slog.Attr{}
	}
	return a
}
