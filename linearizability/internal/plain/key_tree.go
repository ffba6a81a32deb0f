package plain

import (
	"github.com/cespare/xxhash/v2"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// item is the state of a key. For an absent key, all fields except the key are zero.
type item struct {
	key                   string
	value                 history.Value
	mod, created, version uint64
	lease                 int64
}

func (i *item) hash() uint64 {
	if !i.value.Present {
		return 0
	}
	return mix(xxhash.Sum64String(i.key), xxhash.Sum64String(i.value.Data),
		i.mod, i.created, i.version, uint64(i.lease))
}

func mix(words ...uint64) uint64 {
	hash := uint64(1)
	for _, word := range words {
		hash = (hash ^ word) * 0x9e3779b97f4a7c15
		hash ^= hash >> 29
	}
	return hash
}

// tree is an immutable binary search tree. From the start it has a node for every key that may be
// written, so it needs no rebalancing.
type tree struct {
	*item
	left, right *tree
	count       int // of the present keys in this tree
}

// newTree returns a tree in which the sorted keys are absent.
func newTree(keys []string) *tree {
	if len(keys) == 0 {
		return nil
	}
	middle := len(keys) / 2
	return newNode(&item{key: keys[middle]}, newTree(keys[:middle]), newTree(keys[middle+1:]))
}

func newNode(i *item, left, right *tree) *tree {
	t := &tree{i, left, right, left.size() + right.size()}
	if i.value.Present {
		t.count++
	}
	return t
}

func (t *tree) size() int {
	if t == nil {
		return 0
	}
	return t.count
}

// get returns the state of a key that has a node.
func (t *tree) get(key string) *item {
	switch {
	case key < t.key:
		return t.left.get(key)
	case key > t.key:
		return t.right.get(key)
	}
	return t.item
}

// with returns a tree in which i is the state of its key.
func (t *tree) with(i *item) *tree {
	switch {
	case i.key < t.key:
		return newNode(t.item, t.left.with(i), t.right)
	case i.key > t.key:
		return newNode(t.item, t.left, t.right.with(i))
	}
	return newNode(i, t.left, t.right)
}

// span returns the positions [from, to) of a range (see history.Step) among the present keys.
func (t *tree) span(key, end string) (from, to int) {
	from = t.countBelow(key)
	switch end {
	case history.AllKeys:
		return from, t.size()
	case "":
		end = key + "\x00"
	}
	return from, max(from, t.countBelow(end))
}

func (t *tree) countBelow(key string) int {
	switch {
	case t == nil:
		return 0
	case key <= t.key:
		return t.left.countBelow(key)
	}
	return t.count - t.right.size() + t.right.countBelow(key)
}

// appendItems appends the present keys at the positions [from, to).
func (t *tree) appendItems(items []*item, from, to int) []*item {
	if max(from, 0) >= min(to, t.size()) {
		return items
	}
	items = t.left.appendItems(items, from, to)
	if own := t.left.size(); t.value.Present && from <= own && own < to {
		items = append(items, t.item)
	}
	skipped := t.count - t.right.size()
	return t.right.appendItems(items, from-skipped, to-skipped)
}
