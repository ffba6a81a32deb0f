package kv

import "encoding/binary"

// wireReader reads protobuf's wire format. After the first error it reads nothing but zeros.
type wireReader struct {
	data    []byte
	at      int
	err     error
	version uint32 // of the batch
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

// varint reads one that is as short as can be.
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

// nonzero reads a varint that is written only when it is not zero.
func (w *wireReader) nonzero() uint64 {
	value := w.varint()
	if value == 0 {
		w.fail("default value written out")
	}
	return value
}

// boundedVarint reads a number of which a higher one means a newer version.
func (w *wireReader) boundedVarint(what string, highest uint64) uint64 {
	value := w.nonzero()
	if value > highest {
		w.failVersion(what, value, highest)
		return 0
	}
	return value
}

// bytes reads a field of bytes, which aliases the data.
func (w *wireReader) bytes() []byte {
	length := w.nonzero()
	if length > uint64(len(w.data)-w.at) {
		w.fail("field longer than what is left")
		return nil
	}
	w.at += int(length)
	return w.data[w.at-int(length) : w.at : w.at]
}

// tag reads a field's tag. Tags rise; only repeated may come again.
func (w *wireReader) tag(last *uint64, repeated uint64) uint64 {
	tag := w.varint()
	if w.err == nil && (tag < *last || tag == *last && tag != repeated) {
		w.fail("field out of order or twice")
		return 0
	}
	*last = tag
	return tag
}

// failUnknownTag judges a tag that is none of the known ones.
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
