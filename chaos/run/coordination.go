package run

import (
	"context"

	"github.com/lockstepdb/lockstep/chaos/coordination"
)

// startCoordination starts the workload of watches, leases and locks, or records why it is skipped.
func (r *run) startCoordination(ctx context.Context) (err error) {
	switch {
	case !r.o.Coordination:
		r.result.Coordination = coordination.Skipped("switched off")
	case !r.o.Driver.Claims().Coordination || r.cluster.Foreign():
		r.result.Coordination = coordination.Skipped("they need Lockstep nodes that this run starts")
	default:
		o := coordination.Options{Seed: r.o.Plan.Seed, EtcdAPI: r.o.Driver.Claims().EtcdAPI, OnError: r.checkRefusal}
		for _, a := range r.cluster.Addresses() {
			o.Addresses = append(o.Addresses, a.GRPC)
			o.TLS, o.Token = a.TLS, a.Token
		}
		if d, ok := r.o.Driver.(interface{ ConfigureCoordination(*coordination.Options) }); ok {
			d.ConfigureCoordination(&o) // the simulator's driver
		}
		r.coordination, err = coordination.Start(ctx, o)
	}
	return err
}

func (r *run) finishCoordination() {
	if r.coordination != nil {
		r.coordination.Finish(verifyTimeout)
	}
}

// concludeCoordination adds the findings about watches, leases and locks to the run's result.
func (r *run) concludeCoordination() {
	for _, row := range r.result.Coordination.Rows() {
		for _, v := range row.Violations {
			r.fail("%s: %s", row.Name, v)
		}
		if row.Verdict == coordination.NotChecked {
			r.unchecked("%s: %s", row.Name, row.Reason)
		}
	}
}
