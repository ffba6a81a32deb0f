package host

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
)

func TestTheLogNamesEachStallOnce(t *testing.T) {
	var out bytes.Buffer
	var l stallLog
	leads, follows := cluster.Role{State: cluster.Leader, Leader: 1}, cluster.Role{Leader: 2}
	for i, step := range []struct {
		status cluster.Status
		line   string
	}{
		{cluster.Status{Role: leads}, ""},
		{cluster.Status{Role: leads, StallNanos: 3e9}, "nothing commits"},
		{cluster.Status{Role: leads, StallNanos: 4e9}, ""},
		{cluster.Status{Role: leads}, "makes progress again"},
		{cluster.Status{Role: leads, StallNanos: 3e9}, ""}, // too soon after the first
		{cluster.Status{Role: leads, Overloaded: true}, "refused as overloaded"},
		{cluster.Status{Role: leads, Overloaded: true}, ""},
		{cluster.Status{Role: follows}, ""},
		{cluster.Status{Resignations: 1}, "stepped down"},
		{cluster.Status{Resignations: 1, Role: follows, CannotForward: true}, "can't forward"},
		{cluster.Status{Resignations: 1}, ""},
		{cluster.Status{Resignations: 1, Role: follows, CannotForward: true}, ""},
		{cluster.Status{Resignations: 1, Role: follows}, "can serve writes again"},
	} {
		out.Reset()
		l.update(slog.New(slog.NewTextHandler(&out, nil)), &step.status)
		require.Contains(t, out.String(), step.line, "step %d", i)
		require.Equal(t, min(len(step.line), 1), strings.Count(out.String(), "\n"), "step %d", i)
	}
}
