// Package stored checks the state of a cluster that starts on the files of an earlier build. It
// compares the cluster's answers with those that a released build gave for the same files, so the
// code under test has no part in what is expected. test/e2e/old_files_test.go describes the
// archives with those files.
//
// The API of this package may change in any release.
package stored

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Answers are a cluster's answers, by question.
type Answers map[string]string

// revisionsMax is more than the revision of any archive, and bounds the reads of the history.
const revisionsMax = 60

// sessions are the names of the sessions that PutInSession may leave in an archive.
var sessions = []string{"snapshot-session", "log-session"}

// FileOf returns the path of the file with the recorded answers for an archive.
func FileOf(archive string) string { return strings.TrimSuffix(archive, ".zip") + ".json" }

// Recorded returns the recorded answers for a part of an archive, such as "etcd-raft" or
// "etcd-raft/backup".
func Recorded(t testing.TB, archive, part string) Answers {
	text, err := os.ReadFile(FileOf(archive))
	require.NoError(t, err)
	var parts map[string]Answers
	require.NoError(t, json.Unmarshal(text, &parts))
	require.Contains(t, parts, part)
	return parts[part]
}

// RequireUnstarted requires that the directories 1 to 3 in dir were restored, and have not started
// since. Only such a directory has an identity file of format 2.
func RequireUnstarted(t testing.TB, dir string) {
	t.Helper()
	for id := 1; id <= 3; id++ {
		identity, err := os.ReadFile(filepath.Join(dir, fmt.Sprint(id), "IDENTITY"))
		require.NoError(t, err)
		require.Regexp(t, `(?s)^lockstep identity 2\npending .*\nformed false\n`, string(identity))
	}
}

// Switched returns the answers that the same cluster must give after its switch to format 4. Apart
// from the format, only one differs: a cluster of format 1 had no history, and gets the default
// spare bytes for it. A cluster of format 2 or 3 gets none, since an operator may have chosen its
// limits. The switch takes no revision, and no earlier revision becomes readable or unreadable.
func (a Answers) Switched() Answers {
	want := maps.Clone(a)
	want["format"] = "4"
	if a["format"] == "1" {
		want["spare bytes"] = fmt.Sprint(uint64(2 << 30))
	}
	return want
}

// Restored returns what WithoutClock must return for a backup with these recorded answers, once
// this build has restored it. 1a3e400c added a constant to the revision and the session ids, where
// later builds take both from the clock.
func (a Answers) Restored() Answers {
	want := maps.Clone(a)
	want["revision"], want["next session"] = byClock, "the revision + 1"
	return want
}

// WithoutClock returns the answers of a cluster that a test has just restored, in a form that is
// the same for each run. The answers of a cluster that was never restored are unchanged. Don't use
// it for an archive's restored directories, whose revision is fixed and is recent only for an hour.
func (a Answers) WithoutClock() Answers {
	got := maps.Clone(a)
	revision, _ := strconv.ParseUint(a["revision"], 10, 64)
	next, _ := strconv.ParseUint(a["next session"], 10, 64)
	if isByClock(revision) {
		got["revision"], got["next session"] = byClock, fmt.Sprint("the revision + ", next-revision)
	}
	return got
}

// byClock replaces a revision for which isByClock is true.
const byClock = "that of a restore in the last hour"

// isByClock reports whether a revision is that of a time in the last hour. Revisions count 100,000
// in a second, from 3e13 at the start of 2026.
func isByClock(revision uint64) bool {
	const perSecond = 100_000
	now := 3e13 + perSecond*time.Since(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)).Seconds()
	return now-3600*perSecond < float64(revision) && float64(revision) <= now
}

// Ask returns the answers of the nodes with these gRPC addresses, which must agree. It changes no
// key, and sends no request that needs a format above 1.
func Ask(t testing.TB, addresses ...string) Answers {
	t.Helper()
	var first Answers
	for i, address := range addresses {
		n := connect(t, address)
		answers := n.read()
		if answers["sessions"] != "0" {
			for _, name := range sessions {
				answers["retry in "+name] = n.putInSession(name)
			}
			require.Equal(t, answers["keys"], n.keys(), "a retry was applied again at %s", address)
		}
		if i == 0 {
			first = answers
		}
		require.Equal(t, first, answers, "%s and %s differ", addresses[0], address)
	}
	// A session must not get the id of one that was closed.
	first["next session"] = fmt.Sprint(connect(t, addresses[0]).openSession("next"))
	return first
}

// PutInSession opens a session, writes the key with the session's name in it, and leaves it open.
// Ask repeats both requests.
func PutInSession(t testing.TB, address, name string) { connect(t, address).putInSession(name) }

