package engine_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAdviceForASafeguardWithoutPermission(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", gadgetType)
	s.mustApply()
	t.Cleanup(s.failLists("gadgets", http.StatusForbidden, `gadgets is forbidden: User "deployer" cannot list resource "gadgets"`))
	err := s.destroy()
	s.wantError(err, "Missing permission")
	s.skipSafeguardsAsAdvised(err)
	s.mustApply()
	s.mustDestroy()
	s.compare(true, s.live("CustomResourceDefinition.apiextensions.k8s.io/gadgets.GROUP") == nil)
}

func TestAdviceKeepsAnOperatorForItsInstances(t *testing.T) {
	t.Parallel()
	kept := strings.Replace(gadgetType, "gadgets.GROUP}", "gadgets.GROUP, annotations: {"+keptByPolicy+"}}", 1)
	s := newRig(t).story("c", kept+gadgetOperator)
	s.mustApply()
	s.leaves(s.parse(kept)[0])
	s.create(gadgetWith("name: theirs"))
	s.component.AdditionalManagedTypes = []string{s.advised(s.deletionWarnings(), `additional_managed_types = \["(.*)"\]`)}
	s.mustApply()
	s.wantError(s.destroy(), "NAMESPACE/theirs", "Nothing was deleted")
	s.mustLive("Deployment.apps/operator")
}

func TestAdviceForADeletionWithoutProof(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings)
	s.mustApply()
	unproven := *s.prior
	unproven.Private = record.Private{}
	_, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: unproven, Timeout: patience})
	s.wantError(err, "terraform state rm")
	s.mustLive("ConfigMap/settings")

	namespace, name, _ := strings.Cut(s.advised(full(err), `terraform import component.NAME (\S+)`), "/")
	imported, err := s.engine.Import(t.Context(), component.Identity{Namespace: namespace, Name: name})
	s.must(err)
	s.prior = &record.Prior{Private: imported}
	s.mustDestroy()
	s.compare(true, s.live("ConfigMap/settings") == nil)
}

func TestAdviceForAnObjectThatCannotBeDeleted(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", settings)
	s.mustApply()
	r.create(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: NAMESPACE},
  spec: {validations: [{expression: "false"}], matchConstraints: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}},
  resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [configmaps]}]}}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: NAMESPACE},
  spec: {policyName: NAMESPACE, validationActions: [Deny]}}`)
	r.eventually("the policy is in force", func() bool {
		return r.client(r.named("ConfigMap/settings")).Delete(t.Context(), "settings", metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}) != nil
	})
	err := s.destroy()
	r.wantError(err, "cannot be deleted")
	r.runAdvised(full(err))
	r.must(s.destroy())
	r.mustLive("ConfigMap/settings")
}

func TestAdviceForANamespaceThatOthersUse(t *testing.T) {
	t.Parallel()
	const namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-own, annotations: {}}}"
	s := newRig(t).story("c", settings+strings.Replace(namespace, "{}", "{"+asksForDeletion+"}", 1))
	s.mustApply()
	theirs := s.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs, namespace: NAMESPACE-own}}")[0]
	s.write(settings)
	s.component.ReadyTimeout = time.Second
	_, err := s.apply()
	s.wantError(err)
	s.component.ReadyTimeout = patience
	s.write(settings + strings.Replace(namespace, "{}", "{"+s.advisedAnnotation(full(err), "delete-policy")+"}", 1))
	s.mustApply()
	s.write(settings)
	s.mustApply()
	_, err = s.client(theirs).Get(t.Context(), "theirs", metav1.GetOptions{})
	s.must(err)
}
