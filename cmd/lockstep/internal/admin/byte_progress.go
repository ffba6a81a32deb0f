package admin

import (
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

// progressDelay is the time before progress is first shown. Most backups finish sooner.
const progressDelay = time.Second

// byteProgress shows on stderr how many bytes of a backup or restore are done.
type byteProgress struct{ *progress.Line }

func newByteProgress(out io.Writer) byteProgress {
	return byteProgress{progress.NewLine(out).Delay(progressDelay, progressDelay)}
}

// update shows that `done` bytes out of a total of `of` bytes are complete, labeled with the text
// `phase`. A negative total means that the total is unknown. update may be called often, because
// progress.Line limits the rate of redrawing.
func (m byteProgress) update(phase string, done, of int64) {
	if of < 0 { // the size of a pipe's content is unknown
		m.Line.Show(phase, fmt.Sprintf("%s %s", phase, formatBytes(done)))
		return
	}
	m.Line.Show(phase, fmt.Sprintf("%s %s %s of %s",
		progress.Bar(float64(done), float64(of)), phase, formatBytes(done), formatBytes(of)))
}

// formatBytes formats a size in KiB, MiB or GiB.
func formatBytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30))
	case n >= 1<<20:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f KiB", float64(n)/(1<<10))
}
