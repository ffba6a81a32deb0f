package server

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"regexp"
	"slices"
	"sort"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/apidoc"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// spec is the OpenAPI document, generically.
type spec map[string]any

func (s spec) at(path ...string) any {
	var v any = map[string]any(s)
	for _, key := range path {
		m, _ := v.(map[string]any)
		v = s.resolve(m[key])
	}
	return v
}

func (s spec) resolve(v any) any {
	if m, ok := v.(map[string]any); ok {
		if ref, ok := m["$ref"].(string); ok {
			return s.at(strings.Split(strings.TrimPrefix(ref, "#/"), "/")...)
		}
	}
	return v
}

func readSpec(t *testing.T) spec {
	var s map[string]any
	require.NoError(t, yaml.Unmarshal(apidoc.Source, &s))
	return s
}

// documented lists "PUT /v1/{key} 201" and so on.
func (s spec) documented() []string {
	var out []string
	for path, item := range s.at("paths").(map[string]any) {
		for method, op := range item.(map[string]any) {
			if method == "parameters" {
				continue
			}
			for status := range op.(map[string]any)["responses"].(map[string]any) {
				out = append(out, strings.ToUpper(method)+" "+path+" "+status)
			}
		}
	}
	sort.Strings(out)
	return out
}

// scenario brings about one documented response.
type scenario struct {
	target  string // path with the template filled in; empty: as documented
	headers string
	body    string // "-": none
	node    func(*fakeNode)
	options func(*Options)
	denied  bool // the caller may not write what the others find
}

func refusing(r cluster.Reason) func(*fakeNode) { return func(n *fakeNode) { n.refuse(r) } }
func unknown(n *fakeNode)                       { n.force(cluster.Reply{Outcome: cluster.Unknown}) }
func unknownWrites(n *fakeNode) {
	n.answerBy(func(r *Request) (cluster.Reply, bool) {
		return cluster.Reply{Outcome: cluster.Unknown}, r.Kind == Write
	})
}
func following(n *fakeNode) { n.follow("127.0.0.1:9") }
func resulting(s kv.Status) func(*fakeNode) {
	return func(n *fakeNode) {
		n.force(cluster.Reply{Outcome: cluster.Done, Result: kv.Result{Status: s, Session: 5}})
	}
}

const inSession = "Lockstep-Session: 5\nLockstep-Sequence: 1"

