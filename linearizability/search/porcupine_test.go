package search

import (
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/model"
	"github.com/stretchr/testify/require"
)

func TestPorcupineFindsAnOrderWhereThereIsOne(t *testing.T) {
	value := func(s string) history.Value { return history.Value{Data: s, Present: true} }
	put := model.Op{
		Operation: &history.Operation{
			Kind: history.Put, Outcome: history.Done, Value: value("v"), Invoke: 1, Return: 2,
		},
	}
	lost := model.Op{
		Operation: &history.Operation{
			Kind: history.Put, Outcome: history.Unknown, Value: value("lost"), Invoke: 3, Return: history.Forever,
		},
	}
	get := func(observed string) model.Op {
		return model.Op{
			Operation: &history.Operation{
				Kind: history.Get, Outcome: history.Done, Observed: value(observed), HasObserved: true,
				Invoke: 5, Return: 6,
			},
		}
	}
	for observed, want := range map[string]bool{"v": true, "lost": true, "never written": false} {
		require.Equal(t, want, porcupineAccepts(model.Key{}, []model.Op{put, lost, get(observed)}), observed)
	}
}
