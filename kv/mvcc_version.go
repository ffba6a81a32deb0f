package kv

import "unsafe"

// version is a key's state from one revision on: its value, or that it was deleted. It never changes after it was made, so that the table, the
// history, snapshots and readers share it without a lock, and it is freed when the last of them lets go.
//
// It is one block of memory without pointers, so that the garbage collector never reads it:
//
//	create u64 | mod u64 | version 48 bits, key length 16 | number 32 bits, flags 5, value length 27 | key | value
//
// If a flag says so, the key's lease follows, at the next place that is a multiple of 8.
//
// The exception is a sharedVersion, which has the same head and points to another one's bytes.
//
// A Go struct with two slices would take three allocations and 88 bytes more. The package's unsafe code is in this file.
type version struct {
	createRevision, modRevision uint64
	versionAndKey               uint64
	numberAndValue              uint64
}

const (
	versionHeadBytes = 32
	versionMax       = 1<<48 - 1 // a million writes a second to one key, for nine years

	valueLengthBits = 27 // ValueBytesLimit fits
	deletedFlag     = 1 << valueLengthBits
	leasedFlag      = 2 << valueLengthBits
	packedFlag      = 4 << valueLengthBits // it shares its allocation, see packing
	sharedFlag      = 8 << valueLengthBits // it is the head of a sharedVersion
)

// sharedVersion is a version whose key and value are those of an earlier version of the same key.
// A deletion uses only the key.
type sharedVersion struct {
	version
	owner   *version // never shared itself
	leaseID uint64
}

// sharedBytesMin is the length of key and value up to which a copy is cheaper than a pointer.
const sharedBytesMin = 64

// neverExisted is what a key without any version has: it was deleted before everything.
var neverExisted = &version{numberAndValue: deletedFlag}

// versionHeader is what a version consists of besides key and value.
type versionHeader struct {
	createRevision, modRevision, version uint64
	deleted                              bool
	number                               uint32 // of the write in the history, as far as it fits
	lease                                uint64 // 0: none
}

func newVersion(h versionHeader, key, value []byte) *version {
	v := allocateVersion(h, len(key), len(value))
	data := v.data()
	copy(data[copy(data, key):], value)
	return v
}

// allocateVersion leaves key and value to be written through data before anyone else sees the version.
func allocateVersion(h versionHeader, keyBytes, valueBytes int) *version {
	length := (versionHeadBytes + keyBytes + valueBytes + 7) / 8
	words := make([]uint64, length+int(bit(h.lease != 0))) // words and not bytes, so that the numbers are aligned
	v := (*version)(unsafe.Pointer(unsafe.SliceData(words)))
	v.setHeader(h, keyBytes, valueBytes)
	if h.lease != 0 {
		words[length] = h.lease
	}
	return v
}

// share returns a version with another head that refers to the key and the value of v.
func (v *version) share(h versionHeader) *version {
	s := &sharedVersion{owner: v.owner(), leaseID: h.lease}
	valueBytes := v.valueBytes()
	if h.deleted {
		valueBytes = 0
	}
	s.setHeader(h, v.keyBytes(), valueBytes)
	s.numberAndValue |= sharedFlag | v.numberAndValue&packedFlag
	return &s.version
}

// forHistory returns what the history keeps of v when a write replaces it. A deletion gives up the
// memory that it shares, since historyBytes does not count it and no reader needs its key.
func (v *version) forHistory() *version {
	if !v.deleted() || !v.shared() {
		return v
	}
	return newVersion(v.header(), nil, nil)
}

func (v *version) header() versionHeader {
	return versionHeader{v.createRevision, v.modRevision, v.version(), v.deleted(), v.number(), v.lease()}
}

func (v *version) setHeader(h versionHeader, keyBytes, valueBytes int) {
	v.createRevision, v.modRevision = h.createRevision, h.modRevision
	v.versionAndKey = h.version<<16 | uint64(keyBytes)
	v.numberAndValue = uint64(h.number)<<32 | uint64(valueBytes)
	if h.deleted {
		v.numberAndValue |= deletedFlag
	}
	if h.lease != 0 {
		v.numberAndValue |= leasedFlag
	}
}

// owner returns the version whose block holds the key and the value.
func (v *version) owner() *version {
	if v.shared() {
		return (*sharedVersion)(unsafe.Pointer(v)).owner
	}
	return v
}

// hasValue reports whether a slice is the version's own value, and not just equal to it.
func (v *version) hasValue(value []byte) bool {
	return len(value) == v.valueBytes() && (len(value) == 0 || &value[0] == &v.value()[0])
}

func (v *version) keyBytes() int   { return int(uint16(v.versionAndKey)) }
func (v *version) valueBytes() int { return int(v.numberAndValue & (1<<valueLengthBits - 1)) }
func (v *version) version() uint64 { return v.versionAndKey >> 16 }
func (v *version) deleted() bool   { return v.numberAndValue&deletedFlag != 0 }
func (v *version) packed() bool    { return v.numberAndValue&packedFlag != 0 }
func (v *version) shared() bool    { return v.numberAndValue&sharedFlag != 0 }
func (v *version) number() uint32  { return uint32(v.numberAndValue >> 32) }

func (v *version) lease() uint64 {
	if v.numberAndValue&leasedFlag == 0 {
		return 0
	}
	if v.shared() {
		return (*sharedVersion)(unsafe.Pointer(v)).leaseID
	}
	return *(*uint64)(unsafe.Add(unsafe.Pointer(v), (versionHeadBytes+v.keyBytes()+v.valueBytes()+7)&^7))
}

// data is the key, then the value.
func (v *version) data() []byte {
	n := versionHeadBytes + v.keyBytes() + v.valueBytes()
	return unsafe.Slice((*byte)(unsafe.Pointer(v.owner())), n)[versionHeadBytes:]
}

func (v *version) key() []byte {
	n := versionHeadBytes + v.keyBytes()
	return unsafe.Slice((*byte)(unsafe.Pointer(v.owner())), n)[versionHeadBytes:n:n]
}

func (v *version) value() []byte { return v.data()[v.keyBytes():] }

func (v *version) item() Item {
	return Item{Value: v.value(), CreateRevision: v.createRevision, ModRevision: v.modRevision, Version: v.version(), Lease: v.lease()}
}

// dataBytes is what the limit on total data counts.
func (v *version) dataBytes() int64 { return int64(v.keyBytes()+v.valueBytes()) + ItemOverheadBytes }

// reusedBytes is how much of the version before a put has not copied.
func (v *version) reusedBytes() uint64 {
	if !v.shared() || v.deleted() {
		return 0
	}
	return uint64(v.keyBytes() + v.valueBytes())
}

// historyBytes is what the limit on the history counts for a write that replaced this version. A deletion counts as nothing, since it may be
// forgotten by one node and not by another.
func (v *version) historyBytes() uint64 {
	if v.deleted() {
		return ItemOverheadBytes
	}
	return uint64(v.dataBytes())
}

// words is all the memory of a version that is not shared.
func (v *version) words() []uint64 {
	return unsafe.Slice((*uint64)(unsafe.Pointer(v)), (versionHeadBytes+v.keyBytes()+v.valueBytes()+7)/8+int(bit(v.numberAndValue&leasedFlag != 0)))
}

// packInto copies the version into a part of a block, as long as its words.
func (v *version) packInto(room []uint64) *version {
	copy(room, v.words())
	copied := (*version)(unsafe.Pointer(unsafe.SliceData(room)))
	copied.numberAndValue |= packedFlag
	return copied
}
