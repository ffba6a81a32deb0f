package server

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// This file has the requests of TestOpenAPIConformance. Stories use every optional parameter and
// member. Faults apply to every operation, so they also reveal statuses that the description lacks.

// Lines of headers.
const (
	asJSON    = "Content-Type: application/json\n"
	asText    = "Content-Type: text/plain\n"
	asBytes   = "Content-Type: application/octet-stream\n"
	asEvents  = "Accept: text/event-stream\n"
	inSession = "Lockstep-Session: 5\nLockstep-Sequence: 1\nLockstep-Acknowledged: 0\n"
)

// apiRequest is an HTTP request. line is its method and target.
type apiRequest struct{ line, headers, body string }

// validatedServer is a server whose exchanges must match the description.
type validatedServer struct {
	*testServer
	validator *openAPIValidator
}

// startServer starts a server that has the key "there" at revision 1, and lease 5 without keys.
func (v *openAPIValidator) startServer(t *testing.T, options func(*Options)) validatedServer {
	g := start(t, func(o *Options) {
		o.HeaderBytesMax = 2 * kv.KeyBytesLimit // so that a key can be too long even for a read
		if options != nil {
			options(o)
		}
	})
	g.node.write("there", "v")
	g.node.grant5()
	return validatedServer{g, v}
}

func (s validatedServer) sendUnchecked(r apiRequest) (*http.Response, string) {
	return s.send(r.line, r.headers, cmp.Or(r.body, "-"))
}

// exchange sends a request, and validates it and its response.
func (s validatedServer) exchange(r apiRequest) (*http.Response, string) {
	s.t.Helper()
	r.headers = "X-Request-Id: 1\n" + r.headers
	response, body := s.sendUnchecked(r)
	require.NoError(s.t, s.validator.validate(r, response, body), "%.80s: %s %.400s", r.line, response.Status, body)
	return response, body
}

// expect is exchange for a request whose status is known. It returns the response's headers.
func (s validatedServer) expect(status int, line, headers, body string) http.Header {
	s.t.Helper()
	response, text := s.exchange(apiRequest{line, headers, body})
	require.Equal(s.t, status, response.StatusCode, "%.80s: %.400s", line, text)
	return response.Header
}

// pageSamples has a request for each probe and page.
var pageSamples = []apiRequest{
	{line: "GET /"},
	{line: "GET /livez"},
	{line: "GET /readyz"},
	{line: "GET /healthz"},
	{line: "GET /openapi.yaml"},
	{line: "GET /openapi.json"},
	{line: "GET /docs/"},
	{line: "GET /ui/"},
}

// storeSamples has a request for each other operation. The watch is last, because the node must
// stop to end it.
var storeSamples = []apiRequest{
	{line: "GET /v1/there"},
	{line: "HEAD /v1/there"},
	{line: "GET /keys?prefix=t"},
	{line: "PUT /v1/there?lease=5", headers: asBytes, body: "w"},
	{line: "POST /txn", headers: asText, body: "if exists there; then put there x"},
	{line: "DELETE /v1/there"},
	{line: "DELETE /keys?prefix=t"},
	{line: "POST /compact"},
	{line: "GET /limits"},
	{line: "HEAD /limits"},
	{line: "PUT /limits", headers: asJSON, body: `{"request_keys":7}`},
	{line: "POST /leases?ttl=10s"},
	{line: "GET /leases"},
	{line: "GET /leases/5"},
	{line: "POST /leases/5/keep-alive"},
	{line: "DELETE /leases/5"},
	{line: "POST /sessions"},
	{line: "DELETE /sessions/5"},
	{line: "GET /watch?prefix=t"},
}

// openAPIFault is a state of a server, or a change to all requests. All fields are optional.
type openAPIFault struct {
	options func(*Options)
	node    func(*fakeNode)
	request func(*apiRequest)
}

// sendSamples sends every sample under a fault. Any response passes if it is described.
func (s validatedServer) sendSamples(f openAPIFault) {
	if f.node != nil {
		f.node(s.node)
	}
	for _, r := range slices.Concat(pageSamples, storeSamples) {
		if strings.HasPrefix(r.line, "GET /watch") {
			close(s.node.stopping)
		}
		if f.request != nil {
			f.request(&r)
		}
		s.exchange(r)
	}
}

