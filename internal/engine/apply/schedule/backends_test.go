package schedule

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// changesIn returns a change for each manifest. The names of some objects say what the plan has found.
func changesIn(t *testing.T, manifests []string) []*decide.Change {
	t.Helper()
	found, err := object.Decode(object.Origin{File: "test"}, []byte("---\n"+strings.Join(manifests, "\n---\n")))
	if err != nil {
		t.Fatal(err)
	}
	var changes []*decide.Change
	for _, manifest := range found {
		id := object.IDOf(manifest.Object)
		change := &decide.Change{
			Want: &component.Want{ID: id, Object: manifest.Object, Managed: id.Name == "instance", Stopped: id.Name == "stopped"},
		}
		if id.Name == "unread" {
			change.DecideFromRecord()
		}
		if id.Name == "awaited" {
			change = decide.Assuming(decide.Await, *change)
		}
		changes = append(changes, change)
	}
	return changes
}

func TestWhatInstancesWaitFor(t *testing.T) {
	workload := func(kind, name, label string) string {
		return "{" + kind + ", metadata: {name: " + name + ", namespace: ns}, spec: {template: {metadata: {labels: {app: " + label + "}}}}}"
	}
	custom := func(name string) string {
		return "{apiVersion: example.com/v1, kind: Database, metadata: {name: " + name + ", namespace: ns}}"
	}
	admission := func(group string) string {
		return "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: hook}, " +
			"webhooks: [{rules: [{apiGroups: ['" + group + "']}], clientConfig: {service: {namespace: ns, name: service}}}]}"
	}
	const (
		deployment = "apiVersion: apps/v1, kind: Deployment"
		service    = "{apiVersion: v1, kind: Service, metadata: {name: service, namespace: ns}, spec: {selector: {app: operator}}}"
		converted  = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: type}, " +
			"spec: {group: example.com, conversion: {webhook: {clientConfig: {service: {namespace: ns, name: service}}}}}}"
		aggregated = "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: api}, spec: {group: example.com, service: " +
			"{namespace: ns, name: service}}}"
		begin = "write service, write app operator, "
	)
	for name, c := range map[string]struct {
		more []string
		want string
	}{
		"no workload, without a webhook": {[]string{custom("instance")}, begin + "write instance, await"},
		"the workload of their admission": {[]string{custom("instance"), admission("example.com")},
			begin + "write hook, await needed operator, write instance, await"},
		"that of an admission for all groups": {[]string{custom("instance"), admission("*")},
			begin + "write hook, await needed operator, write instance, await"},
		"not that of another group": {[]string{custom("instance"), admission("apps")}, begin + "write hook, write instance, await"},
		"the workload of their conversion": {[]string{custom("instance"), converted}, "write type, await, discover, " + begin +
			"await needed operator, write instance, await"},
		"their APIService, which waits for its workload": {
			[]string{custom("instance"), aggregated}, begin + "await needed operator, write api, await needed operator api, write instance, await",
		},
		"no Job with the labels of the workload": {
			[]string{custom("instance"), admission("*"), workload("apiVersion: batch/v1, kind: Job", "job", "operator")},
			"write service, write app operator job, write hook, await needed operator, write instance, await",
		},
		"no namesake in another namespace": {
			[]string{custom("instance"), admission("*"), strings.Replace(workload(deployment, "twin", "operator"), "namespace: ns", "namespace: other", 1)},
			"write service, write app operator twin, write hook, await needed operator, write instance, await",
		},
		"no APIService of another group": {
			[]string{custom("instance"), strings.Replace(aggregated, "example.com", "example.org", 1)},
			begin + "await needed operator, write api, write instance, await",
		},
		"an unread object comes after the workloads": {[]string{custom("unread")}, begin + "read unread, write unread, await"},
		"an object of others comes after the wait":   {[]string{custom("awaited")}, begin + "await, write awaited, await"},
		"stopped workloads lose their pods last": {
			[]string{workload(deployment, "stopped", "x")}, "write service, write app operator stopped, await, await stopped stopped",
		},
	} {
		changes := changesIn(t, append(c.more, service, workload(deployment, "operator", "operator"), workload(deployment, "app", "app")))
		if got := printSteps(Rollout(Work{Changes: changes}), Start, Finish); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
