package grpcapi

import "context"

// ReleaseRequest frees a call's claim on the budget for arriving requests. etcd's Lock and Campaign
// call it before they wait.
func (etcdNode) ReleaseRequest(ctx context.Context) {
	if c := callOf(ctx); c.gateway != nil {
		c.gateway.Messages.ReleaseRequest()
	} else {
		c.claim.Close()
	}
}
