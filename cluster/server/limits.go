package server

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// limitsPath is where HTTP clients read and change the limits in the store's state.
const limitsPath = "/limits"

// limitsBytesMax bounds the body that changes limits, which needs some 200 bytes.
const limitsBytesMax = 16 << 10

// limits are those in the state, or those that it would begin with.
func (s *Server) limits() kv.Limits {
	founding := s.o.Backend.Status().Founding // first: it ends after the state has its limits
	l := s.o.Backend.Machine().Limits()
	if l == (kv.Limits{}) {
		if l = s.o.Limits; !founding {
			l.HistorySpareBytes = 0
		}
	}
	if l.LeaseMillisMin == 0 { // there can be no leases yet
		l.Leases, l.LeaseMillisMin, l.ValueBytes = s.o.Limits.Leases, s.o.Limits.LeaseMillisMin, s.o.Limits.ValueBytes
	}
	l.MemoryBytes = 0 // the leader's to set
	return l
}

// historyComplete reports whether every revision is still readable.
func historyComplete(m *kv.Machine) bool { return m.Version() > 1 && m.Compacted() == 0 }

// switchToVersion4 is the command by which an operator gives an upgraded cluster the defaults of a
// new one, and with them version 4 of the data.
const switchToVersion4 = "`lockstep kv limits --history-time 15m --history-spare-bytes 2GiB`"

// historyAdvice says how a cluster whose history has two fixed limits gets the default of new
// clusters; empty for other clusters.
func (s *Server) historyAdvice() string {
	l := s.limits()
	if l.HistorySpareBytes > 0 || l.HistoryBytes == 0 || l.HistoryMillis == 0 || s.unready() != "" {
		return ""
	}
	advice := fmt.Sprintf("The history ends after %v, also on a quiet cluster. For the default of "+
		"new clusters, run %s.", time.Duration(l.HistoryMillis)*time.Millisecond, switchToVersion4)
	if s.o.Backend.Machine().Version() < 4 {
		advice += " That also allows long keys in etcd's API. Afterwards earlier builds can't open the data."
	}
	return advice
}

// limitFields pairs the limits of the API with those of the store.
func limitFields(l *kvpb.Limits, state *kv.Limits) map[**uint64]*uint64 {
	return map[**uint64]*uint64{
		&l.HistoryBytes: &state.HistoryBytes, &l.HistoryMillis: &state.HistoryMillis, &l.TxnOperations: &state.TxnOperations,
		&l.RequestKeys: &state.RequestKeys, &l.RequestKeyMillis: &state.RequestKeyMillis, &l.Leases: &state.Leases, &l.LeaseMillisMin: &state.LeaseMillisMin,
		&l.HistorySpareBytes: &state.HistorySpareBytes,
	}
}

func limitsOf(state kv.Limits) *kvpb.Limits {
	l := &kvpb.Limits{}
	for field, value := range limitFields(l, &state) {
		*field = value
	}
	return l
}

// changeLimits makes the command that changes what is set, nil if nothing is, and returns the limits after it.
func (s *Server) changeLimits(change *kvpb.Limits) (command *kv.Command, limits kv.Limits, err error) {
	limits = s.limits()
	changes := false
	if change != nil {
		for field, value := range limitFields(change, &limits) {
			if *field != nil {
				*value, changes = **field, true
			}
		}
	}
	if !changes {
		return nil, limits, nil
	}
	// Programs that know only these two limits get a history that ends where they say. But to ask
	// for a longer time must not make it smaller.
	sooner := limits.HistoryMillis < s.limits().HistoryMillis
	if change.HistorySpareBytes == nil && (change.HistoryBytes != nil || sooner) {
		limits.HistorySpareBytes = 0
	}
	if limits.LeaseMillisMin == 0 {
		return nil, limits, errors.New("a lease lasts for at least 1 ms")
	}
	set := limits
	if change.Leases == nil && change.LeaseMillisMin == nil { // otherwise the change would need what leases need
		set.Leases, set.LeaseMillisMin, set.ValueBytes = 0, 0, 0
	}
	return &kv.Command{Kind: kv.SetLimits, Limits: &set}, limits, limits.Validate()
}

// Limits returns the limits in the state, and changes them.
func (k kvService) Limits(ctx context.Context, q *kvpb.LimitsRequest) (*kvpb.LimitsResponse, error) {
	s := k.s
	if err := s.linearize(ctx, methodLimits); err != nil { // a change keeps what others have changed before
		return nil, err
	}
	command, limits, err := s.changeLimits(q.Change)
	switch {
	case err != nil:
		return nil, s.fail(ctx, methodLimits, failInvalid, 0, err.Error())
	case command == nil:
		return &kvpb.LimitsResponse{Revision: s.o.Backend.Machine().Revision(), Limits: limitsOf(limits)}, nil
	}
	reply, err := s.propose(ctx, methodLimits, command, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.LimitsResponse{Revision: reply.Result.Revision, Limits: limitsOf(limits)}, nil
}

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
		x.allow("GET, HEAD, PUT, OPTIONS")
		return
	}
	x.method = methodLimits
	if !x.permitted(nil) || !reads && !x.fromAllowedPage() {
		return
	}
	if x.query != "" {
		x.problem(problemKey, "There are no query parameters: limits are in the body.", nil)
		return
	}
	var change *kvpb.Limits
	if !reads {
		var ok bool
		if change, ok = x.limitsChange(); !ok {
			return
		}
	}
	c := x.s.newCall(Read)
	if !x.linearize(c) {
		return
	}
	c.release()
	command, limits, err := x.s.changeLimits(change)
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	if command == nil {
		x.answerLimits(x.s.o.Backend.Machine().Revision(), limits)
		return
	}
	c = x.s.newCall(Write)
	c.Command = *command
	if reply, ok := x.propose(c); ok {
		x.answerLimits(reply.Result.Revision, limits)
	}
}

// limitsChange reads the body, and answers itself if there is none that fits.
func (x *exchange) limitsChange() (change *kvpb.Limits, ok bool) {
	c := x.s.newCall(Write)
	defer c.release()
	if !x.framed() || !x.body(c) {
		return nil, false
	}
	x.in = len(c.value)
	change, err := parseLimits(c.value)
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
	}
	return change, err == nil
}

func (x *exchange) answerLimits(revision uint64, state kv.Limits) {
	l := limitsOf(state)
	body, err := json.Marshal(limitsBody{l.HistoryBytes, l.HistoryMillis, l.TxnOperations, l.RequestKeys, l.RequestKeyMillis, l.Leases, l.LeaseMillisMin,
		l.HistorySpareBytes})
	if err != nil {
		panic(err) // numbers can be written
	}
	x.answerJSON(revision, append(body, '\n'))
}
