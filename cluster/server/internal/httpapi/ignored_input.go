package httpapi

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// requestHeaders are the headers with Lockstep's prefix that a write may have.
var requestHeaders = []string{service.HeaderRequestKey, headerSession, headerSequence, headerAcknowledged, headerNonce}

// explainIgnoredHeader explains why a write must not take effect without one of its headers, which
// nothing would read. It returns "" if there is no such header.
func (x *exchange) explainIgnoredHeader() string {
	switch x.r.Method {
	case http.MethodGet, http.MethodHead, http.MethodOptions:
		return ""
	}
	h, unknown := x.r.Header, ""
	for name := range h {
		if strings.HasPrefix(name, "Lockstep-") && !slices.Contains(requestHeaders, name) {
			unknown = max(unknown, name) // the same one in any order
		}
	}
	if unknown != "" {
		return fmt.Sprintf("A write has no header %.40s, only %s. A lease or ttl goes into the query.",
			unknown, strings.Join(requestHeaders, ", "))
	}
	// "If-Match: *" holds for whatever exists.
	conditional := h["If-None-Match"] != nil || h["If-Match"] != nil && !slices.Equal(h["If-Match"], []string{"*"})
	if conditional && !strings.HasPrefix(x.path, KeyPrefix) {
		return "If-Match and If-None-Match apply only to one key, under " + KeyPrefix +
			". For other conditions use the compares of a transaction."
	}
	return ""
}

// checkNoParametersInBody refuses a body that looks like parameters, as `curl -d revision=5` sends it:
// without them, the request would compact or delete more than was meant. Placeholders such as {}
// are ignored. It returns false if it has responded.
func (x *exchange) checkNoParametersInBody() bool {
	if x.r.ContentLength == 0 {
		return true
	}
	c := x.s.NewCall()
	defer c.Release()
	tooLong := x.r.ContentLength > int64(x.bodyBytesMax()) // body allocates what is announced
	if !tooLong && !x.readBody(c) {
		return false
	}
	if tooLong || bytes.ContainsAny(c.Body, "=:0123456789") {
		x.failInvalid("This request has no body: its parameters go into the query.")
		return false
	}
	return true
}
