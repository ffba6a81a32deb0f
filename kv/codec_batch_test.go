package kv

import (
	"bytes"
	"encoding/binary"
	"testing"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	_ "github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"
)

func TestNumbersAreThoseOfTheProtocol(t *testing.T) {
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_PUT, Put)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_DELETE, Delete)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_OPEN_SESSION, OpenSession)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_CLOSE_SESSION, CloseSession)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_TRANSACTION, Transaction)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_COMPACT, Compact)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_UPGRADE, Upgrade)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_SET_LIMITS, SetLimits)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_GRANT_LEASE, GrantLease)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_KEEP_ALIVE, KeepAlive)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_REVOKE_LEASE, RevokeLease)
	require.EqualValues(t, kvpb.CommandKind_COMMAND_KIND_SET_MEMORY, SetMemory)
	require.Len(t, kvpb.CommandKind_name, int(SetMemory)+1)
	require.EqualValues(t, kvpb.Condition_CONDITION_NONE, Always)
	require.EqualValues(t, kvpb.Condition_CONDITION_MUST_NOT_EXIST, MustNotExist)
	require.EqualValues(t, kvpb.Condition_CONDITION_MUST_EXIST, MustExist)
	require.EqualValues(t, kvpb.Condition_CONDITION_REVISION_EQUALS, RevisionEquals)
	require.Len(t, kvpb.Condition_name, int(RevisionEquals)+1)
	require.EqualValues(t, kvpb.CommandCompareTarget_COMMAND_COMPARE_TARGET_VERSION, CompareVersion)
	require.EqualValues(t, kvpb.CommandCompareTarget_COMMAND_COMPARE_TARGET_CREATE_REVISION, CompareCreateRevision)
	require.EqualValues(t, kvpb.CommandCompareTarget_COMMAND_COMPARE_TARGET_MOD_REVISION, CompareModRevision)
	require.EqualValues(t, kvpb.CommandCompareTarget_COMMAND_COMPARE_TARGET_VALUE, CompareValue)
	require.EqualValues(t, kvpb.CommandCompareTarget_COMMAND_COMPARE_TARGET_LEASE, CompareLease)
	require.Len(t, kvpb.CommandCompareTarget_name, int(CompareLease)+1)
	require.EqualValues(t, kvpb.CommandRelation_COMMAND_RELATION_EQUAL, Equal)
	require.EqualValues(t, kvpb.CommandRelation_COMMAND_RELATION_GREATER, Greater)
	require.EqualValues(t, kvpb.CommandRelation_COMMAND_RELATION_LESS, Less)
	require.EqualValues(t, kvpb.CommandRelation_COMMAND_RELATION_NOT_EQUAL, NotEqual)
	require.Len(t, kvpb.CommandRelation_name, int(NotEqual)+1)
	require.EqualValues(t, kvpb.CommandOpKind_COMMAND_OP_KIND_PUT, OpPut)
	require.EqualValues(t, kvpb.CommandOpKind_COMMAND_OP_KIND_DELETE, OpDelete)
	require.EqualValues(t, kvpb.CommandOpKind_COMMAND_OP_KIND_RANGE, OpRange)
	require.EqualValues(t, kvpb.CommandOpKind_COMMAND_OP_KIND_TXN, OpTxn)
	require.Len(t, kvpb.CommandOpKind_name, int(OpTxn)+1)
	for m, fields := range map[proto.Message]uint64{
		&kvpb.Batch{}: batchFields[BatchVersion], &kvpb.Command{}: commandFields[BatchVersion],
		&kvpb.CommandTxn{}: txnFields, &kvpb.CommandCompare{}: compareFields, &kvpb.CommandOp{}: opFields[BatchVersion],
		&kvpb.CommandLimits{}: limitsFields[BatchVersion], &kvpb.CommandLease{}: leaseFields[BatchVersion],
	} {
		require.EqualValues(t, fields, m.ProtoReflect().Descriptor().Fields().Len())
	}
}

