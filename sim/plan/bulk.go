package plan

import "fmt"

// Bulk describes a client that fills the store with many keys at the beginning of a run, in few
// large transactions, and then overwrites, leases, deletes and lists ranges of them.
type Bulk struct {
	// Keys is the number of keys, BulkKey(0) to BulkKey(Keys-1). With 0 there is no such client.
	Keys int `yaml:"keys,omitempty"`
	// ValueBytes is the size of every LargeEvery'th value, or of all if that is 0. The others have
	// a few bytes.
	ValueBytes int `yaml:"value_bytes,omitempty"`
	LargeEvery int `yaml:"large_every,omitempty"`
	// Rounds is the number of ranges that the client changes or lists after it has loaded the keys.
	Rounds int `yaml:"rounds,omitempty"`
}

// BulkPrefix begins every key of Bulk.
const BulkPrefix = "bulk/"

// The limits of a valid Bulk.
const (
	BulkKeysMax  = 99_999
	bulkBytesMax = 256 << 20 // of all values
)

// BulkKey returns key number i of Bulk. The keys sort by their numbers.
func BulkKey(i int) []byte { return fmt.Appendf(nil, "%s%05d", BulkPrefix, i) }

func (b *Bulk) validate() error {
	switch {
	case b.Keys < 0 || b.Keys > BulkKeysMax:
		return fmt.Errorf("bulk: %d keys; 0 to %d", b.Keys, BulkKeysMax)
	case b.ValueBytes < 0 || b.ValueBytes > PaddingMax:
		return fmt.Errorf("bulk: value_bytes %d; 0 to %d", b.ValueBytes, PaddingMax)
	case b.LargeEvery < 0 || b.Rounds < 0 || b.Rounds > OperationsMax:
		return fmt.Errorf("bulk: large_every %d and rounds %d; at least 0, and up to %d rounds",
			b.LargeEvery, b.Rounds, OperationsMax)
	case b.Keys/max(1, b.LargeEvery)*b.ValueBytes > bulkBytesMax:
		return fmt.Errorf("bulk: the values total more than %d bytes; lower keys or value_bytes", bulkBytesMax)
	}
	return nil
}
