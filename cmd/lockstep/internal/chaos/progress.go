package chaos

import (
	"fmt"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/run"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

// formatProgress returns the text of the progress line.
func formatProgress(p run.Progress) string {
	if p.Phase != "faults" {
		return p.Phase
	}
	text := fmt.Sprintf("%s %v %s ops/s", progress.Bar(p.After.Seconds(), p.Of.Seconds()),
		p.After.Round(time.Second), human.Thousands(p.Counts.Acknowledged()))
	if p.Leader > 0 {
		text += fmt.Sprintf(", n%d leads", p.Leader)
	} else {
		text += ", no known leader"
	}
	if p.LastWrite > time.Second {
		text += fmt.Sprintf(", no write for %.1f s", p.LastWrite.Seconds())
	}
	text += fmt.Sprintf(", fault %d", p.Faults)
	if len(p.Active) > 0 {
		text += ": " + strings.Join(p.Active, "; ")
	}
	text += fmt.Sprintf(", median %v", p.Median.Round(100*time.Microsecond))
	if n := p.Counts.Unknown + p.Counts.Refused; n > 0 {
		text += fmt.Sprintf(", %d refused or unknown", n)
	}
	return text
}
