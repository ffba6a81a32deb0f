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

// replay compares the change log with the recorded writes. Each revision must have exactly the events that one write results in, given the state that
// the revisions before it left.
type replay struct {
	h      *history.History
	events []event
	offset uint64   // by which the history's revisions are higher than those of the events
	keys   []string // of all events, sorted
	state  map[string]item

	acknowledged map[uint64]int // by revision: the operation whose result says that it made it
	uncertain    []int          // the other operations that may have written, by invocation
	existed      []int64        // by revision: when a result first showed it or a later one

	compared   int
	candidates map[uint64][]int // by the history's revision: the uncertain writes that fit it
	guess      map[int]uint64   // by uncertain write: the one that it was assigned
}

func newReplay(h *history.History, events []event, offset uint64) *replay {
	p := &replay{h: h, events: events, offset: offset, state: map[string]item{}, acknowledged: map[uint64]int{}, candidates: map[uint64][]int{}, guess: map[int]uint64{}}
	last := uint64(0)
	for _, e := range events {
		p.state[e.key], last = item{}, e.revision
	}
	p.keys = slices.Sorted(maps.Keys(p.state))
	p.existed = slices.Repeat([]int64{history.Forever}, int(last)+1)
	for i := range h.Operations {
		o := &h.Operations[i]
		at := min(p.native(newestShown(o)), last)
		p.existed[at] = min(p.existed[at], o.Return)
		switch {
		case !o.Writes():
		case o.Revision > 0 && wrote(o):
			p.acknowledged[p.native(o.Revision)] = i
		case o.Revision == 0 || o.Kind == history.Delete || o.Transaction.ReadsUnavailable:
			p.uncertain = append(p.uncertain, i)
		}
	}
	for at := last; at > 0; at-- {
		p.existed[at-1] = min(p.existed[at-1], p.existed[at])
	}
	return p
}

// native returns a revision of the history as events have it; 0 stays 0.
func (p *replay) native(revision uint64) uint64 { return revision - min(revision, p.offset) }

// newestShown is the newest revision that a result shows to exist. That of a read at an old revision may show no other.
func newestShown(o *history.Operation) uint64 {
	if t := o.Transaction; t != nil && o.Outcome == history.Done && t.Failure == history.NoFailure && len(t.Compares) == 0 && len(t.Then) == 1 {
		return max(o.Revision, uint64(t.Then[0].Revision))
	}
	return o.Revision
}

// wrote says that the result of a write shows that it changed a key.
func wrote(o *history.Operation) bool {
	if o.Kind != history.Transact {
		return o.Kind != history.Delete || o.Existed == history.Yes
	}
	return stepsWrote(o.Transaction.Ran(), o.Transaction.Results)
}

func stepsWrote(steps []history.Step, results []history.StepResult) bool {
	for i, s := range steps {
		if s.Kind == history.Put {
			return true
		}
		if i < len(results) && (results[i].Deleted > 0 || s.Nested != nil && stepsWrote(branch(s.Nested, results[i].Succeeded), results[i].Results)) {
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

// run returns the first difference. final says that the log must have every acknowledged write.
func (p *replay) run(final bool) error {
	for rest := p.events; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].revision == rest[0].revision {
			n++
		}
		if err := p.explain(byKey(slices.Clone(rest[:n]))); err != nil {
			return fmt.Errorf("the watcher of all keys %w", err)
		}
		for _, e := range rest[:n] {
			p.state[e.key] = e.item
		}
		rest = rest[n:]
	}
	if final && len(p.acknowledged) > 0 {
		at := slices.Min(slices.Collect(maps.Keys(p.acknowledged)))
		return fmt.Errorf("the watcher of all keys missed %s, acknowledged at revision %d", p.h.Operations[p.acknowledged[at]].Call(), at)
	}
	return nil
}

// checkResults returns the first result that contradicts the state which the log has at its revision, after run has found no difference.
//
// The guess is one of several assignments, but all candidates of a revision have the same events, so each assignment results in the same states. Only a
// candidate's own result depends on whether it was chosen: it saw the state before the revision or after it. So those results are left out, as are the
// ones after the log's end. What does not fit then fits no assignment.
func (p *replay) checkResults() error {
	h := *p.h
	h.Operations = slices.Clone(h.Operations)
	forget := func(o *history.Operation) { o.Outcome, o.Revision, o.Return = history.Unknown, 0, history.Forever }
	for _, candidates := range p.candidates {
		for _, i := range candidates {
			forget(&h.Operations[i])
		}
	}
	for i := range h.Operations {
		if o := &h.Operations[i]; p.native(newestShown(o)) >= uint64(len(p.existed)) {
			forget(o)
		}
	}
	if why := versions.Misfit(&h, p.guess); why != nil {
		return fmt.Errorf("a result contradicts what the watcher of all keys got: %s", why.Sentence)
	}
	return nil
}

func byKey(events []event) []event {
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.key, b.key) })
	return events
}