// scenarios has exactly what is documented. The key "there" exists at revision 1.
func scenarios(access *access.List) map[string]scenario {
	long := "/v1/" + strings.Repeat("k", 2000)
	noReads := func(o *Options) { o.FollowerReads = false }
	redirecting := func(o *Options) { o.Writes = WritesRedirect }
	listed := func(o *Options) { o.Access = access }
	out := map[string]scenario{
		"PUT /v1/{key} 200":              {target: "/v1/there"},
		"PUT /v1/{key} 201":              {target: "/v1/new"},
		"PUT /v1/{key} 411":              {target: "/v1/new", body: "-"},
		"PUT /v1/{key} 412":              {target: "/v1/there", headers: "If-None-Match: *"},
		"PUT /v1/{key} 413":              {target: "/v1/new", body: strings.Repeat("v", 1<<20+1)},
		"PUT /v1/{key} 415":              {target: "/v1/new", headers: "Content-Encoding: br"},
		"PUT /v1/{key} 507":              {target: "/v1/new", node: refusing(cluster.ReasonDataFull)},
		"DELETE /v1/{key} 204":           {target: "/v1/there", body: "-"},
		"DELETE /v1/{key} 412":           {target: "/v1/there", headers: `If-Match: "77"`, body: "-"},
		"POST /sessions 201":             {},
		"POST /sessions 307":             {node: following, options: redirecting},
		"POST /sessions 400":             {headers: "Lockstep-Nonce: x"},
		"POST /sessions 429":             {node: refusing(cluster.ReasonOverloaded)},
		"POST /sessions 503":             {node: refusing(cluster.ReasonNoLeader)},
		"POST /sessions 504":             {node: unknown},
		"DELETE /sessions/{session} 204": {target: "/sessions/5", node: resulting(kv.OK), body: "-"},
		"DELETE /sessions/{session} 307": {target: "/sessions/5", node: following, options: redirecting, body: "-"},
		"DELETE /sessions/{session} 400": {target: "/sessions/five", body: "-"},
		"DELETE /sessions/{session} 410": {target: "/sessions/5", body: "-"},
		"DELETE /sessions/{session} 429": {target: "/sessions/5", node: refusing(cluster.ReasonOverloaded), body: "-"},
		"DELETE /sessions/{session} 503": {target: "/sessions/5", node: refusing(cluster.ReasonNoLeader), body: "-"},
		"DELETE /sessions/{session} 504": {target: "/sessions/5", node: unknown, body: "-"},
		"GET /keys 200":                  {target: "/keys?prefix=t&limit=1", body: "-"},
		"GET /keys 307":                  {node: following, options: noReads, body: "-"},
		"GET /keys 400":                  {target: "/keys?prefxi=t", body: "-"},
		"GET /keys 409":                  {target: "/keys?revision=999", body: "-"},
		"GET /keys 410": {target: "/keys?revision=1", body: "-",
			node: func(n *fakeNode) { n.write("there", "w") }},
		"GET /keys 429":     {node: refusing(cluster.ReasonOverloaded), body: "-"},
		"GET /keys 503":     {node: refusing(cluster.ReasonNoLeader), body: "-"},
		"DELETE /keys 200":  {target: "/keys?prefix=t", body: "-"},
		"DELETE /keys 400":  {body: "-"},
		"POST /txn 200":     {body: "if exists there; then put there w"},
		"POST /txn 400":     {body: "if exists"},
		"POST /txn 411":     {body: "-"},
		"POST /txn 415":     {headers: "Content-Encoding: br", body: "then put a b"},
		"POST /compact 200": {body: "-"},
		"POST /compact 307": {target: "/compact?revision=1", node: following,
			options: redirecting, body: "-"},
		"POST /compact 400": {target: "/compact?revison=1", body: "-"},
		"POST /compact 409": {target: "/compact?revision=9", body: "-"},
		"POST /compact 410": {target: "/compact?revision=1", body: "-",
			node: func(n *fakeNode) { n.write("there", "w") }},
		"POST /compact 429": {node: refusing(cluster.ReasonOverloaded), body: "-"},
		"POST /compact 503": {node: refusing(cluster.ReasonNoLeader), body: "-"},
		"POST /compact 504": {target: "/compact?revision=1", node: unknown, body: "-"},
		"GET /limits 200":   {body: "-"},
		"GET /limits 307":   {node: following, options: noReads, body: "-"},
		"GET /limits 400":   {target: "/limits?of=history", body: "-"},
		"GET /limits 429":   {node: refusing(cluster.ReasonOverloaded), body: "-"},
		"GET /limits 503":   {node: refusing(cluster.ReasonNoLeader), body: "-"},
		"PUT /limits 200":   {body: `{"request_keys":7}`},
		"PUT /limits 307":   {node: following, options: redirecting, body: `{"request_keys":7}`},
		"PUT /limits 400":   {body: `{"txn_operations":0}`},
		"PUT /limits 411":   {body: "-"},
		"PUT /limits 415":   {headers: "Content-Encoding: br", body: `{"request_keys":7}`},
		"PUT /limits 429":   {node: refusing(cluster.ReasonOverloaded), body: `{"request_keys":7}`},
		"PUT /limits 503":   {node: refusing(cluster.ReasonNoLeader), body: `{"request_keys":7}`},
		"PUT /limits 504":   {node: unknownWrites, body: `{"request_keys":7}`},
		"PUT /v1/{key} 404": {target: "/v1/there?lease=7", node: resulting(kv.LeaseNotFound)},
		"GET /watch 200": {target: "/watch?prefix=t&revision=2&previous=true", body: "-",
			node: (*fakeNode).changeAndStop},
		"GET /watch 400": {target: "/watch?prefxi=t", body: "-"},
		"GET /watch 410": {target: "/watch?revision=1", body: "-",
			node: func(n *fakeNode) { n.write("there", "w") }},
		"GET /watch 409": {body: "-", node: func(n *fakeNode) { n.watch = watch.ErrOtherCluster }},
		"GET /watch 429": {body: "-", node: func(n *fakeNode) { n.watch = watch.ErrFull }},
		"GET /watch 503": {body: "-", node: func(n *fakeNode) {
			n.watch = &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader}
		}},
		"GET /leases 200":       {body: "-"},
		"GET /leases 307":       {node: following, options: noReads, body: "-"},
		"GET /leases 400":       {target: "/leases?afetr=1", body: "-"},
		"GET /leases 429":       {node: refusing(cluster.ReasonOverloaded), body: "-"},
		"GET /leases 503":       {node: refusing(cluster.ReasonNoLeader), body: "-"},
		"POST /leases 201":      {target: "/leases?ttl=10s", body: "-"},
		"POST /leases 400":      {target: "/leases", body: "-"},
		"POST /leases 409":      {target: "/leases?ttl=10s&lease=5", node: resulting(kv.LeaseExists), body: "-"},
		"POST /leases 507":      {target: "/leases?ttl=10s", node: resulting(kv.LeasesFull), body: "-"},
		"POST /txn 404":         {body: "if absent there; then put there w", node: resulting(kv.LeaseNotFound)},
		"GET /livez 200":        {body: "-"},
		"GET /readyz 200":       {body: "-"},
		"GET /readyz 503":       {body: "-", node: func(n *fakeNode) { n.status.Ready = false }},
		"GET /healthz 200":      {body: "-"},
		"GET /healthz 503":      {body: "-", node: func(n *fakeNode) { n.status.Ready = false }},
		"GET /openapi.yaml 200": {body: "-"},
		"GET /openapi.json 200": {body: "-"},
		"GET /docs/ 200":        {body: "-"},
		"GET / 200":             {body: "-"},
		"GET / 302":             {body: "-", headers: "Accept: text/html"},
		"GET /ui/ 200":          {body: "-"},
	}
	for _, method := range []string{"GET", "HEAD"} {
		op := method + " /v1/{key} "
		out[op+"200"] = scenario{target: "/v1/there", body: "-"}
		out[op+"304"] = scenario{target: "/v1/there", headers: `If-None-Match: "1"`, body: "-"}
		out[op+"307"] = scenario{target: "/v1/there", node: following, options: noReads, body: "-"}
		out[op+"400"] = scenario{target: "/v1/there?consistency=some", body: "-"}
		out[op+"404"] = scenario{target: "/v1/absent", body: "-"}
		out[op+"409"] = scenario{target: "/v1/there?revision=999", body: "-"}
		out[op+"410"] = scenario{target: "/v1/there?revision=1", body: "-",
			node: func(n *fakeNode) { n.write("there", "w") }}
		out[op+"412"] = scenario{target: "/v1/there", headers: `If-Match: "7"`, body: "-"}
		out[op+"414"] = scenario{target: long, body: "-"}
		out[op+"429"] = scenario{target: "/v1/there", node: refusing(cluster.ReasonOverloaded), body: "-"}
		out[op+"503"] = scenario{target: "/v1/there", node: refusing(cluster.ReasonNoLeader), body: "-"}
	}
	for op, target := range map[string]string{
		"POST /leases ": "/leases?ttl=10s", "DELETE /leases/{lease} ": "/leases/5",
		"POST /leases/{lease}/keep-alive ": "/leases/5/keep-alive",
	} {
		out[op+"307"] = scenario{target: target, node: following, options: redirecting, body: "-"}
		out[op+"429"] = scenario{target: target, node: refusing(cluster.ReasonOverloaded), body: "-"}
		out[op+"503"] = scenario{target: target, node: refusing(cluster.ReasonNoLeader), body: "-"}
		out[op+"504"] = scenario{target: target, node: unknown, body: "-"}
	}
	for op, target := range map[string]string{
		"GET /leases/{lease} ": "/leases/", "DELETE /leases/{lease} ": "/leases/",
		"POST /leases/{lease}/keep-alive ": "/leases/",
	} {
		suffix := ""
		if strings.HasPrefix(op, "POST") {
			suffix = "/keep-alive"
		}
		out[op+"200"] = scenario{target: target + "5" + suffix, node: (*fakeNode).grant5, body: "-"}
		out[op+"400"] = scenario{target: target + "five" + suffix, body: "-"}
		out[op+"404"] = scenario{target: target + "6" + suffix, node: (*fakeNode).grant5, body: "-"}
	}
	out["GET /leases/{lease} 307"] = scenario{target: "/leases/5", node: following, options: noReads, body: "-"}
	out["GET /leases/{lease} 429"] = scenario{target: "/leases/5", node: refusing(cluster.ReasonOverloaded), body: "-"}
	out["GET /leases/{lease} 503"] = scenario{target: "/leases/5", node: refusing(cluster.ReasonNoLeader), body: "-"}
	for op, target := range map[string]string{"DELETE /keys ": "/keys?prefix=t", "POST /txn ": "/txn"} {
		const body = "then delete prefix t"
		out[op+"307"] = scenario{target: target, node: following, options: redirecting, body: body}
		out[op+"409"] = scenario{target: target, headers: inSession, node: resulting(kv.SequenceReused), body: body}
		out[op+"410"] = scenario{target: target, headers: inSession, body: body}
		out[op+"429"] = scenario{target: target, node: refusing(cluster.ReasonOverloaded), body: body}
		out[op+"503"] = scenario{target: target, node: refusing(cluster.ReasonNoLeader), body: body}
		out[op+"504"] = scenario{target: target, node: unknown, body: body}
		out[op+"507"] = scenario{target: target, node: refusing(cluster.ReasonDataFull), body: body}
	}
	for _, method := range []string{"PUT", "DELETE"} {
		op := method + " /v1/{key} "
		out[op+"307"] = scenario{target: "/v1/there", node: following, options: redirecting}
		out[op+"400"] = scenario{target: "/v1/there", headers: "If-Match: x"}
		out[op+"409"] = scenario{target: "/v1/there", headers: inSession, node: resulting(kv.SequenceReused)}
		out[op+"410"] = scenario{target: "/v1/there", headers: inSession}
		out[op+"414"] = scenario{target: long}
		out[op+"429"] = scenario{target: "/v1/there", node: refusing(cluster.ReasonOverloaded)}
		out[op+"503"] = scenario{target: "/v1/there", node: refusing(cluster.ReasonNoLeader)}
		out[op+"504"] = scenario{target: "/v1/there", node: unknown}
	}
	for _, op := range []string{"GET /v1/{key} ", "HEAD /v1/{key} ", "PUT /v1/{key} ", "DELETE /v1/{key} ",
		"GET /keys ", "DELETE /keys ", "POST /txn ", "POST /compact ", "GET /limits ", "PUT /limits ",
		"POST /sessions ", "DELETE /sessions/{session} ", "GET /watch ", "GET /leases ", "POST /leases ",
		"GET /leases/{lease} ", "DELETE /leases/{lease} ", "POST /leases/{lease}/keep-alive "} {
		target := map[string]string{"/v1/{key}": "/v1/there", "/keys": "/keys?prefix=t", "/txn": "/txn",
			"/compact": "/compact", "/limits": "/limits", "/sessions": "/sessions",
			"/sessions/{session}": "/sessions/5", "/watch": "/watch?prefix=t", "/leases": "/leases?ttl=10s",
			"/leases/{lease}": "/leases/5", "/leases/{lease}/keep-alive": "/leases/5/keep-alive"}[strings.Fields(op)[1]]
		known := "Authorization: Bearer " + readerToken
		if strings.HasPrefix(op, "GET") || strings.HasPrefix(op, "HEAD") {
			known = "Authorization: Bearer " + writerToken // which may read below a/ alone
		}
		body := "-"
		if target == "/txn" {
			body = "if absent there; then put a/1 v"
		}
		out[op+"401"] = scenario{target: target, options: listed, denied: true, body: body}
		out[op+"403"] = scenario{target: target, options: listed, denied: true, headers: known, body: body}
	}
	others := out["GET /leases/{lease} 403"]
	others.node = func(n *fakeNode) { // the lease has a key of others
		n.grant5()
		n.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.Put, Key: []byte("there"), Lease: 5}})
	}
	out["GET /leases/{lease} 403"] = others
	return out
}

