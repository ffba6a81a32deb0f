package admin

import (
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
)

// quietFor is how long nothing is shown: most backups are done by then.
const quietFor = time.Second

// Meter shows on stderr how many bytes are done.
type Meter struct{ *progress.Line }

// NewMeter returns a meter that shows nothing yet.
func NewMeter(out io.Writer) Meter { return Meter{progress.NewLine(out).Quiet(quietFor, quietFor)} }

// Show draws what is done, if the last time is long enough ago.
func (m Meter) Show(phase string, done, of int64) {
	if of < 0 { // it comes through a pipe
		m.Line.Show(phase, fmt.Sprintf("%s %s", phase, Bytes(done)))
		return
	}
	m.Line.Show(phase, fmt.Sprintf("%s %s %s of %s", progress.Bar(float64(done), float64(of)), phase, Bytes(done), Bytes(of)))
}

// Bytes is a size for people.
func Bytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30))
	case n >= 1<<20:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f KiB", float64(n)/(1<<10))
}
