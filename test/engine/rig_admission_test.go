package engine_test

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// mutatingPolicy leaves records alone. It labels new PodTemplates, which shows when it is in force.
const mutatingPolicy = `
apiVersion: VERSION
kind: MutatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}
    - {apiGroups: ["", apps, batch], apiVersions: [v1], operations: [OPERATIONS], resources: [RESOURCES]}
  matchConditions: [{name: no-record, expression: '!request.name.startsWith("component.")'}]
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        request.kind.kind == "PodTemplate" ? [JSONPatch{op: "add", path: "/metadata/labels/mutated", value: "yes"}]
        : [PATCH]
---
apiVersion: VERSION
kind: MutatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec:
  policyName: NAMESPACE
  matchResources:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
`

// mutate lets admission set a field of some resources in the rig's namespace. value is an expression in CEL.
func (r *rig) mutate(operations, resources, pointer, value string) {
	r.Helper()
	kind := schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "MutatingAdmissionPolicy"}
	served, err := r.others.Catalog.Mapper().RESTMapping(kind)
	if meta.IsNoMatchError(err) {
		testneed.Missing(r.T, "the cluster does not serve MutatingAdmissionPolicy: use Kubernetes 1.34 or later")
	}
	r.must(err)

	r.create(strings.NewReplacer(
		"VERSION", served.Resource.GroupVersion().String(),
		"OPERATIONS", operations,
		"RESOURCES", resources,
		"PATCH", fmt.Sprintf(`JSONPatch{op: "add", path: %q, value: %s}`, pointer, value),
	).Replace(mutatingPolicy))

	probe := r.parse(`{apiVersion: v1, kind: PodTemplate, metadata: {name: probe, labels: {mutated: "no"}},
  template: {spec: {containers: [{name: x, image: x}]}}}`)[0]
	r.eventually("the policy is in force", func() bool {
		created, err := r.others.Create(r.Context(), r.typeOf(probe), probe, cluster.DryRun)
		return err == nil && created.GetLabels()["mutated"] == "yes"
	})
}

// silenceWebhook installs a webhook that does not answer for an operation on a resource, and returns its manifest.
func (r *rig) silenceWebhook(operation, resource string) string {
	r.Helper()
	manifest := strings.Replace(deadWebhook, "[configmaps]}",
		`[podtemplates]}, {apiGroups: ["*"], apiVersions: [v1], operations: [`+operation+"], resources: ["+resource+"]}", 1)
	r.create(manifest)
	r.awaitWebhook(true)
	return manifest
}

// awaitWebhook waits until the API server has noticed that the webhook of [rig.silenceWebhook] exists, or is gone.
func (r *rig) awaitWebhook(exists bool) {
	r.Helper()
	probe := r.parse(`{apiVersion: v1, kind: PodTemplate, metadata: {name: probe, namespace: NAMESPACE},
  template: {spec: {containers: [{name: x, image: x}]}}}`)[0]
	r.eventually("the API server knows its webhooks", func() bool {
		_, err := r.others.Create(r.Context(), r.typeOf(probe), probe, cluster.DryRun)
		return exists == (cluster.ReasonOf(err) == cluster.Webhook)
	})
}