func TestOpenAPIConformance(t *testing.T) {
	s := readSpec(t)
	all := scenarios(newAccessList(t))
	require.Equal(t, s.documented(), slices.Sorted(maps.Keys(all)), "what is documented and what is driven here")
	for name, c := range all {
		t.Run(name, func(t *testing.T) {
			part := strings.Fields(name)
			g := start(t, c.options)
			if !c.denied {
				g.put("there", "v")
			}
			if c.node != nil {
				c.node(g.node)
			}
			if c.target == "" {
				c.target = part[1]
			}
			r, body := g.send(part[0]+" "+c.target, c.headers, c.body)
			response := s.at("paths", part[1], strings.ToLower(part[0]), "responses", part[2]).(map[string]any)
			require.Equal(t, part[2], r.Status[:3], body)
			s.checkHeaders(t, response, r)
			s.checkContent(t, response, r, body)
		})
	}
}

// undocumentedHeaders are headers that HTTP itself has, or that say nothing about the operation.
var undocumentedHeaders = map[string]bool{"Date": true, "Content-Length": true, "Content-Type": true,
	"Cache-Control": true, "Connection": true, "X-Content-Type-Options": true, "X-Request-Id": true,
	"Content-Security-Policy": true, "X-Accel-Buffering": true}

// checkHeaders compares both ways: required headers are there and well-formed, and no header is a
// secret.
func (s spec) checkHeaders(t *testing.T, response map[string]any, r *http.Response) {
	documented := map[string]bool{}
	headers, _ := response["headers"].(map[string]any)
	for name, h := range headers {
		documented[http.CanonicalHeaderKey(name)] = true
		header := s.resolve(h).(map[string]any)
		value := r.Header.Get(name)
		if header["required"] == true {
			require.NotEmpty(t, value, name)
		}
		if pattern, ok := header["schema"].(map[string]any)["pattern"].(string); ok && value != "" {
			require.Regexp(t, regexp.MustCompile(pattern), value, name)
		}
	}
	for name := range r.Header {
		require.True(t, documented[name] || undocumentedHeaders[name], "header %s is not documented", name)
	}
}

