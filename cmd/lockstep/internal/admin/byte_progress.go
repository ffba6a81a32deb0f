package admin

import (
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
)

// progressDelay is how long nothing is shown: most backups are done by then.
const progressDelay = time.Second

// byteProgress shows on stderr how many bytes are done.
type byteProgress struct{ *progress.Line }

// newByteProgress returns a meter that shows nothing yet.
func newByteProgress(out io.Writer) byteProgress {
	return byteProgress{progress.NewLine(out).Delay(progressDelay, progressDelay)}
}

// update draws what is done, if the last time is long enough ago.
func (m byteProgress) update(phase string, done, of int64) {
	if of < 0 { // it comes through a pipe
		m.Line.Show(phase, fmt.Sprintf("%s %s", phase, formatBytes(done)))
		return
	}
	m.Line.Show(phase, fmt.Sprintf("%s %s %s of %s", progress.Bar(float64(done), float64(of)), phase, formatBytes(done), formatBytes(of)))
}

// formatBytes is a size for people.
func formatBytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30))
	case n >= 1<<20:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f KiB", float64(n)/(1<<10))
}
