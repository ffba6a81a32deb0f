package versions

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// callBytesMax bounds the description of one request in a sentence. A transaction may have any
// number of steps, and the report lists them in full anyway.
const callBytesMax = 160

func (c *checker) clientName(i int32) string { return c.h.ClientName(c.h.Operations[i].Client) }

// describeCall returns an operation's request: "get a", "put a=2 if absent", "range k*, at most
// 10".
func (c *checker) describeCall(i int32) string {
	o := &c.h.Operations[i]
	text := o.KeyedCall()
	if o.Stale && o.Kind == history.Transact {
		text = "stale " + text
	}
	return truncate(text)
}

// truncate cuts text to callBytesMax.
func truncate(text string) string {
	if len(text) <= callBytesMax {
		return text
	}
	cut := callBytesMax
	for cut > 0 && text[cut]&0xc0 == 0x80 { // don't split a UTF-8 sequence
		cut--
	}
	return text[:cut] + "…"
}

// describeOperation returns request, client and revision: "get a by client 3 (revision 10)".
func (c *checker) describeOperation(i int32) string {
	text := c.describeCall(i) + " by " + c.clientName(i)
	if o := &c.h.Operations[i]; o.Revision != 0 || c.h.Origin.AlwaysRevision && accessesKeys(o) {
		text += fmt.Sprintf(" (revision %d)", o.Revision)
	}
	return text
}

// describeWrite returns a write with its client and revision: "client 1's put a=2 (revision 11)".
func (c *checker) describeWrite(i int32, at uint64) string {
	what := c.describeCall(i)
	if o := &c.h.Operations[i]; o.Kind == history.Transact &&
		(len(o.Transaction.Compares) > 0 || len(o.Transaction.Then)+len(o.Transaction.Else) > 1) {
		what = "transaction"
	}
	if c.h.Operations[i].Outcome == history.Unknown {
		return fmt.Sprintf("%s's %s (outcome unknown, revision %d)", c.clientName(i), what, at)
	}
	return fmt.Sprintf("%s's %s (revision %d)", c.clientName(i), what, at)
}

// pairText formats a returned key-value pair: "a=2 (revision 5)". If keyOnly is set, it omits the
// value.
func pairText(p *history.Pair, keyOnly bool) string {
	text := history.Text(p.Key)
	if !keyOnly {
		text += "=" + history.Text(p.Value)
	}
	if p.Revision != 0 {
		text += fmt.Sprintf(" (revision %d)", p.Revision)
	}
	return text
}

// writerOf returns the operation that wrote a revision in the current replay, or none.
func (c *checker) writerOf(revision uint64) int32 {
	at := position(revision, false)
	i := sort.Search(len(c.events), func(i int) bool { return c.events[i].position() >= at })
	if i < len(c.events) && c.events[i].position() == at {
		return c.events[i].op
	}
	for _, p := range c.placed {
		if p.revision == revision {
			return c.unknown[p.write].op
		}
	}
	return none
}

func (c *checker) contradiction(kind verdict.Kind, sentence string, ops ...int32) *verdict.Contradiction {
	ops = slices.DeleteFunc(ops, func(i int32) bool { return i == none })
	slices.Sort(ops)
	return &verdict.Contradiction{Kind: kind, Operations: slices.Compact(ops), Sentence: sentence}
}

// explain converts x, a mismatch between a result and the replayed state, into a counterexample
// with a sentence for the user.
func (c *checker) explain(x *conflict) *verdict.Contradiction {
	kind, sentence, others := c.describeConflict(x)
	if len(c.unknown) > 0 && x.fix != noFix {
		sentence += ", and no write of unknown outcome explains it"
	}
	return c.contradiction(kind, sentence, append(others, x.op)...)
}