func (s spec) checkContent(t *testing.T, response map[string]any, r *http.Response, body string) {
	content, _ := response["content"].(map[string]any)
	if len(content) == 0 {
		require.Empty(t, body)
		return
	}
	got, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";")
	require.Contains(t, content, got)
	if !strings.HasSuffix(got, "json") || body == "" {
		return
	}
	documents := []string{body}
	if got == "application/x-ndjson" {
		documents = strings.Split(strings.TrimSpace(body), "\n")
	}
	media, _ := content[got].(map[string]any)
	for _, document := range documents {
		var v any
		require.NoError(t, json.Unmarshal([]byte(document), &v))
		if schema := s.resolve(media["schema"]); schema != nil {
			s.checkSchema(t, schema.(map[string]any), v)
		}
	}
}

// checkSchema knows what the document uses: type, required, properties, enum.
func (s spec) checkSchema(t *testing.T, schema map[string]any, v any) {
	if enum, ok := schema["enum"].([]any); ok {
		require.Contains(t, enum, v)
	}
	switch schema["type"] {
	case "object":
		object, ok := v.(map[string]any)
		require.True(t, ok)
		properties := schema["properties"].(map[string]any)
		for _, name := range schema["required"].([]any) {
			require.Contains(t, object, name)
		}
		for name, member := range object {
			require.Contains(t, properties, name)
			s.checkSchema(t, s.resolve(properties[name]).(map[string]any), member)
		}
	case "array":
		require.IsType(t, []any{}, v)
		for _, one := range v.([]any) {
			s.checkSchema(t, s.resolve(schema["items"]).(map[string]any), one)
		}
	case "string":
		require.IsType(t, "", v)
	case "integer":
		require.IsType(t, 1.0, v)
	case "boolean":
		require.IsType(t, true, v)
	default:
		require.Failf(t, "schema", "type %v", schema["type"])
	}
}

