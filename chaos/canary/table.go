package main

import (
	"fmt"
	"io"
	"text/tabwriter"
	"time"
)

// printTable prints the outcome for each bug.
func printTable(w io.Writer, rows []outcome) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "bug\tcaught\tafter\tseed\thealthy binary\tby")
	for i := range rows {
		r := &rows[i]
		after := r.after.Round(time.Second)
		switch {
		case r.notRun != "":
			fmt.Fprintf(t, "%s\tnot run\t\t\t\t%s\n", r.bug, r.notRun)
		case r.caught:
			fmt.Fprintf(t, "%s\tyes\t%v\t%d\t%s\t%s\n", r.bug, after, r.seed, r.healthy, r.finding)
		default:
			fmt.Fprintf(t, "%s\tNO\t%v\t\t\t%s\n", r.bug, after, r.finding)
		}
	}
	return t.Flush()
}
