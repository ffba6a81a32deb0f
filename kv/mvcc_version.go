package kv

import "unsafe"

// version is the state of one key from one revision on: a value, or a tombstone. It is immutable,
// so the indexes, the history, snapshots and readers share it without a lock. The garbage collector
// frees it after the last reference is gone.
//
// A version is one block of memory without pointers, which the garbage collector need not scan:
//
//	create u64 | mod u64 | version 48 bits, key length 16 |
//	write number 32 bits, flags 5, value length 27 | key | value
//
// If leasedFlag is set, the lease id follows at the next multiple of 8 bytes. A sharedVersion is
// the exception: it has the same header, but points to the key and value of another version.
//
// A Go struct with two slices would take three allocations and 88 more bytes. All unsafe code of
// the package is in this file.
type version struct {
	createRevision, modRevision uint64
	versionAndKey               uint64
	numberAndValue              uint64
}

const (
	versionHeadBytes = 32
	versionMax       = 1<<48 - 1 // enough for a million writes a second to one key for nine years

	valueLengthBits = 27 // enough for ValueBytesLimit
	deletedFlag     = 1 << valueLengthBits
	leasedFlag      = 2 << valueLengthBits
	packedFlag      = 4 << valueLengthBits // stored in a shared block; see defragmenter
	sharedFlag      = 8 << valueLengthBits // the header of a sharedVersion
)

// sharedVersion is a version that reuses the key and value of an earlier version of the same key. A
// tombstone uses only the key.
type sharedVersion struct {
	version
	owner   *version // holds the bytes; never a sharedVersion itself
	leaseID uint64
}

// sharedBytesMin is the total length of key and value up to which a new version copies them. Above
// it, pointing to those of the previous version (a sharedVersion) is cheaper.
const sharedBytesMin = 64

// neverExisted is the predecessor of a key's first version: a tombstone at revision 0.
var neverExisted = &version{numberAndValue: deletedFlag}

// versionHeader is the unpacked metadata of a version.
type versionHeader struct {
	createRevision, modRevision, version uint64
	deleted                              bool
	number                               uint32 // low 32 bits of the write's number in the history
	lease                                uint64 // 0: none
}

func newVersion(h versionHeader, key, value []byte) *version {
	v := allocateVersion(h, len(key), len(value))
	data := v.data()
	copy(data[copy(data, key):], value)
	return v
}

// allocateVersion allocates a version without filling in its key and value. The caller must write
// them through data before it publishes the version.
func allocateVersion(h versionHeader, keyBytes, valueBytes int) *version {
	length := (versionHeadBytes + keyBytes + valueBytes + 7) / 8
	words := make([]uint64, length+int(bit(h.lease != 0))) // as words, for alignment
	v := (*version)(unsafe.Pointer(unsafe.SliceData(words)))
	v.setHeader(h, keyBytes, valueBytes)
	if h.lease != 0 {
		words[length] = h.lease
	}
	return v
}

// complete gives a draft its header, if it was allocated for these lengths and has room for the
// lease. It reports whether it did. It is the only change to a version, and precedes its first use.
func (v *version) complete(h versionHeader, keyBytes, valueBytes int) bool {
	if v.keyBytes() != keyBytes || v.valueBytes() != valueBytes || h.lease != 0 && v.numberAndValue&leasedFlag == 0 {
		return false
	}
	if v.setHeader(h, keyBytes, valueBytes); h.lease != 0 {
		words := v.words()
		words[len(words)-1] = h.lease
	}
	return true
}

// offsetIn returns where part begins in data. ok is false if part is empty or other memory.
func offsetIn(data, part []byte) (offset int, ok bool) {
	distance := uintptr(unsafe.Pointer(unsafe.SliceData(part))) - uintptr(unsafe.Pointer(unsafe.SliceData(data)))
	return int(distance), len(part) > 0 && distance < uintptr(len(data))
}

// share returns a new version with header h that refers to the key and value of v.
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

// forHistory returns the version that the history stores when a write replaces v. That is v itself,
// unless v is a tombstone that points to an earlier version's key and value. It is then a copy
// without that pointer: no reader needs the tombstone's key, and the history's size limit does not
// count the memory that it would keep alive.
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

// owner returns the version whose allocation holds v's key and value: v itself, unless v is a
// sharedVersion.
func (v *version) owner() *version {
	if v.shared() {
		return (*sharedVersion)(unsafe.Pointer(v)).owner
	}
	return v
}

// hasValue reports whether value is the same memory as the version's value, not merely equal.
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

// data returns the key followed by the value.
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
	return Item{
		Value: v.value(), CreateRevision: v.createRevision, ModRevision: v.modRevision, Version: v.version(),
		Lease: v.lease(),
	}
}

// dataBytes returns the version's size for the data limit: the lengths of key and value plus
// ItemOverheadBytes.
func (v *version) dataBytes() int64 { return int64(v.keyBytes()+v.valueBytes()) + ItemOverheadBytes }

// reusedBytes returns how many bytes a put shares with its predecessor instead of copying them.
func (v *version) reusedBytes() uint64 {
	if !v.shared() || v.deleted() {
		return 0
	}
	return uint64(v.keyBytes() + v.valueBytes())
}

// historyBytes returns how much a write that replaced v counts towards Limits.HistoryBytes: v's key
// and value plus ItemOverheadBytes. A tombstone counts only the overhead, like a key that never
// existed, because one node may have purged it while another has not.
func (v *version) historyBytes() uint64 {
	if v.deleted() {
		return ItemOverheadBytes
	}
	return uint64(v.dataBytes())
}

// words returns the complete memory of a version that is not a sharedVersion.
func (v *version) words() []uint64 {
	return unsafe.Slice((*uint64)(unsafe.Pointer(v)),
		(versionHeadBytes+v.keyBytes()+v.valueBytes()+7)/8+int(bit(v.numberAndValue&leasedFlag != 0)))
}

// packInto copies the version into dst, and returns the copy. dst is part of a block of memory that
// the defragmenter fills with many versions, and has the length of v.words().
func (v *version) packInto(dst []uint64) *version {
	copy(dst, v.words())
	copied := (*version)(unsafe.Pointer(unsafe.SliceData(dst)))
	copied.numberAndValue |= packedFlag
	return copied
}