func TestOpenAPIForms(t *testing.T) {
	d, err := apidoc.Parse(apidoc.Source)
	require.NoError(t, err)
	var fromJSON, fromYAML map[string]any
	require.NoError(t, json.Unmarshal(d.JSON, &fromJSON))
	require.NoError(t, yaml.Unmarshal(d.YAML, &fromYAML))
	a, err := json.Marshal(fromJSON)
	require.NoError(t, err)
	b, err := json.Marshal(fromYAML)
	require.NoError(t, err)
	require.JSONEq(t, string(b), string(a))
	requireResolvable(t, readSpec(t), fromYAML)

	page := strings.Replace(string(d.HTML), `<link rel="icon" href="data:,">`, "", 1)
	for _, outside := range []string{"<script", "<link", "<img", "src=", "@import", "url(", "http://", "https://"} {
		require.NotContains(t, page, outside, "the page works offline and without scripts")
	}
	for _, name := range readSpec(t).documented() {
		part := strings.Fields(name)
		require.Contains(t, page, part[1])
		require.Contains(t, page, "<dt>"+part[2])
	}
	for _, schema := range []string{"Problem", "Session", "Health"} {
		require.Contains(t, page, `id="schema-`+schema+`"`)
	}
	_, err = apidoc.Parse([]byte("a: [b"))
	require.Error(t, err)
}

