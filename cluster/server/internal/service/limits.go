package service

import (
	"errors"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// CurrentLimits are those in the state, or those that it would begin with.
func (s *Service) CurrentLimits() kv.Limits {
	founding := s.Backend.Status().Founding // first: it ends after the state has its limits
	l := s.Backend.Machine().Limits()
	if l == (kv.Limits{}) {
		if l = s.Limits; !founding {
			l.HistorySpareBytes = 0
		}
	}
	if l.LeaseMillisMin == 0 { // there can be no leases yet
		l.Leases, l.LeaseMillisMin, l.ValueBytes = s.Limits.Leases, s.Limits.LeaseMillisMin, s.Limits.ValueBytes
	}
	l.MemoryBytes = 0 // the leader's to set
	return l
}

// IsHistoryComplete reports whether every revision is still readable.
func IsHistoryComplete(m *kv.Machine) bool { return m.Version() > 1 && m.Compacted() == 0 }

// SwitchToVersion4 is the command by which an operator gives an upgraded cluster the defaults of a
// new one, and with them version 4 of the data.
const SwitchToVersion4 = "`lockstep kv limits --history-time 15m --history-spare-bytes 2GiB`"

// HistoryAdvice says how a cluster whose history has two fixed limits gets the default of new
// clusters; empty for other clusters.
func (s *Service) HistoryAdvice() string {
	l := s.CurrentLimits()
	if l.HistorySpareBytes > 0 || l.HistoryBytes == 0 || l.HistoryMillis == 0 || s.UnreadyReason() != "" {
		return ""
	}
	advice := fmt.Sprintf("The history ends after %v, also on a quiet cluster. For the default of "+
		"new clusters, run %s.", time.Duration(l.HistoryMillis)*time.Millisecond, SwitchToVersion4)
	if s.Backend.Machine().Version() < 4 {
		advice += " That also allows long keys in etcd's API. Afterwards earlier builds can't open the data."
	}
	return advice
}

// limitFields pairs the limits of the API with those of the store.
func limitFields(l *kvpb.Limits, state *kv.Limits) map[**uint64]*uint64 {
	return map[**uint64]*uint64{
		&l.HistoryBytes: &state.HistoryBytes, &l.HistoryMillis: &state.HistoryMillis, &l.TxnOperations: &state.TxnOperations,
		&l.RequestKeys: &state.RequestKeys, &l.RequestKeyMillis: &state.RequestKeyMillis, &l.Leases: &state.Leases, &l.LeaseMillisMin: &state.LeaseMillisMin,
		&l.HistorySpareBytes: &state.HistorySpareBytes,
	}
}

func LimitsOf(state kv.Limits) *kvpb.Limits {
	l := &kvpb.Limits{}
	for field, value := range limitFields(l, &state) {
		*field = value
	}
	return l
}

// ChangeLimits makes the command that changes what is set, nil if nothing is, and returns the limits after it.
func (s *Service) ChangeLimits(change *kvpb.Limits) (command *kv.Command, limits kv.Limits, err error) {
	limits = s.CurrentLimits()
	changes := false
	if change != nil {
		for field, value := range limitFields(change, &limits) {
			if *field != nil {
				*value, changes = **field, true
			}
		}
	}
	if !changes {
		return nil, limits, nil
	}
	// Programs that know only these two limits get a history that ends where they say. But to ask
	// for a longer time must not make it smaller.
	sooner := limits.HistoryMillis < s.CurrentLimits().HistoryMillis
	if change.HistorySpareBytes == nil && (change.HistoryBytes != nil || sooner) {
		limits.HistorySpareBytes = 0
	}
	if limits.LeaseMillisMin == 0 {
		return nil, limits, errors.New("a lease lasts for at least 1 ms")
	}
	set := limits
	if change.Leases == nil && change.LeaseMillisMin == nil { // otherwise the change would need what leases need
		set.Leases, set.LeaseMillisMin, set.ValueBytes = 0, 0, 0
	}
	return &kv.Command{Kind: kv.SetLimits, Limits: &set}, limits, limits.Validate()
}