// explain finds the write that made the events of one revision.
func (p *replay) explain(got []event) error {
	at := got[0].revision
	if i, ok := p.acknowledged[at]; ok {
		delete(p.acknowledged, at)
		o := &p.h.Operations[i]
		if err := difference(got, p.effects(o, at)); err != nil {
			return fmt.Errorf("%w, for %s by %s", err, o.Call(), p.h.ClientName(o.Client))
		}
		p.compared++
		return nil
	}
	if !slices.ContainsFunc(got, func(e event) bool { return !strings.HasPrefix(e.key, ownPrefix) }) {
		return nil // leases and locks have their own checks
	}
	told := at + p.offset
	for _, i := range slices.Backward(p.uncertain) { // most writes take effect soon or never
		o := &p.h.Operations[i]
		switch {
		case o.Invoke > p.existed[at], o.Revision != 0 && o.Revision != told:
		case o.Kind != history.Transact && o.Key != got[0].key:
		case slices.Equal(got, p.effects(o, at)):
			p.candidates[told] = append(p.candidates[told], i)
		}
	}
	if !p.assign(told, map[int]bool{}) {
		return fmt.Errorf("got %v, which no recorded write explains", got[0])
	}
	p.compared++
	return nil
}

// assign gives a revision a write of its own, by an augmenting path. Values are unique, but deletes look alike: an earlier revision may have taken the
// one that this one needs.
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

// effects are the events of an operation if it takes effect next, by key.
func (p *replay) effects(o *history.Operation, at uint64) []event {
	if t := o.Transaction; t != nil {
		return byKey(p.transact(nil, &history.Nested{Compares: t.Compares, Then: t.Then, Else: t.Else}, at))
	}
	modified := p.state[o.Key].modified
	if c := o.Condition; c.Kind == history.MustExist && modified == 0 || c.Kind == history.MustNotExist && modified != 0 ||
		c.Kind == history.RevisionEquals && modified != p.native(c.Revision) {
		return nil
	}
	return p.step(nil, &history.Step{Kind: o.Kind, Key: o.Key, Value: o.Value.Data}, at)
}

// transact reads only the state before the transaction: comparisons do so, and no key is written twice.
func (p *replay) transact(events []event, n *history.Nested, at uint64) []event {
	steps := branch(n, !slices.ContainsFunc(n.Compares, func(c history.Compare) bool { return !p.holds(c) }))
	for i := range steps {
		events = p.step(events, &steps[i], at)
	}
	return events
}

// holds knows the comparisons of package workload: on one key, and on values for equality.
func (p *replay) holds(c history.Compare) bool {
	was := p.state[c.Key]
	number, operand := was.modified, p.native(uint64(c.Number))
	switch c.Target {
	case history.KeyValue:
		return was.version > 0 && was.value == maphash.String(hashSeed, c.Value)
	case history.Version:
		number, operand = was.version, uint64(c.Number)
	}
	if c.Relation == history.Greater {
		return number > operand
	}
	return number == operand
}

func (p *replay) step(events []event, s *history.Step, at uint64) []event {
	switch s.Kind {
	case history.Transact:
		return p.transact(events, s.Nested, at)
	case history.Put:
		was := p.state[s.Key]
		return append(events, event{s.Key, at, item{maphash.String(hashSeed, s.Value), cmp.Or(was.created, at), at, was.version + 1}, was.digest()})
	case history.Delete:
		for i, _ := slices.BinarySearch(p.keys, s.Key); i < len(p.keys) && (p.keys[i] == s.Key || p.keys[i] < s.End); i++ {
			if was := p.state[p.keys[i]]; was.version > 0 {
				events = append(events, event{key: p.keys[i], revision: at, previous: was.digest()})
			}
		}
	}
	return events
}
