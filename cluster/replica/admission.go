package replica

import (
	"sync/atomic"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// Admission is what a client's request meets before the Inbox: whether it is valid, whether there is room for what it holds, and whether this node serves
// it. It is safe for concurrent use.
type Admission struct {
	bounds        kv.Options
	followerReads bool
	bytes         Budget
	longKeys      *func() bool // nil: never; a pointer keeps the exported type comparable
}

// NewAdmission judges by the bounds on keys and values. Requests without a response hold up to bytesMax. With followerReads any node makes linearizable
// reads, and not the leader alone.
func NewAdmission(o kv.Options, bytesMax int64, followerReads bool) *Admission {
	return &Admission{bounds: o.WithDefaults(), followerReads: followerReads, bytes: Budget{max: bytesMax}}
}

// What is said about operations that do not fit.
const (
	errCondition = "unknown condition"
	errKeyEmpty  = "the key is empty"
)

// AllowLongKeys lets reads, compares and deletes name keys of up to kv.KeyBytesLimit whenever
// allowed says that the store may hold such keys. Puts keep their bound. Call it before any use.
func (a *Admission) AllowLongKeys(allowed func() bool) { a.longKeys = &allowed }

// widestBounds returns the bounds with the longest key that the store may hold.
func (a *Admission) widestBounds() kv.Options {
	o := a.bounds
	if a.longKeys != nil && (*a.longKeys)() {
		o.KeyBytesMax = kv.KeyBytesLimit
	}
	return o
}

// InvalidKey says what is wrong with a key that is read or deleted; empty: nothing.
func (a *Admission) InvalidKey(key []byte) string {
	if len(key) == 0 {
		return errKeyEmpty
	}
	if len(key) > a.bounds.KeyBytesMax {
		if most := a.widestBounds().KeyBytesMax; len(key) > most {
			return "the key is " + kv.KeyTooLong(most)
		}
	}
	return ""
}

// InvalidCommand says what is wrong with a write; empty: nothing. condition is the number as it came. The state machine judges by the same rules; what a
// client can get wrong most easily is said here in the API's words.
func (a *Admission) InvalidCommand(c *kv.Command, condition uint32) string {
	if detail := a.InvalidPuts(c); detail != "" {
		return detail
	}
	if c.Kind == kv.Put || c.Kind == kv.Delete {
		if detail := a.InvalidKey(c.Key); detail != "" {
			return detail
		}
	}
	switch {
	case len(c.Value) > a.bounds.ValueBytesMax:
		return "the value is " + kv.ValueTooLong(a.bounds.ValueBytesMax)
	case condition > uint32(kv.RevisionEquals):
		return errCondition
	}
	if err := a.Validate(c.Validate); err != nil {
		return err.Error()
	}
	return ""
}

// InvalidPuts says that a command puts a key that is longer than the configured bound; empty: it
// does not.
func (a *Admission) InvalidPuts(c *kv.Command) string {
	if most := a.bounds.KeyBytesMax; c.Kind == kv.Put && len(c.Key) > most || putsLongerKey(c.Txn, most) {
		return "the key is " + kv.KeyTooLong(most)
	}
	return ""
}

func putsLongerKey(t *kv.Txn, keyBytes int) bool {
	if t == nil {
		return false
	}
	for _, branch := range [...][]kv.Op{t.Then, t.Else} {
		for i := range branch {
			if op := &branch[i]; op.Kind == kv.OpPut && len(op.Key) > keyBytes || putsLongerKey(op.Txn, keyBytes) {
				return true
			}
		}
	}
	return false
}

// InvalidRange says what is wrong with a range; empty: nothing.
func (a *Admission) InvalidRange(r *kv.Range) string {
	if len(r.Key) == 0 {
		return errKeyEmpty
	}
	if err := a.Validate(r.Validate); err != nil {
		return err.Error()
	}
	return ""
}

// Validate runs a check with the bounds for keys that are read, compared or deleted. It tries the
// configured ones first, so that usual requests don't ask what the store allows.
func (a *Admission) Validate(check func(*kv.Options) error) error {
	err := check(&a.bounds)
	if err == nil {
		return nil
	}
	if wide := a.widestBounds(); wide != a.bounds {
		return check(&wide)
	}
	return err
}

// ServesReads says whether a node in that role makes linearizable reads.
func (a *Admission) ServesReads(r cluster.Role) bool {
	return a.followerReads || r.State == cluster.Leader
}

// Bounds are those on keys and values.
func (a *Admission) Bounds() *kv.Options { return &a.bounds }

// Bytes is what requests without a response hold.
func (a *Admission) Bytes() *Budget { return &a.bytes }

// Budget counts bytes against a bound. The zero value admits nothing.
type Budget struct {
	max  int64
	used atomic.Int64
}

// NewBudget returns one that admits max.
func NewBudget(max int64) *Budget { return &Budget{max: max} }

// Reserve takes n bytes, or says false and takes none.
func (b *Budget) Reserve(n int64) bool {
	if b.used.Add(n) > b.max {
		b.used.Add(-n)
		return false
	}
	return true
}

// Take takes n bytes, whether there is room or not.
func (b *Budget) Take(n int64) { b.used.Add(n) }

// Used is what is taken.
func (b *Budget) Used() int64 { return b.used.Load() }

// Release gives n bytes back.
func (b *Budget) Release(n int64) { b.used.Add(-n) }
