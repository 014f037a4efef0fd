package record

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichManifestsWithAKeepMarkAreOrphaned(t *testing.T) {
	for name, test := range map[string]struct {
		annotation, value string
		isHook            bool
		want              component.DeletePolicy
	}{
		"a regular object":            {want: component.DeleteOrphan},
		"a hook outside of its chart": {annotation: "helm.sh/hook", value: "pre-install", want: component.DeleteOrphan},
		"a hook":                      {isHook: true, want: component.DeleteDelete},
		"our own policy delete":       {annotation: "p/delete-policy", value: "delete", want: component.DeleteDelete},
		"a narrower policy of ours":   {annotation: "p/delete-policy", value: "orphan-on-apply", want: component.DeleteOrphanOnApply},
		"a purged object":             {annotation: "p/purge-order", value: "0", want: component.DeleteDelete},
		"a patch":                     {annotation: "p/update-policy", value: "patch", want: component.DeleteDelete},
		"an object that must go":      {annotation: "p/reconcile-policy", value: "absent", want: component.DeleteDelete},
	} {
		t.Run(name, func(t *testing.T) {
			obj := &unstructured.Unstructured{}
			obj.SetAnnotations(map[string]string{"argocd.argoproj.io/sync-options": "Delete=false", test.annotation: test.value})
			policies, problems := component.PoliciesOf(obj, "p", component.Defaults{Delete: component.DeleteDelete})
			want := &component.Want{Key: "ConfigMap/shop/a", Object: obj, Policies: policies}
			if test.isHook {
				want.Hook = &object.Hook{}
			}
			if got := ItemOf(want).DeletePolicy; got != test.want || len(problems) > 0 {
				t.Errorf("got %s, %v", got, problems)
			}
			if policies.Reconcile == component.ReconcileAbsent {
				return // No inventory has it.
			}

			// The stored policy does not reflect the mark, but the manifest in the state has it.
			stored := PrivateItem{Key: want.Key, ID: want.Key, Traits: Traits{
				DeletePolicy: policies.Delete, DeleteExplicit: policies.DeleteExplicit, Hook: test.isHook, IsPatch: want.IsPatch(),
			}}
			text, _ := object.EncodeCanonical(obj.Object)
			prior := Prior{State: State{Objects: map[string]string{want.Key: text}}, Private: Private{Inventory: []PrivateItem{stored}}}
			if got := FromPrivate(component.Identity{}, component.Owner{}, prior).Inventory[0].DeletePolicy; got != test.want {
				t.Errorf("from the state: got %s", got)
			}
		})
	}
}

// A chart only returns to Helm if an object stays because of the component's policy.
func TestAKeepMarkLeavesThePolicyOfAnOrphanedComponent(t *testing.T) {
	obj := &unstructured.Unstructured{}
	obj.SetAnnotations(map[string]string{"argocd.argoproj.io/sync-options": "Prune=false"})
	item := ItemOf(&component.Want{Object: obj, Policies: component.Policies{Delete: component.DeleteOrphan}})
	if item.DeletePolicy != component.DeleteOrphan || item.DeleteExplicit {
		t.Errorf("got %+v", item.Traits)
	}
}
