package model

import (
	"bytes"
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
)

// Diff describes how state machine m, which has applied the log up to index, differs from the model
// at that index. It returns "" if they agree.
func (st *Store) Diff(m *kv.Machine, index uint64) string { return st.diff(m, index, false) }

// DiffBackup is like Diff for a state machine that was restored from a backup, which has no MVCC
// history.
func (st *Store) DiffBackup(m *kv.Machine, index uint64) string { return st.diff(m, index, true) }

// diff describes how a state machine that has applied a log index differs from the model at that
// index, or returns "". If backup is set, the state machine must have no MVCC history.
func (st *Store) diff(m *kv.Machine, index uint64, backup bool) string {
	if index > st.Applied() {
		return fmt.Sprintf("index %d is applied, and no node has committed it", index)
	}
	want, stats := st.Summaries[index], m.Stats()
	if backup {
		want.floor = want.Revision
	}
	if got := (Summary{stats.Revision, m.Compacted(), stats.Keys, stats.Sessions, leaseDigestOf(m)}); got != want {
		return fmt.Sprintf(
			"revision %d, readable from %d, %d keys, %d sessions, leases with mark %x; by the log it is %d, %d, %d, %d, %x",
			got.Revision, got.floor, got.keys, got.sessions, got.leases, want.Revision, want.floor, want.keys,
			want.sessions, want.leases)
	}
	// Two values of OldestChange are correct, because a state machine that was restored from a
	// snapshot lacks the changes of the oldest readable revision (want.floor) itself.
	if oldest := max(want.floor, st.Settings.firstFloor+1); m.Version() > 1 && m.OldestChange() != oldest &&
		m.OldestChange() != want.floor+1 {
		return fmt.Sprintf("changes from revision %d on; by the log from %d", m.OldestChange(), oldest)
	}
	for _, name := range st.KeyNames {
		want := st.Keys[name].At(index)
		got, _, found := m.Get([]byte(name))
		if found != want.Exists || !bytes.Equal(got.Value, want.Item.Value) ||
			got.CreateRevision != want.Item.CreateRevision || got.ModRevision != want.Item.ModRevision ||
			got.Version != want.Item.Version || got.Lease != want.Item.Lease {
			return fmt.Sprintf("%s is %s; by the log it is %s",
				name, itemText(found, got), itemText(want.Exists, want.Item))
		}
	}
	return ""
}

// DiffRange describes how the result of reading all keys differs from the model at the result's
// revision. It returns "" if they agree.
func (st *Store) DiffRange(all *kv.RangeResult) string {
	items := map[string]kv.Item{}
	for i := range all.Items {
		items[string(all.Items[i].Key)] = all.Items[i].Item
	}
	for _, name := range st.KeyNames {
		var want KeyVersion
		for _, s := range st.Keys[name].Versions {
			if s.Revision <= all.Revision {
				want = s
			}
		}
		got, found := items[name]
		if found != want.Exists || got.ModRevision != want.Item.ModRevision ||
			!bytes.Equal(got.Value, want.Item.Value) {
			return fmt.Sprintf("at revision %d %s is %s; by the log it is %s",
				all.Revision, name, itemText(found, got), itemText(want.Exists, want.Item))
		}
	}
	return ""
}

func itemText(exists bool, i kv.Item) string {
	if !exists {
		return "absent"
	}
	return fmt.Sprintf("%s (revision %d, created at %d, version %d, lease %d)",
		i.Value, i.ModRevision, i.CreateRevision, i.Version, i.Lease)
}

// Diff describes how got, a change that a watcher received, differs from want, the model's change
// at that revision. It returns "" if they agree. The parameter previous says whether the watcher
// asked for previous values.
func (want *Change) Diff(revision uint64, got *kv.Change, previous bool) string {
	same := got.ModRevision == revision && string(got.Key) == want.Key && got.Deleted == want.Deleted &&
		string(got.Value) == want.Value
	if !same {
		return fmt.Sprintf("%s comes, and %s was due", ChangeText(got), want.text(revision))
	}
	switch was := got.Previous; {
	case !previous && was != nil:
		return ChangeText(got) + " comes with the value before, which was not asked for"
	case !previous:
	case (was != nil) != want.Existed, was != nil &&
		(was.ModRevision != want.Previous.ModRevision || string(was.Value) != string(want.Previous.Value)):
		return fmt.Sprintf("%s comes with another value before it than the one of revision %d",
			ChangeText(got), want.Previous.ModRevision)
	}
	return ""
}

func (want *Change) text(revision uint64) string {
	if want.Deleted {
		return fmt.Sprintf("the delete of %q at revision %d", want.Key, revision)
	}
	return fmt.Sprintf("%q = %.20q at revision %d", want.Key, want.Value, revision)
}

// ChangeText describes a change for a failure message.
func ChangeText(c *kv.Change) string {
	is := Change{Key: string(c.Key), Value: string(c.Value), Deleted: c.Deleted}
	return is.text(c.ModRevision)
}
