package httpapi

import (
	_ "embed"
	"encoding/json"
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// pages are the documents outside of the keys.
var pages = map[string]func(*exchange){
	"/":             (*exchange).serveIndex,
	"/livez":        (*exchange).serveLivez,
	"/readyz":       (*exchange).serveReadyz,
	"/healthz":      (*exchange).serveHealthz,
	"/openapi.yaml": (*exchange).serveOpenAPIYAML,
	"/openapi.json": (*exchange).serveOpenAPIJSON,
	"/docs":         (*exchange).redirectToDocs,
	"/docs/":        (*exchange).serveDocs,
}

// servePage answers everything outside of keys and sessions. Queries are ignored: probes and browsers add their own.
func (x *exchange) servePage() {
	serve, ok := pages[x.path]
	if !ok {
		x.writeProblem(problemPath, "Keys are under "+KeyPrefix+", the API's description under /docs/.", nil)
		return
	}
	x.method = service.MethodPage
	if x.r.Method != http.MethodGet && x.r.Method != http.MethodHead {
		x.respondWithAllow("GET, HEAD, OPTIONS")
		return
	}
	serve(x)
}

// writeText answers with a document of its own.
func (x *exchange) writeText(status int, contentType string, body []byte) {
	h := x.w.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Length", strconv.Itoa(len(body)))
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	x.writeHeader(status)
	if x.r.Method != http.MethodHead {
		x.w.Write(body)
	}
}

const plainText = "text/plain; charset=utf-8"

// serveLivez says that the process serves. It asks nothing of the node, so that losing a quorum gets no process restarted.
func (x *exchange) serveLivez() { x.writeText(http.StatusOK, plainText, []byte("ok\n")) }

// serveReadyz says whether this node can serve: a leader is known, the node keeps up with it, and it is not stopping.
func (x *exchange) serveReadyz() {
	if reason := x.s.UnreadyReason(); reason != "" {
		x.writeNotReady(plainText, []byte(reason+"\n"))
		return
	}
	x.writeText(http.StatusOK, plainText, []byte("ready\n"))
}

func (x *exchange) writeNotReady(contentType string, body []byte) {
	x.w.Header().Set("Retry-After", "1")
	x.writeText(http.StatusServiceUnavailable, contentType, body)
}

// healthDocument is the body of /healthz.
type healthDocument struct {
	Ready   bool   `json:"ready"`
	Reason  string `json:"reason,omitempty"`
	Cluster string `json:"cluster"`
	Node    uint64 `json:"node"`
	Role    string `json:"role"`
	Term    uint64 `json:"term"`
	Leader  uint64 `json:"leader"`
	Version string `json:"version"`
}

func (x *exchange) serveHealthz() {
	st := x.s.Backend.Status()
	reason := x.s.UnreadyReason()
	body, err := json.Marshal(healthDocument{reason == "", reason, x.s.Cluster, st.ID, service.RoleName(st.Role.State), st.Role.Term,
		st.Role.Leader, x.s.Version})
	if err != nil {
		panic(err) // a struct of strings and numbers
	}
	body = append(body, '\n')
	if reason != "" {
		x.writeNotReady("application/json", body)
		return
	}
	x.writeText(http.StatusOK, "application/json", body)
}

const indexText = `Lockstep

  /v1/{key}      GET, HEAD, PUT, DELETE: everything after /v1/ is the key
  /keys          GET lists keys: /keys?prefix=a
                 DELETE /keys?prefix=a deletes them
  /watch         GET reports changes as they happen: /watch?prefix=a
  /txn           POST applies a transaction
  /leases        GET lists leases, POST /leases?ttl=10s grants one
                 GET /leases/{lease} shows it, DELETE revokes it
                 POST /leases/{lease}/keep-alive renews it
  /compact       POST gives the memory of old revisions back
  /limits        GET returns the limits that all nodes share, PUT changes them
  /sessions      POST opens a session, DELETE /sessions/{session} closes it
  /docs/         the API's description; /openapi.yaml and /openapi.json for programs
  /livez         200 while the process serves
  /readyz        200 while this node can serve operations; /healthz the same as JSON
`

func (x *exchange) serveIndex() { x.writeText(http.StatusOK, plainText, []byte(indexText)) }

func (x *exchange) serveOpenAPIYAML() {
	x.writeText(http.StatusOK, "application/yaml", x.s.description.YAML)
}
func (x *exchange) serveOpenAPIJSON() {
	x.writeText(http.StatusOK, "application/json", x.s.description.JSON)
}

// serveDocs shows the description to people. The page needs nothing from elsewhere, and no script.
func (x *exchange) serveDocs() {
	x.w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
	x.writeText(http.StatusOK, "text/html; charset=utf-8", x.s.description.HTML)
}

func (x *exchange) redirectToDocs() {
	x.w.Header().Set("Location", "/docs/")
	x.writeText(http.StatusMovedPermanently, plainText, []byte("See /docs/\n"))
}
