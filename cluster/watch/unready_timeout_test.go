package watch

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnreadyTimeout(t *testing.T) {
	p := UnreadyTimeout{ElectionNanos: 10}
	for _, step := range []struct {
		now   int64
		ready bool
		over  bool
	}{
		{1, true, false}, {100, false, false}, {160, false, false}, {161, false, true}, {162, true, false},
		{200, false, false}, {261, false, true},
	} {
		require.Equal(t, step.over, p.Over(step.now, step.ready), "at %d", step.now)
	}
}
