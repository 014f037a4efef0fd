package check

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestAdviceForAnInstalledRelease(t *testing.T) {
	t.Parallel()
	for manager, safe := range map[string]bool{"helm": true, "terraform-provider-helm_v2.17.0_x5": false} {
		live := &unstructured.Unstructured{}
		live.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: "kube-controller-manager"}, {Manager: manager}})
		changes := []*decide.Change{{Want: &component.Want{}, Live: live, HelmRelease: "shop/web"}}
		said := errors.Join(releaseProblems(t.Context(), nil, component.Component{Namespace: "shop", Name: "web"}, changes)...).Error()
		imports, adopts := strings.Contains(said, "terraform import component.NAME helm:shop/web"), strings.Contains(said, "adoption_policy")
		if !strings.Contains(said, "moved block") || imports != safe || adopts != safe {
			t.Errorf("%s: %s", manager, said)
		}
	}
}
