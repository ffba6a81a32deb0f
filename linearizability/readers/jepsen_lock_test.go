package readers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// Knossos' histories of a mutex, and those of fenced locks, are read correctly, with comments and
// all kinds of line endings.
func TestLocks(t *testing.T) {
	file := `; of a test
[{:type :invoke, :f :release, :process 1, :time 100, :index 0}
{:type :fail, :f :release, :process 1, :time 200, :error :not-held, :index 1}
{:type :invoke, :f :acquire, :process 2, :value 31, :time 300, :index 2}
{:type :info, :f :start, :process :nemesis, :time 350, :index 3}
{:type :ok, :f :acquire, :process 2, :value 31, :time 400, :index 4}
{:type :invoke, :f :release, :process 2, :time 500, :index 5}
{:type :info, :f :release, :process 2, :time 600, :index 6}]`
	for _, end := range []string{"\n", "\r\n", "\r"} {
		h, err := read1("auto", strings.ReplaceAll(file, "\n", end))
		require.NoError(t, err)
		for i := range h.Operations {
			h.Operations[i].Line = 0
		}
		require.Equal(t, []history.Operation{
			{Client: 1, Kind: history.Release, Key: "lock", Value: history.ProcessOwner(1), Outcome: history.Refused,
				Invoke: 100, Return: 200},
			// another process may continue for 2
			{Client: 2, Kind: history.Acquire, Key: "lock", Outcome: history.Done, Invoke: 300, Return: 400},
			{Client: 2, Kind: history.Release, Key: "lock", Value: history.ProcessOwner(2), Invoke: 500,
				Return: history.Forever},
		}, h.Operations)
		require.Len(t, h.Marks, 1)
	}

	const named = `{:process 0, :type :invoke, :f :acquire, :value [1 nil]} {:process 0, :type :ok, :f :acquire, :value [1 {:client "a", :fence 5, :uid 3}]}
{:process 0, :type :invoke, :f :release, :value [1 nil]} {:process 0, :type :ok, :f :release, :value [1 {:owner a, :fence -1}]}`
	h, err := read1("jepsen-edn", named)
	require.NoError(t, err)
	require.Equal(t, []history.Operation{
		{Client: 0, Line: 1, Kind: history.Acquire, Key: "1", Value: history.Of("a"), Outcome: history.Done,
			Revision: 5, Invoke: 1, Return: 2},
		{Client: 0, Line: 2, Kind: history.Release, Key: "1", Value: history.Of("a"), Outcome: history.Done,
			Invoke: 3, Return: 4},
	}, h.Operations)
	h, err = Read(strings.NewReader(named), Options{Format: "jepsen-edn", Model: "mutex"})
	require.NoError(t, err)
	require.Equal(t, history.Absent, h.Operations[0].Value)
	_, err = Read(strings.NewReader(named), Options{Format: "jepsen-edn", Model: "kv"})
	require.ErrorContains(t, err, "acquire as a is no operation of the model kv")
}
