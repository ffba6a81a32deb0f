package validate

import (
	"testing"

	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
)

const autoReplace = "OPTIONAL_LOCKSTEP_AUTO_REPLACE"

// An installation turns automatic replacement on. An upgrade changes it only if it has the value.
func TestAnUpgradeKeepsAutoReplace(t *testing.T) {
	set := get[*apps.StatefulSet](t, helm(t, "my", ""), "StatefulSet my")
	require.Equal(t, "true", variable(set, autoReplace))
	for i, step := range []struct {
		value any
		want  string
	}{
		{nil, "true"}, {nil, "true"}, {false, ""},
		{nil, ""}, {nil, ""}, // as for a release that an earlier chart has installed
		{true, "true"}, {nil, "true"}, {"false", ""},
	} {
		values := map[string]any{}
		if step.value != nil {
			values["autoReplace"] = step.value
		}
		files, err := running{sets: []*apps.StatefulSet{set}}.render(t, values)
		require.NoError(t, err)
		set = get[*apps.StatefulSet](t, manifests(t, files), "StatefulSet my")
		require.Equal(t, step.want, variable(set, autoReplace), "upgrade %d", i)
	}
	require.ErrorContains(t, running{}.upgrade(t, map[string]any{"autoReplace": "no"}), "set it to true or false")
}
