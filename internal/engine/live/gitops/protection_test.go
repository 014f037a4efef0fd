package gitops

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestOnlyALastingValueProtectsFromAKustomization(t *testing.T) {
	const key = "kustomize.toolkit.fluxcd.io/prune"
	for name, c := range map[string]struct {
		live, managers, written string
		adopted, want           bool
	}{
		"it is committed":                    {live: "disabled", managers: "kustomize-controller", want: true},
		"case does not matter":               {live: "Disabled", managers: "kustomize-controller", want: true},
		"it has another value":               {live: "enabled", managers: "kustomize-controller"},
		"only kubectl has set it":            {live: "disabled", managers: "kubectl-annotate"},
		"it is committed after kubectl":      {live: "disabled", managers: "kubectl-annotate kustomize-controller", want: true},
		"the adoption leaves it to kubectl":  {live: "disabled", managers: "kubectl-annotate kustomize-controller", adopted: true},
		"the manifest has it, too":           {live: "Disabled", managers: "kubectl-annotate", written: "disabled", adopted: true, want: true},
		"the manifest overwrites it":         {live: "disabled", managers: "operator", written: "enabled", adopted: true},
		"only the manifest has it until now": {written: "disabled", adopted: true},
	} {
		for _, field := range []string{"labels", "annotations"} {
			with := func(value string) map[string]any {
				if value == "" {
					return map[string]any{}
				}
				return map[string]any{"metadata": map[string]any{field: map[string]any{key: value}}}
			}
			var owned metav1.FieldsV1
			if err := json.Unmarshal(fmt.Appendf(nil, `{"f:metadata": {"f:%s": {"f:%s": {}}}}`, field, key), &owned); err != nil {
				t.Fatal(err)
			}
			o := Object{Live: &unstructured.Unstructured{Object: with(c.live)}}
			for manager := range strings.FieldsSeq(c.managers) {
				o.Live.SetManagedFields(append(o.Live.GetManagedFields(), metav1.ManagedFieldsEntry{Manager: manager, FieldsV1: &owned}))
			}
			if c.adopted {
				o.Manifest = with(c.written)
				o.TakesOver = func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == "kustomize-controller" }
			}
			if got := o.isProtectedFrom(Deployer{kind: kustomizationKind}); got != c.want {
				t.Errorf("%s, in %s: protected is %t, want %t", name, field, got, c.want)
			}
		}
	}
}
