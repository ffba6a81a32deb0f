package report

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// Limits on the contents of a page, so that it opens quickly however long the history is.
const (
	// operationsMax is how many operations a page holds.
	operationsMax = 20_000
	// cardsMax is how many violations are drawn.
	cardsMax = 50
	// windowMax is how many other operations the drawing of a violation shows around the operations
	// that contradict each other.
	windowMax = 50
	// windowClientsMax is how many clients the drawing of a violation shows in addition to those
	// whose operations contradict each other.
	windowClientsMax = 8
	// marksMax is how many faults, leaders and notes a page holds.
	marksMax = 2_000
	// keysMax is how many keys the table of keys holds.
	keysMax = 5_000
	// textBytesMax bounds a key or value in the details of an operation.
	textBytesMax = 1_024
)

// These constants set the margin on either side of a violation's drawing, as a fraction of the
// violation's duration. The margin is at least marginMin, and grows up to marginMax until
// windowTarget other operations are visible.
const (
	marginMin    = 0.08
	marginMax    = 0.4
	windowTarget = 12
)

// window is the part of the history that the drawing of a violation shows.
type window struct {
	From, To int64 // nanoseconds as in history.Operation
	// Operations lists the contradicting operations, and then those around them.
	Operations []int32
	// Left counts the operations on the same keys and in the same interval of time that the drawing
	// omits.
	Left int
}

// widen sets the drawn interval of time to from..to, plus a margin on either side.
func (w *window) widen(from, to, margin int64) {
	w.From, w.To = since(from, margin), to
	if to < history.Forever-margin {
		w.To += margin
	}
}

// overlaps reports whether an operation may have been pending between the times w.From and w.To.
func (w *window) overlaps(o *history.Operation) bool { return o.Invoke <= w.To && o.Return >= w.From }

// focusOf returns the operations of a contradiction that the page highlights and numbers.
func focusOf(x *verdict.Contradiction) []int32 {
	if x.Stuck != nil {
		return []int32{x.Stuck.Operation}
	}
	return x.Operations
}

// windowAround chooses what to draw around a contradiction: the nearest operations on the same
// keys, from a limited number of clients. Around an operation at which the search was stuck, it
// chooses only those that the contradiction lists.
func windowAround(h *history.History, byKey map[string][]int32, x *verdict.Contradiction) window {
	w := window{Operations: slices.Clone(focusOf(x))}
	if len(x.Operations) == 0 {
		return w
	}
	from, to := span(h, w.Operations)
	length := since(to, from)
	w.widen(from, to, max(1, int64(float64(length)*marginMax)))
	if x.Stuck != nil {
		others := slices.DeleteFunc(slices.Clone(x.Operations), func(i int32) bool { return i == x.Stuck.Operation })
		w.Operations = append(w.Operations, others...)
		return w
	}
	near := neighbours(h, byKey, x, w)
	margin := max(1, int64(float64(length)*marginMin))
	if len(near) > 0 {
		margin = max(margin, min(near[min(len(near), windowTarget)-1].distance*9/8, int64(float64(length)*marginMax)))
	}
	w.widen(from, to, margin)
	near = slices.DeleteFunc(near, func(n neighbour) bool { return !w.overlaps(&h.Operations[n.index]) })
	clients := map[int32]bool{}
	for _, i := range x.Operations {
		clients[h.Operations[i].Client] = true
	}
	clientsLeft := windowClientsMax
	for _, n := range near {
		client := h.Operations[n.index].Client
		if len(w.Operations) == len(x.Operations)+windowMax || !clients[client] && clientsLeft == 0 {
			w.Left++
			continue
		}
		if !clients[client] {
			clients[client] = true
			clientsLeft--
		}
		w.Operations = append(w.Operations, n.index)
	}
	return w
}

// neighbour is an operation and its distance in time from the contradicting operations.
type neighbour struct {
	index    int32
	distance int64
}