// node is a connection to one node.
type node struct {
	t    testing.TB
	ctx  context.Context
	conn *grpc.ClientConn
	kv   kvpb.KVClient
}

func connect(t testing.TB, address string) *node {
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()))
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(func() {
		cancel()
		_ = conn.Close()
	})
	return &node{t: t, ctx: ctx, conn: conn, kv: kvpb.NewKVClient(conn)}
}

// call repeats a request until it succeeds, since the cluster may elect a leader at any time.
func call[Q, R any](n *node, method func(context.Context, Q, ...grpc.CallOption) (R, error), request Q) R {
	for {
		response, err := method(n.ctx, request)
		if err == nil {
			return response
		}
		select {
		case <-n.ctx.Done():
			require.NoError(n.t, err, "%T", request)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

func (n *node) read() Answers {
	// The first read is linearizable, so the node's status is up to date after it.
	a := Answers{"keys": n.keys()}
	s := call(n, kvpb.NewClusterClient(n.conn).Status, &kvpb.StatusRequest{})
	a["format"], a["revision"] = fmt.Sprint(s.DataVersion), fmt.Sprint(s.Revision)
	a["sessions"] = fmt.Sprint(s.Sessions)

	l := call(n, n.kv.Limits, &kvpb.LimitsRequest{}).Limits
	a["limits"] = fmt.Sprintf("history %d bytes, %d ms; %d operations; %d request keys, %d ms",
		l.GetHistoryBytes(), l.GetHistoryMillis(), l.GetTxnOperations(), l.GetRequestKeys(), l.GetRequestKeyMillis())
	a["limits of leases"] = fmt.Sprintf("%d, at least %d ms", l.GetLeases(), l.GetLeaseMillisMin())
	a["spare bytes"] = fmt.Sprint(l.GetHistorySpareBytes())

	leases := kvpb.NewLeaseClient(n.conn)
	for _, id := range call(n, leases.List, &kvpb.ListLeasesRequest{}).Leases {
		lease := call(n, leases.Get, &kvpb.GetLeaseRequest{Lease: id, KeysLimit: 100})
		a[fmt.Sprint("lease ", id)] = fmt.Sprintf("%d ms, keys %s", lease.TtlMillis, lease.Keys)
	}

	// Each revision is described by how it differs from the one before, to keep the files small.
	// For the same reason, a series of compacted revisions is represented by its first one.
	var before []string
	failure := ""
	for revision := uint64(1); revision <= min(s.Revision, revisionsMax); revision++ {
		request := allKeys(revision)
		request.Consistency = kvpb.Consistency_CONSISTENCY_STALE
		r, err := n.kv.Range(n.ctx, request)
		question := fmt.Sprintf("revision %02d", revision)
		if err != nil {
			if code := status.Code(err).String(); code != failure {
				a[question], failure = code, code
			}
			continue
		}
		items := describe(r.Items)
		failure = ""
		var changes []string
		for _, item := range before {
			key, _, _ := strings.Cut(item, "=")
			if !slices.ContainsFunc(r.Items, func(kv *kvpb.KeyValue) bool { return string(kv.Key) == key }) {
				changes = append(changes, "no "+key)
			}
		}
		for _, item := range items {
			if !slices.Contains(before, item) {
				changes = append(changes, item)
			}
		}
		a[question], before = strings.Join(changes, "; "), items
	}
	return a
}

func allKeys(revision uint64) *kvpb.RangeRequest {
	return &kvpb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}, Revision: revision}
}

func (n *node) keys() string {
	return strings.Join(describe(call(n, n.kv.Range, allKeys(0)).Items), "; ")
}

// describe returns a line for each item, except those of a test's load, which begin with "key-".
func describe(items []*kvpb.KeyValue) (lines []string) {
	for _, i := range items {
		if strings.HasPrefix(string(i.Key), "key-") {
			continue
		}
		lines = append(lines, fmt.Sprintf("%s=%s create %d mod %d version %d lease %d",
			i.Key, i.Value, i.CreateRevision, i.ModRevision, i.Version, i.Lease))
	}
	return lines
}

// openSession returns the id of the session with this name, and opens it if there is none.
func (n *node) openSession(name string) uint64 {
	return call(n, n.kv.OpenSession, &kvpb.OpenSessionRequest{Nonce: fmt.Appendf(nil, "%16s", name)}).Session
}

func (n *node) putInSession(name string) string {
	session := n.openSession(name)
	r := call(n, n.kv.Put, &kvpb.PutRequest{Key: []byte(name), Value: []byte("once"), Session: session, Sequence: 1})
	return fmt.Sprintf("session %d, revision %d, existed %t, version %d", session, r.Revision, r.Existed, r.Version)
}
