package versions

import (
	"math"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// conflictReason is the way in which a result differs from the replayed state.
type conflictReason uint8

const (
	returnedAbsentKey    conflictReason = iota + 1 // the result shows a key that does not exist
	returnedOtherVersion                           // the result shows another version of the key
	// the create revision or the version number is wrong
	wrongMetadata
	missingKey  // the result lacks a key that exists
	wrongCount  // the count or the flag More is wrong
	wrongBranch // the comparisons select the other branch
	// a single-key condition has the opposite outcome
	wrongCondition
	wrongExisted // a write misreports whether its key existed
	wrongDeleted // the number of deleted keys is wrong
	// the operation wrote at another write's revision
	sharedRevision
	// no operation can have written the reported revision
	noWriter
)

// conflict is a result that is inconsistent with the replayed state.
type conflict struct {
	conflictReason
	op int32
	at uint64 // the revision of the state
	// [lo, hi) are the keys on which the result and the state disagree, usually just one.
	lo, hi int32
	found  entry        // the replayed state of the key lo
	pair   history.Pair // the result's key-value pair for the key lo, if any
	step   *history.Step
	result *history.StepResult
	// compares are the comparisons whose outcome differs from the result.
	compares []*history.Compare
	// reported is the number of keys that the result reports, or -1 if its flag More is wrong. For
	// the reason noWriter the field is a flag instead: 1 if the result shows the key without its
	// value, and otherwise 0.
	reported int64
	actual   int64 // the count in the state
	// An additional write can fix the conflict only at a revision in (low, high].
	low, high uint64
	fix       fix
}

// fix is the kind of write of unknown outcome that could resolve a mismatch between a result and
// the replayed state.
type fix uint8

const (
	fixByAnyWrite fix = iota
	noFix             // no write can resolve it
	fixByDelete
	fixByPut
)

// observation records that a result, evaluated at the store revision `at`, showed a key with the
// mod revision `mod`.
type observation struct{ mod, at uint64 }

// evaluation executes one operation on the state at the revision at, and compares the outcome with
// the recorded result. Its methods return false after a conflict.
type evaluation struct {
	*checker
	op int32
	at uint64
	// writes is true if the operation is, or may be, the write that created the revision `at`.
	writes bool
	// maybeWrites is true if the operation's result does not show whether it changed any key.
	maybeWrites bool
	wrote       bool
	// unavailable is true if the result may lack what was read: see Transaction.ReadsUnavailable.
	unavailable bool
	// noResult is true if there is no result to compare with, so that the operation is only
	// executed.
	noResult      bool
	firstConflict *conflict
}

// fail records c, a mismatch between the result and the replayed state, unless the evaluation has
// one already, and returns false. It fills in the range of revisions at which a write of unknown
// outcome could fix the mismatch.
func (e *evaluation) fail(c conflict) bool {
	if e.firstConflict == nil {
		c.op, c.at = e.op, e.at
		if c.hi == 0 {
			c.hi = c.lo + 1
		}
		if int(c.lo) < len(e.space.entries) {
			c.found = e.space.entries[c.lo]
		}
		bounded := c.high != 0
		if !bounded {
			c.high = e.at
			if e.writes && !e.maybeWrites {
				c.high--
			}
		}
		if !bounded && c.low == 0 && c.hi == c.lo+1 {
			c.low = e.unchangedUntil(c.lo, c.high)
		}
		if c.fix == fixByDelete && c.hi == c.lo+1 && c.conflictReason != wrongMetadata {
			e.lastAbsent[c.lo] = max(e.lastAbsent[c.lo], c.high)
		}
		e.firstConflict = &c
	}
	return false
}

// unchangedUntil returns the newest revision, at most `high`, at which results confirm the key's
// state in the replay. No write of unknown outcome can have changed the key until then.
func (c *checker) unchangedUntil(key int32, high uint64) uint64 {
	found := &c.space.entries[key]
	if seen := c.lastSeen[key]; found.present && seen.mod == found.mod {
		return max(found.mod, min(seen.at, high))
	}
	if absent := c.lastAbsent[key]; !found.present && absent <= high {
		return max(found.mod, absent)
	}
	return found.mod
}

// evaluate compares the recorded result of v's operation with the replayed state, and applies the
// operation's writes. It returns the mismatch, or nil.
func (c *checker) evaluate(v *event) *conflict {
	o := &c.h.Operations[v.op]
	e := evaluation{
		checker: c, op: v.op, at: v.at, writes: !v.reads ||
			v.maybeWrites && c.written != v.at && c.floors[v.op].revision < v.at, maybeWrites: v.maybeWrites,
	}
	before := len(c.space.undo)
	switch {
	case !accessesKeys(o):
	case v.step != nil:
		e.unavailable = o.Transaction.ReadsUnavailable
		e.checkRead(v.step, v.result)
	case o.Kind == history.Transact:
		e.unavailable = o.Transaction.ReadsUnavailable
		e.executeTransaction(o.Transaction)
	default:
		e.executeSingleKey(o)
	}
	if e.firstConflict != nil {
		c.space.rollBack(before) // a repair needs the state before the operation
		return e.firstConflict
	}
	if e.wrote {
		c.written = v.at
	}
	return nil
}

// executeUnknown applies an operation of unknown outcome at a revision, and reports whether it
// changed any key.
func (c *checker) executeUnknown(op int32, at uint64) bool {
	o := &c.h.Operations[op]
	e := evaluation{checker: c, op: op, at: at, writes: true, noResult: true}
	if o.Kind == history.Transact {
		e.executeTransaction(o.Transaction)
	} else {
		e.executeSingleKey(o)
	}
	if e.wrote {
		c.written = at
	}
	return e.wrote
}

// executeSingleKey applies an operation on one key to the replayed state. It returns false if the
// recorded result does not match.
func (e *evaluation) executeSingleKey(o *history.Operation) bool {
	key := e.space.numbers[o.Key]
	found := &e.space.entries[key]
	if o.Kind == history.Get || o.Outcome == history.ConditionFailed {
		if o.Outcome == history.ConditionFailed && conditionHolds(found, &o.Condition) {
			return e.fail(conflict{conflictReason: wrongCondition, lo: key})
		}
		if o.Kind == history.Get || o.HasObserved {
			return e.checkValue(key, o.Observed, o.KeyRevision)
		}
		if o.KeyRevision != 0 && (!found.present || found.mod != o.KeyRevision) {
			return e.fail(conflict{
				conflictReason: returnedOtherVersion, lo: key,
				pair: history.Pair{Key: o.Key, Revision: int64(o.KeyRevision)}, fix: fixForVersion(o.KeyRevision),
			})
		}
		return true
	}
	if !conditionHolds(found, &o.Condition) {
		return e.noResult || e.fail(conflict{conflictReason: wrongCondition, lo: key})
	}
	if !e.noResult && (o.Existed == history.Yes && !found.present ||
		(o.Existed == history.No || !e.writes) && found.present) {
		w := fixByDelete
		if !found.present {
			w = fixByPut
		}
		return e.fail(conflict{conflictReason: wrongExisted, lo: key, fix: w})
	}
	switch o.Kind {
	case history.Delete:
		if found.present {
			e.remove(key)
		}
	case history.Append:
		e.put(key, found.value+o.Value.Data)
	default:
		e.put(key, o.Value.Data)
	}
	return true
}

// checkValue compares the value and mod revision that a single-key operation observed with the
// state.
func (e *evaluation) checkValue(key int32, v history.Value, mod uint64) bool {
	found := &e.space.entries[key]
	pair := history.Pair{Key: e.space.names[key], Value: v.Data, Revision: int64(mod)}
	switch {
	case !v.Present && found.present:
		return e.fail(conflict{conflictReason: missingKey, lo: key, fix: fixByDelete})
	case !v.Present:
		e.lastAbsent[key] = max(e.lastAbsent[key], e.at)
		return true
	}
	return e.checkPair(key, &pair, false)
}

// fixForVersion returns the kind of write of unknown outcome that could make the replayed key match
// a returned pair with the mod revision `mod`. If mod is 0 (not reported), a put can. Otherwise no
// write can: an older version can't come back, and the replay would already have applied the write
// of a newer version (see the type claim).
func fixForVersion(mod uint64) fix {
	if mod == 0 {
		return fixByPut
	}
	return noFix
}

// checkPair compares a returned key-value pair with the replayed state of the key. If keyOnly is
// set, the result has no value, so only its revisions and version are compared.
func (e *evaluation) checkPair(key int32, p *history.Pair, keyOnly bool) bool {
	found := &e.space.entries[key]
	mod := uint64(p.Revision)
	switch {
	case !found.present:
		return e.fail(conflict{conflictReason: returnedAbsentKey, lo: key, pair: *p, fix: fixForVersion(mod)})
	case mod != 0 && mod != found.mod || !keyOnly && p.Value != found.value:
		return e.fail(conflict{conflictReason: returnedOtherVersion, lo: key, pair: *p, fix: fixForVersion(mod)})
	case p.Creation != 0 && uint64(p.Creation) != found.create || p.Version != 0 && uint64(p.Version) != found.version:
		w, low := fixByPut, found.create
		switch created := uint64(p.Creation); {
		case created > found.create:
			w = fixByDelete
		case created > 0 && created < found.create:
			// The result's create revision is older than that in the replayed state, so the replay
			// also lacks the write that created the key.
			low = created - 1
		}
		return e.fail(conflict{conflictReason: wrongMetadata, lo: key, pair: *p, fix: w, low: low, high: found.mod - 1})
	}
	if mod != 0 && (e.lastSeen[key].mod != mod || e.lastSeen[key].at < e.at) {
		e.lastSeen[key] = observation{mod, e.at}
	}
	return true
}

func conditionHolds(found *entry, c *history.Condition) bool {
	switch c.Kind {
	case history.MustNotExist:
		return !found.present
	case history.MustExist:
		return found.present
	case history.ValueEquals:
		return found.present == c.Value.Present && (!found.present || found.value == c.Value.Data)
	case history.RevisionEquals:
		return found.present == (c.Revision != 0) && (!found.present || found.mod == c.Revision)
	}
	return true
}

func (e *evaluation) put(key int32, value string) {
	found := e.space.entries[key]
	next := entry{value: value, mod: e.at, create: e.at, version: 1, by: e.op, present: true}
	if found.present {
		next.create, next.version = found.create, found.version+1
	}
	e.space.set(key, next)
	e.wrote = true
}

func (e *evaluation) remove(key int32) {
	e.space.set(key, entry{mod: e.at, by: e.op})
	e.wrote = true
}

// executeTransaction executes a transaction. All comparisons, including nested ones, see the state
// before the transaction.
func (e *evaluation) executeTransaction(t *history.Transaction) bool {
	path := make([]bool, 0, 4)
	if !e.chooseBranches(t.Compares, t.Then, t.Else, t.Succeeded, t.Results, &path) {
		return false
	}
	ran := t.Else
	if path[0] {
		ran = t.Then
	}
	path = path[1:]
	return e.executeSteps(ran, t.Results, &path)
}

// chooseBranches evaluates a transaction's comparisons and appends to path whether they hold, the
// outer transaction before its nested ones. succeeded and results are the recorded result; it
// returns false if that took another branch.
func (e *evaluation) chooseBranches(
	compares []history.Compare, then, otherwise []history.Step, succeeded bool,
	results []history.StepResult, path *[]bool,
) bool {
	holds := true
	for i := range compares {
		if holds = e.compare(&compares[i]); !holds {
			if !e.noResult && succeeded {
				lo, hi := e.space.span(compares[i].Key, compares[i].End)
				return e.fail(conflict{
					conflictReason: wrongBranch, lo: lo, hi: hi, compares: []*history.Compare{&compares[i]},
				})
			}
			break
		}
	}
	if !e.noResult && holds != succeeded {
		c := conflict{conflictReason: wrongBranch, lo: math.MaxInt32}
		for i := range compares {
			lo, hi := e.space.span(compares[i].Key, compares[i].End)
			c.lo, c.hi = min(c.lo, lo), max(c.hi, hi)
			c.compares = append(c.compares, &compares[i])
		}
		if len(compares) == 0 {
			c.lo, c.fix = 0, noFix
		}
		return e.fail(c)
	}
	*path = append(*path, holds)
	ran := otherwise
	if holds {
		ran = then
	}
	for i := range ran {
		if n := ran[i].Nested; n != nil {
			var inner history.StepResult
			if i < len(results) {
				inner = results[i]
			}
			noResult := e.noResult
			e.noResult = e.noResult || i >= len(results)
			ok := e.chooseBranches(n.Compares, n.Then, n.Else, inner.Succeeded, inner.Results, path)
			if e.noResult = noResult; !ok {
				return false
			}
		}
	}
	return true
}

// compare reports whether a comparison holds.
func (e *evaluation) compare(c *history.Compare) bool {
	lo, hi := e.space.span(c.Key, c.End)
	if c.End == "" {
		return compareHolds(&e.space.entries[lo], c)
	}
	some := false
	for k := e.space.next(lo, hi); k < hi; k = e.space.next(k+1, hi) {
		if some = true; !compareHolds(&e.space.entries[k], c) {
			return false
		}
	}
	return some || compareHolds(&entry{}, c)
}

func compareHolds(found *entry, c *history.Compare) bool {
	number := uint64(0)
	switch {
	case c.Target == history.KeyValue:
		return found.present && relationHolds(c.Relation, found.value, c.Value)
	case !found.present:
	case c.Target == history.ModRevision:
		number = found.mod
	case c.Target == history.CreateRevision:
		number = found.create
	case c.Target == history.Version:
		number = found.version
	}
	return relationHolds(c.Relation, number, uint64(c.Number))
}

func relationHolds[T uint64 | string](r history.Relation, a, b T) bool {
	switch r {
	case history.Equal:
		return a == b
	case history.NotEqual:
		return a != b
	case history.Less:
		return a < b
	}
	return a > b
}

// executeSteps executes `ran`, the steps of one branch, and compares them with their recorded
// results. Each nested transaction consumes the first element of path, which is true for its Then
// branch.
func (e *evaluation) executeSteps(ran []history.Step, results []history.StepResult, path *[]bool) bool {
	for i := range ran {
		s := &ran[i]
		var result *history.StepResult
		if i < len(results) && !e.noResult {
			result = &results[i]
		}
		ok := true
		switch s.Kind {
		case history.Put:
			if !e.noResult && !e.writes {
				return e.fail(conflict{conflictReason: sharedRevision, hi: int32(len(e.space.names)), step: s})
			}
			key := e.space.numbers[s.Key]
			ok = e.checkPrevious(s, result, key, key+1)
			e.put(key, s.Value)
		case history.Delete:
			ok = e.delete(s, result)
		case history.Transact:
			taken := (*path)[0]
			*path = (*path)[1:]
			var inner []history.StepResult
			if result != nil {
				inner = result.Results
			}
			ok = e.executeSteps(branch(s.Nested, taken), inner, path)
		default:
			ok = s.Revision > 0 || e.checkRead(s, result)
		}
		if !ok {
			return false
		}
	}
	return true
}

// checkPrevious compares the previous key-value pairs that the write s returned with the replayed
// state of the keys [lo, hi), which it replaces.
func (e *evaluation) checkPrevious(s *history.Step, result *history.StepResult, lo, hi int32) bool {
	if result == nil || !s.Previous || e.unavailable && len(result.Pairs) == 0 {
		return true
	}
	return e.checkPairs(s, result, lo, hi)
}

func (e *evaluation) delete(s *history.Step, result *history.StepResult) bool {
	lo, hi := e.space.span(s.Key, s.End)
	if !e.checkPrevious(s, result, lo, hi) {
		return false
	}
	if n := e.space.count(lo, hi); result != nil && result.Deleted != n || !e.writes && n > 0 {
		x := conflict{
			conflictReason: wrongDeleted, lo: lo, hi: hi, step: s, result: result, actual: n, fix: fixByDelete,
		}
		if result != nil {
			x.reported = result.Deleted
		}
		if n < x.reported {
			x.fix = fixByPut
		}
		return e.fail(x)
	}
	for k := e.space.next(lo, hi); k < hi; k = e.space.next(k+1, hi) {
		e.remove(k)
	}
	return true
}

// checkRead compares the result of a read with the state.
func (e *evaluation) checkRead(s *history.Step, result *history.StepResult) bool {
	if result == nil || e.unavailable && isOmitted(result) {
		return true
	}
	lo, hi := e.space.span(s.Key, s.End)
	if !s.CountOnly && !e.checkPairs(s, result, lo, hi) {
		return false
	}
	n := e.space.count(lo, hi)
	if result.Count != history.NotCounted && result.Count != n {
		w := fixByDelete
		if n < result.Count {
			w = fixByPut
		}
		return e.fail(conflict{
			conflictReason: wrongCount, lo: lo, hi: hi, step: s, result: result, reported: result.Count,
			actual: n, fix: w,
		})
	}
	return true
}

// checkPairs compares the key-value pairs that the step s returned with the replayed state of the
// keys [lo, hi).
func (e *evaluation) checkPairs(s *history.Step, result *history.StepResult, lo, hi int32) bool {
	at := e.space.next(lo, hi)
	if s.Reverse {
		at = e.space.previous(hi, lo)
	}
	for i := range result.Pairs {
		p := &result.Pairs[i]
		if at < lo || at >= hi || e.space.names[at] != p.Key {
			key := e.space.numbers[p.Key]
			if skipped := at >= lo && at < hi && (at < key) != s.Reverse; skipped {
				key = at
			}
			return e.failOnKey(s, result, key, p)
		}
		if !e.checkPair(at, p, s.KeysOnly) {
			e.firstConflict.step, e.firstConflict.result = s, result
			return false
		}
		if s.Reverse {
			at = e.space.previous(at, lo)
		} else {
			at = e.space.next(at+1, hi)
		}
	}
	more := at >= lo && at < hi
	full := s.Limit > 0 && int64(len(result.Pairs)) == s.Limit
	switch {
	case more && !full && (!result.More || len(result.Pairs) == 0):
		// A range read may return fewer keys than its limit if it sets the field More, but it must
		// return at least one.
		return e.failOnKey(s, result, at, nil)
	case more != result.More && s.Kind == history.Get:
		c := conflict{conflictReason: wrongCount, lo: lo, hi: hi, step: s, result: result, reported: -1, fix: fixByPut}
		if more {
			c.lo, c.hi, c.fix = at, at+1, fixByDelete
			if s.Reverse {
				c.lo, c.hi = lo, at+1
			} else {
				c.hi = hi
			}
		}
		return e.fail(c)
	}
	return true
}

// failOnKey records a mismatch on a key that is in only one of the result of step s and the
// replayed state, and returns false. p is the result's pair for the key, and is used only if the
// state lacks the key.
func (e *evaluation) failOnKey(s *history.Step, result *history.StepResult, key int32, p *history.Pair) bool {
	if e.space.entries[key].present {
		return e.fail(conflict{conflictReason: missingKey, lo: key, step: s, result: result, fix: fixByDelete})
	}
	return e.fail(conflict{
		conflictReason: returnedAbsentKey, lo: key, pair: *p, step: s, result: result,
		fix: fixForVersion(uint64(p.Revision)),
	})
}
