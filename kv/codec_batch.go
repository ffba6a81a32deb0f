package kv

import (
	"encoding/binary"
	"fmt"
	"math/bits"
)

// A batch is the protobuf message kvpb.Batch, in one canonical form: fields in the order of their numbers, none twice,
// none with its default value, varints as short as can be. That is what protobuf's deterministic marshalling of the
// generated type gives, byte for byte. It is written and read by hand, since reflection would cost more than applying
// does; and it is read strictly, so that two nodes can never read the same bytes differently. docs/format/command.md
// draws it.
//
// Batch and command fields, as tags (number << 3 | wire type):
const (
	wireVarint = 0
	wireBytes  = 2

	tagVersion  = 1<<3 | wireVarint
	tagNode     = 2<<3 | wireVarint
	tagEpoch    = 3<<3 | wireVarint
	tagFirst    = 4<<3 | wireVarint // Batch.sequence
	tagCommands = 5<<3 | wireBytes
	tagElapsed  = 6<<3 | wireVarint

	tagKind              = 1<<3 | wireVarint
	tagKey               = 2<<3 | wireBytes
	tagValue             = 3<<3 | wireBytes
	tagCondition         = 4<<3 | wireVarint
	tagConditionRevision = 5<<3 | wireVarint
	tagSession           = 6<<3 | wireVarint
	tagSequence          = 7<<3 | wireVarint
	tagAcknowledged      = 8<<3 | wireVarint
	tagNonce             = 9<<3 | wireBytes
	tagRequestKey        = 10<<3 | wireBytes
	tagTxn               = 11<<3 | wireBytes
	tagRevision          = 12<<3 | wireVarint
	tagLimits            = 13<<3 | wireBytes
	tagLease             = 14<<3 | wireBytes
	tagStateVersion      = 15<<3 | wireVarint
)

// What a version of the format knows, by version. A batch is read as its version was when it was new.
var (
	batchFields    = [...]uint64{0: 1, 1: 5, 2: 6, 3: 6, 4: 6}
	commandFields  = [...]uint64{1: 9, 2: 13, 3: 15, 4: 15}
	commandKinds   = [...]uint64{1: uint64(CloseSession), 2: uint64(SetLimits), 3: uint64(RevokeLease), 4: uint64(SetMemory)}
	leaseFields    = [...]uint64{3: 4, 4: 5}
	limitsFields   = [...]uint64{2: 5, 3: 8, 4: 10}
	opFields       = [...]uint64{2: 12, 3: 13, 4: 13}
	compareTargets = [...]uint64{2: uint64(CompareValue), 3: uint64(CompareLease), 4: uint64(CompareLease)}
)

// BatchVersion is the newest version of the batch format that this code reads. AppendBatch writes the lowest one that
// its commands need, so that nodes of the version before still understand what does not concern them. Version 2 came with
// transactions, compaction, request keys and log time, version 3 with leases, version 4 with a
// history that uses spare memory, longer keys, and puts with a time to live.
//
// How a version N+1 is switched on, so that an upgrade can be reverted until its users need it:
//
//  1. A release that applies N+1 still writes N, commands and snapshots, and refuses requests that would need N+1.
//  2. Once every member, learners included, has reported in its handshake that it applies N+1, the leader proposes an
//     entry that says "N+1 from here on". Applying it sets the version in the replicated state, which snapshots carry. From
//     then on nodes report that version as the oldest that they apply, so that a node of the old release is refused.
//  3. Where an existing command gives another result, that depends on the version in the state, never on the running release.
//  4. The release after next may drop version N.
//
// A member of the old release that starts between reporting and switching stops at the entry that it does not know. It has
// lost nothing and continues after its upgrade.
const BatchVersion = 4

// BatchVersionOldest is the oldest version that this code still applies as its writers did. Peers compare both in their handshake.
const BatchVersionOldest = 1