// describeConflict explains x, a mismatch between a result and the replayed state. It returns the
// anomaly, a sentence, and the operations other than x.op that the sentence mentions.
func (c *checker) describeConflict(x *conflict) (verdict.Kind, string, []int32) {
	o, asked, found := &c.h.Operations[x.op], c.describeOperation(x.op), &x.found
	name := ""
	if int(x.lo) < len(c.space.names) {
		name = history.Text(c.space.names[x.lo])
	}
	by := []int32{found.by}
	switch x.conflictReason {
	case returnedOtherVersion, returnedAbsentKey, wrongMetadata, noWriter:
		return c.describeWrongVersion(x)
	case missingKey:
		kind, text := verdict.LostUpdate, fmt.Sprintf("%s does not show %s, which %s had written and nothing deleted",
			asked, name, c.describeWrite(found.by, found.mod))
		switch other := c.newerPair(x); {
		case isHistorical(x):
			kind, text = verdict.MovedPage, fmt.Sprintf(
				"%s does not show %s, which existed at revision %d: %s had written it",
				asked, name, x.at, c.describeWrite(found.by, found.mod))
		case other != nil:
			kind, text = verdict.TornRange, fmt.Sprintf(
				"%s shows %s, but not %s, which %s had written: it is torn between two revisions",
				asked, pairText(other, x.step.KeysOnly), name, c.describeWrite(found.by, found.mod))
			by = append(by, c.writerOf(uint64(other.Revision)))
		}
		return kind, text, by
	case wrongCount:
		switch {
		case x.reported >= 0:
			return verdict.WrongCount, fmt.Sprintf("%s counted %d keys, but at revision %d there were %d",
				asked, x.reported, x.at, x.actual), nil
		case x.result.More:
			return verdict.WrongCount, fmt.Sprintf(
				"%s says that there are more keys, but at revision %d there were none", asked, x.at), nil
		}
		return verdict.WrongCount, fmt.Sprintf(
			"%s does not say that there are more keys, but %s existed at revision %d", asked, name, x.at), by
	case wrongDeleted:
		return verdict.WrongCount, fmt.Sprintf("%s deleted %d keys, but there were %d", asked, x.reported, x.actual),
			nil
	case wrongBranch:
		return c.describeWrongBranch(x)
	case wrongCondition:
		if o.Outcome == history.ConditionFailed {
			return verdict.Unorderable, fmt.Sprintf("%s failed, but its condition held: %s",
				asked, c.describeEntry(x.lo, found)), by
		}
		kind := verdict.LostUpdate
		if found.by != none && c.h.Operations[found.by].Condition == o.Condition {
			kind = verdict.DoubleCompareAndSet
		}
		return kind, fmt.Sprintf("%s succeeded, but its condition did not hold: %s",
			asked, c.describeEntry(x.lo, found)), by
	case wrongExisted:
		if found.present {
			return verdict.LostUpdate, fmt.Sprintf("%s found no key, but %s", asked, c.describeEntry(x.lo, found)), by
		}
		kind := verdict.ResurrectedDelete
		if found.by == none {
			kind = verdict.Phantom
		}
		return kind, fmt.Sprintf("%s found the key, but %s", asked, c.describeEntry(x.lo, found)), by
	}
	w := c.writerOf(x.at)
	if w == none {
		return verdict.Unorderable, asked + " does not fit the state at its revision", nil
	}
	return verdict.RevisionReused, fmt.Sprintf("%s wrote, but its revision belongs to %s",
		asked, c.describeWrite(w, x.at)), []int32{w}
}

// isHistorical reports whether a conflict is in a read of a past revision.
func isHistorical(x *conflict) bool { return x.step != nil && x.step.Revision > 0 }

// newerPair looks for proof that a range read is torn, which means that it mixes two revisions. The
// read in x missed a version of one key. newerPair returns a key-value pair of another key in the
// same result that is at least as new as the missed version, or nil.
func (c *checker) newerPair(x *conflict) *history.Pair {
	if x.result == nil {
		return nil
	}
	for i := range x.result.Pairs {
		if p := &x.result.Pairs[i]; uint64(p.Revision) >= x.found.mod && p.Key != c.space.names[x.lo] {
			return p
		}
	}
	return nil
}

// describeEntry describes the state of a key and the write that caused it.
func (c *checker) describeEntry(key int32, e *entry) string {
	name := history.Text(c.space.names[key])
	switch {
	case e.by == none:
		return "no client had written " + name
	case !e.present:
		return fmt.Sprintf("%s had deleted %s", c.describeWrite(e.by, e.mod), name)
	}
	return fmt.Sprintf("%s was %s, by %s", name, history.Of(e.value), c.describeWrite(e.by, e.mod))
}

