package plan

// The most watchers (Clients.Watchers) and lock clients (Clients.Holders) that a plan may have.
const (
	WatchersMax = 64
	HoldersMax  = 64
)

// drawWatchers adds watchers to one plan in four, and may shorten the MVCC history so that some
// watches start too late.
func (d *generator) drawWatchers() {
	s := d.fork("watchers")
	if s.Below(4) > 0 {
		return
	}
	d.p.Clients.Watchers = pick(s, 1, 3, 3, 8)
	d.p.Node.HistoryBytes = pick(s, 0, 0, 2000, 20_000)
	d.p.Node.HistoryTime = pick(s, 0, 0, 5*second, 20*second)
}
