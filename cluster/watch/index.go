package watch

import "bytes"

// index finds the watchers of a key. Watchers of the same range form a group, because there are
// often many. Groups for single keys are found in a map. Groups for ranges are in an interval tree:
// a treap ordered by start key, in which each node stores the furthest end in its subtree.
type index struct {
	groups     map[bounds]*group
	root       *group
	groupsMade uint64 // seeds the treap's priorities
}

// bounds is the Key and End of a Request, as a map key.
type bounds struct{ key, end string }

// group holds the watchers of one range. It is a node of the treap, unless the range is a single
// key.
type group struct {
	bounds
	from     []byte
	end      rangeEnd
	watchers []*watcher

	priority    uint64
	left, right *group
	furthest    rangeEnd // the highest range end in this node's subtree
}

// rangeEnd is the exclusive end of a range. nil means no upper bound.
type rangeEnd []byte

func (e rangeEnd) isAfter(key []byte) bool { return e == nil || bytes.Compare(key, e) < 0 }

func furthest(a, b rangeEnd) rangeEnd {
	if a == nil || b == nil {
		return nil
	}
	if bytes.Compare(a, b) < 0 {
		return b
	}
	return a
}

// add inserts a watcher into the group of its range, which it creates if necessary.
func (x *index) add(w *watcher) {
	b := bounds{string(w.request.Key), string(w.request.End)}
	g := x.groups[b]
	if g == nil {
		g = &group{bounds: b, from: []byte(b.key)}
		if b.end != "\x00" {
			g.end = rangeEnd(b.end)
		}
		if x.groups == nil {
			x.groups = map[bounds]*group{}
		}
		x.groups[b] = g
		if b.end != "" {
			x.groupsMade++
			g.priority, g.furthest = splitmix64(x.groupsMade), g.end
			x.root = insert(x.root, g)
		}
	}
	w.group, w.groupIndex = g, len(g.watchers)
	g.watchers = append(g.watchers, w)
}

// remove takes a watcher out of its group, and drops the group if it is then empty.
func (x *index) remove(w *watcher) {
	g := w.group
	last := len(g.watchers) - 1
	g.watchers[w.groupIndex] = g.watchers[last]
	g.watchers[w.groupIndex].groupIndex = w.groupIndex
	g.watchers[last] = nil
	if g.watchers = g.watchers[:last]; last > 0 {
		return
	}
	delete(x.groups, g.bounds)
	if g.bounds.end != "" {
		x.root = remove(x.root, g)
	}
}

// each calls visit for the groups whose range contains key, in a deterministic order.
func (x *index) each(key []byte, visit func(*group)) {
	if g := x.groups[bounds{string(key), ""}]; g != nil {
		visit(g)
	}
	x.root.each(key, visit)
}

func (g *group) each(key []byte, visit func(*group)) {
	for g != nil && g.furthest.isAfter(key) {
		g.left.each(key, visit)
		if bytes.Compare(g.from, key) > 0 {
			return
		}
		if g.end.isAfter(key) {
			visit(g)
		}
		g = g.right
	}
}

// contains reports whether key is in the group's range.
func (g *group) contains(key []byte) bool {
	if g.bounds.end == "" {
		return string(key) == g.key
	}
	return bytes.Compare(g.from, key) <= 0 && g.end.isAfter(key)
}

// isBefore orders groups by start key, and then by end. No two groups have the same bounds.
func (g *group) isBefore(other *group) bool {
	return g.key < other.key || g.key == other.key && g.bounds.end < other.bounds.end
}

// update recomputes g.furthest, the highest range end in g's subtree, from g's own range and its
// children.
func (g *group) update() {
	g.furthest = g.end
	if g.left != nil {
		g.furthest = furthest(g.furthest, g.left.furthest)
	}
	if g.right != nil {
		g.furthest = furthest(g.furthest, g.right.furthest)
	}
}

func insert(root, g *group) *group {
	switch {
	case root == nil:
		return g
	case g.priority > root.priority:
		g.left, g.right = split(root, g)
		g.update()
		return g
	case g.isBefore(root):
		root.left = insert(root.left, g)
	default:
		root.right = insert(root.right, g)
	}
	root.update()
	return root
}

// split divides the treap at root in two: the groups that sort before the group at, and the others.
func split(root, at *group) (before, after *group) {
	switch {
	case root == nil:
		return nil, nil
	case root.isBefore(at):
		root.right, after = split(root.right, at)
		before = root
	default:
		before, root.left = split(root.left, at)
		after = root
	}
	root.update()
	return before, after
}

func remove(root, g *group) *group {
	switch {
	case root == g:
		return merge(g.left, g.right)
	case g.isBefore(root):
		root.left = remove(root.left, g)
	default:
		root.right = remove(root.right, g)
	}
	root.update()
	return root
}

func merge(before, after *group) *group {
	switch {
	case before == nil:
		return after
	case after == nil:
		return before
	case before.priority > after.priority:
		before.right = merge(before.right, after)
		before.update()
		return before
	default:
		after.left = merge(before, after.left)
		after.update()
		return after
	}
}

// splitmix64 maps n to a pseudo-random number, deterministically.
func splitmix64(n uint64) uint64 {
	n *= 0x9e3779b97f4a7c15
	n = (n ^ n>>30) * 0xbf58476d1ce4e5b9
	n = (n ^ n>>27) * 0x94d049bb133111eb
	return n ^ n>>31
}
