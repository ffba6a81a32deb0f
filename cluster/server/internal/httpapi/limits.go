package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// LimitsBytesMax bounds the body of PUT /limits, which needs about 200 bytes.
const LimitsBytesMax = 16 << 10

// limitsBody is the JSON form of the limits.
type limitsBody struct {
	HistoryBytes      *uint64 `json:"history_bytes"`
	HistoryMillis     *uint64 `json:"history_millis"`
	TxnOperations     *uint64 `json:"txn_operations"`
	RequestKeys       *uint64 `json:"request_keys"`
	RequestKeyMillis  *uint64 `json:"request_key_millis"`
	Leases            *uint64 `json:"leases"`
	LeaseMillisMin    *uint64 `json:"lease_millis_min"`
	HistorySpareBytes *uint64 `json:"history_spare_bytes"`
}

// parseLimits parses the body of PUT /limits. Limits that it does not mention are nil.
func parseLimits(text []byte) (*kvpb.Limits, error) {
	text, err := textfile.Decode(text)
	if err != nil {
		return nil, err
	}
	var body limitsBody
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&body); err != nil {
		// The decoder's error is reworded, since it would name Go types.
		if wrong := new(json.UnmarshalTypeError); errors.As(err, &wrong) {
			err = errors.New("it is a JSON " + wrong.Value)
			if wrong.Field != "" {
				err = errors.New(wrong.Field + " must be a whole number from 0 on")
			}
		}
		return nil, errors.New("the body is no JSON object with limits as GET " + limitsPath +
			" returns them: " + err.Error())
	}
	if _, err := d.Token(); err != io.EOF {
		return nil, errors.New("the body continues after the limits")
	}
	if err := requireDistinctMembers(text); err != nil {
		return nil, err
	}
	return &kvpb.Limits{HistoryBytes: body.HistoryBytes, HistoryMillis: body.HistoryMillis,
		TxnOperations: body.TxnOperations, RequestKeys: body.RequestKeys, RequestKeyMillis: body.RequestKeyMillis,
		Leases: body.Leases, LeaseMillisMin: body.LeaseMillisMin, HistorySpareBytes: body.HistorySpareBytes}, nil
}

// requireDistinctMembers refuses two things that encoding/json silently accepts: null instead of an
// object, and a member that appears twice, ignoring case.
func requireDistinctMembers(text []byte) error {
	d := json.NewDecoder(bytes.NewReader(text))
	if open, _ := d.Token(); open != json.Delim('{') {
		return errors.New("the body is null instead of a JSON object with limits")
	}
	seen := map[string]bool{}
	for d.More() {
		token, err := d.Token()
		if err == nil {
			_, err = d.Token() // a number or null
		}
		if err != nil {
			return err
		}
		name := strings.ToLower(token.(string))
		if seen[name] {
			return fmt.Errorf("the member %s comes twice", name)
		}
		seen[name] = true
	}
	return nil
}

// serveLimits serves GET, HEAD and PUT of /limits.
func (x *exchange) serveLimits() {
	if x.query != "" {
		x.failInvalid("There are no query parameters: limits are in the body.")
		return
	}
	var change *kvpb.Limits
	if x.r.Method == http.MethodPut {
		if change = x.readLimitsChange(); change == nil {
			return
		}
	}
	if r, f := x.s.ChangeLimits(x.r.Context(), x.Origin, change); x.check(f) {
		l := r.Limits
		x.writeJSONf(r.Revision, "%s", mustMarshal(limitsBody{l.HistoryBytes, l.HistoryMillis, l.TxnOperations,
			l.RequestKeys, l.RequestKeyMillis, l.Leases, l.LeaseMillisMin, l.HistorySpareBytes}))
	}
}

// readLimitsChange reads and parses the body. It returns nil if it has responded.
func (x *exchange) readLimitsChange() *kvpb.Limits {
	c := x.s.NewCall()
	defer c.Release()
	if !x.checkFraming() || !x.readBody(c) {
		return nil
	}
	x.bytesIn = len(c.Body)
	change, err := parseLimits(c.Body)
	x.checkValid(err)
	return change
}
