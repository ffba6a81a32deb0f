package check

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
)

const (
	// terminalDelay is how long nothing is shown: most checks end sooner.
	terminalDelay = 2 * time.Second
	// logDelay is the same where there is no terminal.
	logDelay       = 10 * time.Second
	redrawInterval = 100 * time.Millisecond

	barCells = 24
)

// progressMeter shows on stderr how far the check is: a bar on a terminal, now and then a line elsewhere.
type progressMeter struct {
	files  int
	stopCh chan struct{}

	mu          sync.Mutex
	line        *progress.Line
	file        int
	name        string
	began       time.Time // with this file
	bytesRead   int64     // bytes
	done, total int       // keys
	hidden      bool
	stopped     bool
}

// startProgressMeter begins to watch; stop ends it.
func startProgressMeter(out io.Writer, files int) *progressMeter {
	m := &progressMeter{line: progress.NewLine(out).Delay(terminalDelay, logDelay), files: files, stopCh: make(chan struct{}), hidden: true}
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

// stop ends it, and leaves no line behind.
func (m *progressMeter) stop() {
	m.hide()
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.stopped {
		m.stopped = true
		close(m.stopCh)
	}
}

// beginFile turns to a file.
func (m *progressMeter) beginFile(i int, name string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.file, m.name, m.began, m.bytesRead, m.done, m.total, m.hidden = i, name, time.Now(), 0, 0, 0, false
}

// addBytes counts what was read.
func (m *progressMeter) addBytes(n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.bytesRead += int64(n)
}

// setKeys is told how many keys of how many are decided.
func (m *progressMeter) setKeys(done, total int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.done, m.total = done, total
}

// hide removes the bar, so that results stand on lines of their own.
func (m *progressMeter) hide() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.hidden = true
	m.line.Clear()
}

// show is called with the lock held.
func (m *progressMeter) show() {
	if !m.hidden {
		m.line.Show("", fmt.Sprintf("%s file %d of %d, %s: %s, %s", m.bar(), m.file+1, m.files, m.name, m.formatPhase(), time.Since(m.began).Round(time.Second)))
	}
}

func (m *progressMeter) formatPhase() string {
	const mebibyte = 1 << 20
	if m.total == 0 && m.done == 0 {
		return fmt.Sprintf("%d MiB read", m.bytesRead/mebibyte)
	}
	return fmt.Sprintf("%d of %s decided", m.done, pluralize(m.total, "key"))
}

// bar draws how much of all files is done, where the keys of the current file are its parts.
func (m *progressMeter) bar() string {
	cells := barCells * m.file / m.files
	if m.total > 0 {
		cells += barCells * m.done / m.total / m.files
	}
	return "[" + strings.Repeat("#", cells) + strings.Repeat(".", barCells-cells) + "]"
}
