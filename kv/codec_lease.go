package kv

// The lease fields of a command or an operation are a nested message, kvpb.CommandLease, which is
// omitted if it is empty. These are its tags.
const (
	tagLeaseID        = 1<<3 | wireVarint
	tagLeaseTTLMillis = 2<<3 | wireVarint
	tagLeaseKeepValue = 3<<3 | wireVarint
	tagLeaseKeepLease = 4<<3 | wireVarint
	tagLeaseKeyTTL    = 5<<3 | wireVarint
)

// commandLease is the decoded form of kvpb.CommandLease.
type commandLease struct {
	id, ttlMillis        uint64
	keepValue, keepLease bool
	keyTTLMillis         uint64
}

func (c *Command) lease() commandLease {
	return commandLease{c.Lease, c.TTLMillis, c.KeepValue, c.KeepLease, c.KeyTTLMillis}
}

func (op *Op) lease() commandLease {
	return commandLease{id: op.Lease, keepValue: op.KeepValue, keepLease: op.KeepLease}
}

func (l commandLease) append(dst []byte) []byte {
	dst = appendVarint(dst, tagLeaseID, l.id)
	dst = appendVarint(dst, tagLeaseTTLMillis, l.ttlMillis)
	dst = appendVarint(dst, tagLeaseKeepValue, bit(l.keepValue))
	dst = appendVarint(dst, tagLeaseKeepLease, bit(l.keepLease))
	return appendVarint(dst, tagLeaseKeyTTL, l.keyTTLMillis)
}

func (l commandLease) bodyBytes() int {
	return varintFieldSize(l.id) + varintFieldSize(l.ttlMillis) + varintFieldSize(bit(l.keepValue)) +
		varintFieldSize(bit(l.keepLease)) + varintFieldSize(l.keyTTLMillis)
}

func (l commandLease) appendField(dst []byte, tag byte) []byte {
	if l == (commandLease{}) {
		return dst
	}
	return appendMessage(dst, tag, l)
}

func (l commandLease) fieldBytes() int {
	if l == (commandLease{}) {
		return 0
	}
	return messageFieldSize(l)
}

func (w *wireReader) lease() (l commandLease) {
	w.message("lease field", leaseFields[w.version], 0, func(tag uint64) {
		switch tag {
		case tagLeaseID:
			l.id = w.nonzero()
		case tagLeaseTTLMillis:
			l.ttlMillis = w.nonzero()
		case tagLeaseKeepValue:
			l.keepValue = w.flag()
		case tagLeaseKeepLease:
			l.keepLease = w.flag()
		case tagLeaseKeyTTL:
			l.keyTTLMillis = w.nonzero()
		default:
			w.failUnknownTag("lease field", tag, leaseFields[w.version])
		}
	})
	if w.err == nil && l == (commandLease{}) {
		w.fail("default value written out")
	}
	return l
}