func openAPIFaults(t *testing.T) map[string]openAPIFault {
	callers := fmt.Sprintf(`[{name: part, role: read, prefix: a/, token: %q},
		{name: both, role: write, prefix: a/, read-prefix: b/, token: %q}]`,
		access.Hash(readerToken), access.Hash(writerToken))
	restrict := func(o *Options) { o.Access = openAccessList(t, callers) }
	redirect := func(o *Options) { o.Writes, o.FollowerReads = WritesRedirect, false }
	wait := func(o *Options) { o.Waiting = func() string { return "its log is damaged" } }
	isAny := func(*kv.Command) bool { return true }
	isNew := func(c *kv.Command) bool { return c.BatchVersion() > 1 }
	addsData := func(c *kv.Command) bool { return c.Cost().Puts > 0 || c.Kind == kv.GrantLease }
	behind := cluster.Reply{Outcome: cluster.Done, Result: kv.Result{Status: kv.NeedsUpgrade}}
	full := cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonDataFull}
	return map[string]openAPIFault{
		"no fault":          {},
		"follower":          {options: redirect, node: func(n *fakeNode) { n.follow("127.0.0.1:9") }},
		"not ready":         {options: wait, node: reportTrouble},
		"overloaded":        {node: refuseAll(cluster.ReasonOverloaded)},
		"no leader":         {node: refuseAll(cluster.ReasonNoLeader)},
		"outcome unknown":   {node: answerWrites(isAny, cluster.Reply{Outcome: cluster.Unknown})},
		"members behind":    {node: answerWrites(isNew, behind)},
		"data full":         {node: answerWrites(addsData, full)},
		"no token":          {options: restrict},
		"unknown token":     {options: restrict, request: addHeaders("Lockstep-Token: unknown")},
		"reader":            {options: restrict, request: addHeaders("Authorization: Bearer " + readerToken)},
		"writer":            {options: restrict, request: addHeaders("Authorization: Bearer " + writerToken)},
		"unknown host":      {options: func(o *Options) { o.AllowedHosts = []string{"other"} }},
		"too many headers":  {request: addHeaders(strings.Repeat("A: b\n", 200))},
		"unknown parameter": {request: addUnknownParameter},
		"no body":           {request: func(r *apiRequest) { r.body = "" }},
		"encoded body":      {request: changeBody(addHeaders("Content-Encoding: br"))},
		"long body": {options: func(o *Options) { o.ValueBytesMax = 100 },
			request: changeBody(func(r *apiRequest) { r.body += strings.Repeat(" ", 20<<10) })},
	}
}

// reportTrouble gives a node everything that /healthz can report.
func reportTrouble(n *fakeNode) {
	n.set(func(st *cluster.Status) {
		st.Ready = false
		st.Slow = []cluster.SlowNode{{ID: 1, Cause: cluster.SlowDisk}, {ID: 2, Cause: cluster.SlowCPU},
			{ID: 3, Cause: cluster.SlowLink}}
		st.Contradictions = []cluster.Contradiction{{Kind: cluster.DivergedLogs, Peer: 2, Index: 7}}
		for state := cluster.NotReplaced; state <= cluster.ReplacementComplete; state++ {
			st.Replacements = append(st.Replacements, cluster.ReplacementStatus{Node: 2, State: state})
		}
	})
}

func (n *fakeNode) refuseWatches(err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.watch = err
}

func refuseAll(reason cluster.Reason) func(*fakeNode) {
	return func(n *fakeNode) {
		n.refuse(reason)
		n.refuseWatches(&cluster.Rejection{Outcome: cluster.Refused, Reason: reason})
	}
}

func answerWrites(match func(*kv.Command) bool, reply cluster.Reply) func(*fakeNode) {
	return func(n *fakeNode) {
		n.answerBy(func(r *Request) (cluster.Reply, bool) { return reply, r.Kind == Write && match(&r.Command) })
	}
}

func addHeaders(lines string) func(*apiRequest) {
	return func(r *apiRequest) { r.headers += lines }
}

// addUnknownParameter leaves out the pages, which ignore their query.
func addUnknownParameter(r *apiRequest) {
	if !slices.Contains(pageSamples, *r) {
		path, _, _ := strings.Cut(r.line, "?")
		r.line = path + "?unknown=1"
	}
}

// changeBody limits a change to the requests that have a body.
func changeBody(change func(*apiRequest)) func(*apiRequest) {
	return func(r *apiRequest) {
		if r.body != "" {
			change(r)
		}
	}
}

var openAPIStories = map[string]func(validatedServer){
	"reads":        validatedServer.readKeys,
	"writes":       validatedServer.writeKeys,
	"lists":        validatedServer.listKeys,
	"transactions": validatedServer.applyTransactions,
	"retries":      validatedServer.retryWrites,
	"history":      validatedServer.compactHistory,
	"watches":      validatedServer.watchKeys,
	"leases":       validatedServer.useLeases,
	"pages":        validatedServer.getPages,
}

