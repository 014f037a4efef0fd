package schedule

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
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

// printApply prints waves as a reviewer reads them: a line a rank, whose
// objects go in parallel.
func printApply(waves []Wave) string {
	var out strings.Builder
	for _, wave := range waves {
		fmt.Fprintf(&out, "wave %d\n", wave.Order)
		for _, stage := range wave.Stages {
			out.WriteString("stage\n")
			for _, rank := range stage {
				var names []string
				for _, change := range rank {
					names = append(names, change.ID.String())
				}
				out.WriteString(strings.Join(names, ", ") + "\n")
			}
		}
	}
	return out.String()
}

func TestApplyOrder(t *testing.T) {
	for name, c := range map[string]struct {
		objects []string
		want    string
	}{
		"waves run in ascending apply-order, negative ones first": {
			objects: []string{"0 ConfigMap/zero", "32767 ConfigMap/last", "-1 ConfigMap/minus-one", "-32768 ConfigMap/first", "5 ConfigMap/five"},
			want: `
				wave -32768
				stage
				ConfigMap/first
				wave -1
				stage
				ConfigMap/minus-one
				wave 0
				stage
				ConfigMap/zero
				wave 5
				stage
				ConfigMap/five
				wave 32767
				stage
				ConfigMap/last
			`,
		},
		"inside a wave: regular objects, then APIServices, then managed instances": {
			objects: []string{
				"0 Widget.example.org/n/w managed", "0 APIService.apiregistration.k8s.io/v1.example.org", "0 Deployment.apps/n/d",
				"0 Aaa.example.org/n/a managed", "0 Foreign.example.net/n/f",
			},
			want: `
				wave 0
				stage
				Deployment.apps/n/d, Foreign.example.net/n/f
				stage
				APIService.apiregistration.k8s.io/v1.example.org
				stage
				Aaa.example.org/n/a, Widget.example.org/n/w
			`,
		},
		"regular objects go by kind, webhook configurations last": {
			objects: []string{
				"0 ValidatingWebhookConfiguration.admissionregistration.k8s.io/v", "0 MutatingWebhookConfiguration.admissionregistration.k8s.io/m",
				"0 Deployment.apps/n/d", "0 Job.batch/n/j", "0 Service/n/s", "0 PersistentVolumeClaim/n/p", "0 RoleBinding.rbac.authorization.k8s.io/n/rb",
				"0 ClusterRoleBinding.rbac.authorization.k8s.io/crb", "0 Secret/n/s", "0 ConfigMap/n/c", "0 ServiceAccount/n/sa",
				"0 Role.rbac.authorization.k8s.io/n/r", "0 ClusterRole.rbac.authorization.k8s.io/cr", "0 StorageClass.storage.k8s.io/sc",
				"0 PriorityClass.scheduling.k8s.io/pc", "0 RuntimeClass.node.k8s.io/rc", "0 IngressClass.networking.k8s.io/ic",
				"0 CustomResourceDefinition.apiextensions.k8s.io/ws.example.org", "0 NetworkPolicy.networking.k8s.io/n/np",
				"0 LimitRange/n/l", "0 ResourceQuota/n/q", "0 Namespace/n",
			},
			want: `
				wave 0
				stage
				Namespace/n
				LimitRange/n/l, ResourceQuota/n/q, NetworkPolicy.networking.k8s.io/n/np
				ServiceAccount/n/sa, CustomResourceDefinition.apiextensions.k8s.io/ws.example.org, IngressClass.networking.k8s.io/ic, RuntimeClass.node.k8s.io/rc, ClusterRole.rbac.authorization.k8s.io/cr, Role.rbac.authorization.k8s.io/n/r, PriorityClass.scheduling.k8s.io/pc, StorageClass.storage.k8s.io/sc
				ConfigMap/n/c, PersistentVolumeClaim/n/p, Secret/n/s, ClusterRoleBinding.rbac.authorization.k8s.io/crb, RoleBinding.rbac.authorization.k8s.io/n/rb
				Service/n/s
				Deployment.apps/n/d, Job.batch/n/j
				MutatingWebhookConfiguration.admissionregistration.k8s.io/m, ValidatingWebhookConfiguration.admissionregistration.k8s.io/v
			`,
		},
		"a kind of another group does not go where its namesake does": {
			objects: []string{"0 Namespace.example.org/n/x", "0 Secret/n/s", "0 Service.serving.example.org/n/s"},
			want: `
				wave 0
				stage
				Secret/n/s
				Namespace.example.org/n/x, Service.serving.example.org/n/s
			`,
		},
		"the order of waves is stronger than the order of kinds": {
			objects: []string{"1 Namespace/n", "0 Deployment.apps/n/d", "0 Widget.example.org/n/w managed", "1 Widget.example.org/n/v managed"},
			want: `
				wave 0
				stage
				Deployment.apps/n/d
				stage
				Widget.example.org/n/w
				wave 1
				stage
				Namespace/n
				stage
				Widget.example.org/n/v
			`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var changes []*decide.Change
			for _, text := range c.objects {
				order, id, managed := ordered(t, text)
				changes = append(changes, &decide.Change{Want: &component.Want{ID: id, Managed: managed, Policies: component.Policies{ApplyOrder: order}}})
			}
			// The order in which the source lists them does not matter.
			rand.Shuffle(len(changes), func(i, j int) { changes[i], changes[j] = changes[j], changes[i] })
			if diff := cmp.Diff(strings.TrimPrefix(strings.ReplaceAll(c.want, "\t", ""), "\n"), printApply(Waves(changes))); diff != "" {
				t.Error(diff)
			}
		})
	}
}
