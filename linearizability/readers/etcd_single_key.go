package readers

import "github.com/lockstepdb/lockstep/linearizability/history"

// toSingleKey converts a Transact to an equivalent single-key operation, if there is one. That is
// so for a get, put or delete of one key, and for a put or delete that is conditional on its key's
// mod revision or value and whose else branch is empty or gets that key.
func toSingleKey(o history.Operation) (history.Operation, bool) {
	t := o.Transaction
	if t.Kind != history.Steps || t.Failure != history.NoFailure || len(t.Then) != 1 || len(t.Compares) > 1 ||
		len(t.Else) > 1 {
		return o, false
	}
	step := t.Then[0]
	if step.End != "" || step.Revision != 0 || step.Limit != 0 || step.CountOnly || step.KeysOnly || step.Lease != 0 {
		return o, false
	}
	o.Kind, o.Key, o.Transaction = step.Kind, step.Key, nil
	if step.Kind == history.Put {
		o.Value = history.Of(step.Value)
	}
	if !convertCondition(t, &o) {
		return o, false
	}
	if !t.Answered {
		// The transaction's result is not known. It can still be converted if its outcome is
		// unknown, too. If it is known to have been executed, it can be converted only if it is an
		// unconditional put, which has a single possible result.
		return o, o.Outcome == history.Unknown || step.Kind == history.Put && len(t.Compares) == 0
	}
	return o, convertResult(t, &o)
}

// convertCondition converts the comparison of t to o.Condition, and reports whether that is
// possible.
func convertCondition(t *history.Transaction, o *history.Operation) bool {
	if len(t.Compares) == 0 {
		return len(t.Else) == 0
	}
	c := t.Compares[0]
	if o.Kind == history.Get || c.Key != o.Key || c.Relation != history.Equal ||
		len(t.Else) == 1 && !isSimpleGet(t.Else[0], o.Key) {
		return false
	}
	switch {
	case c.Target == history.ModRevision && c.Number >= 0:
		o.Condition = history.Condition{Kind: history.RevisionEquals, Revision: uint64(c.Number)}
	case c.Target == history.KeyValue:
		o.Condition = history.Condition{Kind: history.ValueEquals, Value: history.Of(c.Value)}
	case c.Target == history.CreateRevision && c.Number == 0:
		o.Condition = history.Condition{Kind: history.MustNotExist}
	default:
		return false
	}
	return true
}

// isSimpleGet reports whether a step reads the current value of exactly this key.
func isSimpleGet(s history.Step, key string) bool {
	return s == history.Step{Kind: history.Get, Key: key}
}

// convertResult copies the result of t to o. It returns false for a result that no store could have
// returned. The operation then remains a transaction, which the model rejects in every state.
func convertResult(t *history.Transaction, o *history.Operation) bool {
	if !t.Succeeded {
		o.Outcome = history.ConditionFailed
		o.HasObserved = len(t.Else) == 1
		return len(t.Compares) == 1 && (len(t.Else) == 0 || convertObserved(t.Results[0], o))
	}
	r := t.Results[0]
	switch o.Kind {
	case history.Get:
		return convertObserved(r, o)
	case history.Delete:
		o.Existed = history.No
		if r.Deleted == 1 {
			o.Existed = history.Yes
		}
		return r.Deleted <= 1 && r.Count == 0 && len(r.Pairs) == 0
	}
	return r.Deleted == 0 && r.Count == 0 && len(r.Pairs) == 0
}

// convertObserved copies the result of a get to o, and reports whether that is possible.
func convertObserved(r history.StepResult, o *history.Operation) bool {
	if len(r.Pairs) > 1 || r.Count != int64(len(r.Pairs)) || r.Deleted != 0 {
		return false
	}
	if len(r.Pairs) == 0 {
		return true
	}
	p := r.Pairs[0]
	o.Observed, o.KeyRevision = history.Of(p.Value), uint64(p.Revision)
	return p.Key == o.Key && p.Revision >= 0
}
