package kv

// A node that loads a snapshot or replays its log spends much of the time on allocating versions,
// mostly in page faults, and nearly all of it if the values are large. That work depends on no
// state. So with Options.Tasks, other CPUs read ahead in the input and allocate a draft for each
// put: a version that has its key and value, and lacks its revisions. The writer completes a draft
// where it would have allocated a version. If it finds none it allocates one as usual, so reading
// ahead changes no result.

// readAheadTasks is how many tasks are started ahead of the writer. Each reads about ChunkBytes.
// They are replenished when half of them are left, so that an idle CPU is woken once for several.
const readAheadTasks = 16

// draft is a version that was allocated for the key at an offset of the input.
type draft struct {
	keyOffset int
	version   *version
}

// drafts holds the drafts for one snapshot chunk or log entry, in the order of their keys in it.
type drafts struct {
	input []byte
	list  []draft
}

// add allocates a draft for a key and value that are part of the input. leased reserves room for a
// lease id.
func (d *drafts) add(key, value []byte, leased bool) {
	if offset, ok := offsetIn(d.input, key); ok && len(key) <= KeyBytesLimit && len(value) <= ValueBytesLimit {
		d.list = append(d.list, draft{offset, newVersion(versionHeader{lease: bit(leased)}, key, value)})
	}
}

// newVersion is like the function newVersion, but completes the key's draft if there is one. It
// drops the earlier drafts, whose puts have not taken effect.
func (d *drafts) newVersion(h versionHeader, key, value []byte) *version {
	offset, ok := offsetIn(d.input, key)
	for ok && len(d.list) > 0 && d.list[0].keyOffset <= offset {
		next := d.list[0]
		d.list = d.list[1:]
		if next.keyOffset == offset && next.version.complete(h, len(key), len(value)) {
			return next.version
		}
	}
	return newVersion(h, key, value)
}
