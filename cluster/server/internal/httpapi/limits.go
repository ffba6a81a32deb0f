package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// limitsPath is where HTTP clients read and change the limits in the store's state.
const limitsPath = "/limits"

// LimitsBytesMax bounds the body that changes limits, which needs some 200 bytes.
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

func parseLimits(text []byte) (*kvpb.Limits, error) {
	text, err := textfile.Decode(text)
	if err != nil {
		return nil, err
	}
	var body limitsBody
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&body); err != nil {
		if wrong := new(json.UnmarshalTypeError); errors.As(err, &wrong) { // its text names Go's types
			err = errors.New("it is a JSON " + wrong.Value)
			if wrong.Field != "" {
				err = errors.New(wrong.Field + " must be a whole number from 0 on")
			}
		}
		return nil, errors.New("the body is no JSON object with limits as GET " + limitsPath + " returns them: " + err.Error())
	}
	if _, err := d.Token(); err != io.EOF {
		return nil, errors.New("the body continues after the limits")
	}
	if err := requireDistinctMembers(text); err != nil {
		return nil, err
	}
	return &kvpb.Limits{HistoryBytes: body.HistoryBytes, HistoryMillis: body.HistoryMillis, TxnOperations: body.TxnOperations,
		RequestKeys: body.RequestKeys, RequestKeyMillis: body.RequestKeyMillis, Leases: body.Leases, LeaseMillisMin: body.LeaseMillisMin,
		HistorySpareBytes: body.HistorySpareBytes}, nil
}

// requireDistinctMembers refuses what encoding/json silently accepts as limits: null, and a member
// that appears twice, in any case.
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

// serveLimits answers requests for /limits.
func (x *exchange) serveLimits() {
	reads := x.r.Method == http.MethodGet || x.r.Method == http.MethodHead
	if !reads && x.r.Method != http.MethodPut {
		x.respondWithAllow("GET, HEAD, PUT, OPTIONS")
		return
	}
	x.method = service.MethodLimits
	if !x.authorize(nil) || !reads && !x.checkOrigin() {
		return
	}
	if x.query != "" {
		x.writeProblem(problemInvalid, "There are no query parameters: limits are in the body.", nil)
		return
	}
	var change *kvpb.Limits
	if !reads {
		var ok bool
		if change, ok = x.readLimitsChange(); !ok {
			return
		}
	}
	c := x.s.NewCall(service.Read)
	if !x.linearize(c) {
		return
	}
	c.Release()
	command, limits, err := x.s.ChangeLimits(change)
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	if command == nil {
		x.writeLimits(x.s.Backend.Machine().Revision(), limits)
		return
	}
	c = x.s.NewCall(service.Write)
	c.Command = *command
	if reply, ok := x.propose(c); ok {
		x.writeLimits(reply.Result.Revision, limits)
	}
}

// readLimitsChange reads the body, and answers itself if there is none that fits.
func (x *exchange) readLimitsChange() (change *kvpb.Limits, ok bool) {
	c := x.s.NewCall(service.Write)
	defer c.Release()
	if !x.checkFraming() || !x.readBody(c) {
		return nil, false
	}
	x.bytesIn = len(c.Body)
	change, err := parseLimits(c.Body)
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
	}
	return change, err == nil
}

func (x *exchange) writeLimits(revision uint64, state kv.Limits) {
	l := service.LimitsOf(state)
	body, err := json.Marshal(limitsBody{l.HistoryBytes, l.HistoryMillis, l.TxnOperations, l.RequestKeys, l.RequestKeyMillis, l.Leases, l.LeaseMillisMin,
		l.HistorySpareBytes})
	if err != nil {
		panic(err) // numbers can be written
	}
	x.writeJSON(revision, append(body, '\n'))
}
