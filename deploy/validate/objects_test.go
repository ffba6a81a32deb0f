// Package validate checks the Kubernetes manifests and the Helm chart offline: they are rendered by
// the libraries of kustomize and Helm, and decoded into Kubernetes' own Go types, in which a field
// that does not exist is an error.
//
// It is a separate module, so that Lockstep itself does not depend on Kubernetes' packages. `make
// deploy-check` runs it.
package validate

import (
	"regexp"
	"strings"
	"testing"

	monitoring "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	policy "k8s.io/api/policy/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

// objects are decoded manifests by kind and name, such as "Service lockstep".
type objects map[string]any

// kinds makes an empty object for each kind that is used, by API version and kind.
var kinds = map[string]func() meta.Object{
	"v1 Namespace":                            func() meta.Object { return new(core.Namespace) },
	"v1 Service":                              func() meta.Object { return new(core.Service) },
	"v1 ConfigMap":                            func() meta.Object { return new(core.ConfigMap) },
	"apps/v1 StatefulSet":                     func() meta.Object { return new(apps.StatefulSet) },
	"policy/v1 PodDisruptionBudget":           func() meta.Object { return new(policy.PodDisruptionBudget) },
	"networking.k8s.io/v1 NetworkPolicy":      func() meta.Object { return new(networking.NetworkPolicy) },
	"monitoring.coreos.com/v1 ServiceMonitor": func() meta.Object { return new(monitoring.ServiceMonitor) },
	"monitoring.coreos.com/v1 PrometheusRule": func() meta.Object { return new(monitoring.PrometheusRule) },
}

var border = regexp.MustCompile(`(?m)^---\s*$`)

// decode reads YAML documents.
func decode(t *testing.T, text string) objects {
	t.Helper()
	all := objects{}
	for _, document := range border.Split(text, -1) {
		var kind meta.TypeMeta
		require.NoError(t, yaml.Unmarshal([]byte(document), &kind), document)
		if kind.Kind == "" { // comments only
			continue
		}
		empty, ok := kinds[kind.APIVersion+" "+kind.Kind]
		require.True(t, ok, "%s %s is not known here", kind.APIVersion, kind.Kind)
		o := empty()
		require.NoError(t, yaml.UnmarshalStrict([]byte(document), o), document)
		name := kind.Kind + " " + o.GetName()
		require.NotContains(t, all, name)
		all[name] = o
	}
	require.NotEmpty(t, all)
	return all
}

func get[T any](t *testing.T, all objects, name string) T {
	t.Helper()
	o, ok := all[name].(T)
	require.True(t, ok, "there is no %s", name)
	return o
}

func TestAFieldThatDoesNotExistIsAnError(t *testing.T) {
	const service = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {publishNotReadyAddresses: true}\n"
	require.Error(t, yaml.UnmarshalStrict([]byte(strings.ReplaceAll(service, "Addresses", "Address")),
		new(core.Service)))
	require.True(t, get[*core.Service](t, decode(t, service), "Service a").Spec.PublishNotReadyAddresses)
}
