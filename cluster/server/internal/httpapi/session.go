package httpapi

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/kv"
)

var (
	errSessionHeaders = errors.New(headerSession + " and " + headerSequence + " are used together, " +
		headerAcknowledged + " only with them")
	errSessionNumber = errors.New(headerSession + ", " + headerSequence + " and " + headerAcknowledged +
		" are one decimal number each, the first two from 1")
	errNonce = errors.New(headerNonce + " is 16 random bytes as 32 hexadecimal digits")
)

// parseSession copies the session headers, which make a write take effect exactly once, into a
// command.
func parseSession(h http.Header, c *kv.Command) error {
	fields := [...]struct {
		name string
		to   *uint64
	}{{headerSession, &c.Session}, {headerSequence, &c.Sequence}, {headerAcknowledged, &c.Acknowledged}}
	for _, f := range fields {
		values, present := h[f.name]
		if !present {
			continue
		}
		n, ok := uint64(0), len(values) == 1
		if ok {
			n, ok = parseUint(values[0])
		}
		if !ok || n == 0 && f.name != headerAcknowledged {
			return errSessionNumber
		}
		*f.to = n
	}
	if (c.Session == 0) != (c.Sequence == 0) || c.Session == 0 && c.Acknowledged != 0 {
		return errSessionHeaders
	}
	return nil
}

// serveOpenSession serves POST /sessions.
func (x *exchange) serveOpenSession() {
	command := kv.Command{Kind: kv.OpenSession}
	if !x.checkValid(cmp.Or(parseNonce(x.r.Header[headerNonce], &command.Nonce), requireNoQuery(x.query))) {
		return
	}
	if r, ok := x.execute(&command); ok {
		id := strconv.FormatUint(r.Session, 10)
		x.w.Header().Set("Location", sessionsPath+"/"+id)
		x.w.Header().Set(headerSession, id)
		body := fmt.Appendf(nil, `{"session":%q,"window":%d,"revision":%d}`+"\n", id, x.s.SessionWindow, r.Revision)
		x.writeJSON(http.StatusCreated, r.Revision, body)
	}
}

// parseNonce parses the Lockstep-Nonce header. Without the header it draws a random nonce, so a
// resent request opens another session.
func parseNonce(values []string, nonce *[kv.NonceBytes]byte) error {
	if len(values) == 0 {
		rand.Read(nonce[:]) // never fails
		return nil
	}
	b, err := hex.DecodeString(values[0])
	if len(values) > 1 || err != nil || len(b) != kv.NonceBytes {
		return errNonce
	}
	copy(nonce[:], b)
	return nil
}

// serveCloseSession serves DELETE /sessions/{session}.
func (x *exchange) serveCloseSession() {
	session, _ := parseUint(x.pathID)
	if session == 0 {
		x.failInvalid("A session is a decimal number from 1.")
		return
	}
	if !x.checkValid(requireNoQuery(x.query)) {
		return
	}
	if r, ok := x.execute(&kv.Command{Kind: kv.CloseSession, Session: session}); ok {
		x.setRevision(r.Revision)
		x.writeHeader(http.StatusNoContent)
	}
}
