package fleet

import "context"

// Life is the former name of Task.
//
// Deprecated: Use Task.
type Life = Task

// Way is the former name of FailureSignature.
//
// Deprecated: Use FailureSignature.
type Way = FailureSignature

// Live is the former name of RunSeed.
//
// Deprecated: Use RunSeed.
func Live(t Task) (Report, error) { return RunSeed(t) }

// Live is the former name of Pool.RunSeed.
//
// Deprecated: Use Pool.RunSeed.
func (p *Pool) Live(ctx context.Context, t Task) (Report, error) { return p.RunSeed(ctx, t) }

// Way is the former name of Report.FailureSignature.
//
// Deprecated: Use Report.FailureSignature.
func (r *Report) Way() FailureSignature { return r.FailureSignature() }
