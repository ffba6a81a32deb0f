package kv

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// BenchmarkDeleteRange deletes a million keys by one command, in steps: target at most 5 ms for the
// longest, and 3 s for all.
func BenchmarkDeleteRange(b *testing.B) {
	for range b.N {
		b.StopTimer()
		w := newBenchWriter(b, Options{})
		limits := DefaultLimits()
		w.index++
		_, _, err := w.m.Apply(w.index, AppendBatch(nil, BatchID{}, []*Command{{Kind: Upgrade, Limits: &limits}}), nil)
		require.NoError(b, err)
		w.fill(benchKeys)
		w.forget()
		w.index++
		data := AppendTimedBatch(nil, BatchID{}, 0, []*Command{transaction(opDelete("\x00", "\x00"))})
		b.StartTimer()
		start := threadTime()
		require.NoError(b, w.m.Begin(w.index, data, nil))
		for done := false; !done; {
			w.observe(func() { done, _, _ = w.m.Continue(1000) })
		}
		b.ReportMetric(float64((threadTime() - start).Nanoseconds()), "until-visible-cpu-ns")
		for more := true; more; {
			w.observe(func() { more = w.m.Maintain(1000) })
		}
		require.Zero(b, w.m.Stats().Keys)
		w.reportStall(b)
	}
}
