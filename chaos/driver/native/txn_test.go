package native

import (
	"testing"

	"github.com/stretchr/testify/require"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Found by a seed of complete nodes: a delete was retried after a compaction, and its missing count
// was recorded as 0, which no linearization explains.
func TestAMissingCountOfADeleteIsNotRecorded(t *testing.T) {
	r := &kvpb.TxnResponse{Succeeded: true, Changed: 5, Results: []*kvpb.TxnResult{{}}, ReadsUnavailable: true}
	require.Empty(t, answerOf(r).Results)
	r.ReadsUnavailable = false
	require.Len(t, answerOf(r).Results, 1)
}
