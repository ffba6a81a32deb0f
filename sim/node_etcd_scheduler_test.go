package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/stretchr/testify/require"
)

func failInHandler() { panic(invariant.Violation("the claim")) }

func TestAPanicOfATaskKeepsItsTextAndStack(t *testing.T) {
	defer func() {
		require.Regexp(t, `(?s)^assertion failed: the claim\n.*sim\.failInHandler`, recover().(error).Error())
	}()
	var k etcdCall
	k.startTask(failInHandler)
	k.tasks[0].resume()
}