func (s validatedServer) readKeys() {
	s.expect(201, "PUT /v1/leased?lease=5", asBytes, "v")
	for _, method := range []string{"GET", "HEAD"} {
		s.expect(200, method+" /v1/leased?revision=2&consistency=stale", `If-Match: "2"`, "")
		s.expect(304, method+" /v1/leased", `If-None-Match: "2"`, "")
		s.expect(404, method+" /v1/absent", "", "")
		s.expect(409, method+" /v1/there?revision=999", "", "")
		s.expect(412, method+" /v1/there", `If-Match: "7"`, "")
		s.expect(414, method+" /v1/"+strings.Repeat("k", kv.KeyBytesLimit+1), "", "")
	}
}

func (s validatedServer) writeKeys() {
	s.expect(201, "PUT /v1/new?ttl=10s", asBytes+"If-None-Match: *", "v")
	s.expect(200, "PUT /v1/there?lease=0x5", asBytes+`If-Match: "1"`, "\xff")
	s.expect(404, "PUT /v1/there?lease=6", asBytes, "v")
	s.expect(412, "PUT /v1/absent", asBytes+"If-Match: *", "v")
	s.expect(414, "PUT /v1/"+strings.Repeat("k", 2000), asBytes, "v")
	s.expect(412, "DELETE /v1/there", "If-None-Match: *", "")
	s.expect(204, "DELETE /v1/there", "If-Match: *", "")
	s.expect(414, "DELETE /v1/"+strings.Repeat("k", kv.KeyBytesLimit+1), "", "")
	s.expect(200, "DELETE /keys?from=a&to=z", "", "")
}

func (s validatedServer) listKeys() {
	s.expect(201, "PUT /v1/a", asBytes, "v")
	s.expect(201, "PUT /v1/b?lease=5", asBytes, "v")
	s.expect(200, "GET /keys?from=a&to=z&skip=1&limit=1&order=descending&encoding=base64", "", "")
	s.expect(200, "GET /keys?prefix=&only=keys&revision=2&consistency=stale", "", "")
	s.expect(200, "GET /keys?only=count", "", "")
	s.expect(409, "GET /keys?revision=999", "", "")
}

// In base64, "/w==" is the byte 0xff, "/g==" is 0xfe, and "/Q==" is 0xfd.
const (
	txnOfPuts = `{"success": [
		{"put": {"key": "there", "value": "w", "lease": 5, "previous": true}},
		{"put": {"key": "a", "value": "v", "lease": "0x5"}},
		{"put": {"key": "b", "value": "v"}},
		{"put": {"key_base64": "/w==", "value_base64": "/w=="}}]}`
	txnOfCompares = `{"compares": [
		{"key": "there", "target": "lease", "number": "5"},
		{"key": "a", "range_end": "c", "target": "version", "relation": ">", "number": 0},
		{"prefix": "a", "target": "create_revision", "relation": "<", "number": 9},
		{"prefix_base64": "/w==", "target": "mod_revision", "relation": "!=", "number": 1},
		{"key_base64": "/g==", "range_end_base64": "AA==", "value_base64": "/w=="},
		{"key": "b", "target": "value", "relation": "=", "value": "v"}],
	"success": [
		{"put": {"key": "a", "keep_value": true}},
		{"put": {"key": "there", "value": "x", "keep_lease": true}}]}`
	txnOfRanges = `{"success": [
		{"range": {"key": "a", "range_end": "z", "limit": 1, "reverse": true, "revision": 2}},
		{"range": {"key_base64": "/g==", "range_end_base64": "AA==", "bytes_max": 100}},
		{"range": {"prefix": "", "keys_only": true}},
		{"range": {"prefix_base64": "/w==", "count_only": true}}]}`
	txnOfDeletes = `{"compares": [{"key": "there"}], "failure": [{"transaction": {"success": [
		{"delete": {"key": "a", "range_end": "c", "previous": true}},
		{"delete": {"key_base64": "/Q==", "range_end_base64": "/g=="}},
		{"delete": {"prefix_base64": "/w==", "previous": true}},
		{"transaction": {"success": [{"range": {"key": "there"}}, {"delete": {"prefix": "t"}}]}}]}}]}`
)

