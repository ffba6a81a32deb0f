package client

// Item is the result of a Get. A revision is a store-wide counter that each write increments if it
// changes any key.
type Item struct {
	// Found reports whether the key exists. If it does not, only Revision is set.
	Found bool
	Value []byte // owned by the caller
	// Revision is the store's revision at which the key was read.
	Revision uint64
	// CreateRevision and ModRevision are the revisions of the key's creation and of its last write.
	CreateRevision, ModRevision uint64
	// Version counts the writes since the key was created, from 1.
	Version uint64
	// Lease is the id of the key's lease, or 0 if it has none.
	Lease uint64
}

// PutResult is the result of a Put.
type PutResult struct {
	Existed  bool   // the key existed before
	Revision uint64 // of the store, this write included
	// CreateRevision and ModRevision describe the key after the write. They are equal if the write
	// created the key.
	CreateRevision, ModRevision uint64
	Version                     uint64
	Lease                       uint64 // the lease that WithTTL has granted
}

// DeleteResult is the result of a Delete. Deleting an absent key is not an error.
type DeleteResult struct {
	Existed  bool   // the key existed before
	Revision uint64 // of the store, this write included
	// ModRevision is the key's mod revision before the delete, or 0 if the key did not exist.
	ModRevision uint64
}