func message(b Batch) *kvpb.Batch {
	m := &kvpb.Batch{
		Version: b.Version, Node: b.ID.Node, Epoch: b.ID.Epoch, Sequence: b.ID.Sequence, ElapsedMillis: b.ElapsedMillis,
	}
	for i := range b.Commands {
		c := &b.Commands[i]
		pc := &kvpb.Command{
			Kind: kvpb.CommandKind(c.Kind), Key: c.Key, Value: c.Value, Condition: kvpb.Condition(c.Condition),
			ConditionRevision: c.ConditionRevision, Session: c.Session, Sequence: c.Sequence,
			Acknowledged: c.Acknowledged, RequestKey: c.RequestKey, Txn: txnMessage(c.Txn), Revision: c.Revision,
			Lease: leaseMessage(c.lease()), StateVersion: c.Version,
		}
		if l := c.Limits; l != nil {
			pc.Limits = &kvpb.CommandLimits{
				HistoryBytes: l.HistoryBytes, HistoryMillis: l.HistoryMillis, TxnOperations: l.TxnOperations,
				RequestKeys: l.RequestKeys, RequestKeyMillis: l.RequestKeyMillis, Leases: l.Leases,
				LeaseMillisMin: l.LeaseMillisMin, ValueBytes: l.ValueBytes, HistorySpareBytes: l.HistorySpareBytes,
				MemoryBytes: l.MemoryBytes,
			}
		}
		if c.hasNonce() {
			pc.Nonce = c.Nonce[:]
		}
		m.Commands = append(m.Commands, pc)
	}
	return m
}

func leaseMessage(l commandLease) *kvpb.CommandLease {
	if l == (commandLease{}) {
		return nil
	}
	return &kvpb.CommandLease{Id: l.id, TtlMillis: l.ttlMillis, KeepValue: l.keepValue, KeepLease: l.keepLease,
		KeyTtlMillis: l.keyTTLMillis}
}

func txnMessage(t *Txn) *kvpb.CommandTxn {
	if t == nil {
		return nil
	}
	m := &kvpb.CommandTxn{}
	for _, c := range t.Compares {
		m.Compares = append(m.Compares, &kvpb.CommandCompare{
			Key: c.Key, End: c.End, Target: kvpb.CommandCompareTarget(c.Target),
			Relation: kvpb.CommandRelation(c.Relation), Number: c.Number, Value: c.Value,
		})
	}
	ops := func(list []Op) (all []*kvpb.CommandOp) {
		for _, op := range list {
			m := &kvpb.CommandOp{
				Kind: kvpb.CommandOpKind(op.Kind), Key: op.Key, End: op.End, Value: op.Value,
				PreviousValue: op.PreviousValue, Txn: txnMessage(op.Txn), Lease: leaseMessage(op.lease()),
			}
			if r := op.Range; r != nil {
				m.Key, m.End, m.Revision, m.Limit, m.BytesMax =
					r.Key, r.End, r.Revision, uint64(r.Limit), uint64(r.BytesMax)
				m.Reverse, m.KeysOnly, m.CountOnly = r.Reverse, r.KeysOnly, r.CountOnly
			}
			all = append(all, m)
		}
		return all
	}
	m.Then, m.Else = ops(t.Then), ops(t.Else)
	return m
}

func marshal(t require.TestingT, m *kvpb.Batch) []byte {
	data, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	require.NoError(t, err)
	return data
}

func pointers(commands []Command) []*Command {
	list := make([]*Command, len(commands))
	for i := range commands {
		list[i] = &commands[i]
	}
	return list
}

// number returns a generator of numbers of all lengths, which often yields zero.
func number(label string) *rapid.Generator[uint64] {
	return rapid.OneOf(rapid.Just(uint64(0)), rapid.Uint64Range(0, 300), rapid.Uint64())
}

func drawBatch(t *rapid.T) Batch {
	b := Batch{
		Version: 1, ID: BatchID{
			number("node").Draw(t, "node"), number("epoch").Draw(t, "epoch"), number("first").Draw(t, "first"),
		},
	}
	for range rapid.IntRange(0, 5).Draw(t, "commands") {
		c := Command{
			Kind:              CommandKind(rapid.IntRange(0, int(CloseSession)).Draw(t, "kind")),
			Key:               rapid.SliceOfN(rapid.Byte(), 0, 200).Draw(t, "key"),
			Value:             rapid.SliceOfN(rapid.Byte(), 0, 300).Draw(t, "value"),
			Condition:         Condition(rapid.IntRange(0, int(RevisionEquals)).Draw(t, "condition")),
			ConditionRevision: number("revision").Draw(t, "revision"),
			Session:           number("session").Draw(t, "session"),
			Sequence:          number("sequence").Draw(t, "sequence"),
			Acknowledged:      number("acknowledged").Draw(t, "acknowledged"),
		}
		c.Nonce[15] = rapid.Byte().Draw(t, "nonce")
		b.Commands = append(b.Commands, c)
	}
	return b
}