// BatchHeaderBytesMax is an upper bound of what a batch takes beside its commands.
const BatchHeaderBytesMax = 2 + 4*(1+binary.MaxVarintLen64)

// ElapsedMillisMax is the most log time that one batch adds.
const ElapsedMillisMax = 2000

// Batch is a decoded entry. Keys and values alias data.
type Batch struct {
	Version  uint32
	ID       BatchID
	Commands []Command
	// ElapsedMillis is the log time since the batch before, from version 2 on; see Machine.LogTime.
	ElapsedMillis uint64
}

// AppendBatch appends the encoding of a batch: the protobuf message kvpb.Batch, written without reflection, in the lowest
// version that its commands need. Commands must be valid (see Command.Validate); it panics when a kind or condition is unknown,
// since such an entry would stop every node.
func AppendBatch(dst []byte, id BatchID, commands []*Command) []byte {
	return appendBatch(dst, lowestVersion(commands), id, 0, commands)
}

func lowestVersion(commands []*Command) uint64 {
	version := uint64(1)
	for _, c := range commands {
		version = max(version, c.BatchVersion())
	}
	return version
}

// AppendTimedBatch is AppendBatch for a state of version 2 or later (Machine.Version): it writes at least version 2, with the log time since
// the batch before, which is at most ElapsedMillisMax.
func AppendTimedBatch(dst []byte, id BatchID, elapsedMillis uint64, commands []*Command) []byte {
	if elapsedMillis > ElapsedMillisMax {
		panic(fmt.Sprintf("kv: encoding a batch with %d ms, more than %d", elapsedMillis, ElapsedMillisMax))
	}
	return appendBatch(dst, max(2, lowestVersion(commands)), id, elapsedMillis, commands)
}

func appendBatch(dst []byte, version uint64, id BatchID, elapsedMillis uint64, commands []*Command) []byte {
	dst = appendVarint(dst, tagVersion, version)
	dst = appendVarint(dst, tagNode, id.Node)
	dst = appendVarint(dst, tagEpoch, id.Epoch)
	dst = appendVarint(dst, tagFirst, id.Sequence)
	for _, c := range commands {
		dst = append(dst, tagCommands)
		dst = binary.AppendUvarint(dst, uint64(c.bodyBytes()))
		dst = c.append(dst)
	}
	return appendVarint(dst, tagElapsed, elapsedMillis)
}

// BatchVersion is the lowest version of a batch that can hold the command.
func (c *Command) BatchVersion() uint64 {
	if c.Kind > RevokeLease || c.Version > 3 || c.KeyTTLMillis != 0 ||
		c.Kind == SetLimits && c.Limits != nil && c.Limits.version() > 3 {
		return 4
	}
	if c.needsLeases() {
		return 3
	}
	if c.Kind > CloseSession || len(c.RequestKey) > 0 || c.Txn != nil || c.Revision != 0 || c.Limits != nil {
		return 2
	}
	return 1
}

func (c *Command) append(dst []byte) []byte {
	if c.Kind > SetMemory || c.Condition > RevisionEquals {
		panic(fmt.Sprintf("kv: encoding a command of unknown kind %d or condition %d", c.Kind, c.Condition))
	}
	if c.Kind == Transaction && c.Txn == nil {
		panic("kv: encoding a Transaction without one")
	}
	dst = appendVarint(dst, tagKind, uint64(c.Kind))
	dst = appendBytes(dst, tagKey, c.Key)
	dst = appendBytes(dst, tagValue, c.Value)
	dst = appendVarint(dst, tagCondition, uint64(c.Condition))
	dst = appendVarint(dst, tagConditionRevision, c.ConditionRevision)
	dst = appendVarint(dst, tagSession, c.Session)
	dst = appendVarint(dst, tagSequence, c.Sequence)
	dst = appendVarint(dst, tagAcknowledged, c.Acknowledged)
	if c.hasNonce() {
		dst = appendBytes(dst, tagNonce, c.Nonce[:])
	}
	dst = appendBytes(dst, tagRequestKey, c.RequestKey)
	if c.Txn != nil {
		dst = appendMessage(dst, tagTxn, c.Txn)
	}
	dst = appendVarint(dst, tagRevision, c.Revision)
	if c.Limits != nil {
		limits := c.wireLimits()
		dst = appendMessage(dst, tagLimits, &limits)
	}
	dst = c.lease().appendField(dst, tagLease)
	return appendVarint(dst, tagStateVersion, c.wireStateVersion())
}

