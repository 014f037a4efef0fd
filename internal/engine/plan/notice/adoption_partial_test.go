package notice

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestOnlyAnIncompleteWorkloadIsPointedToPatches(t *testing.T) {
	access := session.New(session.Options{AnnotationPrefix: "example.com"})
	partial := map[string]any{"replicas": int64(3)}
	complete := map[string]any{"selector": map[string]any{}}

	for name, c := range map[string]struct {
		group, kind string
		spec        map[string]any
		advises     bool
	}{
		"a Deployment without a selector": {"apps", "Deployment", partial, true},
		"a DaemonSet without a spec":      {"apps", "DaemonSet", nil, true},
		"a Deployment with a selector":    {"apps", "Deployment", complete, false},
		"a Job needs none":                {"batch", "Job", partial, false},
		"a ControllerRevision has none":   {"apps", "ControllerRevision", nil, false},
		"a custom resource may need none": {"example.com", "Deployment", partial, false},
	} {
		t.Run(name, func(t *testing.T) {
			want := &component.Want{
				ID:     object.ID{Group: c.group, Kind: c.kind, Name: "dns"},
				Object: &unstructured.Unstructured{Object: map[string]any{"spec": c.spec}},
			}

			got := partialManifestAdvice(access, &decide.Change{Want: want})
			if c.advises && !strings.Contains(got, "example.com/update-policy: patch") || !c.advises && got != "" {
				t.Errorf("the advice is %q", got)
			}
		})
	}
}
