package kv

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"
)

// A command's transaction and limits are the nested messages kvpb.CommandTxn and
// kvpb.CommandLimits, in the canonical encoding of a batch (see codec_batch.go). These are the
// tags of a transaction; for those of the limits see Limits.fields.
const (
	tagTxnCompares = 1<<3 | wireBytes
	tagTxnThen     = 2<<3 | wireBytes
	tagTxnElse     = 3<<3 | wireBytes

	tagCompareKey      = 1<<3 | wireBytes
	tagCompareEnd      = 2<<3 | wireBytes
	tagCompareTarget   = 3<<3 | wireVarint
	tagCompareRelation = 4<<3 | wireVarint
	tagCompareNumber   = 5<<3 | wireVarint
	tagCompareValue    = 6<<3 | wireBytes

	tagOpKind          = 1<<3 | wireVarint
	tagOpKey           = 2<<3 | wireBytes
	tagOpEnd           = 3<<3 | wireBytes
	tagOpValue         = 4<<3 | wireBytes
	tagOpPreviousValue = 5<<3 | wireVarint
	tagOpRevision      = 6<<3 | wireVarint
	tagOpLimit         = 7<<3 | wireVarint
	tagOpBytesMax      = 8<<3 | wireVarint
	tagOpReverse       = 9<<3 | wireVarint
	tagOpKeysOnly      = 10<<3 | wireVarint
	tagOpCountOnly     = 11<<3 | wireVarint
	tagOpTxn           = 12<<3 | wireBytes
	tagOpLease         = 13<<3 | wireBytes

	txnFields     = 3
	compareFields = 6
)

// nestedMessage is a protobuf message within a command.
type nestedMessage interface {
	bodyBytes() int
	append(dst []byte) []byte
}

func appendMessage[M nestedMessage](dst []byte, tag byte, m M) []byte {
	return m.append(binary.AppendUvarint(append(dst, tag), uint64(m.bodyBytes())))
}

// messageFieldSize returns the encoded size of a message field, which is written even if it is
// empty.
func messageFieldSize[M nestedMessage](m M) int {
	body := m.bodyBytes()
	return 1 + varintBytes(uint64(body)) + body
}

func (t *Txn) append(dst []byte) []byte {
	for i := range t.Compares {
		dst = appendMessage(dst, tagTxnCompares, &t.Compares[i])
	}
	for i := range t.Then {
		dst = appendMessage(dst, tagTxnThen, &t.Then[i])
	}
	for i := range t.Else {
		dst = appendMessage(dst, tagTxnElse, &t.Else[i])
	}
	return dst
}

func (t *Txn) bodyBytes() (n int) {
	for i := range t.Compares {
		n += messageFieldSize(&t.Compares[i])
	}
	for i := range t.Then {
		n += messageFieldSize(&t.Then[i])
	}
	for i := range t.Else {
		n += messageFieldSize(&t.Else[i])
	}
	return n
}

func (c *Compare) append(dst []byte) []byte {
	if c.Target > CompareLease || c.Relation > NotEqual {
		panic(fmt.Sprintf("kv: encoding a compare of unknown target %d or relation %d", c.Target, c.Relation))
	}
	dst = appendBytes(dst, tagCompareKey, c.Key)
	dst = appendBytes(dst, tagCompareEnd, c.End)
	dst = appendVarint(dst, tagCompareTarget, uint64(c.Target))
	dst = appendVarint(dst, tagCompareRelation, uint64(c.Relation))
	dst = appendVarint(dst, tagCompareNumber, c.Number)
	return appendBytes(dst, tagCompareValue, c.Value)
}

func (c *Compare) bodyBytes() int {
	return bytesFieldSize(len(c.Key)) + bytesFieldSize(len(c.End)) + varintFieldSize(uint64(c.Target)) +
		varintFieldSize(uint64(c.Relation)) + varintFieldSize(c.Number) + bytesFieldSize(len(c.Value))
}

// noRange is the zero Range that keys returns for operations other than OpRange.
var noRange Range

