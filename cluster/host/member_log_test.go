package host

import (
	"bytes"
	"log/slog"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
)

func TestTheLogNamesEachChangeOfAMemberOnce(t *testing.T) {
	var out bytes.Buffer
	log := slog.New(slog.NewTextHandler(&out, &slog.HandlerOptions{
		ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
			if a.Key == slog.TimeKey {
				return slog.Attr{}
			}
			return a
		},
	}))
	var l memberLog
	handOvers := newCounterVec("hand_overs_total", "", "cause")
	slow := func(cause cluster.SlowCause, nanos int64) cluster.Status {
		return cluster.Status{Slow: []cluster.SlowNode{{ID: 3, Cause: cause, Nanos: nanos, UsualNanos: 2e6}}}
	}
	replaced := func(state cluster.ReplacementState, old, now byte) cluster.Status {
		return cluster.Status{
			Membership:   cluster.Membership{Members: []cluster.Member{{ID: 2, Instance: cluster.Instance{now}}}},
			Replacements: []cluster.ReplacementStatus{{Node: 2, State: state, Old: cluster.Instance{old}}},
		}
	}
	handedOver := slow(cluster.SlowLink, 200e6)
	handedOver.HandOvers = 1
	handedOver.LastHandOver = cluster.HandOver{
		To: cluster.SuccessorID(1, cluster.Instance{}), Slow: handedOver.Slow[0],
	}
	for _, s := range []cluster.Status{
		{}, slow(cluster.SlowDisk, 300e6), slow(cluster.SlowDisk, 310e6), handedOver, handedOver, {},
		replaced(cluster.ReplacementWaiting, 1, 1), replaced(cluster.ReplacementCatchingUp, 1, 2),
		replaced(cluster.ReplacementCatchingUp, 1, 2), replaced(cluster.ReplacementComplete, 0, 2),
		replaced(cluster.ReplacementWaiting, 2, 2), replaced(cluster.ReplacementComplete, 0, 2),
	} {
		l.update(log, handOvers, &s)
	}
	require.Equal(t, 1.0, testutil.ToFloat64(handOvers.WithLabelValues("link")))
	require.Equal(t, `level=WARN msg="a node is slow" member=3 cause=disk takes=300ms others=2ms
level=WARN msg="a node is slow" member=3 cause=link takes=200ms others=2ms
level=WARN msg="handing leadership over because this node is slow" to=1 cause=link takes=200ms others=2ms
level=INFO msg="a node is no longer slow" member=3 cause=link
level=INFO msg="a node is being replaced" member=2 state=waiting
level=INFO msg="a node is being replaced" member=2 state="catching up"
level=INFO msg="a node was replaced" member=2
level=INFO msg="a node is being replaced" member=2 state=waiting
level=INFO msg="the replacement of a node was cancelled" member=2
`, out.String())
}
