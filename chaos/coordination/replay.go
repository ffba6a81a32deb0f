package coordination

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/versions"
)

// replay checks the events that a watch on all keys delivered against the writes in the history.
// Each revision must have exactly the events that one write causes, given the state after the
// previous revisions.
type replay struct {
	h      *history.History
	events []event
	// offset is how much higher a revision is numbered in the history than in the events, as it is
	// with clients of etcd's API.
	offset uint64
	keys   []string // the keys of all events, sorted
	state  map[string]item
	stored func(string) string // see Options.StoredValue

	acknowledged map[uint64]int // by revision: the index of the operation that reported creating it
	// uncertain holds the indexes of the operations that may have written without reporting that
	// they created a revision, in order of invocation.
	uncertain []int
	// existedBy holds, for each revision, a time by which that revision provably existed: when a
	// client first got a response with this revision or a later one.
	existedBy []int64

	compared   int
	candidates map[uint64][]int // by the history's revision: the uncertain writes that match it
	guess      map[int]uint64   // by uncertain write: the revision assigned to it
}

func newReplay(h *history.History, events []event, offset uint64) *replay {
	p := &replay{
		h: h, events: events, offset: offset, state: map[string]item{}, acknowledged: map[uint64]int{},
		candidates: map[uint64][]int{}, guess: map[int]uint64{}, stored: func(v string) string { return v },
	}
	last := uint64(0)
	for _, e := range events {
		p.state[e.key], last = item{}, e.revision
	}
	p.keys = slices.Sorted(maps.Keys(p.state))
	p.existedBy = slices.Repeat([]int64{history.Forever}, int(last)+1)
	for i := range h.Operations {
		o := &h.Operations[i]
		at := min(p.nativeRevision(newestObservedRevision(o)), last)
		p.existedBy[at] = min(p.existedBy[at], o.Return)
		switch {
		case !o.Writes():
		case o.Revision > 0 && changedAKey(o):
			p.acknowledged[p.nativeRevision(o.Revision)] = i
		case o.Revision == 0 || o.Kind == history.Delete || o.Transaction.ReadsUnavailable:
			p.uncertain = append(p.uncertain, i)
		}
	}
	for at := last; at > 0; at-- {
		p.existedBy[at-1] = min(p.existedBy[at-1], p.existedBy[at])
	}
	return p
}

// nativeRevision converts a revision that a client recorded in the history to Lockstep's own
// numbering, which the watch events use. The two differ for clients of etcd's API. 0 is left
// unchanged.
func (p *replay) nativeRevision(revision uint64) uint64 { return revision - min(revision, p.offset) }

// newestObservedRevision returns the highest revision whose existence a result proves. A read at an
// old revision may prove only the revision that it requested.
func newestObservedRevision(o *history.Operation) uint64 {
	if t := o.Transaction; t != nil && o.Outcome == history.Done && t.Failure == history.NoFailure &&
		len(t.Compares) == 0 && len(t.Then) == 1 {
		return max(o.Revision, uint64(t.Then[0].Revision))
	}
	return o.Revision
}

// changedAKey reports whether the result of a write shows that it changed a key.
func changedAKey(o *history.Operation) bool {
	if o.Kind != history.Transact {
		return o.Kind != history.Delete || o.Existed == history.Yes
	}
	return stepsChangedAKey(o.Transaction.Ran(), o.Transaction.Results)
}

func stepsChangedAKey(steps []history.Step, results []history.StepResult) bool {
	for i, s := range steps {
		if s.Kind == history.Put {
			return true
		}
		if i < len(results) && (results[i].Deleted > 0 ||
			s.Nested != nil && stepsChangedAKey(branch(s.Nested, results[i].Succeeded), results[i].Results)) {
			return true
		}
	}
	return false
}

func branch(n *history.Nested, succeeded bool) []history.Step {
	if succeeded {
		return n.Then
	}
	return n.Else
}

