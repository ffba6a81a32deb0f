// Package progress shows on stderr how far a long command is.
package progress

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"
)

const (
	// terminalInterval is the least time between two texts on a terminal, and logInterval between two lines elsewhere.
	terminalInterval = 100 * time.Millisecond
	logInterval      = 10 * time.Second
	barCells         = 16
)

// Line is one line that changes on a terminal, and now and then a line elsewhere. One goroutine at a time may use it.
type Line struct {
	Terminal   bool
	out        io.Writer
	showAfter  time.Time // nothing is shown before
	nextUpdate time.Time // nothing is shown before unless the phase changes
	phase      string
	drawn      bool
}

// NewLine returns a line that is not shown yet.
func NewLine(out io.Writer) *Line {
	f, ok := out.(*os.File)
	return &Line{out: out, Terminal: ok && term.IsTerminal(int(f.Fd()))}
}

// Delay has nothing shown for so long from now, on a terminal and elsewhere: most commands are done by then.
func (l *Line) Delay(terminal, elsewhere time.Duration) *Line {
	l.showAfter = time.Now().Add(elsewhere)
	if l.Terminal {
		l.showAfter = time.Now().Add(terminal)
	}
	return l
}

// Show replaces the line, when the phase changes or the last text has been there for a while.
func (l *Line) Show(phase, text string) {
	now := time.Now()
	if now.Before(l.showAfter) || phase == l.phase && now.Before(l.nextUpdate) {
		return
	}
	l.phase = phase
	if !l.Terminal {
		l.nextUpdate = now.Add(logInterval)
		fmt.Fprintln(l.out, text)
		return
	}
	l.nextUpdate, l.drawn = now.Add(terminalInterval), true
	fmt.Fprintf(l.out, "\r\x1b[K%s", text)
}

// Clear removes the line, so that results stand on lines of their own.
func (l *Line) Clear() {
	if l.drawn {
		fmt.Fprint(l.out, "\r\x1b[K")
		l.drawn = false
	}
}

// Bar draws how much is done of what there is.
func Bar(done, of float64) string {
	cells := int(max(0, min(1, done/max(of, 1e-9))) * barCells)
	return "[" + strings.Repeat("#", cells) + strings.Repeat(".", barCells-cells) + "]"
}