// keys returns an operation's key and range end, and its Range, which is never nil.
func (op *Op) keys() (key, end []byte, r *Range) {
	if op.Kind == OpRange && op.Range != nil {
		return op.Range.Key, op.Range.End, op.Range
	}
	return op.Key, op.End, &noRange
}

func (op *Op) append(dst []byte) []byte {
	if op.Kind > OpTxn {
		panic(fmt.Sprintf("kv: encoding an operation of unknown kind %d", op.Kind))
	}
	key, end, r := op.keys()
	dst = appendVarint(dst, tagOpKind, uint64(op.Kind))
	dst = appendBytes(dst, tagOpKey, key)
	dst = appendBytes(dst, tagOpEnd, end)
	dst = appendBytes(dst, tagOpValue, op.Value)
	dst = appendVarint(dst, tagOpPreviousValue, bit(op.PreviousValue))
	dst = appendVarint(dst, tagOpRevision, r.Revision)
	dst = appendVarint(dst, tagOpLimit, uint64(r.Limit))
	dst = appendVarint(dst, tagOpBytesMax, uint64(r.BytesMax))
	dst = appendVarint(dst, tagOpReverse, bit(r.Reverse))
	dst = appendVarint(dst, tagOpKeysOnly, bit(r.KeysOnly))
	dst = appendVarint(dst, tagOpCountOnly, bit(r.CountOnly))
	if op.Txn != nil {
		dst = appendMessage(dst, tagOpTxn, op.Txn)
	}
	return op.lease().appendField(dst, tagOpLease)
}

func (op *Op) bodyBytes() int {
	key, end, r := op.keys()
	n := varintFieldSize(uint64(op.Kind)) + bytesFieldSize(len(key)) + bytesFieldSize(len(end)) +
		bytesFieldSize(len(op.Value)) + varintFieldSize(bit(op.PreviousValue)) + varintFieldSize(r.Revision) +
		varintFieldSize(uint64(r.Limit)) + varintFieldSize(uint64(r.BytesMax)) + varintFieldSize(bit(r.Reverse)) +
		varintFieldSize(bit(r.KeysOnly)) + varintFieldSize(bit(r.CountOnly))
	if op.Txn != nil {
		n += messageFieldSize(op.Txn)
	}
	return n + op.lease().fieldBytes()
}

// fields lists all limits. Element i is field i+1 of kvpb.CommandLimits.
func (l *Limits) fields() []*uint64 {
	return slices.Concat(l.addedIn(2), l.addedIn(3), l.addedIn(4))
}

func (l *Limits) append(dst []byte) []byte {
	for i, limit := range l.fields() {
		dst = appendVarint(dst, byte(i+1)<<3|wireVarint, *limit)
	}
	return dst
}

func (l *Limits) bodyBytes() (n int) {
	for _, limit := range l.fields() {
		n += varintFieldSize(*limit)
	}
	return n
}

// message decodes a nested message, and calls the function field for each of its tags. The
// parameter what names the message's fields in errors, and fields is the highest known field
// number. repeated is the highest tag that may occur several times; all lower tags may too.
func (w *wireReader) message(what string, fields, repeated uint64, field func(tag uint64)) {
	length := w.varint()
	if length > uint64(len(w.data)-w.at) {
		w.fail("field longer than what is left")
	}
	if w.err != nil {
		return
	}
	around := w.data
	w.data = w.data[:w.at+int(length)]
	for last := uint64(0); w.at < len(w.data); {
		tag := w.tag(&last, min(last, repeated))
		if tag>>3 > fields {
			w.failUnknownTag(what, tag, fields)
			break
		}
		field(tag)
	}
	if w.data = around; w.err != nil {
		w.at = len(w.data)
	}
}

// flag reads a boolean field. Its value must be true, because the encoding omits a field that is
// false.
func (w *wireReader) flag() bool {
	if w.nonzero() > 1 {
		w.fail("a flag that is neither absent nor 1")
	}
	return w.err == nil
}

// size reads a nonzero number that must fit into an int.
func (w *wireReader) size() int {
	value := w.nonzero()
	if value > math.MaxInt {
		w.fail("a limit that is too large")
		return 0
	}
	return int(value)
}

