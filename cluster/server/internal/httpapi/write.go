package httpapi

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
)

// serveWrite answers PUT and DELETE.
func (x *exchange) serveWrite(kind kv.CommandKind) {
	c := x.s.NewCall(service.Write)
	ttl, ok := x.parseCommand(c, kind)
	ok = ok && x.authorizeLeases(&c.Command)
	var own ownLease
	if ok && ttl > 0 {
		own, ok = x.setTTL(&c.Command, ttl)
	}
	if !ok {
		c.Release()
		return
	}
	lease := c.Command.Lease
	key, value, inSession := len(c.Command.Key), len(c.Command.Value), c.Command.Session != 0
	c.NoForward = x.s.redirectsWrites()
	reply, released := c.Submit(x.r.Context(), x.s.RequestTimeout)
	if !released {
		c.Release()
	}
	x.bytesIn = key + value
	x.revokeIfUnused(own, &reply)
	if f := service.FailureOf(&reply); f != nil {
		x.fail(f, reply.Leader, "")
		return
	}
	if reply.Result.Status == kv.OK {
		x.setLease(cmp.Or(reply.Result.Lease, lease))
	}
	x.writeResult(kind, &reply.Result, inSession)
}

// earlierAttemptDetail explains document.EarlierAttempt.
const earlierAttemptDetail = "If a client or proxy sent this request more than once, an earlier copy may have taken effect, and may be why the condition does not hold. " +
	"Read the key to find out, or write in a session."

// writeResult answers with the result of a put or delete.
func (x *exchange) writeResult(kind kv.CommandKind, r *kv.Result, inSession bool) {
	switch {
	case r.Status == kv.ConditionFailed:
		item := kv.Item{CreateRevision: r.CreateRevision, ModRevision: r.ModRevision, Version: r.Version}
		d := ProblemDocument{}
		if !inSession { // in a session a copy gets the first one's answer
			d = ProblemDocument{EarlierAttempt: service.EffectUnknown, Detail: earlierAttemptDetail}
		}
		x.writeConditionFailed(r.Revision, &item, r.ModRevision != 0, d)
	case kind == kv.Delete:
		x.setRevision(r.Revision)
		x.writeHeader(http.StatusNoContent)
	case r.Existed:
		x.setItem(r.Revision, r.CreateRevision, r.ModRevision, r.Version)
		x.writeHeader(http.StatusOK)
	default:
		x.setItem(r.Revision, r.CreateRevision, r.ModRevision, r.Version)
		x.writeHeader(http.StatusCreated)
	}
}

// parseCommand fills the call's command from the request, body included, and answers itself when it is
// not valid. With a ttl the key gets a lease of its own.
func (x *exchange) parseCommand(c *service.Call, kind kv.CommandKind) (ttl time.Duration, ok bool) {
	var err error
	switch {
	case x.query == "":
	case kind == kv.Put:
		ttl, err = x.parsePutQuery(&c.Command)
	default:
		err = requireNoQuery(x.query)
	}
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return 0, false
	}
	key, ok := x.parseKey(c)
	if !ok {
		return 0, false
	}
	c.Command.Kind, c.Command.Key = kind, key
	if err := x.parsePreconditions(&c.Command); err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return 0, false
	}
	if !x.parseWriteHeaders(&c.Command) {
		return 0, false
	}
	if detail := x.s.Admission.InvalidCommand(&c.Command, 0); detail != "" {
		x.writeProblem(problemInvalid, detail, nil)
		return 0, false
	}
	if kind == kv.Delete {
		return 0, true
	}
	if !x.checkFraming() {
		return 0, false
	}
	if x.s.wouldRedirectWrite() { // now, and not after the body: a client that streams it can't send it again (RFC 9110, 10.1.1)
		x.fail(service.FailNotLeader, 0, "")
		return 0, false
	}
	return ttl, x.readBody(c)
}

func (x *exchange) parsePreconditions(c *kv.Command) error {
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

// parsePutQuery reads the query of a PUT, which may give the key a lease that there is, or one of its own.
func (x *exchange) parsePutQuery(c *kv.Command) (ttl time.Duration, err error) {
	q, err := parseLeaseQuery(x.query, x.s.parseExistingLease)
	if err == nil && q.lease != 0 && q.ttl != 0 {
		err = errors.New("a key has either a lease that there is, or one of its own with a ttl")
	}
	c.Lease = q.lease
	return q.ttl, err
}
