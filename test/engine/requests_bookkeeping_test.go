package engine_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The bookkeeping of many objects fits into the objects that hold it.
func TestBookkeepingOfThousands(t *testing.T) {
	testneed.Long(t)
	t.Parallel()
	r := newRig(t)
	manifests := func(count int, changed string) string {
		var out strings.Builder
		for i := range 10 {
			fmt.Fprintf(&out, "{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-%d}}\n---\n", i)
		}
		for i := range count {
			value := "v"
			if i == 7 {
				value = changed
			}
			fmt.Fprintf(&out,
				"{apiVersion: v1, kind: ConfigMap, metadata: {name: settings-%d, namespace: NAMESPACE-%d}, data: {key: %q}}\n---\n",
				i, i%10, value)
		}
		return out.String()
	}
	fits := func() {
		t.Helper()
		list, err := r.others.Dynamic().Resource(record.SecretType.Resource).Namespace(r.namespace).List(t.Context(), metav1.ListOptions{})
		if err != nil {
			t.Fatal(err)
		}
		for _, secret := range list.Items {
			text, err := secret.MarshalJSON()
			if err != nil {
				t.Fatal(err)
			}
			t.Logf("Secret %s has %d bytes", secret.GetName(), len(text))
			if len(text) > 1_000_000 {
				t.Errorf("Secret %s has %d bytes", secret.GetName(), len(text))
			}
		}
	}
	s := r.story("c", manifests(3000, "v"))
	s.mustApply()
	fits()
	size := 0
	for key, text := range s.prior.Objects {
		size += len(key) + len(text)
	}
	if size > 20<<20 {
		t.Errorf("state has %d bytes", size)
	}

	s.write(manifests(3000, "w"))
	plan := s.mustPlan()
	if plan.Preview.Planned.Summary != "1 to update" || len(plan.Checked.Warnings) > 0 {
		t.Errorf("the plan is %q:\n%s", plan.Preview.Planned.Summary, text(plan.Checked.Warnings))
	}
	s.mustApply()
	s.write(manifests(1500, "w"))
	if plan := s.mustPlan(); plan.Preview.Planned.Summary != "1500 to delete" {
		t.Errorf("the plan is %q", plan.Preview.Planned.Summary)
	}
	s.mustApply()
	fits()
	s.mustDestroy()
	if r.live("Namespace/NAMESPACE-3") != nil {
		t.Error("a namespace is left")
	}
}
