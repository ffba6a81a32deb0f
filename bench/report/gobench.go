package report

import (
	"bytes"
	"fmt"
	"io"
	"runtime"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// GoBench writes one line per run in Go's benchmark format, for benchstat. `benchstat -col /store
// FILE` compares the subjects, and `benchstat OLD NEW` two files. The configuration lines at the
// top keep benchstat from comparing runs with different parameters.
func (r *Report) GoBench(w io.Writer) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, "goos: %s\ngoarch: %s\ncpu: %s\npkg: github.com/lockstepdb/lockstep/bench\n",
		runtime.GOOS, runtime.GOARCH, r.Machine.CPU)
	shape := r.parameters()
	fmt.Fprintf(&b, "keys: %d\ndistribution: %s\nkey-bytes: %d\nvalue-bytes: %d\nconnections: %d\nnodes: %d\n",
		shape.Keys, shape.Distribution, shape.KeyBytes, shape.ValueBytes, shape.Connections, shape.Nodes)
	for _, f := range bench.Figures {
		if f.Higher {
			fmt.Fprintf(&b, "Unit %s better=higher\n", f.Unit)
		}
	}
	var figures []bench.Figure
	for _, row := range append(bench.Table(r.Standings), bench.KindTable(r.Standings)...) {
		figures = append(figures, row.Figure)
	}
	for _, s := range r.Standings {
		for _, run := range s.Runs {
			all, _ := run.Of(0)
			fmt.Fprintf(&b, "BenchmarkStore/workload=%s/model=%s/store=%s %d %d ns/op", r.Workload.Options().Mix,
				benchmarkNamePart(r.Model), benchmarkNamePart(s.Name), max(1, run.Count(history.Done)), all.Mean())
			for _, f := range figures {
				if v, ok := f.Of(run); ok {
					fmt.Fprintf(&b, " %s %s", strconv.FormatFloat(v, 'f', -1, 64), f.Unit)
				}
			}
			b.WriteByte('\n')
		}
	}
	_, err := w.Write(b.Bytes())
	return err
}

// benchmarkNamePart formats a model or a subject's name for use in a benchmark's name. It replaces
// the characters that are separators there.
func benchmarkNamePart(v any) string {
	text := fmt.Sprint(v)
	if m, ok := v.(bench.Model); ok {
		text = fmt.Sprintf("workers:%d", m.Workers)
		if len(m.Stages) > 0 {
			text = "open"
			for _, s := range m.Stages {
				text += ":" + s.String()
			}
		}
	}
	return strings.Map(func(r rune) rune {
		if r <= ' ' || r == '/' || r == '=' {
			return '_'
		}
		return r
	}, text)
}
