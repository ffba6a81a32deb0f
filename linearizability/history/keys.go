package history

// KeyCount returns how many distinct keys the history names: in operations on one key, in the
// comparisons and steps of transactions, and in the results of ranges. The bounds of a range are
// not keys.
func (h *History) KeyCount() int {
	keys := keySet{}
	for i := range h.Operations {
		o := &h.Operations[i]
		if o.Kind != Transact {
			keys[o.Key] = struct{}{}
		} else if t := o.Transaction; t != nil {
			keys.addRequest(&Nested{Compares: t.Compares, Then: t.Then, Else: t.Else})
			keys.addResults(t.Results)
		}
	}
	return len(keys)
}

// keySet collects the keys that transactions mention.
type keySet map[string]struct{}

func (keys keySet) addRequest(t *Nested) {
	for _, c := range t.Compares {
		if c.End == "" {
			keys[c.Key] = struct{}{}
		}
	}
	for _, branch := range [][]Step{t.Then, t.Else} {
		for i := range branch {
			if s := &branch[i]; s.Nested != nil {
				keys.addRequest(s.Nested)
			} else if s.End == "" {
				keys[s.Key] = struct{}{}
			}
		}
	}
}

func (keys keySet) addResults(results []StepResult) {
	for i := range results {
		for _, p := range results[i].Pairs {
			keys[p.Key] = struct{}{}
		}
		keys.addResults(results[i].Results)
	}
}
