package httpapi

import "github.com/lockstepdb/lockstep/cluster/server/internal/service"

// checkOrigin refuses a forged cross-site request. It returns false if it has responded.
func (x *exchange) checkOrigin() bool {
	return x.s.IsOriginAllowed(x.r) || x.check(service.FailCrossOrigin)
}
