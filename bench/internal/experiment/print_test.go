package experiment

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/stretchr/testify/require"
)

func TestAComparisonBeginsWithTheWinner(t *testing.T) {
	// With one operation in progress, these complete 100, 50 and 25 operations per second.
	rounds := func(took time.Duration) []*bench.Result {
		return slices.Repeat([]*bench.Result{measureRun(t, &failingStore{took: took}, 1)}, bench.RoundsMin)
	}
	fast, medium, slow := rounds(time.Millisecond), rounds(15*time.Millisecond), rounds(35*time.Millisecond)
	verdict := func(rate float64, names string, runs ...[]*bench.Result) string {
		var out strings.Builder
		var bed testbed
		var err error
		bed.subjects, err = parseSubjects(strings.Fields(names))
		require.NoError(t, err)
		for i, s := range bed.subjects {
			bed.report.Standings = append(bed.report.Standings, bench.Summary{Name: s.Name, Runs: runs[i]})
		}
		if bed.out = &out; rate > 0 {
			bed.model = bed.model.Rate(rate)
		}
		out.WriteString(bed.summarizeComparison() + "\n")
		bed.printEtcdRatios()
		return out.String()
	}
	require.Equal(t, "winner: lockstep-etcd, with a throughput of 50/s, 2.00× that of etcd-leader\n"+
		"through etcd's API: lockstep-etcd has 2.00× the throughput of etcd-leader\n",
		verdict(0, "etcd-leader lockstep-etcd noop-grpc", slow, medium, fast))
	require.Regexp(t, `^no clear winner: .* ~1.00× `, verdict(0, "etcd lockstep-grpc", slow, slow))
	require.Regexp(t, `^winner: noop-grpc, `, verdict(0, "tcp-echo noop-grpc", slow, fast))
	require.Regexp(t, `^winner: etcd, with a p99 of 1(\.\d+)?ms\n`, verdict(100, "lockstep-grpc etcd", slow, fast))
	require.NotContains(t, verdict(100, "lockstep-etcd etcd", slow, fast), "×", "no ratio to an unbounded p99")
	require.Equal(t, "etcd, with a throughput of 25/s\n", verdict(0, "etcd lockstep-etcd", slow, nil))
}
