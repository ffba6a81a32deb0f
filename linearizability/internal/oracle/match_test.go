package oracle

import "slices"

// explains reports whether an execution gives the recorded response, apart from its revision.
func explains(x *execution, o *operation, contract bool) bool {
	got, want := &o.result, &x.result
	if o.request.Kind == "txn" {
		return stepMatches(&o.request, got, want, got.ReadsUnavailable)
	}
	return o.outcome == x.outcome &&
		nilOrEqual(got.Observed, want.Observed) &&
		nilOrEqual(got.Existed, want.Existed) &&
		(!contract || zeroOrEqual(got.KeyRevision, want.KeyRevision))
}

func stepMatches(q *request, got, want *result, unavailable bool) bool {
	switch q.Kind {
	case "txn":
		if got.Succeeded != want.Succeeded {
			return false
		}
		for i := range got.Results {
			if !stepMatches(&q.branch(got.Succeeded)[i], &got.Results[i], &want.Results[i], unavailable) {
				return false
			}
		}
		return true
	case "get":
		if unavailable && got.blank() {
			return true
		}
		return nilOrEqual(got.Count, want.Count) && (q.CountOnly || pageMatches(q.Limit, got, want.Pairs))
	}
	lost := unavailable && len(got.Pairs) == 0
	return got.Deleted == want.Deleted && (lost || slices.EqualFunc(got.Pairs, want.Pairs, pairMatches))
}

func pageMatches(limit int, got *result, all []pair) bool {
	n := len(got.Pairs)
	if n > len(all) || limit != 0 && n > limit || n == 0 && len(all) > 0 {
		return false
	}
	return got.More == (n < len(all)) && slices.EqualFunc(got.Pairs, all[:n], pairMatches)
}

func pairMatches(got, want pair) bool {
	return got.Key == want.Key && got.Value == want.Value &&
		zeroOrEqual(got.Revision, want.Revision) &&
		zeroOrEqual(got.Version, want.Version) &&
		zeroOrEqual(got.Created, want.Created)
}

// mayFail reports whether a store at this revision may answer with the recorded failure.
func mayFail(o *operation, revision int) bool {
	return o.request.Kind == "compact" || slices.ContainsFunc(o.request.steps(), func(q *request) bool {
		if o.result.Failure == "future-revision" {
			return q.Revision > revision
		}
		return q.Revision != 0 && (o.result.Oldest == 0 || q.Revision < o.result.Oldest)
	})
}

func nilOrEqual[T comparable](got, want *T) bool { return got == nil || *got == *want }

func zeroOrEqual(got, want int) bool { return got == 0 || got == want }
