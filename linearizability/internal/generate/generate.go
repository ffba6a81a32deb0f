// Package generate produces random histories from seeds, for tests and benchmarks.
//
// [History] simulates a linearizable store: it gives every operation a hidden linearization point
// between its invocation and its return, and applies the operations to a single copy in that order.
// So its result is linearizable, and its revisions satisfy the contract. [Mutate] injects one fault
// into a copy of a history, which may or may not remain linearizable.
//
// The same seed and shape always give the same history.
package generate

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// durationMean is how long an operation takes on average, in nanoseconds.
const durationMean = 1000

// lateDurations is the mean delay of a late write of unknown outcome, in multiples of durationMean.
const lateDurations = 20

// Shape configures a generated history. Shares range from 0 to 1. Weights are relative to each
// other: a weight of 0 omits that kind of operation, and if all are 0, half are gets and half are
// puts.
type Shape struct {
	Operations int
	Keys       int // 0 means 1
	Clients    int // 0 means 1
	// Overlap is the share of its time that a client has an operation pending, so that about
	// Clients*Overlap operations are concurrent. 0 means 1.
	Overlap float64

	// These are the weights of the unconditional operations.
	Gets, Puts, Deletes, Appends float64
	// These are the weights of conditional puts: if the key is absent, if it is present, if it has
	// a given value, and if it has a given revision.
	Creates, Updates, CompareValues, CompareRevisions float64
	// CompareDeletes is the weight of deletes that are conditional on the key's value.
	CompareDeletes float64
	// Stale is the share of gets that are stale reads.
	Stale float64
	// Unknown and Refused are the shares of operations with these outcomes.
	Unknown, Refused float64
	// Lost is the share of the operations of unknown outcome that never take effect.
	Lost float64
	// Late is the share of the operations of unknown outcome that take effect long after their
	// invocation, if at all.
	Late float64
	// Blind is the share of failed conditional writes that do not report the value that they found.
	Blind float64
	// Existed is the share of puts and deletes that report whether the key existed.
	Existed   float64
	Revisions history.Revisions
	// Distinct makes every written value unique. Otherwise each value is drawn from a small set.
	Distinct bool
	// Values is the size of the set of values if Distinct is false. 0 means 5.
	Values int
	// Grain is the resolution of the clock in nanoseconds. A coarse clock makes many times equal. 0
	// means 1.
	Grain int64
}

// interval holds the times of an operation: its invocation, linearization point and return.
type interval struct {
	invoke, point, ret int64
	client             int32
	unknown, lost      bool
}

// key is the state of one key in the simulated store.
type key struct {
	name           string
	value          history.Value
	revision       uint64
	oldValue       history.Value // before the last change
	oldRevision    uint64
	oldStore       uint64
	reported       uint64 // the newest revision of the key that a result reported
	reportedBefore uint64
}

// store is the simulated store.
type store struct {
	shape    Shape
	random   *rand.Rand
	keys     []key
	revision uint64
	values   int
	kinds    [9]float64 // running sums of the weights
}

// The kinds of operations, as indices into store.kinds.
const (
	get = iota
	put
	remove
	add
	create
	update
	compareValue
	compareRevision
	compareDelete
)

// History returns a linearizable history of the shape.
func History(seed uint64, shape Shape) *history.History {
	s := newStore(seed, shape)
	plan := s.plan()
	h := &history.History{
		Origin: history.Origin{
			Format: "generated", Store: "generate", Seed: seed, HasSeed: true, Revisions: shape.Revisions,
		},
		Operations: make([]history.Operation, len(plan)),
	}
	for _, i := range byPoint(plan) {
		s.generateOperation(&h.Operations[i], plan[i])
	}
	return h
}

