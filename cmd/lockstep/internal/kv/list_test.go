package kv

import (
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/stretchr/testify/require"
)

func TestOnlyATerminalGetsTheLeaseColumn(t *testing.T) {
	for terminal, want := range map[bool]string{
		true:  "KEY REVISION LEASE VALUE\na   3        7     v\n",
		false: "KEY REVISION VALUE\na   3        v\n",
	} {
		var out strings.Builder
		p := listPrinter{table: tabwriter.NewWriter(&out, 0, 0, 1, ' ', 0), formatBytes: quote.Text}
		p.showLeases = terminal
		item := client.KeyValue{Key: []byte("a")}
		item.Value, item.ModRevision, item.Lease = []byte("v"), 3, 7
		require.NoError(t, p.print(&item))
		require.NoError(t, p.table.Flush())
		require.Equal(t, want, out.String())
	}
}

func TestACompactedListNamesAKeyThatTheFlagsTake(t *testing.T) {
	for _, c := range []struct {
		flags     listFlags
		key, want string
	}{
		{listFlags{}, "a b", "after the key a b; to continue at the newest revision, pass that key to --from"},
		{listFlags{reverse: true, revision: 3}, "a", "pass that key to --to; omit --revision"},
		{listFlags{}, "a\xff", `after the key "a\xff"; to continue at the newest revision, pass 61ff (with --hex`},
	} {
		require.ErrorContains(t, c.flags.compactedError(newList(), &client.KeyValue{Key: []byte(c.key)}), c.want)
	}
}
