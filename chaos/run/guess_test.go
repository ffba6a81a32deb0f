package run

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

func TestHistoryIsDecidedWithoutTheFileOfGuesses(t *testing.T) {
	dir := t.TempDir()
	file, err := os.Create(filepath.Join(dir, HistoryName))
	require.NoError(t, err)
	defer file.Close()
	recorder, err := linearizability.NewRecorder(file, linearizability.RecorderOptions{
		Origin: history.Origin{Revisions: history.Contract, Transactions: true, Guesses: true},
	})
	require.NoError(t, err)
	// Only a count shows that the puts took effect.
	guess := map[int]uint64{}
	for i, key := range "abcdefgh" {
		recorder.Invoke(history.Operation{Kind: history.Put, Key: string(key), Value: history.Of("v")})
		guess[i] = uint64(i) + 1
	}
	count := history.Operation{Kind: history.Transact, Outcome: history.Done, Revision: 8}
	count.Transaction = &history.Transaction{
		Kind: history.Steps, Then: []history.Step{{Kind: history.Get, Key: "a", End: "z", CountOnly: true}},
		Answered: true, Succeeded: true, Results: []history.StepResult{{Count: 8}},
	}
	require.NoError(t, recorder.Return(recorder.Invoke(count), count))
	require.NoError(t, recorder.Close())
	check := func() (*history.History, verdict.Result) {
		h, err := readHistory(dir)
		require.NoError(t, err)
		return h, linearizability.Check(t.Context(), h, linearizability.Options{Steps: 1})
	}

	h, result := check()
	require.Equal(t, verdict.Undecided, result.Verdict)
	require.Contains(t, result.Keys[0].Reason, ".guess")

	require.NoError(t, saveGuess(file.Name(), h, guess))
	require.NoError(t, os.Remove(file.Name()+".guess"))
	_, result = check()
	require.Equal(t, verdict.Linearizable, result.Verdict)
	require.Equal(t, verdict.Confirmed, result.Porcupine)
}
