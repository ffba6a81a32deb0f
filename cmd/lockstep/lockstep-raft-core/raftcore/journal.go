package raftcore

import (
	"errors"
	"math"

	"github.com/shrtyk/raft-core/api"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protowire"
)

// journal has the same entries as the library's log, with their indexes and complete data.
//
// Guard journal: the library calls its Persister without indexes and after it has released its
// lock, and does not call it before every reply that needs a sync. So no Persister can be correct.
// Instead, the node writes each change that the library has accepted to its own log, and every vote
// and acknowledgement waits for all writes so far.
type journal struct {
	*raft.MemoryStorage
	applied          uint64 // the last index that the node was given to apply
	applying         bool   // the node has not finished that
	snapshotsPending int    // received snapshots that the node's log does not record durably yet
	compactAfter     uint64 // see member.compact
}

// base returns the index before the first entry. A MemoryStorage returns no error for its bounds.
func (j *journal) base() uint64 {
	first, _ := j.FirstIndex()
	return first - 1
}

func (j *journal) last() uint64 {
	last, _ := j.LastIndex()
	return last
}

// termAt returns the term of an entry, or 0 if the index is not between base and last.
func (j *journal) termAt(index uint64) uint64 {
	term, _ := j.Term(index)
	return term
}

// between returns the entries after one index up to another, as far as they fit into bytesMax. It
// returns the first one in any case.
func (j *journal) between(after, last, bytesMax uint64) []*raftpb.Entry {
	entries, _ := j.Entries(after+1, last+1, bytesMax) // fails only if there are none
	return entries
}

// reset empties the journal, so that it continues after the given entry.
func (j *journal) reset(index, term uint64) {
	j.MemoryStorage, j.compactAfter = raft.NewMemoryStorage(), index
	meta := &raftpb.SnapshotMetadata{Index: &index, Term: &term}
	_ = j.ApplySnapshot(&raftpb.Snapshot{Metadata: meta}) // fails only if there is a later one
}

// loadJournal fills the journal from the log that the node has recovered.
//
// Guard lost-snapshot: after a restart the library delivers only the entries after its snapshot.
// The node has loaded the snapshot itself, up to Config.Applied.
func (n *member) loadJournal() error {
	log := n.config.Storage
	first, firstErr := log.FirstIndex()
	last, lastErr := log.LastIndex()
	term, termErr := log.Term(first - 1)
	n.journal.reset(first-1, term)
	n.journal.applied = n.config.Applied
	if err := errors.Join(firstErr, lastErr, termErr); err != nil || last < first {
		return err
	}
	entries, err := log.Entries(first, last+1, math.MaxUint64)
	return errors.Join(err, n.journal.Append(entries))
}

// save makes the node write the term, the vote and the entries, which replace the journal's from
// their first index on. The node sends the responses once that and all earlier writes are durable.
func (n *member) save(entries []*raftpb.Entry, responses ...*raftpb.Message) {
	_ = n.journal.Append(entries) // never fails
	write := n.newWrite(responses...)
	write.Entries = entries
	n.send(write)
}

// saveSnapshot is save for a received snapshot, which replaces all entries.
func (n *member) saveSnapshot(s *raftpb.Snapshot, response *raftpb.Message) {
	n.commit = s.GetMetadata().GetIndex()
	n.journal.reset(n.commit, s.GetMetadata().GetTerm())
	n.journal.applied = n.commit
	n.journal.snapshotsPending++
	write := n.newWrite(response, n.newMessage(raftpb.MsgStorageAppendResp, n.config.ID))
	write.Snapshot = s
	n.send(write)
}

func (n *member) newWrite(responses ...*raftpb.Message) *raftpb.Message {
	write := n.newMessage(raftpb.MsgStorageAppend, raft.LocalAppendThread)
	write.Vote, write.Commit, write.Responses = new(n.vote), new(n.commit), responses
	return write
}

// commitTo records an index that the library has committed.
func (n *member) commitTo(index uint64) {
	if index > n.commit {
		n.commit = index
		n.save(nil)
	}
}

// applyCommitted gives the node the next committed entries, once it has applied the previous ones.
func (n *member) applyCommitted() {
	j := &n.journal
	if j.applied >= n.commit || j.applying || j.snapshotsPending > 0 {
		return
	}
	m := n.newMessage(raftpb.MsgStorageApply, raft.LocalApplyThread)
	m.Entries = j.between(j.applied, n.commit, n.config.MaxCommittedSizePerReady)
	m.Responses = []*raftpb.Message{n.newMessage(raftpb.MsgStorageApplyResp, n.config.ID)}
	j.applied += uint64(len(m.Entries))
	j.applying = true
	n.send(m)
}

// compact drops the entries that the node has dropped from its memory. The library encodes all its
// remaining entries each time, so this waits until half of those of the last time can go.
//
// Guard no-tail: the library keeps no entry before its snapshot, so followers that are slightly
// behind would need one. The node keeps such entries, and the library learns only where they begin.
func (n *member) compact() {
	j := &n.journal
	first, err := n.config.Storage.FirstIndex()
	base := first - 1
	if err != nil || base <= j.compactAfter {
		return
	}
	// Both fail only for an index that is compacted already.
	_ = n.library.Snapshot(int64(base), nil)
	_ = j.Compact(base)
	j.compactAfter = (base + j.last()) / 2
}

// persister gives the library its state when it starts, and ignores all writes. E is the library's
// type of entries.
type persister[E any] struct{ member *member }

func newPersister[E any](_ func(api.Persister, []E) error, n *member) persister[E] {
	return persister[E]{n}
}

func (persister[E]) AppendEntries([]E) error                { return nil }
func (persister[E]) SetMetadata(_, _ int64) error           { return nil }
func (persister[E]) SaveStateAndSnapshot(_, _ []byte) error { return nil }
func (persister[E]) ReadSnapshot() ([]byte, error)          { return nil, nil }
func (persister[E]) RaftStateSize() (int, error)            { return 0, nil }
func (persister[E]) Close() error                           { return nil }

// The numbers of the fields in the library's messages RaftPersistentState and LogEntry.
const (
	fieldTerm, fieldVote, fieldEntry, fieldBaseIndex, fieldBaseTerm = 1, 2, 3, 4, 5
	fieldEntryTerm, fieldEntryData                                  = 1, 2
)

// ReadRaftState returns an encoded RaftPersistentState. No method has that type to infer it from.
func (p persister[E]) ReadRaftState() ([]byte, error) {
	n, j := p.member, &p.member.journal
	state := appendNumber(nil, fieldTerm, n.term)
	state = appendNumber(state, fieldVote, uint64(n.library.position(n.vote)))
	state = appendNumber(state, fieldBaseIndex, j.base())
	state = appendNumber(state, fieldBaseTerm, j.termAt(j.base()))
	var entry []byte
	for _, e := range j.between(j.base(), j.last(), math.MaxUint64) {
		entry = appendNumber(entry[:0], fieldEntryTerm, e.GetTerm())
		entry = appendBytes(entry, fieldEntryData, commandOf(e.GetData()))
		state = appendBytes(state, fieldEntry, entry)
	}
	return state, nil
}

func appendNumber(b []byte, field protowire.Number, value uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(b, field, protowire.VarintType), value)
}

func appendBytes(b []byte, field protowire.Number, value []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(b, field, protowire.BytesType), value)
}