// describeWrongVersion explains a result that shows a version of a key that the replayed state does
// not have. It returns the anomaly, a sentence, and the operations other than x.op that the
// sentence mentions.
func (c *checker) describeWrongVersion(x *conflict) (verdict.Kind, string, []int32) {
	keyOnly := x.step != nil && x.step.KeysOnly || x.conflictReason == noWriter && x.reported != 0
	found, mod := &x.found, uint64(x.pair.Revision)
	text := fmt.Sprintf("%s returned %s", c.describeOperation(x.op), pairText(&x.pair, keyOnly))
	by := []int32{found.by}
	w := none
	if mod != 0 {
		w = c.writerOf(mod)
	}
	o := &c.h.Operations[x.op]
	if o.Outcome != history.Done || o.Kind != history.Get && o.Kind != history.Transact {
		text = fmt.Sprintf("%s met %s", c.describeOperation(x.op), pairText(&x.pair, keyOnly))
	}
	switch {
	case x.conflictReason == noWriter:
		return c.describeNoWriter(x, text, keyOnly)
	case x.conflictReason == wrongMetadata:
		return verdict.RevisionMismatch, fmt.Sprintf(
			"%s as version %d, created at revision %d, but it was version %d, created at revision %d",
			text, x.pair.Version, x.pair.Creation, found.version, found.create), by
	case mod > x.at && isHistorical(x):
		return verdict.MovedPage, fmt.Sprintf("%s, which was written after revision %d, the one that was asked for",
			text, x.at), []int32{w}
	case mod > x.at:
		kind := verdict.RevisionMismatch
		if x.step != nil && x.step.End != "" {
			kind = verdict.TornRange
			text += ": it is torn between two revisions, since that"
		} else {
			text += ", which"
		}
		return kind, fmt.Sprintf("%s was written after revision %d, at which the rest was read", text, x.at), []int32{w}
	case !keyOnly && !c.wasAttempted(x.lo, x.pair.Value):
		return verdict.Phantom, text + ", which no client wrote", nil
	case mod != 0 && mod >= found.mod && w != none && w != found.by:
		return verdict.RevisionMismatch, fmt.Sprintf("%s, but revision %d belongs to %s",
			text, mod, c.describeWrite(w, mod)), []int32{w}
	case found.by == none:
		return verdict.Phantom, fmt.Sprintf("%s, but no client had written %s at revision %d",
			text, history.Text(x.pair.Key), x.at), nil
	case !found.present:
		return verdict.ResurrectedDelete, fmt.Sprintf("%s, which %s had deleted",
			text, c.describeWrite(found.by, found.mod)), append(by, w)
	case mod == found.mod:
		return verdict.Phantom, fmt.Sprintf("%s, but %s", text, c.describeEntry(x.lo, found)), by
	case isHistorical(x):
		return verdict.MovedPage, fmt.Sprintf("%s, but at revision %d %s", text, x.at, c.describeEntry(x.lo, found)),
			append(by, w)
	}
	if other := c.newerPair(x); other != nil {
		return verdict.TornRange, fmt.Sprintf(
				"%s next to %s, but %s had overwritten it: it is torn between two revisions",
				text, pairText(other, keyOnly), c.describeWrite(found.by, found.mod)),
			append(by, w, c.writerOf(uint64(other.Revision)))
	}
	return verdict.StaleRead, fmt.Sprintf("%s, which %s had overwritten", text, c.describeWrite(found.by, found.mod)),
		append(by, w)
}

// wasAttempted reports whether any client tried to write a value to a key. An append counts for
// every value.
func (c *checker) wasAttempted(key int32, value string) bool {
	found := false
	for i := 0; i < len(c.h.Operations) && !found; i++ {
		if o := &c.h.Operations[i]; o.Kind != history.Get &&
			(o.Kind != history.Transact || o.Transaction.Kind == history.Steps) {
			c.forEachWrite(int32(i), func(a possibleWrite) {
				found = found || a.put && a.lo == key && (a.isAppend || a.value == value)
			})
		}
	}
	return found
}

