package policy

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestARefusedWriteIsRetriedOnlyWhileItCanFinish(t *testing.T) {
	const deadline = 5 * second
	write := Operation{Kind: Write, Sessionless: true}
	keepAlive := Operation{Kind: Write, Sessionless: true, Repeatable: true, Urgent: true}
	for name, test := range map[string]struct {
		op           Operation
		took, unused int64 // the time of each refusal, and what is left after the last one
	}{
		"write":           {write, 500 * millisecond, 2 * second},
		"prompt refusals": {write, millisecond, 0},
		"read":            {Operation{Kind: Read}, 500 * millisecond, 0},
		"keep-alive":      {keepAlive, 500 * millisecond, 0},
	} {
		c, err := New(Config{Nodes: 1, BackoffMin: 1, BackoffMax: 1, AttemptTime: 2 * second, InFlightMax: 8})
		require.NoError(t, err)
		now, op := int64(0), test.op
		op.Deadline = deadline
		d := c.Start(now, 0, &op)
		for d.Action != Finish {
			if d.Action == Wait {
				now = d.At
				d = c.Wake(now, 0, &op)
				continue
			}
			now += test.took
			d = c.Answered(now, 0, &op, d.Attempt, refusedAs(ReasonOverloaded))
		}
		require.Equal(t, Refused, d.Outcome, name)
		require.InDelta(t, test.unused, deadline-now, float64(10*millisecond), name)
	}
}
