package prune

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// ordered is one object of an ordering test, written "ORDER KIND.GROUP/NAME",
// with " managed" behind it for a managed instance.
func ordered(t *testing.T, text string) (order int, id object.ID, managed bool) {
	t.Helper()
	text, managed = strings.CutSuffix(text, " managed")
	var name string
	if _, err := fmt.Sscanf(text, "%d %s", &order, &name); err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	id, err := object.ParseID(name)
	if err != nil {
		t.Fatal(err)
	}
	return order, id, managed
}

// printDelete prints stages, a line each: its objects go together, and are
// gone before the next line begins.
func printDelete(stages []leave.Fates) string {
	var out strings.Builder
	for _, stage := range stages {
		var names []string
		for _, removal := range stage {
			names = append(names, removal.Item.ID.String())
		}
		out.WriteString(strings.Join(names, ", ") + "\n")
	}
	return out.String()
}

func TestDeleteOrder(t *testing.T) {
	for name, c := range map[string]struct {
		objects []string
		want    string
	}{
		"waves run in ascending delete-order": {
			objects: []string{"0 ConfigMap/n/zero", "10 ConfigMap/n/ten", "-7 ConfigMap/n/first"},
			want: `
				ConfigMap/n/first
				ConfigMap/n/zero
				ConfigMap/n/ten
			`,
		},
		"inside a wave: managed instances, everything else together, Namespaces, classes": {
			objects: []string{
				"0 StorageClass.storage.k8s.io/sc", "0 PriorityClass.scheduling.k8s.io/pc", "0 IngressClass.networking.k8s.io/ic", "0 RuntimeClass.node.k8s.io/rc",
				"0 Namespace/n", "0 CustomResourceDefinition.apiextensions.k8s.io/ws.example.org", "0 Deployment.apps/n/d",
				"0 APIService.apiregistration.k8s.io/v1.example.org", "0 ValidatingWebhookConfiguration.admissionregistration.k8s.io/v",
				"0 Widget.example.org/n/w managed",
			},
			want: `
				Widget.example.org/n/w
				ValidatingWebhookConfiguration.admissionregistration.k8s.io/v, CustomResourceDefinition.apiextensions.k8s.io/ws.example.org, APIService.apiregistration.k8s.io/v1.example.org, Deployment.apps/n/d
				Namespace/n
				IngressClass.networking.k8s.io/ic, RuntimeClass.node.k8s.io/rc, PriorityClass.scheduling.k8s.io/pc, StorageClass.storage.k8s.io/sc
			`,
		},
		"the order of waves is stronger than the order of stages": {
			objects: []string{"0 Namespace/n", "1 Widget.example.org/w managed", "1 ConfigMap/m/x"},
			want: `
				Namespace/n
				Widget.example.org/w
				ConfigMap/m/x
			`,
		},
		"nothing to delete is no stage": {},
	} {
		t.Run(name, func(t *testing.T) {
			var removals leave.Fates
			for _, text := range c.objects {
				order, id, managed := ordered(t, text)
				removals = append(removals, &leave.Fate{Item: record.Item{ID: id, Traits: record.Traits{Managed: managed, DeleteOrder: order}}})
			}
			rand.Shuffle(len(removals), func(i, j int) { removals[i], removals[j] = removals[j], removals[i] })
			if diff := cmp.Diff(strings.TrimPrefix(strings.ReplaceAll(c.want, "\t", ""), "\n"), printDelete(Stages(removals, nil))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhichStageNeedNotWaitForPods(t *testing.T) {
	const class = "StorageClass.storage.k8s.io/fast"
	for name, c := range map[string]struct {
		following *leave.Fate
		want      string
	}{
		"the workloads, if only a class follows": {removalOf(class, deleted), web},
		"a class with a delete-order of its own": {removalOf(class, record.Traits{DeleteOrder: 1}), class},
		"the Namespace":                          {removalOf("Namespace/shop", deleted), "Namespace/shop"},
	} {
		stages := Stages(leave.Fates{removalOf(web, deleted), c.following}, nil)
		if got := lastBeforeClasses(stages)[0].Item.Key; got != c.want {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
