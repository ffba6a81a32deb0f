package coordination

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestALockHasOneHolder(t *testing.T) {
	const lock = lockPrefix + "0"
	first, second := created(lock+"/a", "", 1), created(lock+"/b", "", 2)
	write := func(at uint64) event { return created(lock+guardedSuffix, "v", at) }
	inTime, late := []event{write(3), deleteOf(first, 4)}, []event{deleteOf(first, 3), write(4)}
	for name, c := range map[string]struct {
		events   []event
		outcome  history.Outcome // of the first holder's write, which it sends at 20
		revision uint64
		acquired time.Duration // by the second
		want     string
	}{
		"in turn":            {inTime, history.Done, 3, 30, ""},
		"unknown, in time":   {inTime, history.Unknown, 0, 30, ""},
		"stale and rejected": {late[:1], history.ConditionFailed, 0, 15, ""},
		"stale and accepted": {late, history.Done, 4, 30, "fence 1 while the holder had fence 2"},
		"stale and unknown":  {late, history.Unknown, 0, 30, "fence 1 while the holder had fence 2"},
		"without any holder": {[]event{deleteOf(first, 3), deleteOf(second, 4), write(5)}, history.Done, 5,
			30, "was free"},
		"rejected and written": {inTime, history.ConditionFailed, 0, 30, "no client got that result"},
		"accepted and lost":    {late[:1], history.Done, 3, 30, "no watcher saw it"},
		"acquired too soon":    {inTime, history.Done, 3, 15, "held it"},
	} {
		var r Locks
		r.check([]lockHold{
			{worker: 1, lock: lock, key: first.key, fence: 1, requested: 1, acquired: 10,
				writes: []fencedWrite{{"v", 20, c.outcome, c.revision}}},
			{worker: 2, lock: lock, key: second.key, fence: 2, requested: 11, acquired: c.acquired},
		}, logOf(t, append([]event{first, second}, c.events...)...))
		if r.setVerdict(); c.want == "" {
			require.Equal(t, Findings{Verdict: Passed}, r.Findings, name)
			continue
		}
		require.Equal(t, Failed, r.Verdict, name)
		require.Contains(t, r.Violations[0], c.want, name)
	}
}
