package plain

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// operation is an operation of the history, with what the model and the search derive from it.
type operation struct {
	*history.Operation
	index       int32 // in History.Operations
	hasRevision bool  // Revision is the store's revision at which the operation was executed
	// oldestReadable is the highest revision to which the store was known to be compacted before
	// the invocation.
	oldestReadable uint64
	position
}

// call returns the earliest time at which the operation may take effect. A stale read is a read
// that was invoked before all other operations.
func (o *operation) call() int64 {
	if o.Stale {
		return math.MinInt64
	}
	return o.Invoke
}

// input is the part of a history that one call of Check covers.
type input struct {
	rules
	operations []operation // all that have a result or may have an effect, by invocation
	keys       []string    // sorted
	initial    history.Value
	// mentioned holds the revisions that an operation reads, compares with, or reports for a key,
	// ascending. No result can distinguish two revisions between the same neighbors in this list.
	mentioned []uint64
}

func newInput(h *history.History, indices []int32) *input {
	in := &input{initial: h.Origin.Initial, operations: make([]operation, 0, len(indices))}
	locks := false
	for _, i := range indices {
		o := &h.Operations[i]
		locks = locks || o.Kind.Locks()
		in.transactions = in.transactions || o.Kind == history.Transact
		if mayHaveBeenRejected(o) {
			o = new(*o)
			o.Outcome, o.Return, o.Revision = history.Unknown, history.Forever, 0
		}
		irrelevant := o.Outcome == history.Refused || o.Outcome == history.Unknown && !o.Writes()
		if !irrelevant {
			in.operations = append(in.operations, operation{Operation: o, index: i})
		}
	}
	if locks || in.transactions { // their stores begin empty
		in.initial = history.Absent
	}
	in.etcd = in.transactions && !h.Origin.Transactions
	in.contract = in.etcd || h.Origin.Revisions == history.Contract && !locks
	in.always = h.Origin.AlwaysRevision
	for i := range in.operations {
		in.operations[i].hasRevision = in.reportsRevision(in.operations[i].Operation)
	}
	in.collectKeysAndRevisions()
	in.applyCompactions()
	return in
}

// mayHaveBeenRejected reports whether o is known only from etcd's log, and etcd may have rejected
// it there for a missing lease or revision.
func mayHaveBeenRejected(o *history.Operation) (may bool) {
	if t := o.Transaction; t != nil && o.Outcome == history.Done && !t.Answered {
		forEachStep(t.Then, t.Else, func(s *history.Step) { may = may || s.Lease != 0 || s.Revision > 0 })
	}
	return may
}

// LacksEtcdRules reports whether etcd has rules for an operation that the model does not check:
// those on which leases exist, and on when a revision is compacted.
func LacksEtcdRules(o *history.Operation) (lacks bool) {
	t := o.Transaction
	if t == nil {
		return false
	}
	forEachStep(t.Then, t.Else, func(s *history.Step) {
		lacks = lacks || s.Lease != 0 || s.Revision > 0 && !t.Answered
	})
	return lacks || t.Kind != history.Steps || t.Failure != history.NoFailure
}

// reportsRevision reports whether o.Revision is the store's revision at which o was executed.
func (r rules) reportsRevision(o *history.Operation) bool {
	switch t := o.Transaction; {
	case o.Outcome == history.Unknown:
		return false
	case t == nil:
	case r.etcd:
		return o.Revision != 0 && t.Kind != history.Compact && t.Kind != history.Defragment
	case t.Kind == history.Compact || t.Failure != history.NoFailure:
		return o.Revision != 0
	case len(t.Compares) == 0 && len(t.Then) == 1 && t.Then[0].Revision > 0:
		if o.Revision == uint64(t.Then[0].Revision) {
			// A read of an old revision may report that one. If it is stale, it may have run then.
			return o.Stale
		}
	}
	return o.Revision != 0 || r.always
}

func (in *input) collectKeysAndRevisions() {
	keys := map[string]bool{}
	taken := map[uint64]bool{} // without a contract, nothing else keeps writes from these revisions
	mention := func(revisions ...uint64) {
		for _, revision := range revisions {
			if revision != 0 {
				in.mentioned = append(in.mentioned, revision)
			}
		}
	}
	mentionCompared := func(compares []history.Compare) {
		for _, c := range compares {
			mention(uint64(c.Number))
		}
	}
	var mentionReturned func([]history.StepResult)
	mentionReturned = func(results []history.StepResult) {
		for _, r := range results {
			for _, p := range r.Pairs {
				mention(uint64(p.Revision), uint64(p.Creation))
			}
			mentionReturned(r.Results)
		}
	}
	for _, o := range in.operations {
		mention(o.Condition.Revision)
		if in.contract {
			mention(o.KeyRevision)
		} else if effectOf(o.Operation) == writes {
			taken[o.Revision] = true
		}
		t := o.Transaction
		if t == nil {
			keys[o.Key] = true
			continue
		}
		mentionCompared(t.Compares)
		mentionReturned(t.Results)
		forEachStep(t.Then, t.Else, func(s *history.Step) {
			switch {
			case s.Kind == history.Put:
				keys[s.Key] = true
			case s.Nested != nil:
				mentionCompared(s.Nested.Compares)
			case s.Revision > 0:
				in.pastReads = append(in.pastReads, uint64(s.Revision))
				mention(uint64(s.Revision))
			}
		})
	}
	in.keys = slices.Sorted(maps.Keys(keys))
	slices.Sort(in.pastReads)
	slices.Sort(in.mentioned)
	in.mentioned = slices.Compact(in.mentioned)
	in.mentioned = slices.DeleteFunc(in.mentioned, func(revision uint64) bool { return taken[revision] })
}

// applyCompactions sets operation.oldestReadable. Compactions are no part of the model's state,
// since the format orders them with reads only by real time.
func (in *input) applyCompactions() {
	type compaction struct{ returned, oldest int64 }
	var all []compaction
	for _, o := range in.operations {
		switch t := o.Transaction; {
		case t == nil:
		case t.Failure == history.Compacted:
			all = append(all, compaction{o.Return, t.Oldest})
		case t.Kind == history.Compact && t.Failure == history.NoFailure && t.Answered:
			all = append(all, compaction{o.Return, t.Revision})
		}
	}
	slices.SortFunc(all, func(a, b compaction) int { return cmp.Compare(a.returned, b.returned) })
	oldest := int64(0)
	for i := range in.operations {
		o := &in.operations[i]
		for ; len(all) > 0 && all[0].returned < o.Invoke; all = all[1:] {
			oldest = max(oldest, all[0].oldest)
		}
		if !o.Stale {
			o.oldestReadable = uint64(oldest)
		}
	}
}

// forEachStep calls f with each step of two branches, and of the transactions in them.
func forEachStep(then, otherwise []history.Step, f func(*history.Step)) {
	for _, steps := range [][]history.Step{then, otherwise} {
		for i := range steps {
			f(&steps[i])
			if n := steps[i].Nested; n != nil {
				forEachStep(n.Then, n.Else, f)
			}
		}
	}
}
