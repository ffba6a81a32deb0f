package check

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

// checkText runs `lockstep check -q` on a history, with a small budget.
func checkText(t *testing.T, text string) (string, error) {
	s, out := testSettings(t, "-")
	s.In, s.Quiet, s.Budget.Steps = strings.NewReader(text), true, 1000
	err := checkFiles(t.Context(), s)
	return out.String(), err
}

// Each report has the fields of etcd 3.7, and more failed writes than the search could order.
func TestEtcdReportsAreDecidedWithoutSearch(t *testing.T) {
	put := func(key, value string, revision int) string {
		output := fmt.Sprintf(`{"Txn":{"Results":[{}]},"Revision":%d,"member-id":"a1"}`, revision)
		if revision == 0 {
			output = `{"Error":"timed out"}`
		}
		return fmt.Sprintf(`"Input":{"Type":"txn","Txn":{"OperationsOnSuccess":[{"Type":"put-operation",`+
			`"Range":{"KeysOnly":false},"Put":{"Key":%q,"Value":{"Value":%q}}}]}},"Output":%s`, key, value, output)
	}
	read := func(option, value string, revision int) string {
		return fmt.Sprintf(`"Input":{"Type":"range","Range":{"Start":"k",%s}},"Output":{"Range":{"KVs":`+
			`[{"Key":"k","Value":{%s},"ModRevision":%d}],"Count":1},"Revision":%[3]d}`, option, value, revision)
	}
	const prefix, keysOnly = `"End":"l"`, `"KeysOnly":true`
	for _, c := range []struct {
		want string
		last []string
	}{
		{"linearizable", []string{read(prefix, `"Value":"new"`, 3)}},
		{"linearizable", []string{read(keysOnly, "", 3)}},
		{"linearizable", []string{put("k", "lost", 0), read(keysOnly, "", 4)}},
		{"stale-read", []string{read(prefix, `"Value":"old"`, 2)}},
		{"stale-read", []string{read(keysOnly, "", 2)}},
		{"revision-reused", []string{read(keysOnly, "", 3), put("k", "again", 3)}},
		{"phantom-value", []string{read(prefix, `"Value":"invented"`, 3)}},
		{"phantom-value", []string{read(prefix, `"Hash":7`, 3)}},
		// The wrong revision needs the search, and the hash is that of the value that was written.
		{"undecided", []string{put("k", "a value of more than 20 bytes", 0), read(prefix, `"Hash":484380191`, 99)}},
	} {
		operations := []string{put("k", "old", 2)}
		for i := range 30 {
			operations = append(operations, put(fmt.Sprint("k", i), "v", 0))
		}
		operations = append(operations, put("k", "new", 3))
		var text strings.Builder
		for i, o := range append(operations, c.last...) {
			fmt.Fprintf(&text, `{"ClientId":%d,"Call":%[1]d0,"Return":%[1]d5,%s}`+"\n", i+1, o)
		}
		out, err := checkText(t, text.String())
		require.Contains(t, out, c.want, "%s: %v", c.last, err)
	}
}

func TestMaelstromHistoryOfOneKey(t *testing.T) {
	const text = `{:type :invoke, :process 0, :f :cas, :value [1 2]}
{:type :fail, :process 0, :f :cas, :value [1 2], :error [:key-does-not-exist "no"]}
{:type :invoke, :process 0, :f :write, :value 4}
{:type :ok, :process 0, :f :write, :value 4}
{:type :invoke, :process 1, :f :read, :value nil}
{:type :ok, :process 1, :f :read, :value %d}`
	_, err := checkText(t, fmt.Sprintf(text, 4))
	require.NoError(t, err)
	_, err = checkText(t, fmt.Sprintf(text, 2))
	require.Equal(t, exit.Failure, exit.CodeOf(err), err)
}

// A hint names a flag only if the entire history passes with it.
func TestFlagHints(t *testing.T) {
	for operations, flag := range map[string]string{
		"read 0, write 2, write 0": "--initial 0",
		"cas [3 1], read 1":        "--initial 3",
		`read "a"`:                 `--initial '"a"'`,
		"read [1 0], read [2 0]":   "--initial 0",
		"acquire nil, release nil": "--model mutex",
		"read [1 0], read [2 5]":   "",
		"read 0, write 2, read 0":  "",
		"read nil, read 0":         "",
		"write 1, read 0":          "",
		"acquire nil, acquire nil": "",
		`acquire {:client "a" :fence 7}, release {:client "a"}, acquire {:client "b" :fence 6}`: "",
	} {
		var text strings.Builder
		for process, o := range strings.Split(operations, ", ") {
			fmt.Fprintf(&text, "%d :invoke :%s\n%[1]d :ok :%s\n", process, o)
		}
		out, err := checkText(t, text.String())
		require.Equal(t, exit.Failure, exit.CodeOf(err), "%s: %v", operations, err)
		require.Equal(t, flag != "", strings.Contains(out, "hint:"), out)
		require.Contains(t, out, flag)
		var failure *exit.Error
		require.ErrorAs(t, err, &failure)
		require.Contains(t, failure.Hint, flag)
	}
}
