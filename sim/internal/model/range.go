package model

import (
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/kv"
)

// histories returns the histories of the keys in a range, in the order of the keys. It includes
// keys that do not exist now. key and end mean what they do in kv.Range.
func (st *Store) histories(key, end []byte) []*KeyHistory {
	search := func(name []byte) (int, bool) {
		return slices.BinarySearchFunc(st.sorted, string(name), func(h *KeyHistory, name string) int {
			return strings.Compare(h.name, name)
		})
	}
	from, found := search(key)
	to := from
	switch {
	case string(end) == "\x00":
		to = len(st.sorted)
	case len(end) > 0:
		to, _ = search(end)
	case found:
		to++
	}
	return st.sorted[from:max(from, to)]
}

// AtRevision returns the key's version at a revision, or the zero value if the key had not been
// written by then.
func (h *KeyHistory) AtRevision(revision uint64) (s KeyVersion) {
	for i := len(h.Versions) - 1; i >= 0; i-- {
		if h.Versions[i].Revision <= revision {
			return h.Versions[i]
		}
	}
	return s
}

// Range returns the result of reading r at a revision, compacted or not. It ignores r.Revision.
func (st *Store) Range(r *kv.Range, revision uint64) *kv.RangeResult {
	result := &kv.RangeResult{Revision: revision}
	all, bytes := st.histories(r.Key, r.End), 0
	for i := range all {
		if r.Reverse {
			i = len(all) - 1 - i
		}
		v := all[i].AtRevision(revision)
		if !v.Exists {
			continue
		}
		if result.Count++; r.CountOnly || result.More {
			continue
		}
		if r.KeysOnly {
			v.Item.Value = nil
		}
		bytes += len(all[i].name) + len(v.Item.Value)
		n := len(result.Items)
		if result.More = n > 0 && (n == r.Limit || r.BytesMax > 0 && bytes > r.BytesMax); !result.More {
			result.Items = append(result.Items, kv.KeyValue{Key: all[i].key, Item: v.Item})
		}
	}
	return result
}

// overlap reports whether two ranges have a key in common, whether it exists or not. Each is given
// by its key and its end, as in kv.Range.
func overlap(aKey, aEnd, bKey, bEnd []byte) bool {
	first := max(string(aKey), string(bKey))
	contains := func(key, end []byte) bool {
		return len(end) == 0 && first == string(key) || string(end) == "\x00" || first < string(end)
	}
	return contains(aKey, aEnd) && contains(bKey, bEnd)
}
