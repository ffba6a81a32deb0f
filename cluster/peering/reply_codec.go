package peering

import (
	"encoding/binary"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/internal/wire"
	"github.com/lockstepdb/lockstep/kv"
)

// Flags of a kv.Result on the wire.
const (
	resultExisted = 1 << iota
	resultReplayed
)

func appendReply(dst []byte, r *cluster.Reply) []byte {
	dst, at := BeginFrame(dst, FrameAnswer)
	dst = binary.AppendUvarint(dst, r.ID)
	dst = append(dst, byte(r.Outcome), byte(r.Reason))
	dst = binary.AppendUvarint(dst, r.Leader)
	dst = binary.AppendUvarint(dst, r.Index)
	flags := byte(0)
	if r.Result.Existed {
		flags |= resultExisted
	}
	if r.Result.Replayed {
		flags |= resultReplayed
	}
	dst = append(dst, byte(r.Result.Status), flags)
	for _, v := range [...]uint64{
		r.Result.Revision, r.Result.CreateRevision, r.Result.ModRevision, r.Result.Version, r.Result.Session,
	} {
		dst = binary.AppendUvarint(dst, v)
	}
	return EndFrame(appendReplyParts(dst, r), at)
}

// These flags say which optional parts an encoded reply has.
const (
	replyTxn = 1 << iota
	_        // unused
	replyLease
)

func appendReplyParts(dst []byte, r *cluster.Reply) []byte {
	parts := byte(0)
	if r.Txn != nil {
		parts |= replyTxn
	}
	if r.Result.Lease != 0 || r.Result.TTLMillis != 0 {
		parts |= replyLease
	}
	if parts == 0 && r.Result.Branch == 0 && r.Result.Changed == 0 {
		return dst
	}
	dst = binary.AppendUvarint(append(dst, parts), r.Result.Branch)
	dst = binary.AppendUvarint(dst, r.Result.Changed)
	if r.Txn != nil {
		dst = appendTxn(dst, r.Txn)
	}
	if parts&replyLease != 0 {
		dst = binary.AppendUvarint(binary.AppendUvarint(dst, r.Result.Lease), r.Result.TTLMillis)
	}
	return dst
}

func readReplyParts(c *wire.Reader, r *cluster.Reply) {
	parts := c.Number()
	if parts&^(replyTxn|replyLease) != 0 {
		c.Fail("unknown parts of a reply")
	}
	r.Result.Branch, r.Result.Changed = c.Number(), c.Number()
	if parts&replyTxn != 0 {
		r.Txn = readTxn(c, kv.TxnDepthMax)
	}
	if parts&replyLease != 0 {
		r.Result.Lease, r.Result.TTLMillis = c.Number(), c.Number()
	}
}

// DecodeReply decodes the payload of a FrameAnswer. The result aliases it.
func DecodeReply(b []byte) (cluster.Reply, error) {
	c := wire.Read(b)
	r := cluster.Reply{ID: c.Number(), Outcome: cluster.Outcome(c.Byte()), Reason: cluster.Reason(c.Byte()),
		Leader: c.Number(), Index: c.Number()}
	r.Result.Status = kv.Status(c.Byte())
	flags := c.Byte()
	r.Result.Existed, r.Result.Replayed = flags&resultExisted != 0, flags&resultReplayed != 0
	for _, v := range [...]*uint64{
		&r.Result.Revision, &r.Result.CreateRevision, &r.Result.ModRevision, &r.Result.Version, &r.Result.Session,
	} {
		*v = c.Number()
	}
	if len(c.Rest()) > 0 {
		readReplyParts(&c, &r)
	}
	if c.End() != nil || r.Outcome < cluster.Done || r.Outcome > cluster.Unknown {
		return cluster.Reply{}, &ProtocolError{Text: "an answer to a forwarded request can't be understood"}
	}
	return r, nil
}
