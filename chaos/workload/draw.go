package workload

import (
	"fmt"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// operation is one that a worker is about to do.
type operation struct {
	history.Operation
	kind string // for the counts
	at   int    // slot; 0: any
}

// share is how often an action is drawn, of all shares together.
type share struct {
	do    plan.Action
	times int
}

var shares = []share{{plan.Get, 26}, {plan.GetFollower, 10}, {plan.GetStale, 5}, {plan.Put, 30}, {plan.Swap, 14}, {plan.PutAbsent, 4},
	{plan.PutPresent, 3}, {plan.Delete, 5}, {plan.DeleteSwap, 3}}

// hotPercent of the operations are on the hot keys.
const hotPercent = 60

// So many of 100 operations of clients that can are reads of ranges, and transactions that write.
const (
	rangePercent       = 6
	transactionPercent = 5
)

// drawer draws the operations of one worker.
type drawer struct {
	*plan.Stream
	client   int32
	nodes    int
	hot      int
	spread   int
	claims   driver.Claims
	prefix   string        // of all keys
	several  bool          // ranges and transactions, too
	page     *history.Step // the page after the last one that was not the end of its range
	number   int
	seen     map[string]uint64 // mod revisions, 0: absent
	seenList []string          // the keys of seen, in the order in which they were first seen
}

func newDrawer(seed uint64, client int32, nodes, hot, spread int, claims driver.Claims) *drawer {
	return &drawer{Stream: plan.NewStream(seed, "client", uint64(client)), client: client, nodes: nodes, hot: hot, spread: spread, claims: claims,
		seen: map[string]uint64{}}
}

func (d *drawer) next() operation {
	if d.several {
		switch n := d.Below(100); {
		case n < rangePercent:
			return d.rangeRead()
		case n < rangePercent+transactionPercent:
			return d.transaction()
		}
	}
	o := operation{Operation: history.Operation{Client: d.client, Key: d.key()}}
	action := d.action()
	o.kind = string(action)
	switch action {
	case plan.Get:
		o.Kind = history.Get
	case plan.GetFollower:
		o.Kind, o.at = history.Get, 1+d.Below(d.nodes)
	case plan.GetStale:
		o.Kind, o.at, o.Stale = history.Get, 1+d.Below(d.nodes), true
	case plan.Delete, plan.DeleteSwap:
		o.Kind = history.Delete
	default:
		o.Kind, o.Value = history.Put, d.value()
	}
	o.Condition = d.condition(action, o.Key)
	return o
}

func (d *drawer) action() plan.Action {
	total := 0
	for _, s := range shares {
		total += s.times
	}
	for n := d.Below(total); ; {
		for _, s := range shares {
			if n -= s.times; n < 0 {
				return d.supported(s.do)
			}
		}
	}
}

// supported replaces what the store does not claim.
func (d *drawer) supported(a plan.Action) plan.Action {
	switch a {
	case plan.GetStale:
		if !d.claims.Stale {
			return plan.Get
		}
	case plan.Swap, plan.PutAbsent, plan.PutPresent:
		if !d.claims.Conditions {
			return plan.Put
		}
	case plan.DeleteSwap:
		if !d.claims.Conditions {
			return plan.Delete
		}
	}
	return a
}

func (d *drawer) condition(a plan.Action, key string) history.Condition {
	switch a {
	case plan.PutAbsent:
		return history.Condition{Kind: history.MustNotExist}
	case plan.PutPresent:
		return history.Condition{Kind: history.MustExist}
	case plan.Swap, plan.DeleteSwap:
		if seen := d.seen[key]; seen > 0 {
			return history.Condition{Kind: history.RevisionEquals, Revision: seen}
		}
		return history.Condition{Kind: history.MustExist}
	}
	return history.Condition{}
}

// rangeRead reads the hot keys, ten others, or the next page of a range at the revision of the last one.
func (d *drawer) rangeRead() operation {
	o := operation{Operation: history.Operation{Client: d.client, Kind: history.Transact, Key: history.SeveralKeys}, kind: "range"}
	s := history.Step{Kind: history.Get, Key: d.prefix + "hot-"}
	switch n := d.Below(10); {
	case d.page != nil && n < 7:
		s, o.kind = *d.page, "page"
	case n < 3:
		s.Key = fmt.Sprintf("%skey-%04d", d.prefix, d.Below(d.spread)/10)
		fallthrough
	default:
		s.End = history.PrefixEnd(s.Key)
		s.Limit = int64(d.Below(3) * d.Below(4))
		s.Reverse, s.KeysOnly, s.CountOnly = d.Below(5) == 0, d.Below(5) == 0, d.Below(10) == 0
	}
	d.page = nil
	if d.Below(3) == 0 {
		o.at = 1 + d.Below(d.nodes)
		o.Stale = d.claims.Stale && d.Below(3) == 0
	}
	o.Transaction = &history.Transaction{Kind: history.Steps, Then: []history.Step{s}}
	return o
}

// transaction changes a hot key and others together, mostly on a condition, or deletes ten keys.
func (d *drawer) transaction() operation {
	o := operation{Operation: history.Operation{Client: d.client, Kind: history.Transact, Key: history.SeveralKeys}, kind: "txn"}
	hot, key := fmt.Sprintf("%shot-%02d", d.prefix, d.Below(d.hot)), fmt.Sprintf("%skey-%05d", d.prefix, d.Below(d.spread))
	pair := fmt.Sprintf("%spair-%02d", d.prefix, d.Below(20))
	put := func(key string) history.Step {
		return history.Step{Kind: history.Put, Key: key, Value: d.value().Data, Previous: d.Below(4) == 0}
	}
	get := func(key string) history.Step { return history.Step{Kind: history.Get, Key: key} }
	t := &history.Transaction{Kind: history.Steps}
	o.Transaction = t
	switch n := d.Below(10); {
	case n < 4:
		c := history.Compare{Key: hot, Target: history.ModRevision, Relation: history.Equal, Number: int64(d.seen[hot])}
		if c.Number == 0 && !d.claims.EtcdAPI {
			c.Target, c.Relation = history.Version, history.Greater
		}
		t.Compares, t.Then, t.Else = []history.Compare{c}, []history.Step{put(hot), put(pair)}, []history.Step{get(hot), get(pair)}
	case n < 6 || d.claims.EtcdAPI:
		all := history.Step{Kind: history.Get, Key: d.prefix + "pair-", End: history.PrefixEnd(d.prefix + "pair-")}
		t.Then = []history.Step{put(key), put(pair), all}
	case n < 8: // the comparison inside must not see the write before it
		first := put(hot)
		c := history.Compare{Key: hot, Target: history.KeyValue, Relation: history.Equal, Value: first.Value}
		t.Then = []history.Step{first, {Kind: history.Transact, Nested: &history.Nested{
			Compares: []history.Compare{c}, Then: []history.Step{put(pair)}, Else: []history.Step{put(key)}}}}
	default:
		o.kind = "delete-range"
		s := history.Step{Kind: history.Delete, Key: key[:len(key)-1]}
		s.End = history.PrefixEnd(s.Key)
		t.Then = []history.Step{s}
	}
	return o
}

// written are the keys that an operation may put, or delete by name.
func (o *operation) written() []string {
	switch {
	case !o.Writes():
		return nil
	case o.Kind != history.Transact:
		return []string{o.Key}
	}
	var keys []string
	for _, s := range o.Transaction.Then {
		if s.Kind == history.Put {
			keys = append(keys, s.Key)
		}
		if s.Nested != nil {
			keys = append(keys, s.Nested.Then[0].Key, s.Nested.Else[0].Key)
		}
	}
	return keys
}

// turn remembers the page after a result.
func (d *drawer) turn(o *operation, r *history.Operation) {
	if o.Writes() || r.Outcome != history.Done || len(r.Transaction.Results) == 0 {
		return
	}
	page, s := &r.Transaction.Results[0], o.Transaction.Then[0]
	if n := len(page.Pairs); page.More && n > 0 {
		if s.Revision = int64(r.Revision); s.Reverse {
			s.End = page.Pairs[n-1].Key
		} else {
			s.Key = page.Pairs[n-1].Key + "\x00"
		}
		d.page = &s
	}
}

// key is a hot one more often than not, and some of those are hotter than others.
func (d *drawer) key() string {
	if d.Below(100) < hotPercent {
		return fmt.Sprintf("%shot-%02d", d.prefix, d.Below(1+d.Below(d.hot)))
	}
	return fmt.Sprintf("%skey-%05d", d.prefix, d.Below(d.spread))
}

// value is unique. Most are short.
func (d *drawer) value() history.Value {
	d.number++
	text := fmt.Sprintf("%d-%d", d.client, d.number)
	pad := 0
	switch n := d.Below(1000); {
	case n < 3:
		pad = 16 << 10
	case n < 50:
		pad = d.Below(1 << 10)
	case n < 500:
		pad = d.Below(64)
	}
	return history.Of(text + strings.Repeat("-", pad))
}

// learn remembers the revision that a result tells of its key.
func (d *drawer) learn(o *operation, r *history.Operation) {
	if o.Kind == history.Transact {
		d.turn(o, r)
		return
	}
	revision := r.KeyRevision
	switch {
	case r.Outcome == history.Done && o.Kind == history.Put:
		revision = r.Revision
	case r.Outcome == history.Done && o.Kind == history.Delete:
		revision = 0
	case r.Outcome == history.Unknown || r.Outcome == history.Refused || o.Stale:
		return
	}
	if _, there := d.seen[o.Key]; !there {
		if len(d.seenList) == seenMax {
			delete(d.seen, d.seenList[0])
			d.seenList = append(d.seenList[:0], d.seenList[1:]...)
		}
		d.seenList = append(d.seenList, o.Key)
	}
	d.seen[o.Key] = revision
}
