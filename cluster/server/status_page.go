package server

import (
	"bytes"
	"math"
	"net/http"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
)

// adminRoot is a page for browsers and an index for everybody else.
func (s *Server) adminRoot(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Vary", "Accept")
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	if !strings.Contains(r.Header.Get("Accept"), "text/html") {
		answer(w, plainText, []byte(adminIndex))
		return
	}
	h.Set("Content-Security-Policy", "frame-ancestors 'none'") // what a page can't say of itself; the page says the rest
	h.Set("Referrer-Policy", "no-referrer")
	var page bytes.Buffer
	if err := statuspage.Write(&page, s.reading(r.URL.Query().Has("still")), s.history); err != nil {
		s.o.Logger.Error("the status page can't be made", "error", err.Error())
		http.Error(w, "the status page can't be made: see the node's log", http.StatusInternalServerError)
		return
	}
	answer(w, "text/html; charset=utf-8", page.Bytes())
}

func (s *Server) reading(still bool) statuspage.Reading {
	m := s.o.Backend.Machine()
	watches, _ := s.watches.behind()
	return statuspage.Reading{
		Now: time.Now(), Began: s.began, Cluster: s.o.Cluster, Version: s.o.Version, Status: s.o.Backend.Status(), Unready: s.unready(),
		Keys: m.Stats().Keys, DataBytes: m.DataBytes(), Leases: m.LeaseCount(), Watches: watches, Pages: s.o.AdminAddresses, Settings: s.o.Settings, Still: still,
		HistoryBytes: m.HistoryBytes(), HistoryAge: time.Duration(m.HistoryMillis()) * time.Millisecond,
		HistoryAdvice: s.historyAdvice(), HistoryComplete: historyComplete(m),
		ConfigWarnings: s.o.Warnings,
	}
}

// LeaderChanged tells the status page of an election, or with leader 0 that none is known any more. It does not block.
func (s *Server) LeaderChanged(term, leader uint64) {
	s.history.LeaderChanged(time.Now(), term, leader)
}

// watch feeds the status page until the server stops.
func (s *Server) watch() {
	looks, samples := time.NewTicker(statuspage.LookInterval), time.NewTicker(statuspage.SampleInterval)
	defer looks.Stop()
	defer samples.Stop()
	last := s.tally()
	for {
		select {
		case <-s.draining:
			return
		case <-looks.C:
			s.history.Look(time.Now(), s.o.Backend.Status().Peers)
		case <-samples.C:
			now := s.tally()
			s.history.Add(now.since(&last))
			last = now
		}
	}
}

// tally is what was counted up to a moment.
type tally struct {
	at            time.Time
	reads, writes statuspage.Distribution
	machine       *kv.Machine
	revision      uint64
}

func (s *Server) tally() tally {
	m := s.o.Backend.Machine()
	return tally{at: time.Now(), reads: s.metrics.distribution(methodGet, methodHead), writes: s.metrics.distribution(methodPut, methodDelete),
		machine: m, revision: m.Revision()}
}

// since is what happened between two tallies; not a number where that can't be told.
func (t *tally) since(before *tally) statuspage.Sample {
	seconds := t.at.Sub(before.at).Seconds()
	out := statuspage.Sample{At: t.at, Applied: math.NaN()}
	if t.machine == before.machine { // else a snapshot took its place, and jumped ahead
		out.Applied = float64(t.revision-before.revision) / seconds
	}
	summary := func(now, before statuspage.Distribution) (rate float64, latency statuspage.Latency) {
		added, ok := now.Since(before)
		if !ok {
			return math.NaN(), latency
		}
		return float64(added.Count()) / seconds, added.Latency()
	}
	out.Reads, out.ReadLatency = summary(t.reads, before.reads)
	out.Writes, out.WriteLatency = summary(t.writes, before.writes)
	return out
}

// distribution is how long operations took, whichever way they came.
func (m *metrics) distribution(of ...method) statuspage.Distribution {
	d := statuspage.Distribution{}
	for t := range m.histograms {
		for _, k := range of {
			if o := m.histograms[t][k].Load(); o != nil {
				var out dto.Metric
				if err := (*o).(prometheus.Metric).Write(&out); err != nil {
					panic(err) // a histogram always can
				}
				d.Include(out.GetHistogram())
			}
		}
	}
	return d
}
