package search

import (
	"github.com/anishathalye/porcupine"
	"github.com/cespare/xxhash/v2"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/model"
)

// A linearization is its own proof, because it is replayed. A violation has no such proof: it
// relies on the search and on all of its pruning. So violations are cross-checked with porcupine,
// which prunes nothing. These limits keep that cheap, since porcupine stores a bitset of all
// operations for each cached state.
const (
	confirmOperationsMax = 1000
	confirmStepsMax      = 100_000
)

// porcupineAccepts reports whether porcupine finds a linearization of a key's operations. It also
// returns false if there are more than confirmOperationsMax operations, or if porcupine needs more
// than confirmStepsMax steps.
func porcupineAccepts(spec model.Key, ops []model.Op) bool {
	if len(ops) > confirmOperationsMax {
		return false
	}
	// Operations of unknown outcome may be linearized after all others, where they have no effect.
	// To recognize that point, the state counts the remaining operations of known outcome.
	type state struct {
		model.State
		left int
	}
	left, steps := 0, 0
	all := make([]porcupine.Operation, len(ops))
	for i := range ops {
		all[i] = porcupine.Operation{Input: &ops[i], Call: ops[i].Invoke, Return: ops[i].Return}
		if ops[i].Outcome != history.Unknown {
			left++
		}
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return state{spec.Start(), left} },
		Step: func(s, input, _ any) (bool, any) {
			if steps++; steps > confirmStepsMax {
				return false, s
			}
			at, op := s.(state), input.(*model.Op)
			if at.left == 0 {
				return true, at
			}
			next, ok := spec.Step(at.State, *op)
			if op.Outcome != history.Unknown {
				at.left--
			}
			return ok, state{next, at.left}
		},
		Hash: func(s any) uint64 { return xxhash.Sum64String(s.(state).Value.Data) },
	}, all)
}
