package validate

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	monitoring "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

func kustomize(t *testing.T, dir string) objects {
	t.Helper()
	return kustomizeAt(t, "../kubernetes/"+dir)
}

func kustomizeAt(t *testing.T, path string) objects {
	t.Helper()
	all, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), path)
	require.NoError(t, err)
	text, err := all.AsYaml()
	require.NoError(t, err)
	return decode(t, string(text))
}

// withComponents renders a directory of deploy/kubernetes with the named components.
func withComponents(t *testing.T, dir string, components ...string) objects {
	t.Helper()
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, os.DirFS("../kubernetes")))
	overlay := filepath.Join(root, "overlays", "own")
	require.NoError(t, os.Mkdir(overlay, 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(overlay, "kustomization.yaml"), fmt.Appendf(nil,
		"resources: [../../%s]\ncomponents: [../../%s]\n", dir, strings.Join(components, ", ../../")), 0o600))
	return kustomizeAt(t, overlay)
}

func TestBase(t *testing.T) { checkCluster(t, kustomize(t, "base"), "lockstep", 3, 0) }

func TestOverlays(t *testing.T) {
	for _, name := range []string{"local", "production"} {
		t.Run(name, func(t *testing.T) {
			all := kustomize(t, "overlays/"+name)
			checkCluster(t, all, "lockstep", 3, 0)
			require.Equal(t, "true", variable(get[*apps.StatefulSet](t, all, "StatefulSet lockstep"), autoReplace))
			// Pods that the namespace's standard forbids would never start.
			require.Equal(t, "restricted",
				get[*core.Namespace](t, all, "Namespace lockstep").Labels["pod-security.kubernetes.io/enforce"])
		})
	}
	production := kustomize(t, "overlays/production")
	checkMonitor(t, get[*monitoring.ServiceMonitor](t, production, "ServiceMonitor lockstep"),
		get[*core.Service](t, production, "Service lockstep-peers"), "lockstep")
	affinity := get[*apps.StatefulSet](t, production,
		"StatefulSet lockstep").Spec.Template.Spec.Affinity.PodAntiAffinity
	require.Len(t, affinity.RequiredDuringSchedulingIgnoredDuringExecution, 1)
	set := get[*apps.StatefulSet](t, production, "StatefulSet lockstep")
	require.Equal(t, "required", variable(set, "LOCKSTEP_TLS_CLIENT_CERTIFICATES"))
}

func TestJoined(t *testing.T) {
	all := kustomize(t, "joined")
	checkCluster(t, all, "lockstep", 3, 1)
	checkJoined(t, all, get[*apps.StatefulSet](t, all, "StatefulSet lockstep"), "4=4")
}