// drawVersion2Fields sets the fields that batch version 2 added to random values.
func drawVersion2Fields(t *rapid.T, b *Batch) {
	b.Version, b.ElapsedMillis = 2, rapid.Uint64Range(0, ElapsedMillisMax).Draw(t, "elapsed")
	for i := range b.Commands {
		c := &b.Commands[i]
		c.Kind = CommandKind(rapid.IntRange(0, int(SetLimits)).Draw(t, "kind"))
		c.RequestKey, c.Revision = drawBytes(t, "request key"), number("revision").Draw(t, "revision")
		if rapid.Bool().Draw(t, "with limits") {
			c.Limits = &Limits{
				HistoryBytes: number("limit").Draw(t, "limit"), HistoryMillis: number("limit").Draw(t, "limit"),
				TxnOperations: 1, RequestKeys: 2, RequestKeyMillis: number("limit").Draw(t, "limit"),
			}
		}
		if c.Kind == Transaction || rapid.Bool().Draw(t, "with a transaction") {
			c.Txn = drawTxn(t, 3)
		}
	}
}

// drawLeases sets the fields that batch versions 2 to 4 added to random values.
func drawLeases(t *rapid.T, b *Batch) {
	drawVersion2Fields(t, b)
	b.Version = rapid.Uint32Range(3, 4).Draw(t, "version")
	for i := range b.Commands {
		c := &b.Commands[i]
		if kind := rapid.IntRange(0, int(RevokeLease)).Draw(t, "kind"); kind != int(Transaction) {
			c.Kind = CommandKind(kind)
		}
		c.Lease, c.TTLMillis, c.Version = number("lease").Draw(t, "lease"), number("ttl").Draw(t, "ttl"),
			rapid.SampledFrom([]uint64{0, 1, 3}).Draw(t, "state version")
		c.KeepValue, c.KeepLease = rapid.Bool().Draw(t, "keep value"), rapid.Bool().Draw(t, "keep lease")
		if b.Version == 4 {
			c.KeyTTLMillis = number("key's ttl").Draw(t, "key's ttl")
		}
		if b.Version == 4 && c.Limits != nil {
			c.Version = rapid.SampledFrom([]uint64{4, 300}).Draw(t, "state version")
			c.Limits.HistorySpareBytes, c.Limits.MemoryBytes = number("spare").Draw(t, "spare"),
				number("memory").Draw(t, "memory")
		}
		if c.Limits != nil && (c.Kind != Upgrade || c.Version > 2) {
			c.Limits.Leases, c.Limits.LeaseMillisMin, c.Limits.ValueBytes = number("leases").Draw(t, "leases"),
				number("shortest").Draw(t, "shortest"), number("value").Draw(t, "value")
		}
		for t := c.Txn; t != nil; t = nil {
			t.Compares = append(t.Compares, Compare{Key: []byte("k"), Target: CompareLease, Number: c.Lease})
			t.Then = append(t.Then, Op{
				Kind: OpPut, Key: []byte("k"), Lease: c.Lease, KeepValue: c.KeepLease, KeepLease: c.KeepValue,
			})
		}
	}
}

func drawBytes(t *rapid.T, label string) []byte {
	return rapid.SliceOfN(rapid.Byte(), 0, 4).Draw(t, label)
}