func newStore(seed uint64, shape Shape) *store {
	shape.Keys, shape.Clients = max(shape.Keys, 1), max(shape.Clients, 1)
	if shape.Values <= 0 {
		shape.Values = 5
	}
	if shape.Overlap <= 0 || shape.Overlap > 1 {
		shape.Overlap = 1
	}
	shape.Grain = max(shape.Grain, 1)
	s := &store{shape: shape, random: rand.New(rand.NewPCG(seed, 0x6c6f636b73746570)), keys: make([]key, shape.Keys)}
	for i := range s.keys {
		s.keys[i].name = "k" + strconv.Itoa(i)
	}
	weights := [...]float64{
		get: shape.Gets, put: shape.Puts, remove: shape.Deletes, add: shape.Appends, create: shape.Creates,
		update: shape.Updates, compareValue: shape.CompareValues, compareRevision: shape.CompareRevisions,
		compareDelete: shape.CompareDeletes,
	}
	if shape.Revisions == history.NoRevisions {
		weights[compareRevision] = 0
	}
	sum := 0.0
	for i, w := range weights {
		sum += w
		s.kinds[i] = sum
	}
	if sum == 0 {
		s.kinds = [9]float64{0.5, 1, 1, 1, 1, 1, 1, 1, 1}
	}
	return s
}

// plan chooses the times of all operations, sorted by invocation. Each client runs one operation at
// a time. After an unknown outcome it continues under a new number, like a crashed process in
// Jepsen.
func (s *store) plan() []interval {
	clients := int32(s.shape.Clients)
	plan := make([]interval, 0, s.shape.Operations)
	pause := durationMean * (1 - s.shape.Overlap) / s.shape.Overlap
	for c := range clients {
		share := s.shape.Operations / int(clients)
		if int(c) < s.shape.Operations%int(clients) {
			share++
		}
		number, now := c, int64(s.random.Float64()*durationMean)
		for range share {
			i := interval{invoke: now, client: number}
			i.ret = now + int64(s.random.ExpFloat64()*durationMean)
			i.point = now + int64(s.random.Float64()*float64(i.ret-now))
			now = i.ret + 1 + int64(s.random.ExpFloat64()*pause)
			if s.random.Float64() < s.shape.Unknown {
				number += clients
				s.makeUnknown(&i)
			}
			grain := s.shape.Grain
			i.invoke -= i.invoke % grain
			if i.ret != history.Forever {
				i.ret -= i.ret % grain
			}
			plan = append(plan, i)
		}
	}
	slices.SortFunc(plan, func(a, b interval) int {
		return cmp.Or(cmp.Compare(a.invoke, b.invoke), cmp.Compare(a.client, b.client))
	})
	return plan
}

// makeUnknown gives an operation an unknown outcome.
func (s *store) makeUnknown(i *interval) {
	i.unknown, i.ret = true, history.Forever
	i.lost = s.random.Float64() < s.shape.Lost
	if s.random.Float64() < s.shape.Late {
		i.point += int64(s.random.ExpFloat64() * lateDurations * durationMean)
	}
}

// byPoint returns the indices of the intervals, sorted by linearization point.
func byPoint(plan []interval) []int32 {
	order := make([]int32, len(plan))
	for i := range order {
		order[i] = int32(i)
	}
	slices.SortFunc(order, func(a, b int32) int {
		return cmp.Or(cmp.Compare(plan[a].point, plan[b].point), cmp.Compare(a, b))
	})
	return order
}

// generateOperation fills in o with a random request at the times in i, applies it to the simulated
// store unless it is refused or lost, and fills in its result.
func (s *store) generateOperation(o *history.Operation, i interval) {
	k := &s.keys[s.random.IntN(len(s.keys))]
	*o = history.Operation{Client: i.client, Key: k.name, Invoke: i.invoke, Return: i.ret, Outcome: history.Done}
	s.chooseRequest(o, k)
	refused := s.random.Float64() < s.shape.Refused
	switch {
	case i.unknown:
		o.Outcome = history.Unknown
		if !i.lost && conditionHolds(k, o.Condition) {
			s.apply(o, k)
		}
	case refused:
		o.Outcome = history.Refused
	case o.Kind == history.Get && s.random.Float64() < s.shape.Stale:
		s.readStale(o, k)
	default:
		s.execute(o, k)
	}
}

