package kvhttp

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// server responds with a list of statuses, repeats the last one, and records the requests.
type server struct {
	mu       sync.Mutex
	statuses []int
	header   map[string]string
	body     string
	asked    []*http.Request
	bodies   []string
	address  string
}

func serve(t *testing.T, statuses ...int) *server {
	s := &server{statuses: statuses, header: map[string]string{}}
	h := httptest.NewServer(s)
	t.Cleanup(h.Close)
	s.address = strings.TrimPrefix(h.URL, "http://")
	return s
}

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.URL.Path == "/sessions" {
		w.WriteHeader(http.StatusCreated)
		io.WriteString(w, `{"session":"5","window":256,"revision":17}`)
		return
	}
	body, _ := io.ReadAll(r.Body) // a body that breaks off shows as another one
	s.asked, s.bodies = append(s.asked, r), append(s.bodies, string(body))
	status := s.statuses[0]
	if len(s.statuses) > 1 {
		s.statuses = s.statuses[1:]
	}
	for k, v := range s.header {
		w.Header().Set(k, v)
	}
	w.WriteHeader(status)
	io.WriteString(w, s.body)
}

func (s *server) client(t *testing.T, sessions bool) driver.Client {
	c := newHTTP(Lockstep, []driver.Addresses{{HTTP: s.address}}, sessions)
	t.Cleanup(func() { c.Close() })
	return c
}

func do(t *testing.T, c driver.Client, o history.Operation) history.Operation {
	return doWithin(t, c, o, time.Minute)
}

// doWithin executes an operation that the client retries until the given timeout.
func doWithin(t *testing.T, c driver.Client, o history.Operation, limit time.Duration) history.Operation {
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	r, _ := c.Do(ctx, o, 0) // the outcome says all
	return r
}

var write = history.Operation{Kind: history.Put, Key: "a/b c", Value: history.Of("v")}

func TestAnswersBecomeResults(t *testing.T) {
	s := serve(t, 200)
	s.header = map[string]string{"Lockstep-Revision": "9", "ETag": `"7"`}
	s.body = "value"
	read := history.Operation{Kind: history.Get, Key: "k"}
	c := s.client(t, false)
	require.Equal(t, history.Operation{
		Outcome: history.Done, Revision: 9, KeyRevision: 7, Observed: history.Of("value"),
	}, do(t, c, read))
	require.Equal(t, history.Operation{Outcome: history.Done, Revision: 9, Existed: history.Yes}, do(t, c, write))
	s.statuses = []int{201}
	require.Equal(t, history.Operation{Outcome: history.Done, Revision: 9, Existed: history.No}, do(t, c, write))
	s.statuses = []int{412}
	guarded := write
	guarded.Condition.Kind = history.MustNotExist
	require.Equal(t, history.Operation{Outcome: history.ConditionFailed, Revision: 9, KeyRevision: 7},
		do(t, c, guarded))
	s.header = map[string]string{"Lockstep-Revision": "9"}
	require.Equal(t, history.Operation{Outcome: history.ConditionFailed, Revision: 9, HasObserved: true},
		do(t, c, guarded))
	s.statuses = []int{404}
	require.Equal(t, history.Operation{Outcome: history.Done, Revision: 9}, do(t, c, read))
	require.Equal(t, "/v1/a%2Fb%20c", s.asked[1].URL.EscapedPath())
}

func TestConditionsAreHeaders(t *testing.T) {
	s := serve(t, 200)
	c := s.client(t, false)
	for header, condition := range map[[2]string]history.Condition{
		{"If-None-Match", "*"}: {Kind: history.MustNotExist},
		{"If-Match", "*"}:      {Kind: history.MustExist},
		{"If-Match", `"7"`}:    {Kind: history.RevisionEquals, Revision: 7},
	} {
		o := write
		o.Condition = condition
		do(t, c, o)
		require.Equal(t, header[1], s.asked[len(s.asked)-1].Header.Get(header[0]))
	}
	do(t, c, history.Operation{Kind: history.Get, Key: "k", Stale: true})
	require.Equal(t, "stale", s.asked[len(s.asked)-1].URL.Query().Get("consistency"))
}

// A refused write is retried. A write that may have taken effect is retried only within a session,
// under the same sequence number.
func TestWhatIsTriedAgain(t *testing.T) {
	s := serve(t, 503, 429, 201)
	require.Equal(t, history.Done, do(t, s.client(t, false), write).Outcome)
	require.Len(t, s.asked, 3)

	s = serve(t, 504, 201)
	require.Equal(t, history.Unknown, do(t, s.client(t, false), write).Outcome)
	require.Len(t, s.asked, 1)

	s = serve(t, 504, 503, 201)
	require.Equal(t, history.Done, do(t, s.client(t, true), write).Outcome)
	require.Len(t, s.asked, 3)
	for i, r := range s.asked {
		require.Equal(t, "5", r.Header.Get("Lockstep-Session"))
		require.Equal(t, "1", r.Header.Get("Lockstep-Sequence"))
		require.Equal(t, "1", r.Header.Get("Lockstep-Acknowledged"))
		require.Equal(t, "v", s.bodies[i])
	}
}

// The refusal of a later attempt does not prove that an earlier attempt had no effect.
func TestWhatMayHaveTakenEffectStaysUnknown(t *testing.T) {
	require.Equal(t, history.Unknown, doWithin(t, serve(t, 504, 503).client(t, true), write, 2*time.Second).Outcome)
	require.Equal(t, history.Refused, do(t, serve(t, 410).client(t, true), write).Outcome)
	require.Equal(t, history.Unknown, do(t, serve(t, 504, 410).client(t, true), write).Outcome)
	c := newHTTP(Lockstep, []driver.Addresses{{HTTP: closed.Address(t)}}, false)
	refused := func() bool { return doWithin(t, c, write, 500*time.Millisecond).Outcome == history.Refused }
	require.Eventually(t, refused, time.Minute, time.Millisecond,
		"an attempt that the deadline cuts off is rightly unknown")
}

