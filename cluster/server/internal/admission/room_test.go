package admission

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRoomIsGivenInTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := NewRoom(10)
		briefly := func(n int) func() {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			return r.Reserve(ctx, n)
		}
		first := briefly(6)
		require.Nil(t, briefly(5))
		large := make(chan func())
		go func() { large <- r.Reserve(t.Context(), 1000) }()
		synctest.Wait()
		require.Nil(t, briefly(1), "small requests would starve the large one")
		first()
		release := <-large
		first()
		require.Nil(t, briefly(1), "a second release frees nothing")
		release()
		require.NotNil(t, briefly(10))
	})
}

func TestABorrowerIsEvictedOnlyForOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, evicted := NewRoom(10), make(chan struct{}, 1)
		release := r.Borrow(t.Context(), 6, time.Second, func() { evicted <- struct{}{} })
		time.Sleep(time.Minute + time.Millisecond)
		require.Empty(t, evicted)
		go func() {
			<-evicted
			release()
		}()
		require.NotNil(t, r.Reserve(t.Context(), 6))
	})
}
