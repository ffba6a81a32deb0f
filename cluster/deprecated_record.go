package cluster

import (
	"encoding/binary"

	"github.com/lockstepdb/lockstep/internal/lib/wire"
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// Record is the serializable part of Effects, for recordings. It omits the frozen states, machines
// and transaction responses.
//
// Deprecated: Nothing in Lockstep records effects. The simulator replays a run from its seed.
type Record struct {
	Appends  []Append
	Messages []*raftpb.Message
	Replies  []Reply
	Snapshot SnapshotMark // index and term of Effects.Snapshot
	Compact  uint64
	Machine  uint64 // applied index of Effects.Machine
	Members  *Membership
	Role     *Role
	More     bool
	Fatal    string
}

// RecordOf copies effects into a Record. Entries and messages are shared.
//
// Deprecated: See Record.
func RecordOf(e *Effects) Record {
	r := Record{
		Appends: e.Appends, Messages: e.Messages, Replies: e.Replies, Compact: e.Compact, Members: e.Members,
		Role: e.Role, More: e.More,
	}
	if e.Snapshot != nil {
		meta := e.Snapshot.Meta()
		r.Snapshot = SnapshotMark{Index: meta.Index, Term: meta.Term}
	}
	if e.Machine != nil {
		r.Machine = e.Machine.Applied()
	}
	if e.Fatal != nil {
		r.Fatal = e.Fatal.Error()
	}
	return r
}

const (
	recordMembers = 1 << iota
	recordRole
	recordMore
	recordFlagsAll = 1<<iota - 1
)

// AppendRecord encodes a record: flags; the lists of appends, messages and replies; snapshot mark,
// compact and machine; the members and the role if the flags announce them; the error's text.
//
// Deprecated: See Record.
func AppendRecord(dst []byte, r *Record) []byte {
	flags := uint64(0)
	if r.Members != nil {
		flags |= recordMembers
	}
	if r.Role != nil {
		flags |= recordRole
	}
	if r.More {
		flags |= recordMore
	}
	dst = binary.AppendUvarint(dst, flags)
	dst = binary.AppendUvarint(dst, uint64(len(r.Appends)))
	for i := range r.Appends {
		dst = appendAppend(dst, &r.Appends[i])
	}
	dst = binary.AppendUvarint(dst, uint64(len(r.Messages)))
	for _, m := range r.Messages {
		dst = wire.AppendBytes(dst, AppendMessage(nil, m))
	}
	dst = binary.AppendUvarint(dst, uint64(len(r.Replies)))
	for i := range r.Replies {
		dst = appendReply(dst, &r.Replies[i])
	}
	dst = appendUvarints(dst, r.Snapshot.Index, r.Snapshot.Term, r.Compact, r.Machine)
	if r.Members != nil {
		dst = appendMembers(dst, r.Members)
	}
	if r.Role != nil {
		dst = append(dst, byte(r.Role.State))
		dst = binary.AppendUvarint(dst, r.Role.Term)
		dst = binary.AppendUvarint(dst, r.Role.Leader)
	}
	return wire.AppendBytes(dst, r.Fatal)
}

// DecodeRecord is the inverse of AppendRecord. The result aliases b. The error is a *DecodeError.
//
// Deprecated: See Record.
func DecodeRecord(b []byte) (Record, error) {
	d := decode(b)
	var r Record
	flags := d.Bounded("flags", recordFlagsAll)
	for range d.Count(appendBytesMin) {
		r.Appends = append(r.Appends, d.append())
	}
	for range d.Count(messageBytesMin) {
		r.Messages = append(r.Messages, d.embeddedMessage())
	}
	for range d.Count(replyBytesMin) {
		r.Replies = append(r.Replies, d.reply())
	}
	r.Snapshot = SnapshotMark{Index: d.Number(), Term: d.Number()}
	r.Compact, r.Machine = d.Number(), d.Number()
	if flags&recordMembers != 0 {
		m := d.members()
		r.Members = &m
	}
	if flags&recordRole != 0 {
		r.Role = &Role{State: State(d.Bounded("state", uint64(Learner))), Term: d.Number(), Leader: d.Number()}
	}
	r.More = flags&recordMore != 0
	r.Fatal = string(d.Bytes())
	if err := d.end("effects"); err != nil {
		return Record{}, err
	}
	return r, nil
}

// These are the smallest encoded sizes of the elements of the lists in a Record. They bound the
// element counts that DecodeRecord accepts.
const (
	appendBytesMin  = 8
	messageBytesMin = 14
	replyBytesMin   = 13
)

// appendAppend encodes an Append: id, hard state (term, vote, commit), snapshot (index, term),
// flags (1 for the field Sync, 2 for the field Lost), and the entries as AppendMessage encodes
// them.
func appendAppend(dst []byte, a *Append) []byte {
	dst = appendUvarints(dst,
		a.ID, a.HardState.Term, a.HardState.Vote, a.HardState.Commit, a.Snapshot.Index, a.Snapshot.Term,
	)
	flags := uint64(0)
	if a.Sync {
		flags |= appendSync
	}
	if a.Lost {
		flags |= appendLost
	}
	dst = binary.AppendUvarint(dst, flags)
	return appendEntries(dst, a.Entries)
}

const (
	appendSync = 1 << iota
	appendLost
	appendFlagsAll = 1<<iota - 1
)

func (d *decoder) append() Append {
	a := Append{
		ID:        d.Number(),
		HardState: HardState{Term: d.Number(), Vote: d.Number(), Commit: d.Number()},
		Snapshot:  SnapshotMark{Index: d.Number(), Term: d.Number()},
	}
	flags := d.Bounded("flags", appendFlagsAll)
	a.Sync, a.Lost = flags&appendSync != 0, flags&appendLost != 0
	a.Entries = d.entries()
	return a
}

// appendReply encodes a Reply: id, outcome, reason, leader and index, then the result's status,
// existed, replayed, revision, create revision, mod revision, version and session.
func appendReply(dst []byte, r *Reply) []byte {
	dst = appendUvarints(dst, r.ID, uint64(r.Outcome), uint64(r.Reason), r.Leader, r.Index, uint64(r.Result.Status))
	dst = wire.AppendBool(dst, r.Result.Existed)
	dst = wire.AppendBool(dst, r.Result.Replayed)
	return appendUvarints(dst,
		r.Result.Revision, r.Result.CreateRevision, r.Result.ModRevision, r.Result.Version, r.Result.Session,
	)
}

func (d *decoder) reply() Reply {
	return Reply{
		ID: d.Number(), Outcome: Outcome(d.Bounded("outcome", uint64(Unknown))),
		Reason: Reason(d.Bounded("reason", uint64(ReasonConnectionLost))), Leader: d.Number(), Index: d.Number(),
		Result: kv.Result{
			Status: kv.Status(d.Bounded("status", uint64(kv.KeyNotFound))), Existed: d.Bool(), Replayed: d.Bool(),
			Revision: d.Number(), CreateRevision: d.Number(), ModRevision: d.Number(), Version: d.Number(),
			Session: d.Number(),
		},
	}
}
