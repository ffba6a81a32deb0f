package sim

import (
	"fmt"
	"io"

	"github.com/lockstepdb/lockstep/internal/lib/terminal"
	"github.com/lockstepdb/lockstep/sim/fleet"
)

// sentence is one step of the story of a failed run.
type sentence struct {
	At   float64 `json:"at_seconds"`
	Text string  `json:"text"`
}

// readStory returns the story of the failed run that is saved in dir. A run that crashed its worker
// has none.
func readStory(dir string) []sentence {
	story := []sentence{}
	if dir == "" {
		return story
	}
	if kept, _ := fleet.ReadKept(dir); kept != nil {
		for _, s := range kept.Story {
			story = append(story, sentence{float64(s.At) / 1e9, s.Text})
		}
	}
	return story
}

func printStory(out io.Writer, story []sentence) {
	if len(story) == 0 {
		return
	}
	out = terminal.NewWriter(out)
	fmt.Fprintln(out, "\nwhat happened:")
	for i, s := range story {
		fmt.Fprintf(out, "  %d. %.3f s  %s\n", i+1, s.At, s.Text)
	}
}
