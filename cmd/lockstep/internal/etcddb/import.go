package etcddb

import (
	"bytes"
	"errors"
	"fmt"
	"runtime"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/lockstepdb/lockstep/kv"
)

// ImportReport describes a file of etcd, and what an import leaves behind. `lockstep restore
// --json` prints it.
type ImportReport struct {
	// Snapshot is true for a file with a SHA-256, and false for a member's database.
	Snapshot bool `json:"snapshot"`
	// Version is that of etcd's cluster, such as "3.7", if the file has it.
	Version string `json:"version,omitempty"`
	// Revision is that of the file, as etcd counts.
	Revision int64 `json:"revision"`
	Leases   int   `json:"leases"`

	// The remaining fields describe what is not imported.
	HistoryRecords int      `json:"history_records"`
	Users          int      `json:"users"`
	Roles          int      `json:"roles"`
	AuthEnabled    bool     `json:"auth_enabled"`
	Warnings       []string `json:"warnings"`
}

// Report returns the report, which is complete after Load.
func (s *Source) Report() *ImportReport { return &s.report }

func (s *Source) warn(format string, args ...any) {
	s.report.Warnings = append(s.report.Warnings, fmt.Sprintf(format, args...))
}

// Size returns the number of leases, and the size of the data as kv.Machine.DataBytes counts it.
func (s *Source) Size() (leases int, dataBytes int64) { return len(s.leases), s.dataBytes }

// valueBytesMax is the most that kv.value-bytes-max can be set to.
const valueBytesMax = 16 << 20

// Load converts the leases and the current keys. It refuses a key, a value, or the lease of a key,
// that Lockstep cannot hold with these limits.
func (s *Source) Load(o kv.Options, limits kv.Limits) (*kv.Importer, error) {
	runtime.GC() // frees the hashes of findLiveRecords for the keys
	importer, err := kv.NewImporter(o, limits, uint64(s.report.Revision-1))
	if err != nil {
		return nil, s.damaged(err)
	}
	unfit, err := s.loadLeases(importer)
	if err != nil {
		return nil, s.damaged(err)
	}
	const removeHint = "delete it in etcd, and save a new snapshot"
	var (
		orphans, longestValue   int
		firstOrphan, longestKey []byte // longestKey is the key of the longest value
	)
	err = s.eachRecord("read", func(position uint64, r *record, _ bool) error {
		if !s.live.has(position) {
			return nil
		}
		switch why, found := unfit[r.lease]; {
		case len(r.key) > kv.KeyBytesLimit:
			return exit.New(exit.BadData, removeHint, "%s: the key %s has %d bytes, and no setting allows more than %d",
				s.name, keyName(r.key), len(r.key), kv.KeyBytesLimit)
		case len(r.value) > valueBytesMax:
			return exit.New(exit.BadData, removeHint, "%s: the value of %s has %d bytes, and kv.value-bytes-max "+
				"is at most %d", s.name, keyName(r.key), len(r.value), valueBytesMax)
		case why != "":
			return exit.New(exit.BadData, "in etcd, put its keys again with another lease or none, and save a new snapshot",
				"%s: the key %s has the lease %x, %s", s.name, keyName(r.key), r.lease, why)
		case r.lease != 0 && !found:
			// etcd keeps such a key permanently, and so does Lockstep with a key that has no lease.
			if orphans++; orphans == 1 {
				firstOrphan = bytes.Clone(r.key)
			}
			r.lease = 0
		}
		if len(r.value) > longestValue {
			longestValue, longestKey = len(r.value), append(longestKey[:0], r.key...)
		}
		err := importer.AddKey(kv.KeyValue{Key: r.key, Item: kv.Item{
			Value: r.value, CreateRevision: uint64(r.createRevision - 1), ModRevision: uint64(r.modRevision - 1),
			Version: uint64(r.version), Lease: uint64(r.lease),
		}})
		if err != nil {
			return fmt.Errorf("the key %s: %w", keyName(r.key), err)
		}
		return nil
	})
	if now, statErr := s.file.Stat(); statErr != nil {
		err = statErr
	} else if now.Size() != s.opened.Size() || !now.ModTime().Equal(s.opened.ModTime()) {
		err = errors.New("it changed while it was read")
	}
	if err != nil {
		return nil, s.damaged(err)
	}
	if uint64(longestValue) > limits.ValueBytes {
		return nil, &host.ConfigError{Field: "kv.value-bytes-max", Value: host.Size(o.ValueBytesMax), Text: fmt.Sprintf(
			"the value of %s has %d bytes, and etcd's API may write %d: set it to the value's size or more, "+
				"the same on every node", keyName(longestKey), longestValue, limits.ValueBytes)}
	}
	if orphans > 0 {
		s.warn("imported without a lease, because etcd no longer has it: %s, such as %s; as in etcd, these never expire",
			human.Count(orphans, "key"), keyName(firstOrphan))
	}
	return importer, nil
}

// loadLeases adds the leases that Lockstep can hold. For each lease of the file, the result has the
// reason why it does not fit, or "". Leaving such a lease out is harmless unless it has keys: to
// its holder it has expired.
func (s *Source) loadLeases(importer *kv.Importer) (unfit map[int64]string, err error) {
	unfit = make(map[int64]string, len(s.leases))
	var example int64
	for _, l := range s.leases {
		switch {
		case l.id < 0:
			unfit[l.id], example = "whose id is negative", l.id
		case l.ttl > kv.LeaseMillisMax/1000:
			unfit[l.id], example = fmt.Sprintf("whose TTL of %d seconds is above ten years", l.ttl), l.id
		default:
			unfit[l.id] = ""
			// As after a restart of etcd, a lease has its entire TTL unless it was checkpointed.
			ttl := uint64(max(l.ttl, 1))
			remaining := ttl
			if l.remainingTTL > 0 {
				remaining = min(ttl, uint64(l.remainingTTL))
			}
			converted := kv.Lease{ID: uint64(l.id), TTLMillis: ttl * 1000, RemainingMillis: remaining * 1000}
			if err := importer.AddLease(converted); err != nil {
				return nil, fmt.Errorf("lease %x: %w", l.id, err)
			}
			s.report.Leases++
		}
	}
	if left := len(s.leases) - s.report.Leases; left > 0 {
		s.warn("not imported: %s without keys, such as %x, %s; Lockstep grants no such lease",
			human.Count(left, "lease"), example, unfit[example])
	}
	return unfit, nil
}

// keyName formats a key for a message, and shortens a long one.
func keyName(key []byte) string {
	const shown = 200
	if len(key) > shown {
		return quote.Text(key[:shown]) + "..."
	}
	return quote.Text(key)
}
