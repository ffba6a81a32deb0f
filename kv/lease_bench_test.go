package kv

import (
	"runtime"
	"strconv"
	"testing"
	"time"
)

const benchLeases = 100_000

// benchLeased is a machine with leases of 10 s, each with one key.
func benchLeased(b *testing.B) *Machine {
	m := newLeaseMachine(b, DefaultLimits())
	for from := uint64(1); from <= benchLeases; from += 1000 {
		var commands []*Command
		for i := from; i < from+1000; i++ {
			// as with ids that the store chooses, they end in another order than that of their keys
			// and slots
			id := 1 + i*7919%benchLeases
			commands = append(commands, grant(id, 10_000), leased("registration/"+strconv.FormatUint(i, 10), id))
		}
		applyTimed(b, m, 0, commands...)
	}
	return m
}

// BenchmarkKeepAlive keeps 100,000 leases alive in turn, 30,000 a second of log time, 100 in a
// batch. An operation is one lease.
func BenchmarkKeepAlive(b *testing.B) {
	m := benchLeased(b)
	batches := make([][]byte, benchLeases/100)
	for i := range batches {
		var commands []*Command
		for j := range 100 {
			commands = append(commands, keepAlive(uint64(1+(i*100+j)*7919%benchLeases)))
		}
		batches[i] = AppendTimedBatch(nil, BatchID{1, 1, 1}, 3, commands)
	}
	runtime.LockOSThread()
	var results []Result
	b.ResetTimer()
	start := threadTime()
	for i := 0; i < b.N; i += 100 {
		var err error
		if _, results, err = m.Apply(m.Applied()+1, batches[i/100%len(batches)], results[:0]); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(threadTime()-start)/float64(b.N), "cpu-ns/op")
	if m.LeaseCount() != benchLeases {
		b.Fatalf("%d leases are left", m.LeaseCount())
	}
}

// BenchmarkLeasesEnd ends 100,000 leases at once, in steps of 2,000 keys. An operation is all of
// them.
func BenchmarkLeasesEnd(b *testing.B) {
	runtime.LockOSThread()
	var longestStep, longestEntry, all time.Duration
	entries := 0
	for range b.N {
		b.StopTimer()
		m := benchLeased(b)
		for range 4 {
			applyTimed(b, m, 2000)
		}
		b.StartTimer()
		for elapsed := uint64(2000); m.LeaseCount() > 0; elapsed = 0 {
			entry := threadTime()
			if err := m.Begin(m.Applied()+1, AppendTimedBatch(nil, BatchID{1, 1, 1}, elapsed, nil), nil); err != nil {
				b.Fatal(err)
			}
			for done := false; !done; {
				step := threadTime()
				done, _, _ = m.Continue(2000)
				longestStep = max(longestStep, threadTime()-step)
			}
			longestEntry = max(longestEntry, threadTime()-entry)
			all += threadTime() - entry
			entries++
		}
	}
	b.ReportMetric(float64(longestStep.Microseconds()), "cpu-µs-longest-step")
	b.ReportMetric(float64(longestEntry.Microseconds()), "cpu-µs-longest-entry")
	b.ReportMetric(float64(all.Microseconds())/float64(b.N), "cpu-µs/op")
	b.ReportMetric(float64(entries)/float64(b.N), "entries/op")
}
