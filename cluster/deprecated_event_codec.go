package cluster

import (
	"encoding/binary"

	"github.com/lockstepdb/lockstep/internal/lib/wire"
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// These flags say which optional parts follow in an encoded event.
const (
	eventFailed = 1 << iota
	eventCommand
	eventMessage
	eventStaged
	eventChange
	eventWall
	eventBatch    // the command is encoded as a batch; see needsBatchEncoding
	eventFlagsAll = 1<<iota - 1
)

// AppendEvent encodes an event for a recording: kind, flags, id, now, peer and index as varints,
// then the parts that the flags announce. For a staged snapshot only the Meta is encoded; a
// recording must store the snapshot separately.
//
// Deprecated: Nothing in Lockstep records events. The simulator replays a run from its seed.
func AppendEvent(dst []byte, e *Event) []byte {
	dst = appendUvarints(dst, uint64(e.Kind), eventFlags(e), e.ID, uint64(e.Now), e.Peer, e.Index)
	switch {
	case e.Command == nil:
	case needsBatchEncoding(e.Command):
		dst = wire.AppendBytes(dst, kv.AppendBatch(nil, kv.BatchID{}, []*kv.Command{e.Command}))
	default:
		dst = appendCommand(dst, e.Command)
	}
	if e.Message != nil {
		dst = wire.AppendBytes(dst, AppendMessage(nil, e.Message))
	}
	if e.Staged != nil {
		dst = appendUvarints(dst, e.Staged.Meta.Index, e.Staged.Meta.Term)
		dst = wire.AppendBytes(dst, e.Staged.Meta.Cluster)
	}
	if e.Change != nil {
		dst = AppendMemberChange(dst, e.Change)
	}
	if e.Wall != 0 {
		dst = binary.AppendUvarint(dst, uint64(e.Wall))
	}
	return dst
}

func eventFlags(e *Event) (flags uint64) {
	for _, part := range [...]struct {
		there bool
		flag  uint64
	}{
		{e.Failed, eventFailed}, {e.Command != nil && !needsBatchEncoding(e.Command), eventCommand},
		{e.Message != nil, eventMessage}, {e.Staged != nil, eventStaged}, {e.Change != nil, eventChange},
		{e.Wall != 0, eventWall}, {e.Command != nil && needsBatchEncoding(e.Command), eventBatch},
	} {
		if part.there {
			flags |= part.flag
		}
	}
	return flags
}

// DecodeEvent is the inverse of AppendEvent, except that Staged has no machine. The result aliases
// b. The error is a *DecodeError.
//
// Deprecated: Nothing in Lockstep records events. The simulator replays a run from its seed.
func DecodeEvent(b []byte) (Event, error) {
	d := decode(b)
	e := Event{Kind: EventKind(d.Bounded("event kind", uint64(EventDiskTight)))}
	flags := d.Bounded("flags", eventFlagsAll)
	e.Failed = flags&eventFailed != 0
	e.ID, e.Now, e.Peer, e.Index = d.Number(), int64(d.Number()), d.Number(), d.Number()
	if flags&eventCommand != 0 {
		e.Command = d.command()
	}
	if flags&eventBatch != 0 && flags&eventCommand == 0 {
		e.Command = d.batch()
	}
	if flags&eventMessage != 0 {
		e.Message = d.embeddedMessage()
	}
	if flags&eventStaged != 0 {
		e.Staged = &Staged{Meta: kv.Meta{Index: d.Number(), Term: d.Number(), Cluster: d.Bytes()}}
	}
	if flags&eventChange != 0 {
		change := d.change()
		e.Change = &change
	}
	if flags&eventWall != 0 {
		if e.Wall = int64(d.Number()); e.Wall == 0 {
			d.Fail("wall clock that is not known")
		}
	}
	if err := d.end("event"); err != nil {
		return Event{}, err
	}
	return e, nil
}

// appendCommand encodes a single command with the fields of version 1 of the command format. It
// does not use kv.AppendBatch, because the command has no kv.BatchID yet.
func appendCommand(dst []byte, c *kv.Command) []byte {
	dst = appendUvarints(dst,
		uint64(c.Kind), uint64(c.Condition), c.ConditionRevision, c.Session, c.Sequence, c.Acknowledged,
	)
	dst = wire.AppendBytes(dst, c.Key)
	dst = wire.AppendBytes(dst, c.Value)
	return append(dst, c.Nonce[:]...)
}

// needsBatchEncoding reports whether AppendEvent must encode the command with kv.AppendBatch,
// because it uses features that version 1 of the command format lacks. It is false for a command
// with an unknown kind or condition, which kv.AppendBatch cannot encode: events carry what clients
// send, valid or not.
func needsBatchEncoding(c *kv.Command) bool {
	return c.BatchVersion() > 1 && c.Kind <= kv.SetMemory && c.Condition <= kv.RevisionEquals
}

func (d *decoder) batch() *kv.Command {
	b, err := kv.DecodeBatch(d.Bytes())
	if err != nil || len(b.Commands) != 1 || b.ID != (kv.BatchID{}) || !needsBatchEncoding(&b.Commands[0]) {
		d.Fail("no single command")
		return nil
	}
	return &b.Commands[0]
}

func (d *decoder) command() *kv.Command {
	c := &kv.Command{
		Kind: kv.CommandKind(d.Bounded("command kind", 255)), Condition: kv.Condition(d.Bounded("condition", 255)),
		ConditionRevision: d.Number(), Session: d.Number(), Sequence: d.Number(), Acknowledged: d.Number(),
		Key: d.Bytes(), Value: d.Bytes(),
	}
	d.Fill(c.Nonce[:])
	return c
}

// embeddedMessage reads a length-prefixed peer message.
func (d *decoder) embeddedMessage() *raftpb.Message {
	m := decode(d.Bytes())
	out := m.message()
	if err := m.End(); err != nil {
		d.Fail("a message " + err.Error())
	}
	return out
}
