package check

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

const (
	// terminalDelay is the time before progress is first shown on a terminal. Most checks finish
	// sooner.
	terminalDelay = 2 * time.Second
	// logDelay is the time before progress is first shown if stderr is not a terminal.
	logDelay       = 10 * time.Second
	redrawInterval = 100 * time.Millisecond

	barCells = 24
)

// progressMeter shows the progress of the check on stderr: as a bar on a terminal, and as
// occasional lines otherwise. It is safe for concurrent use.
type progressMeter struct {
	files  int
	stopCh chan struct{}

	mu          sync.Mutex
	line        *progress.Line
	file        int
	name        string
	began       time.Time // when the current file was begun
	bytesRead   int64     // of the current file
	done, total int       // keys of the current file with a verdict, and all its keys
	hidden      bool
	stopped     bool
}

// startProgressMeter starts a goroutine that redraws the meter until stop is called.
func startProgressMeter(out io.Writer, files int) *progressMeter {
	m := &progressMeter{
		line: progress.NewLine(out).Delay(terminalDelay, logDelay), files: files,
		stopCh: make(chan struct{}), hidden: true,
	}
	go m.run()
	return m
}

func (m *progressMeter) run() {
	t := time.NewTicker(redrawInterval)
	defer t.Stop()
	for {
		select {
		case <-m.stopCh:
			return
		case <-t.C:
			m.mu.Lock()
			m.show()
			m.mu.Unlock()
		}
	}
}

// stop erases the bar and stops the goroutine. It may be called more than once.
func (m *progressMeter) stop() {
	m.hide()
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.stopped {
		m.stopped = true
		close(m.stopCh)
	}
}

// beginFile resets the meter for the file with index i.
func (m *progressMeter) beginFile(i int, name string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.file, m.name, m.began, m.bytesRead, m.done, m.total, m.hidden = i, name, time.Now(), 0, 0, 0, false
}

// addBytes records that n more bytes of the file were read.
func (m *progressMeter) addBytes(n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.bytesRead += int64(n)
}

// setKeys records that the check has a verdict for `done` of the current file's `total` keys.
func (m *progressMeter) setKeys(done, total int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.done, m.total = done, total
}

// hide erases the bar until the next file begins, so that results are printed on a clean line.
func (m *progressMeter) hide() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.hidden = true
	m.line.Clear()
}

// show draws the meter. The caller must hold mu.
func (m *progressMeter) show() {
	if !m.hidden {
		m.line.Show("", fmt.Sprintf("%s file %d of %d: %s, %s, %s",
			m.bar(), m.file+1, m.files, m.formatPhase(), time.Since(m.began).Round(time.Second), m.name))
	}
}

func (m *progressMeter) formatPhase() string {
	const mebibyte = 1 << 20
	if m.total == 0 && m.done == 0 {
		return fmt.Sprintf("%d MiB read", m.bytesRead/mebibyte)
	}
	return fmt.Sprintf("%d of %s decided", m.done, pluralize(m.total, "key"))
}

// bar returns the progress bar over all files. The current file counts with the fraction of its
// keys that have a verdict.
func (m *progressMeter) bar() string {
	cells := barCells * m.file / m.files
	if m.total > 0 {
		cells += barCells * m.done / m.total / m.files
	}
	return "[" + strings.Repeat("#", cells) + strings.Repeat(".", barCells-cells) + "]"
}
