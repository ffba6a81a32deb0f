package linearizability_test

import (
	"os"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/readers"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/stretchr/testify/require"
)

const throughEtcd = `{"format":"lockstep-history","version":2,"unit":"ns","revisions":"contract"}
{"event":"invoke","id":1,"at":1,"client":1,"kind":"put","key":"a","value":"a value that is written as its hash","if_exists":false}
{"event":"return","id":1,"at":2,"outcome":"done","revision":2,"existed":false}
{"event":"invoke","id":2,"at":3,"client":1,"kind":"put","key":"b","value":"unknown"}
{"event":"invoke","id":3,"at":4,"client":2,"kind":"put","key":"a","value":"x","if_revision":7}
{"event":"return","id":3,"at":5,"outcome":"condition-failed","revision":3,"observed":"a value that is written as its hash","key_revision":2}
{"event":"invoke","id":4,"at":6,"client":1,"kind":"delete","key":"a","if_exists":true}
{"event":"return","id":4,"at":7,"outcome":"done","revision":4,"existed":true}
{"event":"invoke","id":5,"at":8,"client":2,"kind":"put","key":"a","value":"y","if_exists":true}
{"event":"return","id":5,"at":9,"outcome":"condition-failed","revision":4,"observed":null}
{"event":"invoke","id":6,"at":10,"client":2,"kind":"get","key":"b","stale":true}
{"event":"return","id":6,"at":11,"outcome":"done","revision":2,"observed":null}
{"event":"invoke","id":7,"at":12,"client":2,"kind":"txn","then":[{"kind":"put","key":"c","value":"z"},{"kind":"get","key":"a","end":"c"}]}
{"event":"return","id":7,"at":13,"outcome":"done","revision":5,"succeeded":true,"results":[{},{"count":1,"pairs":[{"key":"b","value":"unknown","revision":3}]}]}
`

func TestAHistoryKeepsItsVerdictInEtcdsFormat(t *testing.T) {
	write := func(old, changed string, persisted map[int]uint64) (string, error) {
		h, err := history.Read(strings.NewReader(strings.Replace(throughEtcd, old, changed, 1)))
		require.NoError(t, err)
		dir := t.TempDir()
		return dir, readers.WriteEtcdRun(dir, h, persisted)
	}
	for name, c := range map[string]struct {
		old, changed string
		persisted    map[int]uint64
		want         verdict.Verdict
	}{
		"intact":              {want: verdict.Linearizable},
		"persisted":           {persisted: map[int]uint64{1: 3}, want: verdict.Linearizable},
		"persisted elsewhere": {persisted: map[int]uint64{1: 6}, want: verdict.Violation},
		"another long value":  {old: "its hash", changed: "a hash", want: verdict.Violation},
		"a condition holds":   {old: `"if_revision":7`, changed: `"if_revision":2`, want: verdict.Violation},
		"a gap in revisions":  {old: `"revision":5`, changed: `"revision":6`, want: verdict.Violation},
	} {
		dir, err := write(c.old, c.changed, c.persisted)
		require.NoError(t, err)
		names, err := readers.EtcdRunFiles(os.DirFS(dir))
		require.NoError(t, err)
		h, err := readers.ReadEtcdRun(os.DirFS(dir), names)
		require.NoError(t, err)
		require.Len(t, h.Operations, 6, "all except the stale read")
		require.Equal(t, c.want, linearizability.Check(t.Context(), h, linearizability.Options{}).Verdict, name)
	}
	_, err := write(`"kind":"put","key":"b"`, `"kind":"append","key":"b"`, nil)
	require.ErrorContains(t, err, "can't express")
}