func (s validatedServer) applyTransactions() {
	for _, txn := range []string{txnOfPuts, txnOfCompares, txnOfRanges, txnOfDeletes} {
		s.expect(200, "POST /txn", asJSON, txn)
	}
	s.expect(404, "POST /txn", asJSON, `{"success": [{"put": {"key": "a", "lease": "6"}}]}`)
	s.expect(404, "POST /txn", asJSON, `{"success": [{"put": {"key": "absent", "keep_value": true}}]}`)
	s.expect(409, "POST /txn", asJSON, `{"success": [{"range": {"key": "a", "revision": 999}}]}`)
	s.expect(200, "PUT /limits", asJSON, `{"txn_operations": 1}`)
	s.expect(400, "POST /txn", asJSON, txnOfPuts)
	s.node.force(cluster.Reply{Outcome: cluster.Done}) // a reply without the transaction's reads
	s.expect(200, "POST /txn", asText, "then get a")
}

// retryWrites sends each write that can be retried safely in a session, and with a request key.
func (s validatedServer) retryWrites() {
	opened := s.expect(201, "POST /sessions", "Lockstep-Nonce: "+strings.Repeat("0f", 16), "")
	s.expect(204, "DELETE "+opened.Get("Location"), "", "")
	s.expect(410, "DELETE "+opened.Get("Location"), "", "")
	s.expect(200, "PUT /limits", asJSON, `{"history_bytes": 1000, "history_millis": 1000, "history_spare_bytes": 0,
		"request_keys": 1, "request_key_millis": 60000, "leases": 9, "lease_millis_min": 1000}`)
	s.expect(201, "PUT /v1/first", asBytes+"Lockstep-Request-Key: used", "v")
	for _, r := range []apiRequest{
		{line: "PUT /v1/there", headers: asBytes, body: "v"},
		{line: "DELETE /v1/there"},
		{line: "DELETE /keys?prefix=t"},
		{line: "POST /txn", headers: asText, body: "then put a b"},
	} {
		s.expect(409, r.line, r.headers+"Lockstep-Request-Key: used", r.body)
		s.expect(410, r.line, r.headers+inSession, r.body)
		s.expect(507, r.line, r.headers+"Lockstep-Request-Key: new", r.body)
	}
}

func (s validatedServer) compactHistory() {
	s.node.write("there", "w")
	s.node.write("there", "x")
	s.expect(409, "POST /compact?revision=999", "", "")
	s.expect(200, "POST /compact?revision=3", "", "")
	for _, line := range []string{"GET /v1/there", "HEAD /v1/there", "GET /keys", "GET /watch", "POST /compact"} {
		s.expect(410, line+"?revision=1", "", "")
	}
	s.expect(410, "POST /txn", asJSON, `{"success": [{"range": {"key": "there", "revision": 1}}]}`)
	s.expect(200, "GET /watch?revision=1", asEvents, "") // the refusal is an event
	s.expect(410, "GET /watch?revision=1", asEvents+"Last-Event-ID: compacted", "")
}

func (s validatedServer) watchKeys() {
	instance := s.expect(200, "GET /keys", "", "").Get("Lockstep-Instance")
	s.expect(200, "POST /txn", asJSON, txnOfPuts)
	s.expect(200, "POST /txn", asJSON, txnOfDeletes)
	// The changes of this revision take two lines.
	s.expect(200, "POST /txn", asText, "then put x "+strings.Repeat("v", 1<<20)+"; then put y v")
	close(s.node.stopping)
	for _, accept := range []string{"", asEvents} {
		s.expect(200, "GET /watch?revision=2&previous=true&progress=true", accept, "")
		s.expect(200, "GET /watch?from=a&to=c&only=puts&encoding=base64", accept+"Last-Event-ID: 1", "")
		s.expect(200, "GET /watch?key=there&instance="+instance, accept, "")
	}
	s.node.refuseWatches(watch.ErrOtherCluster)
	s.expect(409, "GET /watch", "", "")
}

func (s validatedServer) useLeases() {
	s.expect(201, "POST /leases?ttl=10s&lease=6", "", "")
	s.expect(409, "POST /leases?ttl=10s&lease=6", "", "")
	s.expect(201, "PUT /v1/a?lease=5", asBytes, "v")
	s.expect(201, "PUT /v1/%FF?lease=5", asBytes, "v")
	s.expect(200, "GET /leases?after=1&limit=1&details=true", "", "")
	for _, line := range []string{"GET /leases/7", "DELETE /leases/7", "POST /leases/7/keep-alive"} {
		s.expect(404, line, "", "")
	}
}

func (s validatedServer) getPages() {
	s.expect(302, "GET /", "Accept: text/html", "")
	s.expect(431, "GET /", "A: "+strings.Repeat("b", 2*s.HeaderBytesMax), "")
}