// txn decodes a command's transaction. It rejects more operations or deeper nesting than any valid
// transaction has.
func (w *wireReader) txn() *Txn {
	r := txnReader{wireReader: w}
	return r.txn()
}

// txnReader decodes a transaction, and tracks its depth and number of operations.
type txnReader struct {
	*wireReader
	depth, operations int
}

func (r *txnReader) txn() *Txn {
	if r.depth++; r.depth > TxnDepthMax {
		r.fail("transactions nested too deeply")
		return nil
	}
	t := &Txn{}
	r.message("transaction field", txnFields, tagTxnElse, func(tag uint64) {
		if r.operations++; r.operations > TxnOperationsLimit {
			r.fail("a transaction of too many operations")
			return
		}
		switch tag {
		case tagTxnCompares:
			t.Compares = append(t.Compares, Compare{})
			r.compare(&t.Compares[len(t.Compares)-1])
		case tagTxnThen:
			t.Then = append(t.Then, Op{})
			r.op(&t.Then[len(t.Then)-1])
		case tagTxnElse:
			t.Else = append(t.Else, Op{})
			r.op(&t.Else[len(t.Else)-1])
		default:
			r.failUnknownTag("transaction field", tag, txnFields)
		}
	})
	r.depth--
	return t
}

func (r *txnReader) compare(c *Compare) {
	r.message("compare field", compareFields, 0, func(tag uint64) {
		switch tag {
		case tagCompareKey:
			c.Key = r.bytes()
		case tagCompareEnd:
			c.End = r.bytes()
		case tagCompareTarget:
			c.Target = CompareTarget(r.boundedVarint("compare target", compareTargets[r.version]))
		case tagCompareRelation:
			c.Relation = Relation(r.boundedVarint("relation", uint64(NotEqual)))
		case tagCompareNumber:
			c.Number = r.nonzero()
		case tagCompareValue:
			c.Value = r.bytes()
		default:
			r.failUnknownTag("compare field", tag, compareFields)
		}
	})
}

func (r *txnReader) op(op *Op) {
	key, end := &op.Key, &op.End
	r.message("operation field", opFields[r.version], 0, func(tag uint64) {
		if tag >= tagOpRevision && tag <= tagOpCountOnly && op.Range == nil {
			r.fail("a field of ranges in another operation")
			return
		}
		switch tag {
		case tagOpKind:
			if op.Kind = OpKind(r.boundedVarint("operation kind", uint64(OpTxn))); op.Kind == OpRange {
				op.Range = &Range{}
				key, end = &op.Range.Key, &op.Range.End
			}
		case tagOpKey:
			*key = r.bytes()
		case tagOpEnd:
			*end = r.bytes()
		case tagOpValue:
			op.Value = r.bytes()
		case tagOpPreviousValue:
			op.PreviousValue = r.flag()
		case tagOpRevision:
			op.Range.Revision = r.nonzero()
		case tagOpLimit:
			op.Range.Limit = r.size()
		case tagOpBytesMax:
			op.Range.BytesMax = r.size()
		case tagOpReverse:
			op.Range.Reverse = r.flag()
		case tagOpKeysOnly:
			op.Range.KeysOnly = r.flag()
		case tagOpCountOnly:
			op.Range.CountOnly = r.flag()
		case tagOpTxn:
			op.Txn = r.txn()
		case tagOpLease:
			l := r.lease()
			if l.ttlMillis != 0 || l.keyTTLMillis != 0 {
				r.fail("a time to live in an operation")
			}
			op.Lease, op.KeepValue, op.KeepLease = l.id, l.keepValue, l.keepLease
		default:
			r.failUnknownTag("operation field", tag, opFields[r.version])
		}
	})
}

func (w *wireReader) limits() *Limits {
	l := &Limits{}
	w.message("limits field", limitsFields[w.version], 0, func(tag uint64) {
		if number := tag >> 3; number > 0 && tag&7 == wireVarint {
			*l.fields()[number-1] = w.nonzero()
		} else {
			w.failUnknownTag("limits field", tag, limitsFields[w.version])
		}
	})
	return l
}