func requireResolvable(t *testing.T, s spec, v any) {
	switch v := v.(type) {
	case map[string]any:
		if ref, ok := v["$ref"].(string); ok {
			require.NotNil(t, s.resolve(v), ref)
		}
		for _, one := range v {
			requireResolvable(t, s, one)
		}
	case []any:
		for _, one := range v {
			requireResolvable(t, s, one)
		}
	}
}

// allFailures are all that an operation can fail by.
var allFailures = append([]*service.Failure{service.FailRateLimited}, service.Failures[1:]...)

// Every reason of the protocol has a failure, and docs/api.md lists it with its gRPC code.
func TestReasonsAreDocumented(t *testing.T) {
	text, err := os.ReadFile("../../docs/api.md")
	require.NoError(t, err)
	of := map[kvpb.Reason]*service.Failure{}
	for _, f := range allFailures {
		of[f.Reason] = f
	}
	for number, name := range kvpb.Reason_name {
		reason := kvpb.Reason(number)
		if reason == kvpb.Reason_REASON_UNSPECIFIED {
			continue
		}
		require.Contains(t, of, reason, "no failure has the reason")
		code := strings.ToUpper(regexp.MustCompile("([a-z])([A-Z])").ReplaceAllString(of[reason].Code.String(),
			"${1}_$2"))
		entry := fmt.Sprintf("gRPC `%s`, reason `%s`.", code, strings.TrimPrefix(name, "REASON_"))
		require.Contains(t, string(text), entry, "docs/api.md")
	}
}
