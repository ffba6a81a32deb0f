package coordination

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/stretchr/testify/require"
)

func TestALeaseEndsNeitherEarlyNorLate(t *testing.T) {
	const ms = time.Millisecond
	probes := func(pause, termLasts time.Duration) uptime {
		var all []probe
		for at := ms; at < time.Minute; at += pause {
			all = append(all, probe{term: 1 + uint64(at/termLasts), sent: at, acked: at + 10*ms})
		}
		return uptimeOf(all)
	}
	steady := probes(250*ms, time.Hour)
	for name, c := range map[string]struct {
		lease
		a, b deletion
		up   uptime
		want string
	}{
		"within the drift": {lease: lease{goneAt: 11500 * ms}},
		"early":            {lease: lease{goneAt: 11499 * ms}, want: "ended early"},
		"early, seen by a watch": {lease: lease{goneAt: 12000 * ms}, a: deletion{7, 11000 * ms},
			b: deletion{7, 11000 * ms}, want: "ended early"},
		"revoked": {lease: lease{revoking: 10500 * ms, revoked: 10600 * ms}},
		"gone before its revoke": {lease: lease{revoking: 10500 * ms}, a: deletion{7, 10400 * ms},
			b: deletion{7, 10400 * ms}, want: "ended early"},
		"survives its revoke": {lease: lease{revoking: 10500 * ms, revoked: 10600 * ms, lastSeen: 10700 * ms},
			want: "its keys were read"},
		"keys end separately": {a: deletion{7, 12000 * ms}, b: deletion{8, 12000 * ms},
			want: "only one of its keys at revision 7"},
		"within the slack": {lease: lease{lastSeen: 12700 * ms}, up: steady},
		"late":             {lease: lease{lastSeen: 13500 * ms}, up: steady, want: "ended late"},
		"late over many terms": {lease: lease{lastSeen: 16000 * ms}, up: probes(250*ms, time.Second),
			want: "ended late"},
		"a delayed keep-alive": {lease: lease{lastSeen: 13500 * ms, unanswered: 1}, up: steady},
		"a starved leader":     {lease: lease{lastSeen: 50000 * ms}, up: probes(3*time.Second, time.Hour)},
		"relied on in time":    {lease: lease{reliance: reliance{relied: 11400 * ms}, goneAt: 11600 * ms}},
		"relied on when gone": {lease: lease{reliance: reliance{relied: 11600 * ms}, goneAt: 11600 * ms},
			want: "its holder relied on it"},
		"lost in an outage": {lease: lease{automatic: true, reliance: reliance{lost: 11500 * ms}}},
		"lost without cause": {lease: lease{automatic: true, reliance: reliance{lost: 11499 * ms}},
			want: "reported lost"},
		"kept alive":              {lease: lease{automatic: true, lastSeen: 50000 * ms}, up: steady},
		"absent after the delete": {lease: lease{absent: 7}, a: deletion{7, 12000 * ms}, b: deletion{7, 12000 * ms}},
		"absent before the delete": {lease: lease{absent: 6}, a: deletion{7, 12000 * ms}, b: deletion{7, 12000 * ms},
			want: "no watcher saw their delete"},
		"absent beyond the log": {lease: lease{absent: 8}},
		"no leader stays":       {lease: lease{lastSeen: 50000 * ms}, up: probes(250*ms, 250*ms)},
	} {
		c.ttl, c.sent, c.acked, c.prefix = 1600*ms, 10000*ms, 10100*ms, "p/"
		log := &changeLog{complete: 7, deleted: map[string]deletion{"p/a": c.a, "p/b": c.b}}
		requireFinding(t, c.want, c.verify(log, c.up), name)
	}
}

func TestAFrozenHolderIsNotAccused(t *testing.T) {
	clock := time.Second
	now := func() time.Duration { return clock }
	freezeAndReturn := func(err error) func() error {
		return func() error {
			clock += time.Minute
			return err
		}
	}
	var r reliance
	require.True(t, r.sample(now, freezeAndReturn(nil)))
	require.False(t, r.sample(now, freezeAndReturn(client.ErrLeaseLost)))
	require.Equal(t, reliance{relied: time.Second, lost: clock}, r)
}
