package etcdhttp

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// newPages returns the handlers of all paths outside the gateway. As in etcd, they need no token.
func (s *server) newPages() *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("/metrics", s.withinBudget(s.EtcdMetricsHandler()))
	mux.HandleFunc("GET /version", serveVersion)
	mux.HandleFunc("GET /health", s.serveHealth)
	serializable, linearizable := check{"serializable_read", s.whyNoLocalRead}, check{"linearizable_read", s.whyNoRead}
	// A node that is loading a snapshot has no local state, and is alive.
	handleChecks(mux, "/livez", check{serializable.name, func(context.Context) string { return "" }})
	handleChecks(mux, "/readyz", serializable, linearizable)
	// etcd's /readyz includes these two checks. Here a learner serves all requests, and so do the
	// sound nodes that have noticed a contradiction, so neither makes a node unready.
	handleCheck(mux, "/readyz/non_learner", check{"non_learner", s.whyNoVoter})
	handleCheck(mux, "/readyz/data_corruption", check{"data_corruption", s.whyCorrupt})
	return mux
}

func (x *exchange) servePage() {
	if _, pattern := x.s.pages.Handler(x.r); pattern == "" {
		x.refuse(http.StatusNotFound, "Not Found: etcd's port serves POST below /v3/, "+
			"and GET of /version, /health, /livez, /readyz and /metrics")
		return
	}
	if !x.isReceived {
		admission.RespondBeforeBody(x.w, x.r)
	}
	x.limitWriteTime()
	x.s.pages.ServeHTTP(x.w, x.r)
}

// serveOptions responds to OPTIONS, with which HAProxy probes by default. As in etcd, every path
// succeeds once the node has begun to serve, whatever its health is.
func (x *exchange) serveOptions() {
	why := x.s.UnreadyReason() // this may close WasReady
	select {
	case <-x.s.WasReady:
		x.writeHeader(http.StatusOK)
	default:
		x.refuse(http.StatusServiceUnavailable, why)
	}
}

// metricsPageBytes estimates the memory of the gathered series while they are sent.
const metricsPageBytes = 1 << 20

// withinBudget runs the handler of the metrics within the budget for calls without a token.
func (s *server) withinBudget(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		download := admission.NewDownload(s.Anonymous, w, r)
		defer download.Close()
		if !download.Reserve(r.Context(), admission.Size{Own: metricsPageBytes}, s.RequestTimeout) {
			http.Error(w, "too many clients are reading this page", http.StatusServiceUnavailable)
			return
		}
		h.ServeHTTP(timedWriter{w, download}, r)
	})
}

// timedWriter is a response whose client can be evicted for reading too slowly.
type timedWriter struct {
	http.ResponseWriter
	download *admission.Transfer
}

func (w timedWriter) Write(b []byte) (int, error) {
	if !w.download.Write(w.ResponseWriter, b) {
		return 0, errNotSent
	}
	return len(b), nil
}

func writeJSON(w http.ResponseWriter, httpStatus int, document any) {
	body, _ := json.Marshal(document) // strings always have an encoding
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(httpStatus)
	w.Write(body)
}

func serveVersion(w http.ResponseWriter, _ *http.Request) {
	writeJSON(w, http.StatusOK, struct {
		Server  string `json:"etcdserver"`
		Cluster string `json:"etcdcluster"`
		Storage string `json:"storage"`
	}{etcd.Version, etcd.MinorVersion, etcd.MinorVersion})
}

// serveHealth reports, with etcd's reasons, whether the node has no alarm and serves a read.
func (s *server) serveHealth(w http.ResponseWriter, r *http.Request) {
	query, own, reason := r.URL.Query(), s.Backend.Status(), ""
	whyNoRead, needsLeader := s.whyNoRead, true
	if query.Get("serializable") == "true" {
		whyNoRead, needsLeader = s.whyNoLocalRead, false
	}
	if etcd.HasNoSpace(&own, s.Backend.Machine()) && !slices.Contains(query["exclude"], "NOSPACE") {
		reason = "ALARM NOSPACE"
	} else if needsLeader && own.Role.Leader == 0 {
		reason = "RAFT NO LEADER"
	} else if why := whyNoRead(r.Context()); why != "" {
		reason = "RANGE ERROR:" + why
	}
	httpStatus := http.StatusOK
	if reason != "" {
		httpStatus = http.StatusServiceUnavailable
	}
	writeJSON(w, httpStatus, map[string]string{"health": fmt.Sprint(reason == ""), "reason": reason})
}

// whyNoLocalRead returns why the node's own state can't be read, or "" if it can.
func (s *server) whyNoLocalRead(context.Context) string {
	if _, _, _, f := s.Get([]byte{0}); f != nil {
		return f.Title
	}
	return ""
}

// whyNoRead returns why the node serves no linearizable read, or "" if it has just served one.
func (s *server) whyNoRead(ctx context.Context) string {
	if why := s.UnreadyReason(); why != "" {
		return why
	}
	if _, f := s.ReadBarrier(ctx, service.MethodGet); f != nil {
		return f.Title
	}
	return ""
}

func (s *server) whyNoVoter(context.Context) string {
	own := s.Backend.Status()
	if member, _ := own.Membership.Find(own.ID); member.Learner {
		return "not supported for learner"
	}
	return ""
}

func (s *server) whyCorrupt(context.Context) string {
	if len(s.Backend.Status().Contradictions) > 0 {
		return "contradiction; run `lockstep status`"
	}
	return ""
}

// check is a part of a probe. run returns why it fails, or "".
type check struct {
	name string
	run  func(context.Context) string
}

// handleChecks serves a probe in the form of Kubernetes' components: all checks at path, and each
// alone below it. The query may have "verbose", and "exclude" with the name of a check.
func handleChecks(mux *http.ServeMux, path string, all ...check) {
	handleCheck(mux, path, all...)
	for _, c := range all {
		handleCheck(mux, path+"/"+c.name, c)
	}
}

// handleCheck serves one path of a probe.
func handleCheck(mux *http.ServeMux, path string, checks ...check) {
	mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) {
		var report strings.Builder
		query, passed := r.URL.Query(), true
		for _, c := range checks {
			if slices.Contains(query["exclude"], c.name) {
				continue
			}
			if why := c.run(r.Context()); why != "" {
				passed = false
				fmt.Fprintf(&report, "[-]%s failed: %s\n", c.name, why)
			} else {
				fmt.Fprintf(&report, "[+]%s ok\n", c.name)
			}
		}
		switch {
		case !passed:
			http.Error(w, report.String(), http.StatusServiceUnavailable)
		case query.Has("verbose"):
			io.WriteString(w, report.String()+"ok\n")
		default:
			io.WriteString(w, "ok\n")
		}
	})
}