// drawTxn draws a random transaction, which may be invalid.
func drawTxn(t *rapid.T, depth int) *Txn {
	txn := &Txn{}
	for range rapid.IntRange(0, 2).Draw(t, "compares") {
		txn.Compares = append(txn.Compares, Compare{
			Key: drawBytes(t, "key"), End: drawBytes(t, "end"),
			Target:   CompareTarget(rapid.IntRange(0, 3).Draw(t, "target")),
			Relation: Relation(rapid.IntRange(0, 3).Draw(t, "relation")), Number: number("number").Draw(t, "number"),
			Value: drawBytes(t, "value"),
		})
	}
	for range rapid.IntRange(0, 4).Draw(t, "operations") {
		op := Op{
			Kind: OpKind(rapid.IntRange(0, int(OpTxn)).Draw(t, "operation")), Value: drawBytes(t, "value"),
			PreviousValue: rapid.Bool().Draw(t, "previous"),
		}
		if op.Kind == OpRange {
			op.Range = &Range{
				Key: drawBytes(t, "key"), End: drawBytes(t, "end"), Revision: number("revision").Draw(t, "revision"),
				Limit: rapid.IntRange(0, 1000).Draw(t, "limit"), BytesMax: rapid.IntRange(0, 1000).Draw(t, "bytes"),
				Reverse: rapid.Bool().Draw(t, "reverse"), KeysOnly: rapid.Bool().Draw(t, "keys"),
				CountOnly: rapid.Bool().Draw(t, "count"),
			}
		} else {
			op.Key, op.End = drawBytes(t, "key"), drawBytes(t, "end")
		}
		if op.Kind == OpTxn && depth > 0 && rapid.Bool().Draw(t, "nested") {
			op.Txn = drawTxn(t, depth-1)
		}
		if rapid.Bool().Draw(t, "then") {
			txn.Then = append(txn.Then, op)
		} else {
			txn.Else = append(txn.Else, op)
		}
	}
	return txn
}

func encode(dst []byte, b *Batch) []byte {
	if b.Version == 1 {
		return AppendBatch(dst, b.ID, pointers(b.Commands))
	}
	return appendBatch(dst, uint64(b.Version), b.ID, b.ElapsedMillis, pointers(b.Commands))
}

// Both ways: what this package writes is what protobuf writes, byte for byte, and each reads the
// other's.
func TestEncodingIsProtobuf(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := drawBatch(t)
		switch rapid.IntRange(1, 3).Draw(t, "version") {
		case 2:
			drawVersion2Fields(t, &want)
		case 3:
			drawLeases(t, &want)
		}
		prefix := []byte("prefix")
		data := encode(prefix, &want)
		require.Equal(t, prefix, data[:len(prefix)])
		data = data[len(prefix):]
		require.Equal(t, marshal(t, message(want)), data)

		var read kvpb.Batch
		require.NoError(t, proto.Unmarshal(data, &read))
		require.True(t, proto.Equal(message(want), &read))

		got, err := DecodeBatch(data)
		require.NoError(t, err)
		require.Equal(t, data, encode(nil, &got))
		require.True(t, proto.Equal(message(want), message(got)))

		bytes := 0
		for i := range want.Commands {
			bytes += want.Commands[i].Size()
		}
		require.LessOrEqual(t, len(data), BatchHeaderBytesMax+bytes)
		want.Commands = nil
		require.Equal(t, len(encode(nil, &want))+bytes, len(data), "Size is exact")
	})
}

// What needs nothing new is written as the first release wrote it.
func TestABatchHasTheLowestVersion(t *testing.T) {
	version := func(commands ...*Command) uint32 {
		b, err := DecodeBatch(AppendBatch(nil, BatchID{}, commands))
		require.NoError(t, err)
		return b.Version
	}
	require.EqualValues(t, 1, version(put("k", "v"), open(1), closeSession(1), remove("k")))
	withKey := put("k", "v")
	withKey.RequestKey = []byte("r")
	for _, c := range []*Command{
		withKey, {Kind: Transaction, Txn: &Txn{}}, {Kind: Compact, Revision: 1}, {Kind: Upgrade, Limits: &Limits{}},
		{Kind: SetLimits, Limits: &Limits{}},
	} {
		require.EqualValues(t, 2, version(put("k", "v"), c))
	}
	limits := DefaultLimits()
	require.EqualValues(t, 2, version(&Command{Kind: Upgrade, Limits: &limits}),
		"to version 2, without what this does not have")
	require.EqualValues(t, 2, version(&Command{Kind: Upgrade, Version: 2, Limits: &limits}))
	for _, c := range []*Command{
		{Kind: Upgrade, Version: 3, Limits: &limits}, {Kind: SetLimits, Limits: &limits},
		{Kind: GrantLease, TTLMillis: 1}, {Kind: KeepAlive, Lease: 1}, {Kind: RevokeLease, Lease: 1},
		{Kind: Put, Key: []byte("k"), Lease: 1}, {Kind: Put, Key: []byte("k"), KeepValue: true},
		{Kind: Put, Key: []byte("k"), KeepLease: true}, transaction(Op{Kind: OpPut, Key: []byte("k"), Lease: 1}),
		transaction(Op{Kind: OpTxn, Txn: &Txn{Else: []Op{{Kind: OpPut, KeepLease: true}}}}),
		{Kind: Transaction, Txn: &Txn{Compares: []Compare{{Target: CompareLease}}}},
	} {
		require.EqualValues(t, 3, version(put("k", "v"), c))
	}
}

