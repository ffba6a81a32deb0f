package program

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// TestMain acts as a driver program when DRIVER is set. The key of each operation selects its
// response.
func TestMain(m *testing.M) {
	if os.Getenv("DRIVER") == "" {
		os.Exit(m.Run())
	}
	fmt.Println(os.Getenv("DRIVER"))
	if len(os.Args) == 1 {
		return
	}
	late := func() {}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var q struct {
			ID         uint64
			Event, Key string
			Node       int
		}
		if err := json.Unmarshal(lines.Bytes(), &q); err != nil {
			panic(err)
		}
		if q.Event+q.Key == "invokelate" { // it is answered when the next one has come
			late = func() { fmt.Printf(`{"id":%d,"outcome":"done","observed":null}`+"\n", q.ID) }
			continue
		}
		late()
		late = func() {}
		writeResponse(q.ID, q.Event+q.Key, q.Node)
	}
}

func writeResponse(id uint64, what string, node int) {
	switch what {
	case "status":
		fmt.Printf(`{"event":"status","id":%d,"ready":true,"leads":true,"term":3,"commit":9,"applied":8}`+"\n", id)
	case "invokenode":
		fmt.Printf(`{"event":"return","at":0,"id":%d,"outcome":"done","observed":"%d of %d","revision":7,"key_revision":5}`+
			"\n", id, node, len(os.Args)-1)
	case "invokeput":
		fmt.Printf(`{"id":%d,"outcome":"done","existed":false}`+"\n", id)
	case "invokerefused":
		fmt.Printf(`{"id":%d,"outcome":"refused"}`+"\n", id)
	case "invokewrong":
		fmt.Printf(`{"id":%d,"outcome":"perhaps"}`+"\n", id)
	case "invokeend":
		os.Exit(3)
	}
}

func store(t *testing.T, introduction string) *Store {
	t.Setenv("DRIVER", introduction)
	self, err := os.Executable()
	require.NoError(t, err)
	s, err := New(self, "")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s
}

func open(t *testing.T) driver.Client {
	c, err := store(t, `{"store":"x"}`).Open("", []driver.Addresses{{HTTP: "a"}, {HTTP: "b"}})
	require.NoError(t, err)
	t.Cleanup(func() { c.Close() })
	return c
}

func do(t *testing.T, c driver.Client, o history.Operation, at int) (history.Operation, error) {
	limit := 200 * time.Millisecond
	if o.Key != "late" { // as long as the process needs to start
		limit = time.Minute
	}
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	return c.Do(ctx, o, at)
}

func get(key string) history.Operation { return history.Operation{Kind: history.Get, Key: key} }

func TestAProgramSaysWhatItPromises(t *testing.T) {
	s := store(t,
		`{"store":"x","revisions":true,"conditions":true,"stale":true,"exactly_once":true,"start":"run $NODE"}`)
	require.Equal(t, driver.Claims{
		Store: "x", Revisions: history.Contract, Conditions: true, Stale: true, ExactlyOnce: true,
	}, s.Claims())
	require.True(t, s.Starts())
	require.False(t, store(t, `{"store":"x"}`).Starts())
}

func TestAnythingElseIsNoDriver(t *testing.T) {
	t.Setenv("DRIVER", "hello")
	self, err := os.Executable()
	require.NoError(t, err)
	_, err = New(self, "")
	require.ErrorContains(t, err, `it must print one line`)
	_, err = New("/bin/false", "")
	require.ErrorContains(t, err, "exit status 1")
	_, err = New(filepath.Join(t.TempDir(), "none"), "")
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestOutcomesComeBack(t *testing.T) {
	c := open(t)
	r, err := do(t, c, get("node"), 2)
	require.NoError(t, err)
	require.Equal(t, history.Operation{
		Outcome: history.Done, Observed: history.Of("2 of 2"), Revision: 7, KeyRevision: 5,
	}, r)
	r, err = do(t, c, history.Operation{Kind: history.Put, Key: "put", Value: history.Of("v")}, 0)
	require.NoError(t, err)
	require.Equal(t, history.Operation{Outcome: history.Done, Existed: history.No}, r)
	r, err = do(t, c, get("refused"), 0)
	require.Error(t, err)
	require.Equal(t, history.Refused, r.Outcome)
}

// A response after the timeout does not affect later operations.
func TestALateAnswerIsDropped(t *testing.T) {
	c := open(t)
	_, err := do(t, c, get("node"), 1)
	require.NoError(t, err)
	r, err := do(t, c, history.Operation{Kind: history.Put, Key: "late", Value: history.Of("v")}, 0)
	require.ErrorIs(t, err, context.DeadlineExceeded)
	require.Equal(t, history.Unknown, r.Outcome)
	r, err = do(t, c, get("node"), 1)
	require.NoError(t, err)
	require.Equal(t, history.Of("1 of 2"), r.Observed)
}

// A program that exits or writes an invalid line is a failure of the driver, not of the store.
func TestABrokenProgramIsToldApart(t *testing.T) {
	for key, why := range map[string]string{"end": "exit status 3", "wrong": "perhaps is not one of"} {
		c := open(t)
		r, err := do(t, c, get(key), 0)
		require.ErrorIs(t, err, driver.ErrBroken, key)
		require.ErrorContains(t, err, why)
		require.Equal(t, history.Unknown, r.Outcome)
		_, err = do(t, c, get("node"), 1)
		require.ErrorIs(t, err, driver.ErrBroken, "later ones, too")
	}
}

func TestStates(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	s, err := store(t, `{"store":"x","status":true}`).State(ctx, driver.Place{})
	require.NoError(t, err)
	require.Equal(t, driver.State{Ready: true, Leads: true, Term: 3, Commit: 9, Applied: 8}, s)
}

// A late response to a transaction is dropped too, although it has other fields than that to a put.
// It must not count as an invalid line.
func TestALateResultOfATransactionIsDropped(t *testing.T) {
	c := &client{lastID: 1}
	require.NoError(t,
		c.handleResponse([]byte(`{"id":1,"outcome":"done","revision":2,"succeeded":true,"results":[{}]}`)))
	require.Error(t, c.handleResponse([]byte(`{"id":2,"outcome":"done"}`)))
}

func TestAProgramIsReadyAfterItsFirstLine(t *testing.T) {
	for script, want := range map[string]error{
		"echo {}; read line": nil, "exit 3": driver.ErrBroken, "read line": context.Canceled,
	} {
		c, err := startClient("/bin/sh", []string{"-c", script}, false)
		require.NoError(t, err)
		ctx, cancel := context.WithCancel(t.Context())
		if want == context.Canceled {
			time.AfterFunc(100*time.Millisecond, cancel)
		}
		require.ErrorIs(t, c.AwaitReady(ctx), want, script)
		cancel()
		require.NoError(t, c.Close())
	}
}
