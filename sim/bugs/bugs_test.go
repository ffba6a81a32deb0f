package bugs

import (
	"context"
	"go/format"
	"io/fs"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// requiredBugs lists the bugs that the simulator must find, each with the planted bugs that
// implement it.
var requiredBugs = map[string][]string{
	"append answered before persisted":        {"append-answered-early"},
	"vote answered before persisted":          {"vote-answered-early"},
	"leader counts its own unpersisted entry": {"own-entry-counted-early"},
	"some appends not synced": {"entries-not-synced",
		"vote-not-synced", "only-last-append-synced", "segment-ended-unsynced"},
	"fsync error ignored": {"fsync-error-ignored",
		"fsync-error-retried"},
	"torn tail not cut":                              {"torn-tail-kept"},
	"damage in the middle taken for a torn tail":     {"damage-taken-for-tail"},
	"directory not synced after creating a segment":  {"segment-name-not-durable"},
	"directory not synced after renaming a snapshot": {"snapshot-name-not-durable"},
	"vote forgotten on restart": {"vote-forgotten",
		"vote-not-recovered"},
	"old log suffix reappears after a restart":   {"old-suffix-recovered"},
	"log compacted past the durable snapshot":    {"compacted-before-snapshot"},
	"snapshot without the session table":         {"snapshot-without-sessions"},
	"snapshot without the revision counter":      {"snapshot-without-revision"},
	"snapshot taken while writes go on":          {"snapshot-while-writing"},
	"leader answers reads locally":               {"leader-reads-locally"},
	"read released before apply":                 {"read-before-apply"},
	"lease that ignores its margin":              {"lease-without-margin"},
	"lease kept through a leader transfer":       {"lease-kept-in-transfer"},
	"read that joins a round already under way":  {"read-joins-round"},
	"start epoch reused after a restart":         {"epoch-reused"},
	"stale follower read served as linearizable": {"follower-reads-locally"},
	"reply matched by log index alone":           {"reply-by-index"},
	"unknown outcome told as refused": {"unknown-told-as-refused",
		"skipped-requests-refused", "refusal-after-unknown"},
	"retry applied twice": {"retry-applied-twice",
		"retry-under-new-number"},
	"sessions evicted by the node's own ticks":        {"sessions-evicted-by-ticks"},
	"result depends on map order":                     {"map-order-decides"},
	"an apply error skips the entry on one replica":   {"apply-error-skips-entry"},
	"applied index kept while data is restored older": {"applied-index-kept"},
	"quorum one too small": {"quorum-one-too-small",
		"commit-quorum-too-small", "vote-quorum-too-small"},
	"older-term entry committed by counting":                                     {"older-term-committed"},
	"a node that lost its disk returns under its old identity with an empty log": {"lost-disk-accepted"},
	"append queue reorders two writes": {"appends-reordered",
		"appends-merged-out-of-order"},
	"a full pending table drops a reply": {"full-table-drops-reply"},
	"range torn by a concurrent transaction": {"range-torn",
		"txn-visible-in-parts"},
	"page at a moved revision": {"page-at-moved-revision",
		"count-of-now"},
	"compare sees an earlier write of its transaction": {"compare-sees-own-write"},
	"floor differs between nodes": {"floor-waits-for-snapshot",
		"floor-lost-in-restore"},
	"deleted key reappears after compaction": {"deleted-key-reappears"},
	"ignored pin of a snapshot": {"snapshot-pin-ignored",
		"snapshot-history-freed"},
	"retry applies the other branch": {"retry-takes-other-branch",
		"retry-reads-other-branch"},
}

func root(t testing.TB) string {
	dir, err := Root(t.Context())
	require.NoError(t, err)
	return dir
}

func TestNames(t *testing.T) {
	seen := map[string]bool{}
	for _, b := range slices.Concat(Bank(), HostBugs(), nodeBugs(), raftCoreBugs()) {
		require.False(t, seen[b.Name], "two bugs are called %s", b.Name)
		seen[b.Name] = true
	}
	files, err := fs.Glob(bankFiles, "bank/*/*")
	require.NoError(t, err)
	require.Len(t, files, len(seen),
		"a directory of bugs is called host, nodes or raft-core, or begins with a number")
	for words, names := range requiredBugs {
		for _, name := range names {
			require.True(t, seen[name], "%s (%s) is not in the bank", name, words)
		}
	}
}

func TestParseBug(t *testing.T) {
	const file = "bank/01-log/07-a-bug.diff"
	b, err := parseBug(file, "title\n# why\nseldom\n@@ a.go\n x\n\n-y\n+z\n@@ raft b.go T.f\n-a && \\\n")
	require.NoError(t, err)
	require.Equal(t, Bug{
		Name: "a-bug", Title: "title", Seldom: true, Edits: []Edit{{"a.go", "x\n\ny\n", "x\n\nz\n"}},
		Raft: []RaftEdit{{File: "b.go", Func: "T.f", Old: "a && "}},
	}, b)
	for text, want := range map[string]string{
		"":                             ": expected a title",
		"@@ a.go\n":                    ": expected a title",
		"title\n-x\n":                  `:2: expected "@@ FILE", "twice"`,
		"title\n@@ a.go\n-x\n\ty\n":    ":4: a line of an edit begins with",
		"title\n@@ raft a.go f loop x": `:2: expected "@@ FILE" or`,
	} {
		_, err := parseBug(file, text)
		require.ErrorContains(t, err, file+want)
	}
	_, err = parseBug("bank/01-log/a-bug.diff", "title\n@@ a.go\n-x\n")
	require.ErrorContains(t, err, "the name must be like")
}

func TestFind(t *testing.T) {
	all, err := Find(nil)
	require.NoError(t, err)
	require.Equal(t, len(Bank()), len(all))
	some, err := Find([]string{"older-term-committed", "append-answered-early"})
	require.NoError(t, err)
	require.Len(t, some, 2)
	require.Equal(t, "append-answered-early", some[0].Name)
	some, err = Find([]string{"earlier-body-reused"})
	require.NoError(t, err)
	require.Equal(t, nodeBugs()[:1], some)
	_, err = Find([]string{"no-such-bug"})
	require.Error(t, err)
}

// An edit that fits twice, or not at all, is refused: it would plant something else, or nothing.
func TestAnEditThatDoesNotFitIsRefused(t *testing.T) {
	e := Edit{File: "f.go", Old: "a", New: "b"}
	_, err := e.apply("aa")
	require.ErrorContains(t, err, "2 times")
	_, err = e.apply("c")
	require.ErrorContains(t, err, "0 times")
	text, err := e.apply("xay")
	require.NoError(t, err)
	require.Equal(t, "xby", text)

	source := []byte("package p\nfunc (t *T) f() { g(1); x := g(2); _ = x }\n")
	for _, bad := range []RaftEdit{
		{File: "p.go", Func: "f", Place: firstNode("call", "g")},
		{File: "p.go", Func: "T.f", Place: firstNode("call", "h")},
		{File: "p.go", Func: "T.f", Place: firstNode("comparison", "x")},
		{File: "p.go", Func: "T.f", Place: firstNode("value", "y")},
	} {
		_, err := bad.apply(source)
		require.Error(t, err)
	}
	for want, good := range map[string]RaftEdit{
		"package p\nfunc (t *T) f() { g(1); x := 3; _ = x }\n": {File: "p.go", Func: "T.f", Old: "g(2)", New: "3"},
		"package p\nfunc (t *T) f() { g(1); x := 4; _ = x }\n": {File: "p.go", Func: "T.f",
			Place: firstNode("value", "x"), New: "4"},
		"package p\nfunc (t *T) f() { h(); x := g(2); _ = x }\n": {File: "p.go", Func: "T.f",
			Place: firstNode("call", "g"), New: "h()"},
	} {
		text, err := good.apply(source)
		require.NoError(t, err)
		require.Equal(t, want, string(text))
	}
}

// This is the canary: if these bugs are not found, no result of the simulator can be trusted. They
// cover each way to plant a bug.
func TestCanary(t *testing.T) {
	short.Skip(t, "builds mutants")
	t.Parallel()
	canaries, err := Find([]string{"append-answered-early", "quorum-one-too-small"})
	require.NoError(t, err)
	harmful, err := Find([]string{"leader-reads-locally", "entries-not-synced", "retry-applied-twice"})
	require.NoError(t, err)
	w, err := BuildBank(t.Context(), t.TempDir())
	require.NoError(t, err)
	for _, b := range append(harmful, canaries[0]) {
		t.Run(b.Name+" with the clients' checks", func(t *testing.T) { requireOnlyHarmFails(t, w, &b) })
	}
	for _, b := range canaries {
		t.Run(b.Name, func(t *testing.T) {
			v, err := w.Activate(t.Context(), &b)
			require.NoError(t, err)
			c := hunt(t, v, 300)
			require.True(t, c.Found, "not found by %d seeds", c.Seeds)
			t.Logf("found by seed %d: %s: %s", c.Seed, c.Kind, c.Message)
			p, err := plan.Draw(c.Seed, plan.Profiles[0])
			require.NoError(t, err)
			require.NoError(t, (&Trial{Mutants: w}).checkPlan(t.Context(), v, p))
			require.Equal(t, c.Seed, p.Seed, "the plan that is kept is the one that was tried")
		})
	}
	require.False(t, hunt(t, w.Healthy(), 20).Found, "no bug is active")
}

// harmfulFaults has, for some bugs, the faults with which they harm a client.
var harmfulFaults = map[string]string{
	"leader-reads-locally":  "{at: 4s, for: 2s, do: isolate, node: leader}",
	"entries-not-synced":    "{at: 4s, do: crash-all}",
	"append-answered-early": "{at: 4s, do: crash-all}",
	"retry-applied-twice":   "{at: 4s, for: 1s, do: client-cut, node: leader}",
}

// requireOnlyHarmFails verifies that with plan.ClientChecks a bug fails only if it harms a client.
func requireOnlyHarmFails(t *testing.T, w *Mutants, b *Bug) {
	v, err := w.Activate(t.Context(), b)
	require.NoError(t, err)
	run := func(faults string, seeds int) *fleet.Failure {
		p, err := plan.Decode([]byte("defaults: production\nchecks: clients\nsafety: 7s\nfaults: [" + faults + "]\n" +
			"workload: {rate: 100, keys: 2, reads_at: deposed}\nclients: {attempt: 300ms}"))
		require.NoError(t, err)
		_, f, err := v.runPlan(t.Context(), p, seeds)
		require.NoError(t, err)
		return f
	}
	require.Nil(t, run("", 2))
	f := run(harmfulFaults[b.Name], 200)
	require.NotNil(t, f)
	require.Contains(t, []string{"linearizability", "acknowledged", "exactly once", "answer"}, f.Kind, f.Message)
	t.Logf("%s: %s", f.Kind, f.Message)
}

// A bug for which the simulator has no check fails the unit test that its file names.
func TestUnitTestsDetectTheirBugs(t *testing.T) {
	short.Skip(t, "builds mutants")
	t.Parallel()
	byPackage := map[string][]Bug{}
	for _, b := range Bank() {
		if b.unitTest != nil {
			byPackage[b.unitTest[0]] = append(byPackage[b.unitTest[0]], b)
		}
	}
	require.NotEmpty(t, byPackage)
	for name, bugs := range byPackage {
		pkg := filepath.Join(root(t), name)
		w, err := BuildTests(t.Context(), bugs, root(t), pkg, t.TempDir())
		require.NoError(t, err)
		for _, b := range bugs {
			v, err := w.Activate(t.Context(), &b)
			require.NoError(t, err)
			c := exec.Command(v.Binary, "-test.run", b.unitTest[1])
			c.Dir, c.Env = pkg, append(c.Environ(), v.Env...)
			out, _ := c.CombinedOutput()
			require.Contains(t, string(out), "--- FAIL: "+b.unitTest[1], b.Name)
		}
	}
}

func hunt(t testing.TB, v Mutant, seedsMax uint64) Catch {
	h := Hunt{Mutant: v, Workers: 1, Profile: plan.Profiles[0], From: 1, SeedsMax: seedsMax}
	c, err := h.Run(context.Background())
	require.NoError(t, err)
	return c
}

// A function that differs between versions has all of them, and the others stay as they are.
func TestMutantMerger(t *testing.T) {
	const source = `package p

type T struct{ a int }

func (t *T) f(a, b int, c ...string) (n int, err error) { return a, nil }

func g(int) {}
`
	w, err := newMutantMerger(source)
	require.NoError(t, err)
	require.NoError(t, w.add(3, strings.Replace(source, "return a", "return b", 1)))
	require.NoError(t, w.add(7, strings.Replace(source, "func g(int) {}", "func g(int) { h() }\n\nfunc h() {}", 1)))
	require.NoError(t, w.add(8, strings.Replace(source, "{ a int }", "{ a, b int }", 1)))
	text, err := format.Source([]byte(w.text()))
	require.NoError(t, err)
	for _, part := range []string{
		"type T struct{ a, b int }",
		"func (on__ *T) f(p0__ int, p1__ int, p2__ ...string) (n int, err error) {\n\tswitch planted__ {\n\tcase 3:\n\t\treturn on__.f__3(p0__, p1__, p2__...)\n\tdefault:\n\t\treturn on__.f__0(",
		"func (t *T) f__3(a, b int, c ...string) (n int, err error) { return b, nil }",
		"func (t *T) f__0(a, b int, c ...string) (n int, err error) { return a, nil }",
		"func g(p0__ int) {",
		"func h() {}",
	} {
		require.Contains(t, string(text), part)
	}
	require.Error(t, w.add(9, strings.Replace(source, "{ a int }", "{ b int }", 1)),
		"a field is gone, which others need")
	require.Error(t, w.add(9, source+"\nvar v int\n"))
}