// wireLimits leaves out of an upgrade the limits that its version does not have.
func (c *Command) wireLimits() Limits {
	if c.Kind == Upgrade {
		return c.Limits.upTo(max(2, c.Version))
	}
	return *c.Limits
}

// wireStateVersion: an upgrade to version 2 names none.
func (c *Command) wireStateVersion() uint64 {
	if c.Version == 2 {
		return 0
	}
	return c.Version
}

// hasNonce: an OpenSession always has one, also if it is all zeros.
func (c *Command) hasNonce() bool {
	return c.Kind == OpenSession || c.Nonce != [NonceBytes]byte{}
}

func appendVarint(dst []byte, tag byte, value uint64) []byte {
	if value == 0 {
		return dst
	}
	return binary.AppendUvarint(append(dst, tag), value)
}

func appendBytes(dst []byte, tag byte, value []byte) []byte {
	if len(value) == 0 {
		return dst
	}
	dst = binary.AppendUvarint(append(dst, tag), uint64(len(value)))
	return append(dst, value...)
}

// Size is an upper bound of the bytes that the command takes in a batch; it is exact.
func (c *Command) Size() int {
	body := c.bodyBytes()
	return 1 + varintBytes(uint64(body)) + body
}

func (c *Command) bodyBytes() int {
	n := varintFieldSize(uint64(c.Kind)) + bytesFieldSize(len(c.Key)) + bytesFieldSize(len(c.Value)) +
		varintFieldSize(uint64(c.Condition)) + varintFieldSize(c.ConditionRevision) +
		varintFieldSize(c.Session) + varintFieldSize(c.Sequence) + varintFieldSize(c.Acknowledged)
	if c.hasNonce() {
		n += bytesFieldSize(NonceBytes)
	}
	n += bytesFieldSize(len(c.RequestKey)) + varintFieldSize(c.Revision)
	if c.Txn != nil {
		n += messageFieldSize(c.Txn)
	}
	if c.Limits != nil {
		limits := c.wireLimits()
		n += messageFieldSize(&limits)
	}
	return n + c.lease().fieldBytes() + varintFieldSize(c.wireStateVersion())
}

func varintBytes(value uint64) int { return (bits.Len64(value|1) + 6) / 7 }

func varintFieldSize(value uint64) int {
	if value == 0 {
		return 0
	}
	return 1 + varintBytes(value)
}

func bytesFieldSize(length int) int {
	if length == 0 {
		return 0
	}
	return 1 + varintBytes(uint64(length)) + length
}

// DecodeBatch is for tools and tests; Apply decodes in place. The errors are those of Apply.
func DecodeBatch(data []byte) (Batch, error) { return decodeBatch(data, nil) }

