package kv

import "fmt"

// Limits are the bounds that affect the results of commands. From state version 2 on they are
// replicated, so that every node computes the same results. An Upgrade command sets them first, and
// SetLimits changes them.
type Limits struct {
	// HistoryBytes and HistoryMillis bound the history by size and by age in log time; older
	// revisions are compacted. If either is zero, no history is kept and only the newest revision
	// is readable.
	HistoryBytes, HistoryMillis uint64
	// TxnOperations is the most compares and operations in a transaction, 1..TxnOperationsLimit.
	TxnOperations uint64
	// RequestKeys is the most request keys (idempotency keys) that are stored at a time,
	// 0..RequestKeysLimit. Each is kept for RequestKeyMillis of log time. At the limit, writes with
	// a new request key are refused.
	RequestKeys, RequestKeyMillis uint64
	// Leases is the most leases at a time, 0..LeasesLimit; further grants are refused.
	// LeaseMillisMin is the shortest time to live of a lease, 1..LeaseMillisMax.
	Leases, LeaseMillisMin uint64
	// ValueBytes raises the maximum size of a value, if it is above Options.ValueBytesMax. It is at
	// most ValueBytesLimit. Like Leases and LeaseMillisMin it exists from state version 3 on. A
	// SetLimits command whose LeaseMillisMin is 0 leaves all three unchanged.
	ValueBytes uint64

	// HistorySpareBytes lets the history grow beyond HistoryBytes, up to this size, in memory that
	// the data leaves unused. Unless it is 0, the newest HistoryBytes never expire by age. It
	// exists from state version 4 on, like MemoryBytes.
	HistorySpareBytes uint64
	// MemoryBytes is the budget for data plus history on the member with the least memory; 0: not
	// known. The leader keeps it current with SetMemory, and SetLimits leaves it as it is.
	MemoryBytes uint64
}

const (
	// RequestKeysLimit bounds Limits.RequestKeys.
	RequestKeysLimit = 1 << 24
	// LimitMillisMax bounds the durations in Limits: 10 years.
	LimitMillisMax = 10 * 365 * 24 * 3600 * 1000
	// LeasesLimit bounds Limits.Leases.
	LeasesLimit = 1 << 22
	// LeaseMillisMax bounds Limits.LeaseMillisMin and Command.TTLMillis: 10 years.
	LeaseMillisMax = LimitMillisMax
)

// DefaultLimits returns the default limits: 64 MiB and 10 minutes of history, 1,024 operations in a
// transaction, 131,072 request keys for 2 minutes each, 262,144 leases of at least 1 second, and
// values of up to 1.5 MiB. State version 3 supports all of them.
func DefaultLimits() Limits {
	return Limits{
		HistoryBytes: 64 << 20, HistoryMillis: 10 * 60 * 1000,
		TxnOperations: 1 << 10,
		RequestKeys:   1 << 17, RequestKeyMillis: 2 * 60 * 1000,
		Leases: 1 << 18, LeaseMillisMin: 1000,
		ValueBytes: 3 << 19,
	}
}

// FoundingLimits returns the limits of a new cluster, which starts at state version 4. They are
// DefaultLimits with a history that may use 2 GiB of spare memory and lasts 15 minutes, since a
// kube-apiserver needs 10 minutes of history.
func FoundingLimits() Limits {
	l := DefaultLimits()
	l.HistorySpareBytes, l.HistoryMillis = 2<<30, 15*60*1000
	return l
}

// Validate returns an *InvalidError for the first limit that is out of bounds. A zero limit means
// zero, not a default.
func (l *Limits) Validate() error {
	if why := l.check(0); why != nil {
		return &InvalidError{why.field, why.reason}
	}
	return nil
}

var (
	invalidHistoryMillis = &validationError{"Limits.HistoryMillis", "above 10 years"}
	invalidTxnOperations = &validationError{
		"Limits.TxnOperations", fmt.Sprintf("not within 1..%d", TxnOperationsLimit),
	}
	invalidRequestKeys    = &validationError{"Limits.RequestKeys", fmt.Sprintf("above %d", RequestKeysLimit)}
	invalidLeases         = &validationError{"Limits.Leases", fmt.Sprintf("above %d", LeasesLimit)}
	invalidLeaseMillisMin = &validationError{
		"Limits.LeaseMillisMin", "above 10 years, or missing in an upgrade to version 3 or later",
	}
	invalidValueBytes       = &validationError{"Limits.ValueBytes", fmt.Sprintf("above %d", ValueBytesLimit)}
	invalidRequestKeyMillis = &validationError{"Limits.RequestKeyMillis", "above 10 years"}
)

// check validates the limits for a state of the given version, or of any version if that is 0.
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

// addedIn lists the limits that a state version introduced. A further limit for version 4 must go
// at the end, because its position is its field number in commands and snapshots. Its zero value
// must mean the earlier behavior.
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

// copyAddedIn sets the limits that the given state version introduced to their values in from.
func (l *Limits) copyAddedIn(from *Limits, version uint64) {
	values := from.addedIn(version)
	for i, limit := range l.addedIn(version) {
		*limit = *values[i]
	}
}

// upTo returns the limits that exist in a state version. The others are zero.
func (l *Limits) upTo(version uint64) (known Limits) {
	for v := uint64(2); v <= min(version, BatchVersion); v++ {
		known.copyAddedIn(l, v)
	}
	return known
}

// version returns the lowest state version that has all nonzero limits.
func (l *Limits) version() uint64 {
	version := uint64(2)
	for l.upTo(version) != *l {
		version++
	}
	return version
}
