package server

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"github.com/lockstepdb/lockstep/kv"
)

// write answers PUT and DELETE.
func (x *exchange) write(kind kv.CommandKind) {
	c := x.s.newCall(Write)
	ttl, ok := x.command(c, kind)
	ok = ok && x.permitLeases(&c.Command)
	var own ownLease
	if ok && ttl > 0 {
		own, ok = x.setTTL(&c.Command, ttl)
	}
	if !ok {
		c.release()
		return
	}
	lease := c.Command.Lease
	key, value, inSession := len(c.Command.Key), len(c.Command.Value), c.Command.Session != 0
	c.NoForward = x.s.redirects()
	reply, released := c.submit(x.r.Context(), x.s.o.RequestTimeout)
	if !released {
		c.release()
	}
	x.in = key + value
	x.revokeIfUnused(own, &reply)
	if f := failureOf(&reply); f != nil {
		x.fail(f, reply.Leader, "")
		return
	}
	if reply.Result.Status == kv.OK {
		x.setLease(cmp.Or(reply.Result.Lease, lease))
	}
	x.written(kind, &reply.Result, inSession)
}

// writtenBefore explains document.EarlierAttempt.
const writtenBefore = "If a client or proxy sent this request more than once, an earlier copy may have taken effect, and may be why the condition does not hold. " +
	"Read the key to find out, or write in a session."

// written answers with the result of a put or delete.
func (x *exchange) written(kind kv.CommandKind, r *kv.Result, inSession bool) {
	switch {
	case r.Status == kv.ConditionFailed:
		item := kv.Item{CreateRevision: r.CreateRevision, ModRevision: r.ModRevision, Version: r.Version}
		d := document{}
		if !inSession { // in a session a copy gets the first one's answer
			d = document{EarlierAttempt: effectUnknown, Detail: writtenBefore}
		}
		x.conditionFailed(r.Revision, &item, r.ModRevision != 0, d)
	case kind == kv.Delete:
		x.setRevision(r.Revision)
		x.header(http.StatusNoContent)
	case r.Existed:
		x.setItem(r.Revision, r.CreateRevision, r.ModRevision, r.Version)
		x.header(http.StatusOK)
	default:
		x.setItem(r.Revision, r.CreateRevision, r.ModRevision, r.Version)
		x.header(http.StatusCreated)
	}
}

// command fills the call's command from the request, body included, and answers itself when it is
// not valid. With a ttl the key gets a lease of its own.
func (x *exchange) command(c *call, kind kv.CommandKind) (ttl time.Duration, ok bool) {
	var err error
	switch {
	case x.query == "":
	case kind == kv.Put:
		ttl, err = x.attach(&c.Command)
	default:
		err = noQuery(x.query)
	}
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return 0, false
	}
	key, ok := x.key(c)
	if !ok {
		return 0, false
	}
	c.Command.Kind, c.Command.Key = kind, key
	if err := x.preconditions(&c.Command); err != nil {
		x.problem(problemKey, err.Error(), nil)
		return 0, false
	}
	if !x.writeHeaders(&c.Command) {
		return 0, false
	}
	if detail := x.s.entrance.InvalidCommand(&c.Command, 0); detail != "" {
		x.problem(problemKey, detail, nil)
		return 0, false
	}
	if kind == kv.Delete {
		return 0, true
	}
	if !x.framed() {
		return 0, false
	}
	if x.s.leadsElsewhere() { // now, and not after the body: a client that streams it can't send it again (RFC 9110, 10.1.1)
		x.fail(failNotLeader, 0, "")
		return 0, false
	}
	return ttl, x.body(c)
}

func (x *exchange) preconditions(c *kv.Command) error {
	match, err := parseTags(x.r.Header["If-Match"])
	if err != nil {
		return errors.New("If-Match: " + err.Error())
	}
	noneMatch, err := parseTags(x.r.Header["If-None-Match"])
	if err != nil {
		return errors.New("If-None-Match: " + err.Error())
	}
	c.Condition, c.ConditionRevision, err = writeCondition(match, noneMatch)
	return err
}

// attach reads the query of a PUT, which may give the key a lease that there is, or one of its own.
func (x *exchange) attach(c *kv.Command) (ttl time.Duration, err error) {
	q, err := parseLeaseQuery(x.query, x.s.existingLease)
	if err == nil && q.lease != 0 && q.ttl != 0 {
		err = errors.New("a key has either a lease that there is, or one of its own with a ttl")
	}
	c.Lease = q.lease
	return q.ttl, err
}
