package service

import (
	"context"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
)

// FailBusy refuses a call that has waited too long for its turn.
var FailBusy = func() *Failure {
	f := FailOverloaded.WithDetail(fmt.Sprintf(
		"the node gets more calls than it can serve, and this one has waited %v for its turn", admission.GateWaitMax))
	f.RetryAfter = admission.GateWaitMax
	return f
}()

// Enter waits for the turn of a call whose method IsGated. It is called before anything is
// read or proposed, so a refused call has no effect. After nil the caller must call Gate.Leave.
func (s *Service) Enter(ctx context.Context) *Failure {
	if !s.Gate.Enter(ctx) {
		return FailBusy
	}
	return nil
}
