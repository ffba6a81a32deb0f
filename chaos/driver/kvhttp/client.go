package kvhttp

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/harness/store"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	httpPause = 20 * time.Millisecond
	// httpAttempt bounds one attempt, so that a node that hangs does not use up the whole time.
	httpAttempt = 1500 * time.Millisecond
	httpIdleMax = 64
)

// httpClient uses the API, and knows nothing else of the store. Redirects are followed.
type httpClient struct {
	store     store.HTTP
	transport *http.Transport
	all       []driver.Addresses
	next      atomic.Int64 // where operations begin

	sessions bool
	mu       sync.Mutex
	session  *session // nil: none is open
}

// session is one that the store keeps. Its fields but id and window are guarded by the client's mu.
type session struct {
	id       string
	window   int
	sequence uint64          // the last number that was used
	under    map[uint64]bool // numbers under way
}

// ticket is a number of a session. The zero ticket is none.
type ticket struct {
	session *session
	number  uint64
}

func newHTTP(d Dialect, all []driver.Addresses, sessions bool) *httpClient {
	t := &http.Transport{MaxIdleConnsPerHost: httpIdleMax, IdleConnTimeout: 30 * time.Second, DialContext: dialer(all)}
	return &httpClient{store: store.HTTP{Dialect: d, Transport: t}, transport: t, all: all, sessions: sessions}
}

// dialer connects to the address that stands for a node, also where a redirect names the node's own.
func dialer(all []driver.Addresses) func(ctx context.Context, network, address string) (net.Conn, error) {
	d := &net.Dialer{Timeout: httpAttempt}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		for _, a := range all {
			if a.Own != "" && a.Own == address {
				address = a.HTTP
				break
			}
		}
		return d.DialContext(ctx, network, address)
	}
}

func (h *httpClient) Close() error {
	h.transport.CloseIdleConnections()
	return nil
}

// Do tries until the operation is done, the time is over, or its outcome is unknown and may not be tried again.
func (h *httpClient) Do(ctx context.Context, o history.Operation, at int) (history.Operation, error) {
	var t ticket
	if h.sessions && o.Kind != history.Get {
		var err error
		if t, err = h.begin(ctx); err != nil {
			return history.Operation{Outcome: history.Refused}, err
		}
		defer h.end(t)
	}
	open := false // an earlier attempt may have taken effect
	for i := int(h.next.Add(1)); ; i++ {
		slot := at
		if slot == 0 {
			slot = 1 + i%len(h.all)
		}
		r, final, err := h.attempt(ctx, o, h.all[slot-1].HTTP, t)
		switch {
		case err == nil:
			return r, nil
		case final && !open:
			return history.Operation{Outcome: history.Refused}, err
		case final:
			return history.Operation{Outcome: history.Unknown}, err
		case r.Outcome == history.Unknown && o.Kind != history.Get:
			open = true
		}
		late := !wait.For(ctx, httpPause)
		switch {
		case open && (late || t.session == nil):
			return history.Operation{Outcome: history.Unknown}, err
		case late:
			return history.Operation{Outcome: history.Refused}, err
		}
	}
}

// attempt sends the operation once. Only a nil error is a result; final says that another attempt would fare no better, as when
// the session is not known.
func (h *httpClient) attempt(ctx context.Context, o history.Operation, address string, t ticket) (r history.Operation, final bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, httpAttempt)
	defer cancel()
	a := h.store.Do(ctx, address, &store.Request{Kind: o.Kind, Key: []byte(o.Key), Value: []byte(o.Value.Data), Condition: o.Condition, Stale: o.Stale}, h.header(t))
	if a.Status == http.StatusGone {
		h.forget(t.session)
	}
	return a.Result(o.Kind), a.Status/100 == 4 && a.Status != http.StatusTooManyRequests, a.Err
}

// header names the session, the number, and which numbers are done with.
func (h *httpClient) header(t ticket) http.Header {
	if t.session == nil {
		return nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	done := t.number
	for n := range t.session.under {
		done = min(done, n)
	}
	return http.Header{
		"Lockstep-Session":      {t.session.id},
		"Lockstep-Sequence":     {strconv.FormatUint(t.number, 10)},
		"Lockstep-Acknowledged": {strconv.FormatUint(done, 10)},
	}
}

// begin takes the next number, and opens a session if there is none. It waits while half of the window is under way.
func (h *httpClient) begin(ctx context.Context) (ticket, error) {
	for {
		t, ok := h.take()
		if ok {
			return t, nil
		}
		if t.session == nil {
			if err := h.open(ctx); err != nil {
				return ticket{}, err
			}
			continue
		}
		if !wait.For(ctx, httpPause) {
			return ticket{}, ctx.Err()
		}
	}
}

// take takes a number if there is a session with room.
func (h *httpClient) take() (ticket, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s := h.session
	if s == nil || len(s.under) >= s.window/2 {
		return ticket{session: s}, false
	}
	s.sequence++
	s.under[s.sequence] = true
	return ticket{session: s, number: s.sequence}, true
}

func (h *httpClient) end(t ticket) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(t.session.under, t.number)
}

// forget drops a session that the store does not know any more.
func (h *httpClient) forget(s *session) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.session == s {
		h.session = nil
	}
}

// open opens a session, under one nonce on all attempts.
func (h *httpClient) open(ctx context.Context) error {
	var nonce [16]byte
	_, _ = rand.Read(nonce[:]) // never fails
	for i := int(h.next.Add(1)); ; i++ {
		s, err := h.tryOpen(ctx, h.all[i%len(h.all)].HTTP, hex.EncodeToString(nonce[:]))
		if err == nil {
			h.mu.Lock()
			defer h.mu.Unlock()
			if h.session == nil { // no other call was faster
				h.session = s
			}
			return nil
		}
		if !wait.For(ctx, httpPause) {
			return err
		}
	}
}

func (h *httpClient) tryOpen(ctx context.Context, address, nonce string) (*session, error) {
	ctx, cancel := context.WithTimeout(ctx, httpAttempt)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+address+"/sessions", http.NoBody)
	if err != nil {
		return nil, err
	}
	r.Header.Set("Lockstep-Nonce", nonce)
	answer, err := h.transport.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusCreated {
		return nil, errors.New(answer.Status)
	}
	var opened struct {
		Session string `json:"session"`
		Window  int    `json:"window"`
	}
	if err := json.NewDecoder(answer.Body).Decode(&opened); err != nil {
		return nil, err
	}
	return &session{id: opened.Session, window: opened.Window, under: map[uint64]bool{}}, nil
}