func TestRedirectsAreFollowed(t *testing.T) {
	leader, follower := serve(t, 201), serve(t, 307)
	follower.header["Location"] = "http://" + leader.address + "/v1/k"
	require.Equal(t, history.Done, do(t, follower.client(t, true), write).Outcome)
	require.Equal(t, []string{"v"}, leader.bodies)
	require.Equal(t, "1", leader.asked[0].Header.Get("Lockstep-Sequence"))
}

// Finished sequence numbers are acknowledged, and an expired session is replaced.
func TestNumbersGoOn(t *testing.T) {
	s := serve(t, 201, 201, 410, 201)
	c := s.client(t, true)
	for _, want := range []string{"1", "2", "3", "1"} {
		do(t, c, write)
		last := s.asked[len(s.asked)-1]
		require.Equal(t, want, last.Header.Get("Lockstep-Sequence"))
		require.Equal(t, want, last.Header.Get("Lockstep-Acknowledged"))
	}
}

// The client infers nothing from a response that the store's dialect does not promise.
func TestADialectIsKeptTo(t *testing.T) {
	s := serve(t, 200)
	s.header = map[string]string{"Lockstep-Revision": "9", "ETag": `"7"`}
	ask := func(d Dialect, status int, o history.Operation) history.Operation {
		s.mu.Lock() // an attempt that the last deadline cut off may still be served
		s.statuses = []int{status}
		s.mu.Unlock()
		limit := time.Minute
		if d.Refusals && status == 503 { // which is tried again
			limit = 500 * time.Millisecond
		}
		return doWithin(t, newHTTP(d, []driver.Addresses{{HTTP: s.address}}, false), o, limit)
	}
	read, remove, guarded := history.Operation{Kind: history.Get, Key: "k"},
		history.Operation{Kind: history.Delete, Key: "k"}, write
	guarded.Condition.Kind = history.MustExist
	done := history.Operation{Outcome: history.Done}
	plain, all := Dialect{}, Dialect{Conditions: true, Created: true, Refusals: true}
	require.Equal(t, history.Operation{Outcome: history.Done, Observed: history.Of("")}, ask(plain, 200, read))
	require.Equal(t, done, ask(plain, 201, write))
	require.Equal(t, done, ask(plain, 204, write))
	require.Equal(t, done, ask(plain, 404, remove))
	require.Equal(t, history.Operation{Outcome: history.Done, Existed: history.No}, ask(all, 201, write))
	require.Equal(t, history.Operation{Outcome: history.ConditionFailed}, ask(all, 412, guarded))
	// without and with the promise that 503 means no effect
	for status, want := range map[int][2]history.Outcome{
		400: {history.Refused, history.Refused}, 404: {history.Refused, history.Refused},
		412: {history.Refused, history.Refused}, 202: {history.Unknown, history.Unknown},
		500: {history.Unknown, history.Unknown}, 502: {history.Unknown, history.Unknown},
		503: {history.Unknown, history.Refused},
	} {
		promised := history.Unknown
		// an attempt that the deadline cuts off is rightly unknown
		for end := time.Now().Add(time.Minute); time.Now().Before(end); {
			if promised = ask(all, status, write).Outcome; promised == want[1] {
				break
			}
		}
		require.Equal(t, want, [2]history.Outcome{ask(plain, status, write).Outcome, promised}, status)
	}
}

// A redirect names a node's own address. The client must still connect through the node's proxy.
func TestRedirectsDoNotGoAroundProxies(t *testing.T) {
	leader, follower := serve(t, 201), serve(t, 307)
	own := closed.Address(t)
	follower.header["Location"] = "http://" + own + "/v1/k"
	c := newHTTP(Dialect{}, []driver.Addresses{{HTTP: follower.address}, {HTTP: leader.address, Own: own}}, false)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	r, err := c.Do(ctx, write, 1)
	require.NoError(t, err)
	require.Equal(t, history.Done, r.Outcome)
	require.Equal(t, []string{"v"}, leader.bodies)
}

// A node that accepts a write counts as leader, and one that answers a read as ready.
func TestAStateIsFoundByTrying(t *testing.T) {
	store := New("x", Dialect{}, "")
	look := func(s *server) (driver.State, error) {
		return store.State(t.Context(), driver.Place{Listen: driver.Addresses{HTTP: s.address}})
	}
	leader, follower := serve(t, 200), serve(t, 307)
	follower.header["Location"] = "http://" + leader.address + "/v1/k"
	s, err := look(leader)
	require.NoError(t, err)
	require.Equal(t, driver.State{Leads: true, Term: 1, Ready: true}, s)
	s, err = look(follower)
	require.NoError(t, err)
	require.Equal(t, driver.State{Ready: true}, s)
	s, err = look(serve(t, 503))
	require.NoError(t, err)
	require.Equal(t, driver.State{}, s)
	_, err = store.State(t.Context(), driver.Place{Listen: driver.Addresses{HTTP: closed.Address(t)}})
	require.Error(t, err)
}

func TestClaimsAreParsed(t *testing.T) {
	d, err := Parse("conditions, refusals")
	require.NoError(t, err)
	require.Equal(t, Dialect{Conditions: true, Refusals: true}, d)
	_, err = Parse("transactions")
	require.ErrorContains(t, err, "use conditions, created, refusals")
}
