package httpapi

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/internal/lib/ids"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
)

// leasesPath is where leases are granted and listed. Below it each has a path.
const leasesPath = "/leases"

// headerLease has the lease of a key.
const headerLease = "Lockstep-Lease"

// leaseQuery is the query of a grant, or of a PUT.
type leaseQuery struct {
	lease uint64
	ttl   time.Duration
}

var errTTL = errors.New("must be a duration with a unit, such as 10s, 5m or 24h, of at most 10 years")

var leaseParameters = map[string]func(q *leaseQuery, value string) error{
	"lease": func(*leaseQuery, string) error { return nil }, // see parseLeaseQuery
	"ttl": func(q *leaseQuery, v string) (err error) {
		q.ttl, err = time.ParseDuration(v)
		if err != nil || q.ttl < time.Millisecond || q.ttl.Milliseconds() > kv.LeaseMillisMax {
			return errTTL
		}
		return nil
	},
}

// parseLeaseQuery reads a query with a lease, which parseLease reads, and a ttl. Both are optional.
func parseLeaseQuery(query string, parseLease func(string) (uint64, error)) (q leaseQuery, err error) {
	values, err := readQuery(query, &q, leaseParameters)
	if err == nil && values.Has("lease") {
		q.lease, err = parseLease(values.Get("lease"))
	}
	return q, err
}

// parseExistingLease reads the id of a lease that should exist. One in a thousand of etcdctl's
// hexadecimal ids has no letter, and only the store can show that it is not decimal.
func (s *Server) parseExistingLease(text string) (uint64, error) {
	readings, err := ids.LeaseReadings(text)
	if err != nil {
		return 0, err
	}
	// Both readings of a small, padded id can be leases that clients chose. When the intended one
	// has expired, the other must not be revoked instead.
	if len(readings) > 1 && readings[0] < readings[1] {
		m := s.Backend.Machine()
		if _, found := m.Lease(readings[0]); !found {
			if _, found = m.Lease(readings[1]); found {
				return readings[1], nil
			}
		}
	}
	return readings[0], nil
}

// serveLeases answers requests for /leases.
func (x *exchange) serveLeases() {
	switch x.r.Method {
	case http.MethodGet:
		x.method = service.MethodListLeases
	case http.MethodPost:
		x.method = service.MethodGrantLease
	default:
		x.respondWithAllow("GET, POST, OPTIONS")
		return
	}
	if !x.authorize(nil) || !x.checkOrigin() || !x.checkNoParametersInBody() {
		return
	}
	if x.method == service.MethodListLeases {
		x.listLeases()
		return
	}
	q, err := parseLeaseQuery(x.query, ids.ParseLease)
	if err == nil && q.ttl == 0 {
		err = fmt.Errorf("the query parameter ttl is missing: it %w", errTTL)
	}
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	r, ok := x.executeLeaseCommand(kv.Command{Kind: kv.GrantLease, Lease: q.lease, TTLMillis: uint64(q.ttl.Milliseconds())})
	if !ok {
		return
	}
	x.w.Header().Set("Location", leasesPath+"/"+strconv.FormatUint(r.Lease, 10))
	x.writeJSONWithStatus(http.StatusCreated, r.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"lease\":\"%d\",\"ttl_millis\":%d}\n", r.Revision, r.Lease, r.TTLMillis))
}

var listLeasesParameters = map[string]func(after *uint64, value string) error{
	"after": func(after *uint64, v string) (err error) {
		if *after, err = ids.ParseLease(v); err != nil {
			return errors.New("must be a lease")
		}
		return nil
	},
}

func (x *exchange) listLeases() {
	var after uint64
	if _, err := readQuery(x.query, &after, listLeasesParameters); err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	if !x.linearizeNow() {
		return
	}
	page := x.s.ListLeases(after, 0)
	if x.s.Backend.Machine().Released() {
		x.fail(service.FailNoLeader, 0, service.InstallingDetail)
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
	x.writeJSON(page.Revision, append(b, "}\n"...))
}

// linearizeNow waits until a read may be made, or answers.
func (x *exchange) linearizeNow() bool {
	c := x.s.NewCall(service.Read)
	if !x.linearize(c) {
		return false
	}
	c.Release()
	return true
}

// serveLease answers requests for /leases/{lease} and /leases/{lease}/keep-alive.
func (x *exchange) serveLease(path string) {
	if decoded, err := url.PathUnescape(path); err == nil { // the id may be in quotes, as in JSON
		path = decoded
	}
	text, keepsAlive := strings.CutSuffix(path, "/keep-alive")
	switch {
	case keepsAlive && x.r.Method == http.MethodPost:
		x.method = service.MethodKeepAlive
	case keepsAlive:
		x.respondWithAllow("POST, OPTIONS")
		return
	case x.r.Method == http.MethodGet:
		x.method = service.MethodGetLease
	case x.r.Method == http.MethodDelete:
		x.method = service.MethodRevokeLease
	default:
		x.respondWithAllow("GET, DELETE, OPTIONS")
		return
	}
	if !x.authorize(nil) || !x.checkOrigin() {
		return
	}
	id, err := x.s.parseExistingLease(text)
	if err == nil {
		err = requireNoQuery(x.query)
	}
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	switch x.method {
	case service.MethodKeepAlive:
		if r, ok := x.executeLeaseCommand(kv.Command{Kind: kv.KeepAlive, Lease: id}); ok {
			x.writeJSON(r.Revision, fmt.Appendf(nil, "{\"lease\":\"%d\",\"ttl_millis\":%d}\n", id, r.TTLMillis))
		}
	case service.MethodRevokeLease:
		x.revokeLease(id)
	default:
		x.getLease(id)
	}
}

func (x *exchange) revokeLease(id uint64) {
	if r, ok := x.executeLeaseCommand(kv.Command{Kind: kv.RevokeLease, Lease: id}); ok {
		x.writeJSON(r.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"deleted\":%d}\n", r.Revision, r.Changed))
	}
}

func (x *exchange) getLease(id uint64) {
	if !x.linearizeNow() {
		return
	}
	one, f := x.s.ReadLease(x.grant, id, nil, service.LeaseKeysMax)
	if f != nil {
		x.fail(f, 0, "")
		return
	}
	b := fmt.Appendf(nil, `{"revision":%d,"lease":"%d","ttl_millis":%d,"remaining_millis":%d,"key_count":%d,"keys":[`, one.Revision, one.ID, one.TTLMillis,
		one.RemainingMillis, one.Keys)
	for i, key := range one.PageKeys {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(form.AppendBytes(append(b, '{'), "key", key, false), '}')
	}
	x.writeJSON(one.Revision, append(b, "]}\n"...))
}

// executeLeaseCommand submits a command about a lease, and answers itself when it was not done.
func (x *exchange) executeLeaseCommand(command kv.Command) (r kv.Result, ok bool) {
	if detail := x.s.Admission.InvalidCommand(&command, 0); detail != "" {
		x.writeProblem(problemInvalid, detail, nil)
		return r, false
	}
	c := x.s.NewCall(service.Write)
	c.Command = command
	reply, ok := x.propose(c)
	if !ok {
		return r, false
	}
	return reply.Result, true
}
