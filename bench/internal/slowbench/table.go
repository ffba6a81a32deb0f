package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/chaos/run"
	"github.com/lockstepdb/lockstep/chaos/workload"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// latencyColumns name the results of cell.latencies.
var latencyColumns = []string{"healthy", "other nodes", "slow node", "all nodes", "recovered", "changes"}

// latencies returns the figures of a cell. missed formats one that misses its goal.
func (c *cell) latencies(missed string) []string {
	d := c.Slowdown
	if d == nil {
		return slices.Repeat([]string{"-"}, len(latencyColumns))
	}
	figures := func(s run.ClientSlowdown, hasGoal bool) string {
		if hasGoal && !s.Met {
			return fmt.Sprintf(missed, formatP99(s.P99))
		}
		return formatP99(s.P99)
	}
	recovered := "never"
	if d.Others.Recovered {
		recovered = fmt.Sprintf("%.1f s", d.Others.Recovery.Seconds())
	}
	return []string{formatP99(d.Healthy), figures(d.Others, true), figures(d.Own, c.row.Own), figures(d.AllNodes, true),
		recovered, fmt.Sprint(c.LeaderChanges)}
}

func formatP99(p run.P99) string {
	ms := func(d time.Duration) string {
		switch {
		case d >= workload.OpenTimeout:
			return "failed"
		case d < 9950*time.Microsecond:
			return fmt.Sprintf("%.1f", d.Seconds()*1000)
		}
		return human.Thousands(d.Round(time.Millisecond).Milliseconds())
	}
	return ms(p.Write) + " / " + ms(p.Read)
}

// targets describes the slow nodes.
func (c *cell) targets() string {
	if c.Nodes == 3 {
		return c.Role + " of 3"
	}
	if c.Role == roles[0] {
		return "leader + 1 of 5"
	}
	return "2 followers of 5"
}

func (c *cell) goal() string {
	switch {
	case c.Problem != "":
		return "see below"
	case c.Met:
		return "met"
	}
	return "missed"
}

// printText prints one line for each cell.
func printText(w io.Writer, cells []*cell) {
	latency := [][]string{slices.Concat([]string{"row", "slow", "store"}, latencyColumns, []string{"goal", "page"})}
	changes := [][]string{{"row", "store", "seconds", "operations", "changes", "at most", "goal", "page"}}
	for _, c := range cells {
		if c.row.ChangesMax == nil {
			latency = append(latency, slices.Concat([]string{c.Row, c.targets(), c.Store}, c.latencies("%s !"),
				[]string{c.goal(), c.Page}))
			continue
		}
		changes = append(changes, []string{c.Row, c.Store, fmt.Sprintf("%.0f", c.Seconds), human.Thousands(c.Operations),
			fmt.Sprint(c.LeaderChanges), fmt.Sprint(*c.row.ChangesMax), c.goal(), c.Page})
	}
	titles := []string{"p99 of writes / linearizable reads in ms, by clients; ! is above twice the healthy one plus 10 ms",
		"leader changes"}
	for k, table := range [][][]string{latency, changes} {
		if len(table) == 1 {
			continue
		}
		fmt.Fprintln(w, titles[k])
		t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
		for _, line := range table {
			fmt.Fprintln(t, strings.Join(line, "\t"))
		}
		t.Flush()
		fmt.Fprintln(w)
	}
	printProblems(w, cells)
}

// printMarkdown prints Markdown tables, with the stores side by side.
func printMarkdown(w io.Writer, cells []*cell) {
	latency := [][]string{{"fault", "on"}}
	for _, store := range []string{"Lockstep", "etcd"} {
		latency[0] = append(append(latency[0], store+": "+latencyColumns[0]), latencyColumns[1:]...)
	}
	changes := [][]string{{"leader changes", "goal", "Lockstep", "etcd"}}
	for rest := cells; len(rest) > 0; {
		first := rest[0]
		table, line := &latency, []string{first.row.Title, first.targets()}
		if first.row.ChangesMax != nil {
			table, line[1] = &changes, fmt.Sprint("at most ", *first.row.ChangesMax)
		}
		for _, store := range stores {
			c := &cell{row: first.row, Role: first.Role, Nodes: first.Nodes, Row: first.Row, Store: store}
			if len(rest) > 0 && rest[0].name() == c.name() {
				c, rest = rest[0], rest[1:]
			}
			switch text := fmt.Sprintf("%d in %.0f s", c.LeaderChanges, c.Seconds); {
			case c.row.ChangesMax == nil:
				line = append(line, c.latencies("**%s**")...)
			case c.Verdict == "" || c.Problem != "":
				line = append(line, "-")
			case c.Met:
				line = append(line, text)
			default:
				line = append(line, "**"+text+"**")
			}
		}
		*table = append(*table, line)
	}
	for _, table := range [][][]string{latency, changes} {
		if len(table) == 1 {
			continue
		}
		for k, line := range table {
			fmt.Fprintf(w, "| %s |\n", strings.Join(line, " | "))
			if k == 0 {
				fmt.Fprintf(w, "|%s\n", strings.Repeat("---|", len(line)))
			}
		}
		fmt.Fprintln(w)
	}
	printProblems(w, cells)
}

// printProblems lists the cells whose figures do not count, and says how many runs passed.
func printProblems(w io.Writer, cells []*cell) {
	passed := 0
	for _, c := range cells {
		if c.Problem != "" {
			fmt.Fprintf(w, "%s: %s\n", c.name(), human.Clean(c.Problem))
		}
		if c.Verdict == run.Passed.String() {
			passed++
		}
	}
	fmt.Fprintf(w, "%d of %s passed the checks of `lockstep chaos`, with a linearizable history.\n",
		passed, human.Count(len(cells), "run"))
}
