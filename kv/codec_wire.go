package kv

import "encoding/binary"

// wireReader decodes protobuf's wire format strictly. It keeps the first error, and returns only
// zeros after it.
type wireReader struct {
	data    []byte
	at      int
	err     error
	version uint32 // version of the batch that is being decoded
}

func (w *wireReader) fail(reason string) {
	if w.err == nil {
		w.err = &DecodeError{w.at, reason}
	}
	w.at = len(w.data)
}

func (w *wireReader) failVersion(what string, got, known uint64) {
	if w.err == nil {
		w.err = &VersionError{what, got, known}
	}
	w.at = len(w.data)
}

// varint reads a varint, which must have minimal length.
func (w *wireReader) varint() uint64 {
	if w.at < len(w.data) && w.data[w.at] < 0x80 {
		w.at++
		return uint64(w.data[w.at-1])
	}
	value, n := binary.Uvarint(w.data[w.at:])
	switch {
	case n <= 0:
		w.fail("varint cut off or too long")
		return 0
	case n != varintBytes(value):
		w.fail("varint longer than it need be")
		return 0
	}
	w.at += n
	return value
}

// nonzero reads a varint field, which must not be zero because defaults are omitted.
func (w *wireReader) nonzero() uint64 {
	value := w.varint()
	if value == 0 {
		w.fail("default value written out")
	}
	return value
}

// boundedVarint reads a nonzero version or enum value. A value above highest comes from a newer
// format, and results in a *VersionError, in which the parameter what names the field.
func (w *wireReader) boundedVarint(what string, highest uint64) uint64 {
	value := w.nonzero()
	if value > highest {
		w.failVersion(what, value, highest)
		return 0
	}
	return value
}

// bytes reads a non-empty bytes field. The result aliases the input.
func (w *wireReader) bytes() []byte {
	length := w.nonzero()
	if length > uint64(len(w.data)-w.at) {
		w.fail("field longer than what is left")
		return nil
	}
	w.at += int(length)
	return w.data[w.at-int(length) : w.at : w.at]
}

// tag reads a field's tag. Tags must ascend from *last. Only the tag given as repeated may occur
// twice in a row.
func (w *wireReader) tag(last *uint64, repeated uint64) uint64 {
	tag := w.varint()
	if w.err == nil && (tag < *last || tag == *last && tag != repeated) {
		w.fail("field out of order or twice")
		return 0
	}
	*last = tag
	return tag
}

// failUnknownTag records the error for an unexpected tag. highest is the highest known field
// number: a valid tag above it results in a *VersionError, in which the parameter what names the
// kind of field. Any other tag results in a *DecodeError.
func (w *wireReader) failUnknownTag(what string, tag, highest uint64) {
	if w.err != nil {
		return
	}
	switch number, wireType := tag>>3, tag&7; {
	case number == 0 || number >= 1<<29 || wireType > 5:
		w.fail("no field tag")
	case number <= highest:
		w.fail("field of another wire type")
	default:
		w.failVersion(what, number, highest)
	}
}