// The example of docs/format/command.md.
func TestEncodingExample(t *testing.T) {
	want := []byte{
		0x08, 0x01, 0x10, 0x01, 0x18, 0x02, 0x20, 0xac, 0x02,
		0x2a, 0x0a, 0x08, 0x01, 0x12, 0x01, 0x6b, 0x1a, 0x01, 0x76, 0x20, 0x01,
	}
	require.Equal(t, want, AppendBatch(nil, BatchID{1, 2, 300}, []*Command{put("k", "v").when(MustNotExist)}))
}

func TestNewerBatchIsAVersionError(t *testing.T) {
	unknown := func(number protowire.Number) []byte {
		return protowire.AppendVarint(protowire.AppendTag(nil, number, protowire.VarintType), 1)
	}
	withCommand := func(c *kvpb.Command) *kvpb.Batch { return &kvpb.Batch{Version: 1, Commands: []*kvpb.Command{c}} }
	newer := func(c *kvpb.Command) *kvpb.Batch { return &kvpb.Batch{Version: 2, Commands: []*kvpb.Command{c}} }
	newField := &kvpb.Command{Kind: kvpb.CommandKind_COMMAND_KIND_PUT, Key: []byte("k")}
	newField.ProtoReflect().SetUnknown(unknown(14))
	newBatchField := &kvpb.Batch{Version: 1}
	newBatchField.ProtoReflect().SetUnknown(unknown(7))
	for _, c := range []struct {
		what  string
		got   uint64
		batch *kvpb.Batch
	}{
		{"batch version", 5, &kvpb.Batch{Version: 5}},
		{"command kind", 13, &kvpb.Batch{Version: 4, Commands: []*kvpb.Command{{Kind: 13}}}},
		{"limits field", 9, &kvpb.Batch{
			Version: 3, Commands: []*kvpb.Command{{Limits: &kvpb.CommandLimits{HistorySpareBytes: 1}}},
		}},
		{"batch field", 7, newBatchField},
		{"batch field", 6, &kvpb.Batch{Version: 1, ElapsedMillis: 1}},
		{"command kind", 5, withCommand(&kvpb.Command{Kind: 5})},
		{"command kind", 9, newer(&kvpb.Command{Kind: 9})},
		{"condition", 4, withCommand(&kvpb.Command{Kind: 1, Key: []byte("k"), Condition: 4})},
		{"command field", 14, withCommand(newField)},
		{"command field", 10, withCommand(&kvpb.Command{RequestKey: []byte("k")})},
		{"operation kind", 5, newer(&kvpb.Command{Txn: &kvpb.CommandTxn{Then: []*kvpb.CommandOp{{Kind: 5}}}})},
		{"command field", 14, newer(&kvpb.Command{Lease: &kvpb.CommandLease{Id: 1}})},
		{"operation field", 13,
			newer(&kvpb.Command{Txn: &kvpb.CommandTxn{Then: []*kvpb.CommandOp{{Lease: &kvpb.CommandLease{Id: 1}}}}})},
		{"limits field", 6, newer(&kvpb.Command{Limits: &kvpb.CommandLimits{Leases: 1}})},
		{"command kind", 12, &kvpb.Batch{Version: 3, Commands: []*kvpb.Command{{Kind: 12}}}},
		{"compare target", 4,
			newer(&kvpb.Command{Txn: &kvpb.CommandTxn{Compares: []*kvpb.CommandCompare{{Target: 4}}}})},
	} {
		m := newMachine(t, Options{})
		applyAll(t, m, put("a", "1"))
		before := m.StateHash()
		data := marshal(t, c.batch)
		_, _, err := m.Apply(2, data, nil)
		var newer *VersionError
		require.ErrorAs(t, err, &newer, c.what)
		require.Equal(t, c.what, newer.What)
		require.Equal(t, c.got, newer.Got)
		require.Equal(t, before, m.StateHash(), "nothing was applied")
		require.EqualValues(t, 1, m.Applied())
	}
}

