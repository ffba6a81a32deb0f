package outcome

import (
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/codes"
)

// The reasons are those of the protocol, and each has all that the servers need.
func TestReasonsAreThoseOfTheProtocol(t *testing.T) {
	require.Len(t, kvpb.Reason_name, int(ReasonsEnd))
	for r := ReasonNone + 1; r < ReasonsEnd; r++ {
		name := strings.TrimPrefix(kvpb.Reason(r).String(), "REASON_")
		require.Equal(t, strings.ToLower(name), r.Label())
		d := r.Definition()
		require.NotEmpty(t, d.Title, name)
		require.NotEqual(t, codes.OK, d.Code, name)
		require.GreaterOrEqual(t, d.Status, 400, name)
		require.Equal(t, r == ReasonOutcomeUnknown, d.Code == codes.Aborted, "%s: only an unknown outcome is ABORTED",
			name)
	}
}
