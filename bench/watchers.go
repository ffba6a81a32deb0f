package bench

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// unwatchedKeys is where the numbers of keys begin that are watched and never written.
	unwatchedKeys = 1 << 40
	// deliveryTimeout bounds how long a change may take to its watchers.
	deliveryTimeout = 30 * time.Second
	// serialBytes are those of a value that no other one has.
	serialBytes = 16
)

// watch opens watches. done ends them.
func (s *Subject) watch(ctx context.Context, ranges []driver.Range, seen func(watch int, value []byte)) (done func() error, err error) {
	w, ok := s.opened[0].(driver.Watcher)
	if !ok {
		return nil, fmt.Errorf("%s: %s has no watches", s.Name, s.Driver.Name)
	}
	ctx, cancel := context.WithCancel(ctx)
	ended, err := w.Watch(ctx, ranges, seen)
	if err != nil {
		cancel()
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	return func() error {
		cancel()
		return ended()
	}, nil
}

// meeting brings together when writes were acknowledged and when their watcher saw them.
type meeting struct {
	mu     sync.Mutex
	acked  map[uint64]time.Time // and not seen
	seen   map[uint64]struct{}  // and not acknowledged
	delays load.Latencies
}

// serialOf is what only one value has.
func serialOf(value []byte) uint64 {
	n, _ := strconv.ParseUint(string(value[:min(len(value), serialBytes)]), 16, 64) // another client's value meets no acknowledgement
	return n
}

func (m *meeting) acknowledged(value []byte) {
	now, serial := time.Now(), serialOf(value)
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, early := m.seen[serial]; early {
		delete(m.seen, serial)
		m.delays.Add(0)
		return
	}
	m.acked[serial] = now
}

func (m *meeting) saw(_ int, value []byte) {
	now, serial := time.Now(), serialOf(value)
	m.mu.Lock()
	defer m.mu.Unlock()
	at, late := m.acked[serial]
	if !late {
		m.seen[serial] = struct{}{}
		return
	}
	delete(m.acked, serial)
	m.delays.Add(now.Sub(at))
}

// missing is how many writes their watcher has not seen yet.
func (m *meeting) missing() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.acked)
}

// announcer tells a meeting which writes were acknowledged.
type announcer struct {
	load.Client
	meeting *meeting
}

func (a announcer) Do(ctx context.Context, o *workload.Operation) load.Answer {
	answer := a.Client.Do(ctx, o)
	if o.Kind == history.Put && answer.Outcome == history.Done {
		a.meeting.acknowledged(o.Value)
	}
	return answer
}

// Delays are the times from the acknowledgement of each write until a watcher of all keys has it. One that sees it before the client knows counts as 0.
func (s *Subject) Delays(ctx context.Context, m Model, progress func(load.Progress)) (load.Latencies, error) {
	all := s.workload.Writer(0).Write(workload.Step{Kind: workload.DeleteRange, Count: s.Workload.Keys})
	meets := &meeting{acked: map[uint64]time.Time{}, seen: map[uint64]struct{}{}}
	done, err := s.watch(ctx, []driver.Range{{Key: all.Key, End: all.End}}, meets.saw)
	if err != nil {
		return load.Latencies{}, err
	}
	announcing := *s
	announcing.clients = nil
	for _, c := range s.clients {
		announcing.clients = append(announcing.clients, announcer{c, meets})
	}
	_, err = announcing.Run(ctx, m, progress)
	for end := time.Now().Add(deliveryTimeout); err == nil && meets.missing() > 0; {
		if !wait.For(ctx, answerPause) || time.Now().After(end) {
			err = fmt.Errorf("%s: %d writes did not reach their watcher within %v", s.Name, meets.missing(), deliveryTimeout)
		}
	}
	if failed := done(); err == nil {
		err = failed
	}
	meets.mu.Lock()
	defer meets.mu.Unlock()
	return meets.delays, err
}

// Spreads has so many watchers of one key, writes it a few times, and returns the times from each acknowledgement until the last of them has the change.
func (s *Subject) Spreads(ctx context.Context, watchers, rounds int) (all []time.Duration, err error) {
	source, writer := s.workload.Source(0, 0), s.workload.Writer(0)
	key := slices.Clone(writer.Write(workload.Step{Kind: history.Get}).Key)
	var left atomic.Int64
	last := make(chan time.Time, 1)
	done, err := s.watch(ctx, slices.Repeat([]driver.Range{{Key: key}}, watchers), func(int, []byte) {
		if left.Add(-1) == 0 {
			last <- time.Now()
		}
	})
	if err != nil {
		return nil, err
	}
	for range rounds {
		left.Store(int64(watchers))
		o := writer.Write(source.Put(0))
		if a := s.clients[0].Do(ctx, &o); a.Outcome != history.Done {
			err = fmt.Errorf("%s: a write had no result: %w", s.Name, a.Err)
			break
		}
		acknowledged := time.Now()
		select {
		case at := <-last:
			all = append(all, max(0, at.Sub(acknowledged)))
		case <-time.After(deliveryTimeout):
			err = fmt.Errorf("%s: %d of %d watchers did not get a write within %v", s.Name, left.Load(), watchers, deliveryTimeout)
		case <-ctx.Done():
			err = ctx.Err()
		}
		if err != nil {
			break
		}
	}
	if failed := done(); err == nil {
		err = failed
	}
	return all, err
}

// Beside measures the load alone and beside so many watchers of other keys, in turns: alone, beside, beside, alone. It returns the operations per second.
func (s *Subject) Beside(ctx context.Context, m Model, watchers, rounds int, progress func(round int, p load.Progress)) (alone, beside []float64, err error) {
	writer := s.workload.Writer(0)
	ranges := make([]driver.Range, watchers)
	for i := range ranges {
		ranges[i].Key = slices.Clone(writer.Write(workload.Step{Kind: history.Get, Key: unwatchedKeys + uint64(i)}).Key)
	}
	measure := func(round int, to *[]float64) error {
		r, err := s.Run(ctx, m, func(p load.Progress) { progress(round, p) })
		if err == nil {
			*to = append(*to, r.Rate())
		}
		return err
	}
	for round := 0; round < rounds; round += 2 {
		if err := measure(round, &alone); err != nil {
			return alone, beside, err
		}
		done, err := s.watch(ctx, ranges, func(int, []byte) {})
		if err != nil {
			return alone, beside, err
		}
		for next := round; next < min(round+2, rounds) && err == nil; next++ {
			err = measure(next, &beside)
		}
		if failed := done(); err == nil {
			err = failed
		}
		if err == nil && round+1 < rounds {
			err = measure(round+1, &alone)
		}
		if err != nil {
			return alone, beside, err
		}
	}
	return alone, beside, nil
}
