package service

import (
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// alarm reports in the log and the status that a limit which all clients share is reached. A
// refusal is not enough: the client that gets it is often not the one that holds the most.
type alarm struct {
	things, setting string
	use             func() (used, limit int64)
	inBytes         bool
	held            func(*admission.Connection) int64 // nil if the node does not know the holders
	reason          outcome.Reason                    // of failures that the backend's limit causes
	fullIsNormal    bool                              // only a failure shows that the limit binds

	raisedAt, loggedAt atomic.Int64 // in Unix nanoseconds
}

const (
	// alarmLinger is how long after a refusal the status shows a limit that is still half used.
	// Otherwise a limit that calls reach many times a second would show only by chance.
	alarmLinger = 5 * time.Second
	// alarmLogInterval is the shortest time between two log lines about one limit.
	alarmLogInterval = time.Minute
)

// initAlarms creates an alarm for each limit that one client can use up. The budgets for arriving
// requests and leaving responses need none, since they evict the clients that hold them for long.
func (s *Service) initAlarms() {
	const ofMemory, orCommand = "a part of memory-limit", ", or `lockstep kv limits`"
	m := s.Backend.Machine
	s.inflight = &alarm{things: "the keys and values of requests in progress", setting: ofMemory, inBytes: true,
		use: func() (int64, int64) { return s.Admission.Bytes().Used(), s.InflightBytesMax }}
	s.alarms = []*alarm{
		s.inflight,
		{things: "the requests in progress", setting: "server.pending-max", reason: outcome.ReasonOverloaded,
			use: func() (int64, int64) { return int64(s.Pending()), int64(s.PendingMax) }},
		{things: "watches", setting: "server.watchers-max", reason: outcome.ReasonWatchersFull, held: s.Streams.HeldBy,
			use: func() (int64, int64) { return int64(s.Watches.count()), int64(s.WatchersMax) }},
		{things: "leases", setting: "kv.leases-max" + orCommand, reason: outcome.ReasonLeasesFull,
			use: func() (int64, int64) { return int64(m().LeaseCount()), int64(m().Limits().Leases) }},
		{things: "request keys", setting: "kv.request-keys-max" + orCommand, reason: outcome.ReasonRequestKeysFull,
			use: func() (int64, int64) { return int64(m().RequestKeys()), int64(m().Limits().RequestKeys) }},
		// Abandoned sessions stay until they are evicted, and that harms no client.
		{things: "sessions", setting: "kv.sessions-max", reason: outcome.ReasonSessionExpired, fullIsNormal: true,
			use: func() (int64, int64) { return int64(m().Stats().Sessions), int64(m().Bounds().SessionsMax) }},
	}
	for _, q := range []*admission.Quota{s.Calls, s.Streams, s.Operations} {
		a := &alarm{things: q.Holders, setting: ofMemory, inBytes: true, held: q.HeldBy, use: q.Use}
		s.alarms, q.OnFull = append(s.alarms, a), func() { s.raise(a) }
	}
}

// AddPort adds an alarm for a port's connections, and counts them among the holders of all limits.
// It must be called before l accepts a connection.
func (s *Service) AddPort(name string, l *admission.Listener) {
	a := &alarm{things: "connections to the " + name + " port", held: l.HeldBy, use: l.Use,
		setting: "server.connections-max, or the limit on open files"}
	l.OnFull = func() { s.raise(a) }
	s.ports.Store(l, a)
}

// raise records that a limit has just bound. Apart from its log line it takes no lock.
func (s *Service) raise(a *alarm) {
	now, logged := time.Now().UnixNano(), a.loggedAt.Load()
	a.raisedAt.Store(now)
	if time.Duration(now-logged).Abs() >= alarmLogInterval && a.loggedAt.CompareAndSwap(logged, now) {
		s.Logger.Warn("a limit that all clients share is reached", "warning", s.describe(a))
	}
}

// RaiseAlarm raises the alarm of the backend's limit that has caused a failure, if there is one.
// Most reasons have other causes too, so the limit must be reached, apart from what has just ended.
func (s *Service) RaiseAlarm(f *Failure) {
	for _, a := range s.alarms {
		if a.reason != outcome.ReasonNone && a.reason == outcome.Reason(f.Reason) {
			if used, limit := a.use(); limit > 0 && used >= limit-limit/100 {
				s.raise(a)
			}
		}
	}
}

// LimitWarnings returns sentences, without their periods, about the shared limits that bind.
func (s *Service) LimitWarnings(now time.Time) (list []string) {
	all := slices.Clone(s.alarms)
	for _, a := range s.ports.Range {
		all = append(all, a.(*alarm))
	}
	for _, a := range all {
		used, limit := a.use()
		isFull := used >= limit && !a.fullIsNormal
		wasFull := used >= limit/2 && now.Sub(time.Unix(0, a.raisedAt.Load())).Abs() < alarmLinger
		if limit > 0 && (isFull || wasFull) {
			list = append(list, s.describe(a))
		}
	}
	slices.Sort(list)
	return list
}

// ConfigWarnings returns sentences about the settings and files that an operator should change.
func (s *Service) ConfigWarnings() []string {
	if s.CertificateWarnings == nil {
		return s.Warnings
	}
	return slices.Concat(s.CertificateWarnings(), s.Warnings)
}

// describe returns a sentence that names a limit and, if the node knows it, its largest holder.
func (s *Service) describe(a *alarm) string {
	_, limit := a.use()
	amount := human.Thousands(limit)
	if a.inBytes {
		amount = human.Size(limit)
	}
	text := fmt.Sprintf("%s have reached their limit of %s (%s)", a.things, amount, a.setting)
	if a.held == nil {
		return text
	}
	var ports []*admission.Listener
	for l := range s.ports.Range {
		ports = append(ports, l.(*admission.Listener))
	}
	if holder := admission.LargestHolder(ports, a.held); holder != "" {
		text += "; the largest holder is " + holder
	}
	return text
}