// decodeBatch appends the commands to scratch.
func decodeBatch(data []byte, scratch []Command) (Batch, error) {
	b := Batch{Commands: scratch}
	w := wireReader{data: data}
	for last := uint64(0); w.at < len(data); {
		tag := w.tag(&last, tagCommands)
		switch known := batchFields[w.version]; {
		case w.version == 0 && tag != tagVersion:
			w.fail("no version")
		case tag>>3 > known:
			w.failUnknownTag("batch field", tag, known)
		}
		switch tag {
		case tagVersion:
			b.Version = uint32(w.boundedVarint("batch version", BatchVersion))
			w.version = b.Version
		case tagNode:
			b.ID.Node = w.nonzero()
		case tagEpoch:
			b.ID.Epoch = w.nonzero()
		case tagFirst:
			b.ID.Sequence = w.nonzero()
		case tagCommands:
			b.Commands = append(b.Commands, Command{})
			w.command(w.varint(), &b.Commands[len(b.Commands)-1])
		case tagElapsed:
			if b.ElapsedMillis = w.nonzero(); b.ElapsedMillis > ElapsedMillisMax {
				w.fail("more log time than a batch may add")
			}
		default:
			w.failUnknownTag("batch field", tag, batchFields[w.version])
		}
		if w.err != nil {
			return Batch{}, w.err
		}
	}
	if b.Version == 0 {
		return Batch{}, &DecodeError{0, "no version"} // data is empty
	}
	if b.Version < BatchVersionOldest {
		return Batch{}, &VersionError{"batch version", uint64(b.Version), BatchVersionOldest}
	}
	return b, nil
}

// command reads the next length bytes as a command.
func (w *wireReader) command(length uint64, c *Command) {
	if length > uint64(len(w.data)-w.at) {
		w.fail("command longer than what is left")
	}
	if w.err != nil {
		return
	}
	inner := wireReader{data: w.data[:w.at+int(length)], at: w.at, version: w.version}
	var last uint64
	nonce := false
	for known := commandFields[w.version]; inner.at < len(inner.data); {
		tag := inner.tag(&last, 0)
		if tag>>3 > known {
			inner.failUnknownTag("command field", tag, known)
			break
		}
		nonce = nonce || tag == tagNonce
		inner.commandField(tag, c)
	}
	if inner.err == nil && c.Kind == OpenSession && !nonce {
		inner.fail("OpenSession without a nonce")
	}
	if inner.err == nil && c.Kind == Transaction && c.Txn == nil {
		inner.fail("Transaction without one")
	}
	if inner.err == nil && c.Limits != nil && c.wireLimits() != *c.Limits {
		inner.fail("limits of a later version in an upgrade")
	}
	w.at, w.err = len(inner.data), inner.err
}

func (w *wireReader) commandField(tag uint64, c *Command) {
	switch tag {
	case tagKind:
		c.Kind = CommandKind(w.boundedVarint("command kind", commandKinds[w.version]))
	case tagKey:
		c.Key = w.bytes()
	case tagValue:
		c.Value = w.bytes()
	case tagCondition:
		c.Condition = Condition(w.boundedVarint("condition", uint64(RevisionEquals)))
	case tagConditionRevision:
		c.ConditionRevision = w.nonzero()
	case tagSession:
		c.Session = w.nonzero()
	case tagSequence:
		c.Sequence = w.nonzero()
	case tagAcknowledged:
		c.Acknowledged = w.nonzero()
	case tagNonce:
		w.nonce(c)
	case tagRequestKey:
		c.RequestKey = w.bytes()
	case tagTxn:
		c.Txn = w.txn()
	case tagRevision:
		c.Revision = w.nonzero()
	case tagLimits:
		c.Limits = w.limits()
	case tagLease:
		l := w.lease()
		c.Lease, c.TTLMillis, c.KeepValue, c.KeepLease = l.id, l.ttlMillis, l.keepValue, l.keepLease
		c.KeyTTLMillis = l.keyTTLMillis
	case tagStateVersion:
		if c.Version = w.nonzero(); c.Version == 2 {
			w.fail("default value written out")
		}
	default:
		w.failUnknownTag("command field", tag, commandFields[w.version])
	}
}

func (w *wireReader) nonce(c *Command) {
	nonce := w.bytes()
	if w.err == nil && len(nonce) != NonceBytes {
		w.fail("nonce of another length than 16 bytes")
		return
	}
	copy(c.Nonce[:], nonce)
	if !c.hasNonce() {
		w.fail("nonce of zeros on a command that takes none")
	}
}