func TestMalformedBatches(t *testing.T) {
	command := func(body ...byte) []byte { return append([]byte{8, 1, 42, byte(len(body))}, body...) }
	txn := func(body ...byte) []byte {
		return append([]byte{8, 2, 42, byte(len(body) + 2), 90, byte(len(body))}, body...)
	}
	deep := []byte{}
	for range TxnDepthMax {
		deep = append([]byte{18, byte(len(deep) + 4), 8, 4, 98, byte(len(deep))}, deep...)
	}
	many := bytes.Repeat([]byte{18, 0}, TxnOperationsLimit+1)
	for name, data := range map[string][]byte{
		"no version":                  {16, 1},
		"command without a version":   {42, 2, 8, 1},
		"version 0":                   {8, 0},
		"field number 0":              {8, 1, 0},
		"wire type 7":                 {8, 1, 7<<3 | 7},
		"version as bytes":            {10, 1, 1},
		"fields out of order":         {16, 1, 8, 1},
		"version twice":               {8, 1, 8, 1},
		"zero written out":            {8, 1, 16, 0},
		"long varint":                 {8, 0x81, 0},
		"varint cut off":              {8, 1, 16, 0x80},
		"varint of 11 bytes":          {8, 1, 16, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1},
		"command cut off":             {8, 1, 42, 2, 8},
		"huge command":                {8, 1, 42, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1},
		"key cut off":                 command(18, 2, 'k'),
		"key reaches out of command":  append(command(8, 1, 18, 2, 'k'), 'k'),
		"empty key written out":       command(18, 0),
		"key twice":                   command(18, 1, 'k', 18, 1, 'k'),
		"short nonce":                 command(8, 3, 74, 1, 1),
		"open without nonce":          command(8, 3),
		"zero nonce on another kind":  command(append([]byte{8, 1, 74, 16}, make([]byte, 16)...)...),
		"command field as other type": command(10, 1, 1),
		"too much log time":           {8, 2, 48, 0xd1, 0x0f},
		"transaction without one":     {8, 2, 42, 2, 8, 5},
		"operation cut off":           txn(18, 2, 8),
		"operation out of its txn":    append(txn(18, 2, 8), 1),
		"then before a compare":       txn(18, 0, 10, 0),
		"range field of a put":        txn(18, 4, 8, 1, 56, 1),
		"flag of 2":                   txn(18, 4, 8, 1, 40, 2),
		"huge limit":                  txn(18, 13, 8, 3, 56, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1),
		"transactions nested deeply":  txn(deep...),
		"lease without anything":      {8, 3, 42, 4, 8, 1, 114, 0},
		"ttl in an operation":         {8, 3, 42, 12, 8, 5, 90, 8, 18, 6, 8, 1, 106, 2, 16, 1},
		"upgrade to 2 with leases":    {8, 3, 42, 6, 8, 7, 106, 2, 48, 1},
		"upgrade that names 2":        {8, 3, 42, 4, 8, 7, 120, 2},
		"too many operations":         binary.AppendUvarint([]byte{8, 2, 42}, uint64(len(many)+4)),
	} {
		if name == "too many operations" {
			data = append(binary.AppendUvarint(append(data, 90), uint64(len(many))), many...)
		}
		_, err := DecodeBatch(data)
		var malformed *DecodeError
		require.ErrorAs(t, err, &malformed, name)
		require.LessOrEqual(t, malformed.Offset, len(data), name)
	}
	_, err := DecodeBatch(txn(deep[6:]...))
	require.NoError(t, err, "as deep as is valid")
	b, err := DecodeBatch(command(append([]byte{8, 3, 74, 16}, make([]byte, 16)...)...))
	require.NoError(t, err, "an OpenSession may have a nonce of zeros")
	require.Equal(t, OpenSession, b.Commands[0].Kind)
}

