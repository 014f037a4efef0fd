package schedule

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// backends are the Services of a component that the API server calls.
//
// A write is repeated while its webhook does not answer. That is not enough: a webhook with the failurePolicy
// Ignore would miss the object, and during an update the former pods would judge it. So a custom resource waits for
// the workloads that the API server calls for its API group. The manifests say which these are.
type backends []backend

// backend is a Service behind a webhook or an aggregated API.
type backend struct {
	// groups are the API groups for which it is called. "*" stands for all.
	groups    []string
	namespace string
	// route has the selector of the Service.
	route traffic.Route
}

// backendsOf returns the Services of a component that stand behind its webhooks and aggregated APIs.
func backendsOf(changes []*decide.Change) backends {
	selectors := map[object.ID]map[string]string{}
	for _, change := range changes {
		if traffic.IsService(change.ID) {
			selectors[change.ID], _, _ = unstructured.NestedStringMap(contentOf(change), "spec", "selector")
		}
	}

	var found backends
	// add notes the Service that content refers to at a path. It skips one that is not in the component, or has no
	// selector, because no workload can be found for it.
	add := func(groups []string, content map[string]any, path ...string) {
		service, _, _ := unstructured.NestedFieldNoCopy(content, path...)
		reference, _ := service.(map[string]any)
		namespace, _ := reference["namespace"].(string)
		name, _ := reference["name"].(string)
		if selector := selectors[object.ID{Kind: "Service", Namespace: namespace, Name: name}]; len(selector) > 0 {
			found = append(found, backend{groups, namespace, traffic.Route{Selector: selector}})
		}
	}

	for _, change := range changes {
		switch content := contentOf(change); {
		case change.ID.GroupKind() == crd.Kind:
			add([]string{servedGroup(change)}, content, "spec", "conversion", "webhook", "clientConfig", "service")
		case change.ID.GroupKind() == object.APIServiceKind:
			add([]string{servedGroup(change)}, content, "spec", "service")
		case IsWebhook(change.ID):
			for _, item := range jsonvalue.Items(content["webhooks"]) {
				webhook, _ := item.(map[string]any)
				add(groupsOf(webhook), webhook, "clientConfig", "service")
			}
		}
	}
	return found
}

// neededBy returns the written objects that have to be ready before the custom resources and APIServices of a batch
// are written.
func (all backends) neededBy(batch, written []*decide.Change) []object.ID {
	// Only these API groups make the batch wait. A built-in kind, such as a ConfigMap, usually waits for no
	// webhook.
	groups := map[string]bool{}
	for _, change := range batch {
		// ComesLate selects custom resources whose kind the component provides, or that the plan could not read.
		if ComesLate(change) {
			groups[change.ID.Group] = true
		} else if change.ID.GroupKind() == object.APIServiceKind {
			groups[servedGroup(change)] = true
		}
	}
	if len(groups) == 0 {
		return nil
	}

	var needed []object.ID
	for _, change := range written {
		// A custom resource of an aggregated API needs the APIService itself, besides the workloads behind it.
		servesGroup := change.ID.GroupKind() == object.APIServiceKind && groups[servedGroup(change)]
		isCalledAndRunsHere := func(b backend) bool { return b.isCalledFor(groups) && b.runsIn(change) }
		if servesGroup || slices.ContainsFunc(all, isCalledAndRunsHere) {
			needed = append(needed, change.ID)
		}
	}
	return needed
}

func (b backend) isCalledFor(groups map[string]bool) bool {
	return slices.ContainsFunc(b.groups, func(group string) bool { return group == "*" || groups[group] })
}

// runsIn reports whether an object is a workload whose pods are behind the Service.
func (b backend) runsIn(change *decide.Change) bool {
	return change.ID.Namespace == b.namespace && traffic.IsWorkload(change.ID) &&
		b.route.Reaches(traffic.TemplateOf(change.ID, contentOf(change)))
}

// groupsOf returns the API groups for which an admission webhook is called.
func groupsOf(webhook map[string]any) []string {
	var groups []string
	for _, item := range jsonvalue.Items(webhook["rules"]) {
		rule, _ := item.(map[string]any)
		apiGroups, _, _ := unstructured.NestedStringSlice(rule, "apiGroups")
		groups = append(groups, apiGroups...)
	}
	return groups
}

// servedGroup returns the API group that a CRD or an APIService adds.
func servedGroup(change *decide.Change) string {
	group, _, _ := unstructured.NestedString(contentOf(change), "spec", "group")
	return group
}

func contentOf(change *decide.Change) map[string]any {
	if change.Object == nil {
		return nil
	}
	return change.Object.Object
}
