package cluster

import (
	"encoding/binary"

	"github.com/lockstepdb/lockstep/internal/lib/wire"
	"github.com/lockstepdb/lockstep/kv"
)

// Flags of an encoded event: which of its parts follow.
const (
	eventFailed = 1 << iota
	eventCommand
	eventMessage
	eventStaged
	eventChange
	eventWall
	eventBatch    // the command needs version 2 of the log's commands: it is encoded as a batch without an id
	eventFlagsAll = 1<<iota - 1
)

// AppendEvent encodes an event for recordings: number kind, flags, id, now, peer, index; then the parts that the flags name. Of a
// staged machine only the meta is encoded: a recording keeps the snapshot itself beside the events.
func AppendEvent(dst []byte, e *Event) []byte {
	for _, v := range [...]uint64{uint64(e.Kind), eventFlags(e), e.ID, uint64(e.Now), e.Peer, e.Index} {
		dst = binary.AppendUvarint(dst, v)
	}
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
		dst = binary.AppendUvarint(dst, e.Staged.Meta.Index)
		dst = binary.AppendUvarint(dst, e.Staged.Meta.Term)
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
		{e.Failed, eventFailed}, {e.Command != nil && !needsBatchEncoding(e.Command), eventCommand}, {e.Message != nil, eventMessage},
		{e.Staged != nil, eventStaged}, {e.Change != nil, eventChange}, {e.Wall != 0, eventWall},
		{e.Command != nil && needsBatchEncoding(e.Command), eventBatch},
	} {
		if part.there {
			flags |= part.flag
		}
	}
	return flags
}

// DecodeEvent is its inverse; a staged part has no machine. Parts alias b. The error is a *DecodeError.
func DecodeEvent(b []byte) (Event, error) {
	d := decode(b)
	e := Event{Kind: EventKind(d.Bounded("event kind", uint64(EventMemberMemory)))}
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

// appendCommand encodes a command on its own: a batch (kv.AppendBatch) has an id that it does not have yet.
func appendCommand(dst []byte, c *kv.Command) []byte {
	for _, v := range [...]uint64{
		uint64(c.Kind), uint64(c.Condition), c.ConditionRevision, c.Session, c.Sequence, c.Acknowledged,
	} {
		dst = binary.AppendUvarint(dst, v)
	}
	dst = wire.AppendBytes(dst, c.Key)
	dst = wire.AppendBytes(dst, c.Value)
	return append(dst, c.Nonce[:]...)
}

// needsBatchEncoding says whether a command is encoded as a batch. One that no batch can hold is not: events hold what clients ask for, valid or not.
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
