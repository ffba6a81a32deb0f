package cluster

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/stretchr/testify/require"
)

// Nodes of other versions know the reasons by number, and dashboards by label: neither changes.
func TestReasonsKeepNumbersAndLabels(t *testing.T) {
	for number, label := range []string{"none", "not_leader", "no_leader", "overloaded", "data_full", "disk_full",
		"invalid", "superseded", "transferring", "expired", "snapshot_skipped", "membership", "stopping", "canceled",
		"learner_behind", "quorum_at_risk", "connection_lost", "membership", "unauthenticated", "permission_denied"} {
		require.Equal(t, label, Reason(number).Label())
	}
	require.Equal(t, "reason_200", Reason(200).Label())
	require.Equal(t, "reason 200", Reason(200).String())
	require.Equal(t, Reason(16), ReasonConnectionLost)
}

// A reason that only package outcome defines needs nothing here; one of a later version sends the
// client to another node.
func TestReasonsForClients(t *testing.T) {
	require.Equal(t, outcome.ReasonPermissionDenied, Reason(outcome.ReasonPermissionDenied).ForClient())
	require.Equal(t, "permission denied", Reason(outcome.ReasonPermissionDenied).String())
	for _, r := range []Reason{ReasonNone, ReasonTransferring, 120, 200} {
		require.Equal(t, outcome.ReasonNoLeader, r.ForClient())
	}
}
