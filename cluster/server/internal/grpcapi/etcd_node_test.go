package grpcapi

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
)

func TestSmallRevisionsHaveARoomOfTheirOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &Server{Service: &service.Service{Options: service.Options{BodyTimeout: time.Hour}}, etcdEvents: admission.NewRoom(1), etcdSmallEvents: admission.NewRoom(4 << 20)}
		defer s.etcdEvents.Reserve(t.Context(), 1)()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		release := etcdNode{s}.ReserveEvents(ctx, 3<<20)
		require.NotNil(t, release)
		defer release()
		require.Nil(t, etcdNode{s}.ReserveEvents(ctx, 3<<20), "it is bounded, too")
	})
}
