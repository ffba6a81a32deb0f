package admission

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

func TestAClosedGateRefusesAfterASecondAndOpensInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &Gate{limit: 1, limitMin: 1}
		g.SetClosed(true)
		began := time.Now()
		require.False(t, g.Enter(t.Context()))
		require.Equal(t, GateWaitMax, time.Since(began))

		gone, cancel := context.WithCancel(t.Context())
		admitted := make(chan int, 3)
		for i, ctx := range []context.Context{t.Context(), gone, t.Context()} {
			go func() {
				if g.Enter(ctx) {
					admitted <- i
					g.Leave()
				}
			}()
			synctest.Wait()
		}
		cancel()
		synctest.Wait()
		require.Equal(t, 2, g.Waiting())
		g.SetClosed(false)
		require.Equal(t, [2]int{0, 2}, [2]int{<-admitted, <-admitted})
		time.Sleep(3 * adjustInterval)
		g.mu.Lock()
		defer g.mu.Unlock()
		require.False(t, g.adjusting, "an idle gate has no goroutine")
	})
}

// Calls that wait for a slow disk or for a leader use no CPU, and must not be refused.
func TestTheGateWidensWhileTheCPUIsFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const calls = 8192
		g, results := &Gate{limit: callsPerCPU, limitMin: callsPerCPU}, make(chan bool, calls)
		for range calls {
			go func() { results <- g.Enter(t.Context()) }()
		}
		for range calls {
			require.True(t, <-results)
		}
		require.False(t, g.WasCrowded(time.Second))
		time.Sleep(3 * adjustInterval)
	})
}

func TestTheLimitShrinksWhenCrowdedOrUnused(t *testing.T) {
	require.Less(t, nextLimit(1000, 1000, true, true), 1000)
	require.Less(t, nextLimit(1000, 10, false, false), 1000)
	require.Equal(t, 1000, nextLimit(1000, 600, false, false))
}
