package plan

import "fmt"

// The most watchers (Clients.Watchers) and lock clients (Clients.Holders) that a plan may have.
const (
	WatchersMax = 64
	HoldersMax  = 64
)

// Watches describes what disturbs the watchers during the phase with faults. Each field is a share
// of the batches of changes, in parts per million.
type Watches struct {
	// SlowPPM is the share after which a watcher takes no other batch for up to 3 s, and in one of
	// eight cases for up to 15 s.
	SlowPPM int `yaml:"slow_ppm,omitempty"`
	// BreakPPM is the share after which the watcher's stream breaks.
	BreakPPM int `yaml:"break_ppm,omitempty"`
}

func (w *Watches) validate() error {
	if min(w.SlowPPM, w.BreakPPM) < 0 || max(w.SlowPPM, w.BreakPPM) > 1_000_000 {
		return fmt.Errorf("watches: slow_ppm %d and break_ppm %d; 0 to 1000000", w.SlowPPM, w.BreakPPM)
	}
	return nil
}

// drawWatchers adds watchers to one plan in five.
func (d *generator) drawWatchers() {
	if s := d.fork("watchers"); s.Below(5) == 0 {
		s.addWatchers()
	}
}

// addWatchers adds watchers, and may shorten the MVCC history so that some watches start too late.
func (d *generator) addWatchers() {
	n := &d.p.Node
	d.p.Clients.Watchers = pick(d, 1, 3, 3, 8)
	n.HistoryBytes, n.HistoryTime = pick(d, 0, 0, 500, 2000, 20_000), pick(d, 0, 0, 2*second, 5*second)
	n.WatchBatchBytes, n.WatchRetainedBytes = pick(d, 0, 0, 1, 300), pick(d, 0, 0, 1, 300)
	if d.p.Profile != "quiet" {
		d.p.Watches = Watches{SlowPPM: pick(d, 0, 50_000, 50_000, 300_000), BreakPPM: pick(d, 0, 25_000, 100_000)}
	}
}
