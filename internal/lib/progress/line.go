// Package progress shows the progress of a long-running command on stderr. Start with NewLine.
package progress

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/terminal"
)

const (
	// terminalInterval is the minimum time between two updates on a terminal, and logInterval
	// between two lines in a file or pipe.
	terminalInterval = 100 * time.Millisecond
	logInterval      = 10 * time.Second
	barCells         = 16
)

// Line is a progress line. On a terminal it is redrawn in place and cut to the width, so what
// matters most should come first. In a file or pipe, or with TERM=dumb, an occasional new line is
// printed. It is not safe for concurrent use.
type Line struct {
	Terminal   bool
	out        io.Writer
	showAfter  time.Time // nothing is shown before this time
	nextUpdate time.Time // before this time, only a new phase is shown
	phase      string
	drawn      bool
}

// defaultColumns is assumed for a terminal that reports no size, such as a serial console.
const defaultColumns = 80

// NewLine returns a progress line that writes to out.
func NewLine(out io.Writer) *Line {
	return &Line{out: out, Terminal: terminal.Is(out) && os.Getenv("TERM") != "dumb"}
}

// Delay suppresses the line for an initial period, so that a quick command shows no progress. The
// first argument is that period on a terminal, and the second in a file or pipe. Delay returns l.
func (l *Line) Delay(onTerminal, elsewhere time.Duration) *Line {
	l.showAfter = time.Now().Add(elsewhere)
	if l.Terminal {
		l.showAfter = time.Now().Add(onTerminal)
	}
	return l
}

// Show updates the line with text. Updates are rate-limited, except when phase, a label that is not
// printed, differs from that of the previous update.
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
	// A terminal that is narrowed may reflow the line into several rows. So the cursor waits at the
	// line's start, and ESC [ J erases the rows below. Some text must precede that code, because
	// tmux copies the screen to its scrollback if the code arrives in the top left corner. With
	// the cursor at the start, the output of another process overwrites the line.
	//
	// The new width may be reported late, so ESC [ ?7l turns wrapping off. The same write turns it
	// on again, so that no signal leaves it off.
	text = truncate(human.Clean(text), cmp.Or(terminal.Columns(l.out), defaultColumns))
	fmt.Fprintf(l.out, "\r\x1b[K\x1b[?7l%s\x1b[?7h\x1b[J\r", text)
}

// truncate cuts text so that the last of the columns stays empty, since some terminals wrap as soon
// as it is written.
func truncate(text string, columns int) string {
	if terminal.Width(text) < columns {
		return text
	}
	kept := ""
	for i := range text {
		if terminal.Width(text[:i]+"…") >= columns {
			break
		}
		kept = text[:i] + "…"
	}
	if end := strings.LastIndex(kept, ", "); end > columns/2 {
		return kept[:end] // rather than half of a figure
	}
	return kept
}

// Clear erases the line from a terminal, so that other output starts on a clean line.
func (l *Line) Clear() {
	if l.drawn {
		fmt.Fprint(l.out, "\r \x1b[J\r\x1b[K") // the blank is the text before ESC [ J; see Show
		l.drawn = false
	}
}

// Bar returns a progress bar that is filled to `done` out of the total `of`.
func Bar(done, of float64) string {
	cells := int(max(0, min(1, done/max(of, 1e-9))) * barCells)
	return "[" + strings.Repeat("#", cells) + strings.Repeat(".", barCells-cells) + "]"
}
