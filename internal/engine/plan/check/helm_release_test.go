package check

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAdviceForAnInstalledRelease(t *testing.T) {
	t.Parallel()
	for manager, safe := range map[string]bool{"helm": true, "terraform-provider-helm_v2.17.0_x5": false} {
		live := &unstructured.Unstructured{}
		live.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: "kube-controller-manager"}, {Manager: manager}})
		changes := []*decide.Change{{Want: &component.Want{}, Live: live}}
		changes[0].AtPlan.Takeover.HelmRelease = "shop/web"
		said := errors.Join(releaseProblems(t.Context(), nil, component.Component{Namespace: "shop", Name: "web"}, nil, changes)...).Error()
		imports, adopts := strings.Contains(said, "terraform import component.NAME helm:shop/web"), strings.Contains(said, "adoption_policy")
		if !strings.Contains(said, "moved block") || imports != safe || adopts != safe {
			t.Errorf("%s: %s", manager, said)
		}
	}
}

func TestAdviceForTheReplacementOfAnImportedRelease(t *testing.T) {
	t.Parallel()
	web := component.Component{Namespace: "shop", Name: "web"}
	web.TargetNamespace = "apps"
	imported := &record.Private{Release: &record.Release{Namespace: "shop", Name: "web"}}
	for name, c := range map[string]struct {
		replaced      *record.Private
		release, want string
	}{
		"the imported release":              {imported, "shop/web", "apply once without -replace"},
		"the same, with a target namespace": {imported, "apps/web", "apply once without -replace"},
		"a release with another name":       {imported, "shop/db", "helm:shop/db"},
		"a release in another namespace":    {imported, "test/web", "helm:test/web"},
		"nothing is imported":               {&record.Private{}, "shop/web", "helm:shop/web"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			changes := []*decide.Change{{Want: &component.Want{}, Live: &unstructured.Unstructured{}}}
			changes[0].AtPlan.Takeover.HelmRelease = c.release
			wantText(t, textOf(errors.Join(releaseProblems(t.Context(), nil, web, c.replaced, changes)...)), c.want)
		})
	}
}
