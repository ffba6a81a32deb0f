package config

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOptionalVariables(t *testing.T) {
	e, err := Load(nil, []string{"OPTIONAL_LOCKSTEP_CLUSTER=a", "OPTIONAL_LOCKSTEP_OF_A_LATER_RELEASE=true"})
	require.NoError(t, err)
	require.Equal(t, "a", e.Config.Cluster)
	e, err = Load(nil, []string{"OPTIONAL_LOCKSTEP_CLUSTER=a", "LOCKSTEP_CLUSTER=b"})
	require.NoError(t, err)
	require.Equal(t, "b", e.Config.Cluster)
	_, err = Load(nil, []string{"OPTIONAL_LOCKSTEP_NODE=x"})
	require.ErrorContains(t, err, "OPTIONAL_LOCKSTEP_NODE")
}
