package statuspage

import (
	"embed"
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/page"
)

// Reading is what a node knows of itself when it is asked.
type Reading struct {
	Now, Began       time.Time
	Cluster, Version string
	Status           cluster.Status
	// Unready says why the node is not ready; empty: it is.
	Unready   string
	Keys      int
	DataBytes int64
	Leases    int // in the store
	Watches   int // of this node's clients
	// HistoryBytes and HistoryAge say what the history holds, and HistoryAdvice how it gets the
	// default limits, if it has others.
	HistoryBytes    int64
	HistoryAge      time.Duration
	HistoryAdvice   string
	HistoryComplete bool // no revision has left it yet
	// Pages are the admin addresses of nodes, as host:port, as far as they are known.
	Pages map[uint64]string
	// Settings are those in effect. What must stay secret is not among them.
	Settings []Setting
	// ConfigWarnings are sentences about settings that an operator should change.
	ConfigWarnings []string
	// Still keeps the page as it is. Otherwise the browser asks again every few seconds.
	Still bool
}

// Setting is one of the node's settings, as text.
type Setting struct {
	Key, Value string
	From       string // where it was set; empty for a default
}

// refreshSeconds is how often an open page is asked for again.
const refreshSeconds = 5

var (
	//go:embed page/page.html
	pageHTML string
	//go:embed page/page.css
	pageCSS string

	//go:embed page/*.js
	scripts embed.FS

	pages = page.New(page.Source{HTML: pageHTML, Style: page.Document + pageCSS, Scripts: scripts, Parts: []string{"renew"}, AsksItself: true})
)

// view is what the template shows.
type view struct {
	*Reading
	verdict
	Refresh   int // seconds; 0: never
	Facts     []fact
	Nodes     []row
	Leader    string // address of the leader's page, if this node does not lead and knows it
	Leads     bool
	Charts    []sparkline
	Since     string // how far the charts go back
	Elections []election
	Groups    []group
}

type fact struct{ Name, Value string }

type election struct {
	At, Ago, Vote string
	Term, Leader  uint64
}

// Write makes the page.
func Write(w io.Writer, r Reading, h *History) error {
	samples, elections := h.remembered()
	v := view{Reading: &r, Facts: r.facts(), Leads: r.leads(), Groups: groups(r.Settings)}
	v.Nodes = r.rows(h)
	v.verdict = r.judge(v.Nodes)
	if !r.Still {
		v.Refresh = refreshSeconds
	}
	if !v.Leads {
		v.Leader = r.Pages[r.Status.Role.Leader]
	}
	p := newPlot(r.Now, samples, elections)
	v.Charts, v.Since = p.charts(), ago(p.window)
	for i := len(elections) - 1; i >= 0; i-- {
		v.Elections = append(v.Elections, elections[i].row(r.Now))
	}
	return pages.Write(w, v)
}

func (r *Reading) leads() bool { return r.Status.Role.State == cluster.Leader }

func (r *Reading) facts() []fact {
	s := &r.Status
	return []fact{
		{"term", human.Thousands(s.Role.Term)},
		{"committed", human.Thousands(s.Commit)},
		{"waiting writes, reads", human.Thousands(s.Pending) + ", " + human.Thousands(s.Reads)},
		{"keys", human.Thousands(r.Keys)},
		{"data", fmt.Sprintf("%s of %s", size(r.DataBytes), size(s.DataBytesMax))},
		{"history", r.history()},
		{"leases", human.Thousands(r.Leases)},
		{"watches here", human.Thousands(r.Watches)},
		{"up for", ago(r.Now.Sub(r.Began))},
		{"version", r.Version},
	}
}

func (e *Election) row(now time.Time) election {
	out := election{At: e.At.Format("2006-01-02 15:04:05"), Ago: ago(now.Sub(e.At)), Term: e.Term, Leader: e.Leader}
	if e.Vote > 0 {
		out.Vote = human.Span(e.Vote)
	}
	return out
}

// ago writes a length of time for people, by one unit of which there are at least two.
func ago(d time.Duration) string {
	for _, u := range []struct {
		one  time.Duration
		name string
	}{{24 * time.Hour, "days"}, {time.Hour, "hours"}, {time.Minute, "min"}} {
		if d >= 2*u.one {
			return fmt.Sprintf("%d %s", d/u.one, u.name)
		}
	}
	return fmt.Sprintf("%d s", max(0, d)/time.Second)
}

// size writes bytes with three digits.
func size(n int64) string {
	unit, names := float64(n), []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for unit >= 1000 && len(names) > 1 {
		unit, names = unit/1024, names[1:]
	}
	return fmt.Sprintf("%.3g %s", unit, names[0])
}

// history says how far back the store can be read.
func (r *Reading) history() string {
	if r.HistoryComplete {
		return "all, " + size(r.HistoryBytes)
	}
	return fmt.Sprintf("%d min, %s", r.HistoryAge/time.Minute, size(r.HistoryBytes))
}