// FuzzDecodeBatch: what decodes encodes to the same bytes, protobuf agrees with what it says, and
// applying it neither panics nor depends on the shards.
func FuzzDecodeBatch(f *testing.F) {
	f.Add([]byte{8, 1})
	f.Add(AppendBatch(nil, BatchID{1, 2, 3}, []*Command{put("k", "v").when(RevisionEquals, 7), remove("k"), open(9)}))
	f.Add(AppendBatch(nil, BatchID{1, 2, 300}, []*Command{open(0), put("k", "v").in(1, 2, 1), closeSession(1)}))
	f.Add(AppendBatch(nil, BatchID{}, []*Command{{}, {Kind: Put}}))
	f.Add([]byte{8, 2, 16, 1})
	f.Add([]byte{8, 4, 16, 1})
	f.Add(AppendTimedBatch(nil, BatchID{1, 2, 3}, 2000, []*Command{
		{Kind: Upgrade, Limits: &Limits{
			HistoryBytes: 1, HistoryMillis: 2, TxnOperations: 3, RequestKeys: 4, RequestKeyMillis: 5,
		}}, {Kind: Compact, Revision: 7},
		{Kind: Transaction, RequestKey: []byte("r"), Txn: &Txn{
			Compares: []Compare{
				{Key: []byte("a"), End: []byte("b"), Target: CompareModRevision, Relation: Less, Number: 9},
				{Key: []byte("k"), Target: CompareValue},
			},
			Then: []Op{
				{Kind: OpPut, Key: []byte("a"), Value: []byte("v"), PreviousValue: true},
				{Kind: OpRange, Range: &Range{Key: []byte("a"), End: []byte{0}, Limit: 3, Reverse: true}},
			},
			Else: []Op{{Kind: OpTxn, Txn: &Txn{Else: []Op{{Kind: OpDelete, Key: []byte("a"), End: []byte("c")}}}}},
		}},
	}))
	limits := DefaultLimits()
	f.Add(AppendTimedBatch(nil, BatchID{1, 2, 3}, 2000, []*Command{
		{Kind: Upgrade, Version: 3, Limits: &limits}, {Kind: GrantLease, Lease: 7, TTLMillis: 1500},
		{Kind: GrantLease, TTLMillis: 1}, {Kind: Put, Key: []byte("k"), Lease: 7},
		{Kind: Put, Key: []byte("k"), KeepLease: true, Value: []byte("v")}, {Kind: KeepAlive, Lease: 7},
		{Kind: RevokeLease, Lease: 7}, {Kind: SetLimits, Limits: &limits},
		{Kind: Transaction, Txn: &Txn{
			Compares: []Compare{{Key: []byte("k"), Target: CompareLease, Number: 7}},
			Then:     []Op{{Kind: OpPut, Key: []byte("a"), Lease: 7}, {Kind: OpPut, Key: []byte("k"), KeepValue: true}},
		}},
	}))
	f.Add(AppendTimedBatch(nil, BatchID{1, 2, 3}, 0, []*Command{
		{Kind: Upgrade, Version: 4, Limits: &limits}, expiring("k", 1500), expiring("k", 1),
	}))
	f.Fuzz(func(t *testing.T, data []byte) {
		b, err := DecodeBatch(data)
		if err != nil {
			m := newMachine(t, Options{Shards: 1})
			_, _, applyErr := m.Apply(1, data, nil)
			require.Equal(t, err != nil && len(data) > 0, applyErr != nil)
			return
		}
		require.True(t, bytes.Equal(data, encode(nil, &b)), "what decodes is canonical")
		require.True(t, bytes.Equal(data, marshal(t, message(b))), "and is protobuf's deterministic form")
		one, many := newMachine(t, Options{Shards: 1, KeyBytesMax: 8}),
			newMachine(t, Options{Shards: 16, KeyBytesMax: 8})
		for index := uint64(1); index < 3; index++ {
			id, results, err := one.Apply(index, data, nil)
			require.NoError(t, err)
			require.Equal(t, b.ID, id)
			_, others, err := many.Apply(index, data, nil)
			require.NoError(t, err)
			require.Equal(t, results, others)
		}
		require.Equal(t, one.StateHash(), many.StateHash())
	})
}
