package report

import (
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/stretchr/testify/require"
)

func TestAReportSaysWhenTheDiskPausedAndANodeWarned(t *testing.T) {
	r := example(t)
	require.NotRegexp(t, "paused|warned|overloaded", r.Warnings())
	runs := r.Standings[0].Runs
	runs[0].DiskPauses = []bench.DiskPause{{At: time.Second, For: 60 * time.Millisecond}}
	runs[2].DiskPauses = []bench.DiskPause{{At: 2500 * time.Millisecond, For: 300 * time.Millisecond}}
	runs[1].Warnings = []bench.NodeWarning{{Node: 3, Message: "<i>late", Count: 1}}
	runs[3].Warnings = []bench.NodeWarning{{At: time.Second, Node: 1, Message: "<i>late", Count: 4}}
	runs[3].Snapshots = []bench.Snapshot{{At: 2 * time.Second, Node: 2}}
	require.Subset(t, r.Warnings(), []string{
		"slow: the disk itself paused 2 times, in 2 of 5 runs; the longest pause took 300ms, 1.5 s into run 3",
		`slow: node 3 warned in the warm-up of run 2: "<i>late" (5 times in total)`,
	})
	var page, json strings.Builder
	require.NoError(t, r.HTML(&page))
	require.NoError(t, r.JSON(&json))
	unfolded, _, _ := strings.Cut(page.String(), "<details>")
	for _, text := range []string{"&lt;i&gt;late", "the disk paused for 300ms", "node 2 wrote a snapshot", ">max<"} {
		require.Contains(t, unfolded, text)
	}
	require.NotContains(t, unfolded, "<td>p90</td>")
	require.Contains(t, json.String(), `"disk_pauses":[{"at_seconds":2.5,"for_ns":300000000}]`)
}

func TestThePageLeadsWithTheSlowestOperationOfAllRuns(t *testing.T) {
	r := example(t)
	run := r.Standings[0].Runs[1]
	run.Operations[0].Latencies.Add(time.Second)
	run.Lag.Add(900 * time.Millisecond)
	var page strings.Builder
	require.NoError(t, r.HTML(&page))
	require.Contains(t, page.String(), `<td>max of all runs</td><td class="num">1s<`)
	require.Contains(t, page.String(), "slow: the generator got no CPU time for 900ms in run 2")
}