// chooseRequest fills in a random request.
func (s *store) chooseRequest(o *history.Operation, k *key) {
	pick := s.random.Float64() * s.kinds[len(s.kinds)-1]
	kind := 0
	for kind < len(s.kinds)-1 && pick >= s.kinds[kind] {
		kind++
	}
	o.Kind = [...]history.Kind{
		get: history.Get, put: history.Put, remove: history.Delete, add: history.Append, create: history.Put,
		update: history.Put, compareValue: history.Put, compareRevision: history.Put, compareDelete: history.Delete,
	}[kind]
	if o.Kind == history.Put || o.Kind == history.Append {
		o.Value = s.newValue()
	}
	switch kind {
	case create:
		o.Condition.Kind = history.MustNotExist
	case update:
		o.Condition.Kind = history.MustExist
	case compareValue, compareDelete:
		o.Condition = history.Condition{Kind: history.ValueEquals, Value: s.expectedValue(k)}
	case compareRevision:
		// A client can compare only with a revision that some result has reported, so use the key's
		// last reported revision or, sometimes, the one before.
		o.Condition = history.Condition{Kind: history.RevisionEquals, Revision: k.reported}
		if s.random.Float64() < 0.3 {
			o.Condition.Revision = k.reportedBefore
		}
	}
}

func (s *store) newValue() history.Value {
	if s.shape.Distinct {
		s.values++
		return history.Of("v" + strconv.Itoa(s.values))
	}
	return history.Of("v" + strconv.Itoa(s.random.IntN(s.shape.Values)))
}

// expectedValue returns the value that a compare-and-set expects: usually the current one.
func (s *store) expectedValue(k *key) history.Value {
	switch pick := s.random.Float64(); {
	case pick < 0.6:
		return k.value
	case pick < 0.8 || s.shape.Distinct:
		return k.oldValue
	}
	return s.newValue()
}

// execute applies an operation and fills in its result.
func (s *store) execute(o *history.Operation, k *key) {
	revisions := s.shape.Revisions != history.NoRevisions
	switch {
	case o.Kind == history.Get:
		o.Observed, o.HasObserved = k.value, true
	case !conditionHolds(k, o.Condition):
		o.Outcome = history.ConditionFailed
		if s.random.Float64() >= s.shape.Blind {
			o.Observed, o.HasObserved = k.value, true
		}
	default:
		// A store that has revisions always reports whether a delete deleted anything.
		if s.random.Float64() < s.shape.Existed || revisions && o.Kind == history.Delete {
			o.Existed = reportExisted(o, k)
		}
		s.apply(o, k)
	}
	if !revisions {
		return
	}
	o.Revision = s.revision
	if o.HasObserved {
		o.KeyRevision = k.revision
	}
	if (o.HasObserved || o.Writes()) && k.reported != k.revision {
		k.reported, k.reportedBefore = k.revision, k.reported
	}
}

func reportExisted(o *history.Operation, k *key) history.Existed {
	switch {
	case o.Kind == history.Append:
		return history.NotSaid
	case k.value.Present:
		return history.Yes
	}
	return history.No
}

// readStale answers a stale read with the key's current or previous value.
func (s *store) readStale(o *history.Operation, k *key) {
	o.Stale, o.HasObserved = true, true
	now := s.random.Float64() < 0.5
	o.Observed = k.oldValue
	if now {
		o.Observed = k.value
	}
	if s.shape.Revisions == history.NoRevisions {
		return
	}
	o.Revision, o.KeyRevision = k.oldStore, k.oldRevision
	if now {
		o.Revision, o.KeyRevision = s.revision, k.revision
	}
}

// apply applies a write to the key. Gets, and deletes of an absent key, change nothing.
func (s *store) apply(o *history.Operation, k *key) {
	if o.Kind == history.Get || o.Kind == history.Delete && !k.value.Present {
		return
	}
	k.oldValue, k.oldRevision, k.oldStore = k.value, k.revision, s.revision
	s.revision++
	k.revision = s.revision
	switch o.Kind {
	case history.Put:
		k.value = o.Value
	case history.Append:
		k.value = history.Of(k.value.Data + o.Value.Data)
	case history.Delete:
		k.value, k.revision = history.Absent, 0
	}
}

func conditionHolds(k *key, c history.Condition) bool {
	switch c.Kind {
	case history.MustNotExist:
		return !k.value.Present
	case history.MustExist:
		return k.value.Present
	case history.ValueEquals:
		return k.value == c.Value
	case history.RevisionEquals:
		return k.revision == c.Revision
	}
	return true
}
