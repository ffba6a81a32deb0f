package readers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// historyText has independent keys, a nemesis and errors. Its compare-and-set fails although the
// value is the expected one, which Jepsen's :fail allows.
const historyText = `0	:invoke	:write	[7 :a]
0	:ok	:write	[7 :a]
:nemesis	:info	:start	nil
:nemesis	:info	:start	[:isolated {"n1" #{"n2"}}]
1	:invoke	:cas	[7 [:a 2]]
1	:fail	:cas	[7 [:a 2]]	[:no-leader "try again"]
2	:invoke	:write	[8 3]
2	:info	:write	[8 3]	indeterminate: the server said
  Detail: {unbalanced
1	:invoke	:read	[7 nil]
1	:ok	:read	[7 :a]
`

// logPrefixes are how versions of Jepsen begin an operation's line, in a file and on a console.
var logPrefixes = []string{
	"2024-03-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ",
	"2025-03-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 1] jepsen.print: ",
	"INFO [2019-03-01 10:00:00,123] jepsen worker 1 - jepsen.util ",
	"2015-03-01 10:00:00,123 INFO  jepsen.util - ",
}

// stampedLog returns historyText as a log with other messages.
func stampedLog(prefix string) string {
	log := "Compiling the test\n" + prefix + "waiting for n1\n{:nodes [\"n1\"]} \xff\n"
	for line := range strings.Lines(historyText) {
		log += prefix + line
	}
	return log + "Everything looks good!\n"
}

func TestHistoryTextAndStampedLogs(t *testing.T) {
	inputs := map[string]string{
		historyText: "jepsen-txt",
		strings.ReplaceAll(historyText, "\t", "   "):  "jepsen-txt",
		strings.ReplaceAll(historyText, "\n", "\r\n"): "jepsen-txt",
	}
	for _, prefix := range logPrefixes {
		inputs[stampedLog(prefix)] = "jepsen-log"
	}
	for input, format := range inputs {
		h, err := read1("auto", input)
		require.NoError(t, err, input)
		require.Equal(t, format, h.Origin.Format)
		var got []string
		for i := range h.Operations {
			got = append(got, h.Operations[i].Key+": "+h.Operations[i].String())
		}
		require.Equal(t, []string{"7: put :a → done", "7: put 2 if it equals :a → refused",
			"8: put 3 → unknown", "7: get → :a"}, got, input)
		require.Len(t, h.Marks, 1, input)
		require.True(t, isLinearizable(t, h), input)

		stale, err := read1(format, strings.NewReplacer(":ok\t:read\t[7 :a]", ":ok :read [7 2]",
			":ok   :read   [7 :a]", ":ok :read [7 2]").Replace(input))
		require.NoError(t, err)
		require.False(t, isLinearizable(t, stale), input)
	}
}

func TestRefusedHistoryTextAndStampedLogs(t *testing.T) {
	_, err := read1("auto", "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\nsome words\n")
	require.ErrorContains(t, err, "h:3: ")

	log := stampedLog(logPrefixes[0])
	_, err = read1("auto", log+"2024-03-01 10:05:00,000{GMT}\tINFO\t[main] jepsen.core: Running test:\n"+log)
	require.ErrorContains(t, err, "a second test begins here")
}
