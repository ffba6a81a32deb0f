package service

import (
	"cmp"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/kv"
)

// KeyReader reads the pages and list parts of one call, and reserves the memory of each before it
// reads it. Otherwise every call that the gate admits could hold megabytes that no budget counts.
//
// The memory comes from the call's quota while that can spare it. Otherwise the call waits for the
// budget for responses, so that readers never take the room of writes.
type KeyReader struct {
	s       *Service
	hold    *admission.Hold
	budget  Pinner
	timeout time.Duration
	begun   bool // a part was read, so the response has begun
}

// Pinner is a call's access to the budget for responses; see admission.Claim.
type Pinner interface {
	Pin(bytes int64, timeout time.Duration) bool
	Unpin()
}

// NewKeyReader returns the reader for a call.
func (s *Service) NewKeyReader(hold *admission.Hold, budget Pinner) *KeyReader {
	return &KeyReader{s: s, hold: hold, budget: budget, timeout: s.RequestTimeout}
}

const (
	// unreservedKeysMax is how many keys a call may read without a reservation, like a single key.
	unreservedKeysMax = admission.SmallBytesMax / KeyBytes
	// measuredKeysMax is how many keys a call may read without one if it drops them at once.
	measuredKeysMax = 512
	// A part of a list has at most 1/partsPerQuota of the calls' quota in keys and values.
	partsPerQuota = 16
	// A part that has to wait for memory is smaller, so that many slow readers can take turns.
	smallPartKeys  = 1 << 10
	smallPartBytes = ListPageBytes / 2
)

// resultBytes returns the memory that a result keeps alive. It copies no key or value, but it
// retains those that the store replaces or moves meanwhile.
func resultBytes(keys, dataBytes int) int64 { return int64(keys*KeyBytes + dataBytes) }

// ReadPart reads the first keys of r, the rest of a kv.RangeCursor, for a response of several
// messages. The previous part must have been sent. Large parts are cheaper, since each has to undo
// the writes since r's revision.
func (k *KeyReader) ReadPart(r kv.Range) (kv.RangeResult, *Failure) {
	result, f := k.readPart(r)
	if !k.begun {
		k.begin()
		return result, f
	}
	for f == failNoState && k.s.AwaitState(k.s.BodyTimeout) {
		result, f = k.readPart(r)
	}
	return result, k.s.failBegunList(r.Revision, f)
}

func (k *KeyReader) readPart(r kv.Range) (kv.RangeResult, *Failure) {
	k.budget.Unpin()
	r.Limit = min(cmp.Or(r.Limit, ListPartKeys), ListPartKeys)
	r.BytesMax = int(min(k.hold.Quota.Limit/partsPerQuota, 1<<30))
	if !k.hold.CoverIfSpare(resultBytes(r.Limit, r.BytesMax)) {
		r.Limit, r.BytesMax = min(r.Limit, smallPartKeys), smallPartBytes
	}
	return k.Read(r)
}

// begin records that the response has begun. It is then no longer refused for a wait for memory.
func (k *KeyReader) begin() {
	k.begun, k.timeout = true, 0
}

// Read reads a range whose Limit and BytesMax are set.
func (k *KeyReader) Read(r kv.Range) (kv.RangeResult, *Failure) {
	keys, f := k.keysMax(&r)
	if f != nil {
		return kv.RangeResult{}, f
	}
	for dataBytes := k.expectedBytes(&r, keys); ; {
		reserved := resultBytes(keys, dataBytes)
		if keys > unreservedKeysMax && !k.hold.CoverIfSpare(reserved) {
			k.hold.ShrinkCover(0)
			k.budget.Unpin()
			if !k.budget.Pin(reserved+int64(dataBytes), k.timeout) { // with the encoding
				return kv.RangeResult{}, BudgetFull(k.s.Leaving)
			}
		}
		result, f := k.s.ReadRange(&r)
		found := dataBytesOf(result.Items)
		if used := resultBytes(len(result.Items), found); used <= reserved {
			k.hold.ShrinkCover(used)
			return result, f
		}
		// The first value is larger than BytesMax, or the range has grown meanwhile.
		keys, dataBytes = max(keys, len(result.Items)), max(dataBytes, found, r.BytesMax)
	}
}

// expectedBytes returns how many bytes of keys and values to reserve for r. A short page that may
// have to wait is measured, or it would queue behind the largest ones.
func (k *KeyReader) expectedBytes(r *kv.Range, keys int) int {
	isShort := unreservedKeysMax < keys && keys <= measuredKeysMax
	if !isShort || k.hold.CoverIfSpare(resultBytes(keys, r.BytesMax)) {
		return r.BytesMax
	}
	measured, _ := k.s.Backend.Machine().Range(r) // the real read reports an error
	return min(r.BytesMax, dataBytesOf(measured.Items)*5/4)
}

func dataBytesOf(items []kv.KeyValue) (bytes int) {
	for i := range items {
		bytes += len(items[i].Key) + len(items[i].Value)
	}
	return bytes
}

// keysMax returns how many keys r may yield. It counts them only if that saves much memory or a
// wait, because counting at an older revision is as slow as reading.
func (k *KeyReader) keysMax(r *kv.Range) (int, *Failure) {
	switch {
	case len(r.End) == 0 || r.CountOnly:
		return 1, nil
	case r.Limit <= ListPartKeys && k.hold.CoverIfSpare(resultBytes(r.Limit, r.BytesMax)):
		return r.Limit, nil
	}
	counting := *r
	counting.CountOnly = true
	counted, f := k.s.ReadRange(&counting)
	return min(int(counted.Count), r.Limit, r.BytesMax), f // a key has at least one byte
}