// neighbours returns the other operations on the keys of the contradiction x that overlap the
// interval of time w, the nearest in time first. byKey maps each key to its operations.
func neighbours(h *history.History, byKey map[string][]int32, x *verdict.Contradiction, w window) []neighbour {
	var near []neighbour
	seen := map[string]bool{}
	for _, i := range x.Operations {
		key := h.Operations[i].Key
		if seen[key] {
			continue
		}
		seen[key] = true
		for _, j := range byKey[key] {
			o := &h.Operations[j]
			if w.overlaps(o) && !slices.Contains(x.Operations, j) {
				near = append(near, neighbour{j, distance(h, x.Operations, o)})
			}
		}
	}
	slices.SortStableFunc(near, func(a, b neighbour) int {
		return cmp.Or(cmp.Compare(a.distance, b.distance), cmp.Compare(a.index, b.index))
	})
	return near
}

// distance returns the time between o and the nearest of the operations in indices. It is 0 if o is
// concurrent with any of them.
func distance(h *history.History, indices []int32, o *history.Operation) int64 {
	nearest := history.Forever
	for _, i := range indices {
		x := &h.Operations[i]
		xReturn, oReturn := x.Return, o.Return
		if xReturn == history.Forever {
			xReturn = x.Invoke // an endless interval would be near to everything
		}
		if oReturn == history.Forever {
			oReturn = o.Invoke
		}
		nearest = min(nearest, max(0, since(o.Invoke, xReturn), since(x.Invoke, oReturn)))
	}
	return nearest
}

// span returns the first invocation and the last return of operations. An operation without a
// return ends at its invocation.
func span(h *history.History, indices []int32) (from, to int64) {
	from, to = h.Operations[indices[0]].Invoke, h.Operations[indices[0]].Invoke
	for _, i := range indices {
		o := &h.Operations[i]
		from, to = min(from, o.Invoke), max(to, o.Invoke)
		if o.Return != history.Forever {
			to = max(to, o.Return)
		}
	}
	return from, to
}

// excerpt is the subset of a history's operations that a page holds.
type excerpt struct {
	Operations []int32 // ascending
	// Notes are sentences that say what was left out.
	Notes []string

	taken []bool // by index in the history
}

// chooseExcerpt selects all operations if they fit. Otherwise it takes, in this order: those that
// the drawings need, one of each client, those on keys with a violation, those on undecided keys,
// and the rest. A group that does not fit completely is sampled.
func chooseExcerpt(h *history.History, keys []verdict.KeyResult, byKey map[string][]int32, needed []int32) excerpt {
	n := len(h.Operations)
	if n <= operationsMax {
		return excerpt{Operations: allIndices(h)}
	}
	groups := groupsByVerdict(n, keys, byKey)
	e := excerpt{taken: make([]bool, n)}
	e.take(needed, operationsMax)
	e.takeClients(h)
	for _, g := range groups {
		e.take(g.operations, operationsMax)
	}
	slices.Sort(e.Operations)
	e.addNote(h, groups)
	return e
}

// group holds the operations on all keys that have the same verdict.
type group struct {
	name       string
	operations []int32 // ascending
}

// groupsByVerdict partitions the history's n operations by the verdict of their key, the most
// severe first.
func groupsByVerdict(n int, keys []verdict.KeyResult, byKey map[string][]int32) []group {
	verdicts := slices.Repeat([]verdict.Verdict{verdict.Linearizable}, n)
	for i := range keys {
		for _, j := range byKey[keys[i].Key] {
			verdicts[j] = keys[i].Verdict
		}
	}
	var list []group
	for _, g := range []struct {
		v    verdict.Verdict
		name string
	}{
		{verdict.Violation, "on keys with a violation"}, {verdict.Undecided, "on undecided keys"},
		{verdict.Linearizable, "on the other keys"},
	} {
		var operations []int32
		for i, v := range verdicts {
			if v == g.v {
				operations = append(operations, int32(i))
			}
		}
		if len(operations) > 0 {
			list = append(list, group{g.name, operations})
		}
	}
	return list
}

// take adds the operations of list that are not yet in the excerpt. If the excerpt would then have
// more than `most` operations, it adds only a sample.
func (e *excerpt) take(list []int32, most int) {
	fresh := make([]int32, 0, len(list))
	for _, i := range list {
		if !e.taken[i] {
			e.taken[i] = true // a list may name an operation twice
			fresh = append(fresh, i)
		}
	}
	chosen := sample(fresh, max(0, most-len(e.Operations)))
	for _, i := range fresh {
		e.taken[i] = false
	}
	for _, i := range chosen {
		e.taken[i] = true
	}
	e.Operations = append(e.Operations, chosen...)
}