// run replays the watched events, revision by revision, and returns an error for the first one that
// no write in the history explains. final says that the watch reached the end of the test, so that
// the events must also include every acknowledged write.
func (p *replay) run(final bool) error {
	for rest := p.events; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].revision == rest[0].revision {
			n++
		}
		if err := p.matchRevision(sortByKey(slices.Clone(rest[:n]))); err != nil {
			return fmt.Errorf("the watcher of all keys %w", err)
		}
		for _, e := range rest[:n] {
			p.state[e.key] = e.item
		}
		rest = rest[n:]
	}
	if final && len(p.acknowledged) > 0 {
		at := slices.Min(slices.Collect(maps.Keys(p.acknowledged)))
		return fmt.Errorf("the watcher of all keys missed %s, acknowledged at revision %d",
			p.h.Operations[p.acknowledged[at]].Call(), at)
	}
	return nil
}

// checkResults returns an error for the first result of a client's operation that contradicts the
// store's state at the result's revision, according to the watched events. Call it after the method
// run has succeeded.
//
// The field guess assigns a revision to each write that took effect without reporting one, but it
// is only one of several possible assignments. All candidate writes for a revision cause the same
// events, so every assignment yields the same states. Only a candidate's own result depends on
// whether it was chosen, since it saw the state either before or after the revision. Those results
// are therefore ignored, as are results beyond the last watched revision. Any remaining
// contradiction holds for every assignment.
func (p *replay) checkResults() error {
	h := *p.h
	h.Operations = slices.Clone(h.Operations)
	forget := func(o *history.Operation) {
		o.Outcome, o.Revision, o.Return = history.Unknown, 0, history.Forever
		if t := o.Transaction; t != nil {
			o.Transaction = &history.Transaction{Kind: t.Kind, Compares: t.Compares, Then: t.Then, Else: t.Else}
		}
	}
	for _, candidates := range p.candidates {
		for _, i := range candidates {
			forget(&h.Operations[i])
		}
	}
	for i := range h.Operations {
		if o := &h.Operations[i]; p.nativeRevision(newestObservedRevision(o)) >= uint64(len(p.existedBy)) {
			forget(o)
		}
	}
	if why := versions.Misfit(&h, p.guess); why != nil {
		return fmt.Errorf("a result contradicts what the watcher of all keys got: %s", why.Sentence)
	}
	return nil
}

// checkCompactedReads returns an error for the first read that was refused as compacted, although
// its revision was still readable at the end of the run. floor is the oldest such revision.
func (p *replay) checkCompactedReads(floor uint64) error {
	for i := range p.h.Operations {
		o := &p.h.Operations[i]
		t := o.Transaction
		if t != nil && t.Failure == history.Compacted && len(t.Then) == 1 &&
			p.nativeRevision(uint64(t.Then[0].Revision)) >= floor {
			return fmt.Errorf("%s was refused as compacted, but a later read showed no compaction beyond %d",
				o.Call(), floor)
		}
	}
	return nil
}

func sortByKey(events []event) []event {
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.key, b.key) })
	return events
}

// matchRevision finds the write in the history that caused got, the watch events of one revision,
// and returns an error if there is none. It skips the revisions that this package's own leases and
// locks created.
func (p *replay) matchRevision(got []event) error {
	at := got[0].revision
	if i, ok := p.acknowledged[at]; ok {
		delete(p.acknowledged, at)
		o := &p.h.Operations[i]
		if err := firstDifference(got, p.expectedEvents(o, at)); err != nil {
			return fmt.Errorf("%w, for %s by %s", err, o.Call(), p.h.ClientName(o.Client))
		}
		p.compared++
		return nil
	}
	if !slices.ContainsFunc(got, func(e event) bool { return !strings.HasPrefix(e.key, ownPrefix) }) {
		return nil // leases and locks have their own checks
	}
	reported := at + p.offset
	// Try the most recently invoked writes first, because a write of unknown outcome usually takes
	// effect soon or never.
	for _, i := range slices.Backward(p.uncertain) {
		o := &p.h.Operations[i]
		switch {
		case o.Invoke > p.existedBy[at], o.Revision != 0 && o.Revision != reported:
		case o.Kind != history.Transact && o.Key != got[0].key:
		case slices.Equal(got, p.expectedEvents(o, at)):
			p.candidates[reported] = append(p.candidates[reported], i)
		}
	}
	if !p.assign(reported, map[int]bool{}) {
		return fmt.Errorf("got %v, which no recorded write explains", got[0])
	}
	p.compared++
	return nil
}

