package preview

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
)

func TestWhichUnknownFieldsCanKeepAnObject(t *testing.T) {
	const setKey = "StatefulSet.apps/n/db"
	for field, isUnknown := range map[string]bool{
		"/containers/0/envFrom/0/configMapRef/name":       true,
		"/containers/0/env/0/valueFrom/secretKeyRef/name": true,
		"/containers/0/envFrom/0/secretRef/optional":      true,
		"/volumes/0/secret/secretName":                    true,
		"/volumes/0/projected/sources/0/configMap/name":   true,
		"/volumes/0/persistentVolumeClaim/claimName":      true,
		"/imagePullSecrets/0/name":                        true,
		"/serviceAccountName":                             true,
		"/containers/0/image":                             false,
		"/containers/0/env/0/name":                        false,
	} {
		want := &component.Want{Key: setKey, Object: &unstructured.Unstructured{}}
		want.Substituted = []object.Substituted{{Pointer: "/spec/template/spec" + field, Names: []string{"NAME"}}}
		d := describer{Rendered: &desired.Rendered{Wants: []*component.Want{want}}}
		d.Component.Unresolved = []string{"NAME"}
		d.Planned.UnknownChange = map[string]bool{}

		d.markUnknownIfNeededMayStay([]string{"Service/n/web"})
		if d.Planned.UnknownChange[setKey] {
			t.Errorf("%s: no pod needs a Service", field)
		}
		d.markUnknownIfNeededMayStay([]string{"ConfigMap/n/options"})
		if got := d.Planned.UnknownChange[setKey]; got != isUnknown {
			t.Errorf("%s: the change is unknown: %t", field, got)
		}
	}
}