// takeClients adds to the excerpt one operation of each client that has none in it yet, until the
// excerpt has half of operationsMax.
func (e *excerpt) takeClients(h *history.History) {
	first := map[int32]int32{}
	for i := range h.Operations {
		client := h.Operations[i].Client
		if best, there := first[client]; !there || e.taken[i] && !e.taken[best] ||
			e.taken[i] == e.taken[best] && splitMix64(int32(i)) < splitMix64(best) {
			first[client] = int32(i)
		}
	}
	e.take(slices.Sorted(maps.Values(first)), operationsMax/2)
}

// sample returns the count operations with the smallest hashes. Taking every k-th operation instead
// would select only some clients, or one kind of request, if clients take turns.
func sample(operations []int32, count int) []int32 {
	if len(operations) <= count {
		return operations
	}
	hashed := make([]uint64, len(operations))
	for n, i := range operations {
		hashed[n] = splitMix64(i)&^math.MaxUint32 | uint64(uint32(i))
	}
	slices.Sort(hashed)
	chosen := make([]int32, count)
	for n := range chosen {
		chosen[n] = int32(uint32(hashed[n]))
	}
	return chosen
}

// splitMix64 hashes an index with the finalizer of SplitMix64 (Steele, Lea and Flood, "Fast
// Splittable Pseudorandom Number Generators", 2014), which spreads neighbouring indices over the
// entire range.
func splitMix64(i int32) uint64 {
	z := (uint64(uint32(i)) + 1) * 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// addNote adds a sentence for the reader that says how many of the history's operations and clients
// the page shows, and how many of each of the `groups` (operations by the verdict of their key).
func (e *excerpt) addNote(h *history.History, groups []group) {
	all, here := map[int32]bool{}, map[int32]bool{}
	for i := range h.Operations {
		all[h.Operations[i].Client] = true
		if e.taken[i] {
			here[h.Operations[i].Client] = true
		}
	}
	clients := "all " + plural(len(all), "client")
	switch {
	case len(all) == 1:
		clients = "1 client"
	case len(here) < len(all):
		clients = human.Thousands(len(here)) + " of " + plural(len(all), "client")
	}
	text := fmt.Sprintf("This page holds %s of %s, by %s",
		human.Thousands(len(e.Operations)), plural(len(h.Operations), "operation"), clients)
	if len(groups) > 1 {
		text += ": " + strings.Join(e.describeGroups(groups), ", ")
	}
	e.Notes = append(e.Notes, text+". The others are in the file only.")
}

// describeGroups says, for each group of operations whose keys have the same verdict, how many of
// them the page shows.
func (e *excerpt) describeGroups(groups []group) []string {
	var parts []string
	for _, g := range groups {
		held := 0
		for _, i := range g.operations {
			if e.taken[i] {
				held++
			}
		}
		part := fmt.Sprintf("%s of %s %s", human.Thousands(held), human.Thousands(len(g.operations)), g.name)
		if held == len(g.operations) {
			part = fmt.Sprintf("all %s %s", human.Thousands(held), g.name)
		}
		parts = append(parts, part)
	}
	return parts
}

// partitions maps each key to its operations.
func partitions(h *history.History) map[string][]int32 {
	byKey := map[string][]int32{}
	for _, p := range h.Partitions() {
		byKey[p.Key] = p.Operations
	}
	// Transactions tie all keys together, so the label of their group maps to all operations.
	if _, tied := byKey[history.SeveralKeys]; tied && h.Origin.Transactions {
		byKey[history.SeveralKeys] = allIndices(h)
	}
	return byKey
}

func allIndices(h *history.History) []int32 {
	all := make([]int32, len(h.Operations))
	for i := range all {
		all[i] = int32(i)
	}
	return all
}

// sortBySeverity returns the keys of a result, stably sorted with the most severe verdict first.
func sortBySeverity(keys []verdict.KeyResult) []*verdict.KeyResult {
	sorted := make([]*verdict.KeyResult, len(keys))
	for i := range keys {
		sorted[i] = &keys[i]
	}
	sort.SliceStable(sorted, func(i, j int) bool {
		a, b := sorted[i].Verdict, sorted[j].Verdict
		return a != b && a.Worse(b) == a
	})
	return sorted
}
