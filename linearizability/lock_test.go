package linearizability_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/readers"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// mutexState is the state of a lock for porcupine. This model is independent of the checker's, and
// follows Knossos' definitions of a mutex and a fenced mutex.
type mutexState struct {
	by    string // empty: it is free
	fence uint64
	// results not yet linearized; unknown operations may follow the last
	left int
}

func porcupineAccepts(operations []history.Operation) bool {
	left := 0
	var all []porcupine.Operation
	for i := range operations {
		o := &operations[i]
		if o.Outcome == history.Refused {
			continue
		}
		if o.Outcome == history.Done {
			left++
		}
		all = append(all, porcupine.Operation{Input: o, Call: o.Invoke, Return: o.Return})
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return mutexState{left: left} },
		Step: func(state, input, _ any) (bool, any) {
			s, o := state.(mutexState), input.(*history.Operation)
			known := o.Outcome == history.Done
			if !known && s.left == 0 {
				return true, s
			}
			next, ok := s, false
			if o.Kind == history.Acquire {
				ok, next.by = s.by == "" && (o.Revision == 0 || o.Revision > s.fence), o.Value.Data
				next.fence = max(s.fence, o.Revision)
			} else {
				ok, next.by = s.by == o.Value.Data, ""
			}
			if !ok {
				return !known, s
			}
			if known {
				next.left--
			}
			return true, next
		},
	}, all)
}

// randomLockHistory returns a history of a correct lock, in which one result is sometimes changed.
func randomLockHistory(r *rand.Rand, operations int) []history.Operation {
	var all []history.Operation
	free, fence := int64(0), uint64(0) // the time from which the lock is free
	for len(all) < operations {
		client := int32(len(all)/2%4 + 4*r.IntN(2))
		owner := history.ProcessOwner(client)
		took := free + 1 + r.Int64N(20)
		gave := took + 1 + r.Int64N(20)
		free, fence = gave, fence+1+r.Uint64N(3)
		acquire := history.Operation{
			Client: client, Kind: history.Acquire, Key: "lock", Value: owner, Outcome: history.Done, Revision: fence,
			Invoke: took - r.Int64N(60), Return: took + r.Int64N(60),
		}
		release := history.Operation{
			Client: client, Kind: history.Release, Key: "lock", Value: owner, Outcome: history.Done,
			Invoke: gave - r.Int64N(60), Return: gave + r.Int64N(60),
		}
		all = append(all, acquire, release)
	}
	for i := range all {
		o := &all[i]
		switch r.IntN(40) {
		case 0, 1, 2, 3:
			o.Outcome, o.Return, o.Revision = history.Unknown, history.Forever, 0
		case 4:
			o.Outcome, o.Revision = history.Refused, 0
		case 5:
			o.Value = history.ProcessOwner(1)
		case 6:
			o.Revision = o.Revision / 2
		}
	}
	h := history.History{Operations: all}
	h.Sort()
	return h.Operations
}

// The verdict on a lock is porcupine's, with and without unknown outcomes.
func TestLocksAgreeWithPorcupine(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	seen := map[verdict.Verdict]int{}
	kinds := map[verdict.Kind]int{}
	histories := short.Pick(800, 4000)
	for range histories {
		h := &history.History{Operations: randomLockHistory(r, 2+r.IntN(10))}
		want := verdict.Violation
		if porcupineAccepts(h.Operations) {
			want = verdict.Linearizable
		}
		got := linearizability.Check(context.Background(), h, linearizability.Options{Certificates: true})
		if len(got.Keys) == 1 && got.Checked == 0 {
			continue
		}
		if got.Reason != "" { // no operation is done
			require.Equal(t, verdict.Undecided, got.Verdict)
			require.Equal(t, want, got.Keys[0].Verdict, "%+v", h.Operations)
			continue
		}
		require.Equal(t, want, got.Verdict, "%+v", h.Operations)
		seen[want]++
		if want == verdict.Violation {
			kinds[got.Keys[0].Contradiction.Kind]++
			require.NotEmpty(t, got.Keys[0].Contradiction.Operations)
		}
	}
	require.Greater(t, seen[verdict.Violation], histories/8)
	require.Greater(t, seen[verdict.Linearizable], histories/8)
	for _, kind := range []verdict.Kind{verdict.TwoHolders, verdict.WrongRelease, verdict.FenceBackwards} {
		require.NotZero(t, kinds[kind], kind)
	}
	require.Less(t, kinds[verdict.Unorderable], seen[verdict.Violation]/10, "%v", kinds)
}

// Acquires of unknown outcome are interchangeable, so their number doesn't multiply the work.
func TestManyLocksOfUnknownOutcome(t *testing.T) {
	var file strings.Builder
	line := func(process int, phase, f string) {
		fmt.Fprintf(&file, "{:process %d, :type :%s, :f :%s, :value nil}\n", process, phase, f)
	}
	for i := range 60 {
		line(100+i, "invoke", "acquire")
		line(100+i, "info", "acquire")
		line(200+i, "invoke", "release")
		line(200+i, "info", "release")
		line(i, "invoke", "acquire")
		line(i, "ok", "acquire")
	}
	line(0, "invoke", "acquire")
	line(0, "ok", "acquire")
	for _, model := range []string{"lock", "mutex"} {
		h, err := readers.Read(strings.NewReader(file.String()), readers.Options{Format: "auto", Model: model})
		require.NoError(t, err)
		got := linearizability.Check(context.Background(), h, linearizability.Options{Steps: 1_000_000})
		t.Log(model, got.Verdict, got.Keys[0].Steps, got.Keys[0].Reason)
		require.NotEqual(t, verdict.Undecided, got.Verdict)
	}
}

// A prefix can cost more steps than the complete history, since its pending operations are unknown.
// If the budget ends there, the checker must not blame an operation.
func TestLockWhoseExplanationExceedsTheBudget(t *testing.T) {
	h := &history.History{}
	add := func(kind history.Kind, client int32, invoke, ret int64) {
		h.Operations = append(h.Operations, history.Operation{Key: "lock", Kind: kind, Client: client,
			Value: history.ProcessOwner(client), Outcome: history.Done, Invoke: invoke, Return: ret})
	}
	add(history.Acquire, 0, 0, 1)
	add(history.Release, 0, 2, 3)
	for client := range int32(4) {
		add(history.Acquire, client+1, 4, 100)
		h.Operations[len(h.Operations)-1].Revision = uint64(client + 1)
	}
	h.Operations[0].Revision = 10 // rules out those acquires, as long as their fences are known
	add(history.Release, 9, 5, 6)
	o := linearizability.Options{Tiers: []verdict.Tier{verdict.Search}}
	o.Steps = linearizability.Check(t.Context(), h, o).Keys[0].Steps
	why := linearizability.Check(t.Context(), h, o).Keys[0].Contradiction
	require.Equal(t, &verdict.Stuck{Operation: 6, Concurrent: 4}, why.Stuck, why.Sentence)
}
