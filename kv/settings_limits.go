package kv

import "fmt"

// Limits decide results. From version 2 on they are part of the replicated state, so that every node decides alike: the entry that
// switches to version 2 sets them, and a command changes them.
type Limits struct {
	// HistoryBytes and HistoryMillis bound the history: it keeps the writes that are at most so old, in log time, as long as they take
	// at most so many bytes. With zero in either there is none, and only the newest revision is readable.
	HistoryBytes, HistoryMillis uint64
	// TxnOperations is the most compares and operations in a transaction, 1..TxnOperationsLimit.
	TxnOperations uint64
	// RequestKeys is the most request keys that are remembered at a time, 0..RequestKeysLimit, each for RequestKeyMillis of log time.
	// When there are so many, new ones are refused.
	RequestKeys, RequestKeyMillis uint64
	// Leases is the most leases at a time, 0..LeasesLimit. When there are so many, new ones are refused. LeaseMillisMin is the shortest time to live of one,
	// 1..LeaseMillisMax.
	Leases, LeaseMillisMin uint64
	// ValueBytes is the most that a value has, if that is above Options.ValueBytesMax; at most ValueBytesLimit. Like the two before, it is part of the state
	// from version 3 on, and SetLimits leaves all three as they are if LeaseMillisMin is 0.
	ValueBytes uint64

	// HistorySpareBytes lets the history grow beyond HistoryBytes, up to this size, in memory that
	// the data leaves unused. Unless it is 0, the newest HistoryBytes never end by age. It exists
	// from version 4 on, like MemoryBytes.
	HistorySpareBytes uint64
	// MemoryBytes is the budget for data plus history on the member with the least memory; 0: not
	// known. The leader keeps it current with SetMemory, and SetLimits leaves it as it is.
	MemoryBytes uint64
}

const (
	// RequestKeysLimit bounds Limits.RequestKeys.
	RequestKeysLimit = 1 << 24
	// LimitMillisMax bounds the times of Limits: 10 years.
	LimitMillisMax = 10 * 365 * 24 * 3600 * 1000
	// LeasesLimit bounds Limits.Leases.
	LeasesLimit = 1 << 22
	// LeaseMillisMax bounds Limits.LeaseMillisMin and Command.TTLMillis: 10 years.
	LeaseMillisMax = LimitMillisMax
)

// DefaultLimits are those of a cluster that was given no others: 64 MiB and 10 minutes of history, 1,024 operations, 131,072
// request keys, each for 2 minutes, 262,144 leases of at least 1 second,
// and values of up to 1.5 MiB. They need version 3 at most.
func DefaultLimits() Limits {
	return Limits{
		HistoryBytes: 64 << 20, HistoryMillis: 10 * 60 * 1000,
		TxnOperations: 1 << 10,
		RequestKeys:   1 << 17, RequestKeyMillis: 2 * 60 * 1000,
		Leases: 1 << 18, LeaseMillisMin: 1000,
		ValueBytes: 3 << 19,
	}
}

// FoundingLimits are those of a new cluster, which has version 4: DefaultLimits with a history that
// may take 2 GiB of spare memory for 15 minutes. A kube-apiserver needs 10.
func FoundingLimits() Limits {
	l := DefaultLimits()
	l.HistorySpareBytes, l.HistoryMillis = 2<<30, 15*60*1000
	return l
}

// Validate names the first limit that is out of bounds (*InvalidError). Zero is no default here: it means none.
func (l *Limits) Validate() error {
	if why := l.check(0); why != nil {
		return &InvalidError{why.field, why.reason}
	}
	return nil
}

var (
	invalidHistoryMillis    = &validationError{"Limits.HistoryMillis", "above 10 years"}
	invalidTxnOperations    = &validationError{"Limits.TxnOperations", fmt.Sprintf("not within 1..%d", TxnOperationsLimit)}
	invalidRequestKeys      = &validationError{"Limits.RequestKeys", fmt.Sprintf("above %d", RequestKeysLimit)}
	invalidLeases           = &validationError{"Limits.Leases", fmt.Sprintf("above %d", LeasesLimit)}
	invalidLeaseMillisMin   = &validationError{"Limits.LeaseMillisMin", "above 10 years, or missing in an upgrade to version 3 or later"}
	invalidValueBytes       = &validationError{"Limits.ValueBytes", fmt.Sprintf("above %d", ValueBytesLimit)}
	invalidRequestKeyMillis = &validationError{"Limits.RequestKeyMillis", "above 10 years"}
)

// check judges limits of a state of a version, or of any if it is 0.
func (l *Limits) check(version uint64) *validationError {
	switch {
	case l.HistoryMillis > LimitMillisMax:
		return invalidHistoryMillis
	case l.TxnOperations == 0 || l.TxnOperations > TxnOperationsLimit:
		return invalidTxnOperations
	case l.RequestKeys > RequestKeysLimit:
		return invalidRequestKeys
	case l.RequestKeyMillis > LimitMillisMax:
		return invalidRequestKeyMillis
	case l.Leases > LeasesLimit:
		return invalidLeases
	case (l.Leases > 0 || l.ValueBytes > 0) && l.LeaseMillisMin == 0:
		return invalidLeaseMillisMin
	case l.LeaseMillisMin > LeaseMillisMax || l.LeaseMillisMin == 0 && version >= 3:
		return invalidLeaseMillisMin
	case l.ValueBytes > ValueBytesLimit:
		return invalidValueBytes
	}
	return nil
}

// addedIn lists the limits that a version added. A limit that is added to version 4 later goes at the
// end: its place is its number in commands and snapshots, and zero must mean the earlier behavior.
func (l *Limits) addedIn(version uint64) []*uint64 {
	switch version {
	case 2:
		return []*uint64{
			&l.HistoryBytes, &l.HistoryMillis, &l.TxnOperations, &l.RequestKeys, &l.RequestKeyMillis,
		}
	case 3:
		return []*uint64{&l.Leases, &l.LeaseMillisMin, &l.ValueBytes}
	case 4:
		return []*uint64{&l.HistorySpareBytes, &l.MemoryBytes}
	}
	return nil
}

// copyAddedIn copies the limits that a version added.
func (l *Limits) copyAddedIn(from *Limits, version uint64) {
	values := from.addedIn(version)
	for i, limit := range l.addedIn(version) {
		*limit = *values[i]
	}
}

// upTo returns the limits that a state of a version has; the others are zero.
func (l *Limits) upTo(version uint64) (known Limits) {
	for v := uint64(2); v <= min(version, BatchVersion); v++ {
		known.copyAddedIn(l, v)
	}
	return known
}

// version is the lowest version that has all limits that are set.
func (l *Limits) version() uint64 {
	version := uint64(2)
	for l.upTo(version) != *l {
		version++
	}
	return version
}
