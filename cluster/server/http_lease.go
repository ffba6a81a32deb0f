package server

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
)

// leasesPath is where leases are granted and listed. Below it each has a path.
const leasesPath = "/leases"

// headerLease has the lease of a key.
const headerLease = "Lockstep-Lease"

// leaseQuery is the query of a request about leases, or of a PUT.
type leaseQuery struct {
	lease, after uint64
	ttl          time.Duration
}

var (
	errLease = errors.New("a lease is a decimal number from 1 to 9223372036854775807")
	errTTL   = errors.New("ttl is how long the lease lasts, such as 10s or 5m, and at most 10 years")
)

// parseLeaseQuery reads a query that may have some parameters, each once.
func parseLeaseQuery(query string, allowed ...string) (q leaseQuery, err error) {
	values, err := parseQuery(query)
	if err != nil {
		return q, err
	}
	for _, name := range allowed {
		given := values[name]
		delete(values, name)
		switch {
		case len(given) == 0:
			continue
		case len(given) > 1:
			return q, fmt.Errorf("the query parameter %s comes more than once", name)
		}
		switch name {
		case "lease":
			q.lease, err = parseLease(given[0])
		case "after":
			q.after, err = parseLease(given[0])
		case "ttl":
			q.ttl, err = parseTTL(given[0])
		}
		if err != nil {
			return q, err
		}
	}
	for name := range values {
		if len(allowed) == 0 {
			return q, fmt.Errorf("unknown query parameter %q: there are none here", name)
		}
		return q, fmt.Errorf("unknown query parameter %q: there are %s", name, strings.Join(allowed, " and "))
	}
	return q, nil
}

func parseLease(text string) (uint64, error) {
	n, ok := parseUint(text)
	if !ok || n == 0 || n > kv.LeaseIDMax {
		return 0, errLease
	}
	return n, nil
}

func parseTTL(text string) (time.Duration, error) {
	ttl, err := time.ParseDuration(text)
	if err != nil || ttl < time.Millisecond || ttl.Milliseconds() > kv.LeaseMillisMax {
		return 0, errTTL
	}
	return ttl, nil
}

// serveLeases answers requests for /leases.
func (x *exchange) serveLeases() {
	switch x.r.Method {
	case http.MethodGet:
		x.method = methodListLeases
	case http.MethodPost:
		x.method = methodGrantLease
	default:
		x.allow("GET, POST, OPTIONS")
		return
	}
	if !x.permitted(nil) || !x.fromAllowedPage() {
		return
	}
	if x.method == methodListLeases {
		x.listLeases()
		return
	}
	q, err := parseLeaseQuery(x.query, "ttl", "lease")
	if err == nil && q.ttl == 0 {
		err = errTTL
	}
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	r, ok := x.lease(kv.Command{Kind: kv.GrantLease, Lease: q.lease, TTLMillis: uint64(q.ttl.Milliseconds())})
	if !ok {
		return
	}
	x.w.Header().Set("Location", leasesPath+"/"+strconv.FormatUint(r.Lease, 10))
	x.answerJSONAs(http.StatusCreated, r.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"lease\":\"%d\",\"ttl_millis\":%d}\n", r.Revision, r.Lease, r.TTLMillis))
}

func (x *exchange) listLeases() {
	q, err := parseLeaseQuery(x.query, "after")
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	if !x.linearizeNow() {
		return
	}
	page := x.s.listLeases(q.after, 0)
	if x.s.o.Backend.Machine().Released() {
		x.fail(failNoLeader, 0, installingDetail)
		return
	}
	b := fmt.Appendf(nil, `{"revision":%d,"count":%d,"leases":[`, page.Revision, page.Count)
	for i, id := range page.Leases {
		if i > 0 {
			b = append(b, ',')
		}
		b = fmt.Appendf(b, `"%d"`, id)
	}
	b = fmt.Appendf(b, `],"more":%v`, page.More)
	if page.More {
		b = fmt.Appendf(b, `,"next":"%s?after=%d"`, leasesPath, page.Leases[len(page.Leases)-1])
	}
	x.answerJSON(page.Revision, append(b, "}\n"...))
}

// linearizeNow waits until a read may be made, or answers.
func (x *exchange) linearizeNow() bool {
	c := x.s.newCall(Read)
	if !x.linearize(c) {
		return false
	}
	c.release()
	return true
}

// serveLease answers requests for /leases/{lease} and /leases/{lease}/keep-alive.
func (x *exchange) serveLease(path string) {
	text, keepsAlive := strings.CutSuffix(path, "/keep-alive")
	switch {
	case keepsAlive && x.r.Method == http.MethodPost:
		x.method = methodKeepAlive
	case keepsAlive:
		x.allow("POST, OPTIONS")
		return
	case x.r.Method == http.MethodGet:
		x.method = methodGetLease
	case x.r.Method == http.MethodDelete:
		x.method = methodRevokeLease
	default:
		x.allow("GET, DELETE, OPTIONS")
		return
	}
	if !x.permitted(nil) || !x.fromAllowedPage() {
		return
	}
	id, err := parseLease(text)
	if err == nil {
		_, err = parseLeaseQuery(x.query)
	}
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	switch x.method {
	case methodKeepAlive:
		if r, ok := x.lease(kv.Command{Kind: kv.KeepAlive, Lease: id}); ok {
			x.answerJSON(r.Revision, fmt.Appendf(nil, "{\"lease\":\"%d\",\"ttl_millis\":%d}\n", id, r.TTLMillis))
		}
	case methodRevokeLease:
		x.revokeLease(id)
	default:
		x.getLease(id)
	}
}

func (x *exchange) revokeLease(id uint64) {
	if r, ok := x.lease(kv.Command{Kind: kv.RevokeLease, Lease: id}); ok {
		x.answerJSON(r.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"deleted\":%d}\n", r.Revision, r.Changed))
	}
}

func (x *exchange) getLease(id uint64) {
	if !x.linearizeNow() {
		return
	}
	one, f := x.s.readLease(x.grant, id, nil, leaseKeysMax)
	if f != nil {
		x.fail(f, 0, "")
		return
	}
	b := fmt.Appendf(nil, `{"revision":%d,"lease":"%d","ttl_millis":%d,"remaining_millis":%d,"key_count":%d,"keys":[`, one.revision, one.ID, one.TTLMillis,
		one.RemainingMillis, one.Keys)
	for i, key := range one.keys {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(form.AppendBytes(append(b, '{'), "key", key, false), '}')
	}
	x.answerJSON(one.revision, append(b, "]}\n"...))
}

// lease submits a command about a lease, and answers itself when it was not done.
func (x *exchange) lease(command kv.Command) (r kv.Result, ok bool) {
	if detail := x.s.entrance.InvalidCommand(&command, 0); detail != "" {
		x.problem(problemKey, detail, nil)
		return r, false
	}
	c := x.s.newCall(Write)
	c.Command = command
	reply, ok := x.propose(c)
	if !ok {
		return r, false
	}
	return reply.Result, true
}
