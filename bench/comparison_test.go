package bench

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// callLogClient records each operation and the store that it was sent to.
type callLogClient struct {
	load.Client
	asked  []string
	values map[string]bool
	twice  int
}

func (l *callLogClient) Do(ctx context.Context, o *workload.Operation) load.Answer {
	l.asked = append(l.asked, string('0'+byte(o.Kind))+string(o.Key))
	if o.Kind == history.Put {
		if l.values[string(o.Value)] {
			l.twice++
		}
		l.values[string(o.Value)] = true
	}
	return l.Client.Do(ctx, o)
}

// All subjects of a comparison get the same operations, whether or not they share a store and
// whichever subject preloaded it. No value is written twice.
func TestSubjectsAreAskedForTheSame(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		values := map[string]bool{}
		var all []*Subject
		var lists []*callLogClient
		for i, store := range []string{"one", "one", "two"} {
			o := Options{Name: store, Store: fakeStore{store}, Workload: smallWorkload, Beside: all}
			w, err := o.selectWorkload()
			require.NoError(t, err)
			l := &callLogClient{
				Client: &memoryClient{keys: map[string]string{}, slow: time.Millisecond}, values: values,
			}
			s := &Subject{Options: o, workload: w, clients: []load.Client{l}}
			if i != 1 {
				s.workload.Source(0, 0) // as who fills the store does
			}
			all, lists = append(all, s), append(lists, l)
		}
		_, err := Compare(t.Context(), all, Model{Workers: 1, For: 200 * time.Millisecond}, 3, nil)
		require.NoError(t, err)
		require.Greater(t, len(lists[0].asked), 500)
		for _, l := range lists {
			require.Equal(t, lists[0].asked, l.asked)
			require.Zero(t, l.twice)
		}
		require.Greater(t, len(values), 700)
	})
}