// assign finds the write of unknown revision that created the given revision, stores it in p.guess,
// and reports whether there is one. Each write can explain only one revision. Puts have unique
// values, but deletes are indistinguishable, so an earlier revision may have taken the delete that
// this one needs. assign then reassigns that revision, as an augmenting path does in bipartite
// matching. tried holds the writes that the search has visited.
func (p *replay) assign(revision uint64, tried map[int]bool) bool {
	for _, i := range p.candidates[revision] {
		if tried[i] {
			continue
		}
		if tried[i] = true; p.guess[i] == 0 || p.assign(p.guess[i], tried) {
			p.guess[i] = revision
			return true
		}
	}
	return false
}

// expectedEvents returns the events, sorted by key, that an operation causes if it takes effect
// next, at revision at.
func (p *replay) expectedEvents(o *history.Operation, at uint64) []event {
	if t := o.Transaction; t != nil {
		return sortByKey(p.txnEvents(nil, &history.Nested{Compares: t.Compares, Then: t.Then, Else: t.Else}, at))
	}
	modified := p.state[o.Key].modified
	if c := o.Condition; c.Kind == history.MustExist && modified == 0 ||
		c.Kind == history.MustNotExist && modified != 0 ||
		c.Kind == history.RevisionEquals && modified != p.nativeRevision(c.Revision) {
		return nil
	}
	return p.stepEvents(nil, &history.Step{Kind: o.Kind, Key: o.Key, Value: o.Value.Data}, at)
}

// txnEvents appends the events that the transaction n causes at revision at. It needs only the
// state before the transaction, because comparisons see only that state, and no key is written
// twice.
func (p *replay) txnEvents(events []event, n *history.Nested, at uint64) []event {
	steps := branch(n, !slices.ContainsFunc(n.Compares, func(c history.Compare) bool { return !p.evalCompare(c) }))
	for i := range steps {
		events = p.stepEvents(events, &steps[i], at)
	}
	return events
}

// evalCompare evaluates a comparison. It supports only those that package workload generates: on a
// single key, and on values only for equality.
func (p *replay) evalCompare(c history.Compare) bool {
	was := p.state[c.Key]
	number, operand := was.modified, p.nativeRevision(uint64(c.Number))
	switch c.Target {
	case history.KeyValue:
		return was.version > 0 && was.value == maphash.String(hashSeed, p.stored(c.Value))
	case history.Version:
		number, operand = was.version, uint64(c.Number)
	}
	if c.Relation == history.Greater {
		return number > operand
	}
	return number == operand
}

func (p *replay) stepEvents(events []event, s *history.Step, at uint64) []event {
	switch s.Kind {
	case history.Transact:
		return p.txnEvents(events, s.Nested, at)
	case history.Put:
		was := p.state[s.Key]
		return append(events, event{
			s.Key, at, item{maphash.String(hashSeed, p.stored(s.Value)), cmp.Or(was.created, at), at, was.version + 1},
			was.digest(),
		})
	case history.Delete:
		for i, _ := slices.BinarySearch(p.keys, s.Key); i < len(p.keys) &&
			(p.keys[i] == s.Key || p.keys[i] < s.End); i++ {
			if was := p.state[p.keys[i]]; was.version > 0 {
				events = append(events, event{key: p.keys[i], revision: at, previous: was.digest()})
			}
		}
	}
	return events
}