// describeNoWriter explains a result that shows a value at a revision at which no operation can
// have written it. It returns the anomaly, a sentence that begins with `text`, and the write that
// the sentence mentions, or none. keyOnly is true if the result has the key without its value.
func (c *checker) describeNoWriter(x *conflict, text string, keyOnly bool) (verdict.Kind, string, []int32) {
	kind, why, by := verdict.Phantom, "but no client wrote that", none
	for i := range c.h.Operations {
		o := &c.h.Operations[i]
		if o.Kind == history.Get || keyOnly || o.Kind == history.Transact && o.Transaction.Kind != history.Steps {
			continue
		}
		wrote := false
		c.forEachWrite(int32(i), func(a possibleWrite) {
			wrote = wrote || a.put && a.lo == x.lo && !a.isAppend && a.value == x.pair.Value
		})
		if !wrote {
			continue
		}
		by = int32(i)
		switch {
		case o.Outcome == history.Refused || o.Outcome == history.ConditionFailed:
			kind, why = verdict.RefusedRead, fmt.Sprintf("but that value comes only from %s by %s, which was refused",
				c.describeCall(by), c.clientName(by))
		case o.Revision != 0:
			return verdict.RevisionMismatch, fmt.Sprintf("%s, but it was written at another revision, by %s",
				text, c.describeWrite(by, o.Revision)), []int32{by}
		case c.floors[i].revision >= x.at:
			kind, why = verdict.FutureRead, fmt.Sprintf(
				"but %s by %s, which wrote it, began only after revision %d had been shown",
				c.describeCall(by), c.clientName(by), c.floors[i].revision)
		default:
			kind, why = verdict.RevisionMismatch,
				fmt.Sprintf("but %s by %s, which wrote it, took effect at another revision, too",
					c.describeCall(by), c.clientName(by))
		}
	}
	return kind, text + ", " + why, []int32{by}
}

// describeWrongBranch explains a transaction that took the wrong branch. It returns the anomaly, a
// sentence, and the operations other than x.op that the sentence mentions.
func (c *checker) describeWrongBranch(x *conflict) (verdict.Kind, string, []int32) {
	t := c.h.Operations[x.op].Transaction
	text := c.describeOperation(x.op)
	if len(x.compares) == 0 {
		return verdict.WrongBranch, text + " says that its comparisons failed, and it has none", nil
	}
	took, why := "took the branch else", "its comparison (%s) held"
	if len(x.compares) > 1 {
		why = "its comparisons (%s) held"
	} else if !c.comparisonHolds(x.compares[0]) {
		took, why = "took the branch then", "its comparison (%s) did not hold"
	}
	if t.ReadsUnavailable {
		took += " when it was repeated"
	}
	var by []int32
	var names []string
	states := ""
	for _, compare := range x.compares {
		names = append(names, compare.String())
		key, _ := c.space.span(compare.Key, compare.End)
		if int(key) >= len(c.space.entries) || compare.End != "" && !c.space.entries[key].present {
			continue
		}
		by = append(by, c.space.entries[key].by)
		states += ", " + c.describeEntry(key, &c.space.entries[key])
	}
	why = fmt.Sprintf(why, truncate(strings.Join(names, ", "))) + ":" + strings.TrimPrefix(states, ",")
	if own := c.findOwnWrite(t, x.compares); own != "" {
		why += fmt.Sprintf(". It is as if the comparison had seen the transaction's own write of %s", own)
	}
	return verdict.WrongBranch, fmt.Sprintf("%s %s, but %s", text, took, strings.TrimSuffix(why, ":")), by
}

// comparisonHolds reports whether a comparison holds in the current state.
func (c *checker) comparisonHolds(x *history.Compare) bool {
	e := evaluation{checker: c}
	return e.compare(x)
}

// findOwnWrite returns a key that a transaction both compares and writes, such that the comparison
// would have the other outcome after the write. It returns "" if there is none.
func (c *checker) findOwnWrite(t *history.Transaction, compares []*history.Compare) string {
	key := ""
	for _, x := range compares {
		before := c.comparisonHolds(x)
		forEachStep(t.Ran(), func(s *history.Step) {
			if s.Kind != history.Put && s.Kind != history.Delete || s.Key != x.Key || key != "" {
				return
			}
			i := c.space.numbers[s.Key]
			after := c.space.entries[i]
			after.present, after.value, after.version = s.Kind == history.Put, s.Value, after.version+1
			if !after.present {
				after.version = 0
			}
			if x.End == "" && compareHolds(&after, x) != before {
				key = history.Text(s.Key)
			}
		})
	}
	return key
}
