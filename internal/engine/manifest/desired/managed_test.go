package desired

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichTypesAComponentDefines(t *testing.T) {
	const served = "spec: {group: metrics.example.com, version: v1}"
	manifests := []object.Manifest{
		{Object: testinput.Object("APIService.apiregistration.k8s.io/v1.metrics.example.com", served)},
		{Object: testinput.Object("Widget.example.com/w", "spec: {group: other.example.com, version: v1}")},
	}
	defined := managedTypesOf(manifests, []string{"Gadget.example.com"})
	for name, c := range map[string]struct {
		apiVersion, kind string
		want             bool
	}{
		"its APIService serves it":      {"metrics.example.com/v1", "Usage", true},
		"another version of that group": {"metrics.example.com/v2", "Usage", false},
		"another kind names its group":  {"other.example.com/v1", "Usage", false},
		"the user has listed it":        {"example.com/v1", "Gadget", true},
		"another kind of that group":    {"example.com/v1", "Widget", false},
	} {
		if got := defined.includes(schema.FromAPIVersionAndKind(c.apiVersion, c.kind)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
