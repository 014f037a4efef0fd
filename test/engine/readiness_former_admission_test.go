package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

const inTheWay = " is in the way. It has left the manifests"

func TestARemovedQuotaOrLimitIsNamedAsTheCause(t *testing.T) {
	t.Parallel()
	const limits = "{apiVersion: v1, kind: LimitRange, metadata: {name: team}, spec: {limits: [{type: Container, max: {memory: 1Gi}}]}}"
	large := strings.Replace(pods("web", 1), "image: app", "image: app, resources: {limits: {memory: 2Gi}}", 1)
	for name, c := range map[string]struct{ manifest, id, refusal string }{
		"a quota":      {quotaOf("limits.memory: 1Gi"), "ResourceQuota/NAMESPACE/team", "exceeded quota"},
		"a LimitRange": {limits, "LimitRange/NAMESPACE/team", "maximum memory usage"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", c.manifest+"\n---\n"+configMap("former"))
			s.mustApply()
			probe := s.parse("{apiVersion: v1, kind: Pod, metadata: {name: probe}, " +
				"spec: {containers: [{name: x, image: app, resources: {limits: {memory: 2Gi}}}]}}")[0]
			s.eventually("the API server refuses large pods", func() bool {
				_, err := s.others.Create(s.Context(), cluster.PodType, probe, cluster.DryRun)
				return err != nil && strings.Contains(err.Error(), c.refusal)
			})

			s.write(large)
			said := s.timesOut(c.refusal)
			s.wantSays(said, c.id+inTheWay)
			s.wantOmits(said, "former")

			s.runAdvised(said)
			s.mustApply()
		})
	}
}

func TestARemovedQuotaIsNotBlamedForAnImage(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", quotaOf("services: 1"))
	s.mustApply()
	s.write(broken(pods("web", 1), "image-pull"))
	s.wantOmits(s.timesOut("ImagePull"), "ResourceQuota", "kubectl delete")
}

// The prune still comes last, so that a rollback finds the webhook, and a renamed one leaves no gap.
func TestARemovedWebhookIsNamedAndOutlastsARollback(t *testing.T) {
	t.Parallel()
	const id = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE"
	webhook := strings.Replace(deadWebhook, "[configmaps]", "[podtemplates, services]", 1)
	s := newRig(t).story("c", webhook)
	s.leaves(s.parse(webhook)[0])
	s.component.OnNotReady = component.NotReadyRollsBack
	s.engine.Access().WebhookGrace = 0
	s.mustApply()
	s.awaitWebhook(true)
	uid := s.mustLive(id).GetUID()

	s.write("{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}")
	_, err := s.apply()
	s.wantError(err, "failed calling webhook", id+inTheWay, "was rolled back")
	s.compare(uid, s.mustLive(id).GetUID())

	s.runAdvised(full(err))
	s.awaitWebhook(false)
	s.mustApply()
}

func TestAPlanNamesTheRemovedBindingThatDeniesAnObject(t *testing.T) {
	t.Parallel()
	const policy = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: NAMESPACE}, spec: {
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]},
  validations: [{expression: "object.metadata.name != 'denied'"}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: NAMESPACE}, spec: {
  policyName: NAMESPACE, validationActions: [Deny],
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}}}}`
	s := newRig(t).story("c", policy)
	for _, obj := range s.parse(policy) {
		s.leaves(obj)
	}
	s.mustApply()
	denied := s.parse(configMap("denied"))[0]
	isDenied := func() bool {
		_, err := s.others.Create(s.Context(), s.typeOf(denied), denied, cluster.DryRun)
		return cluster.ReasonOf(err) == cluster.Denied
	}
	s.eventually("the policy is in force", isDenied)

	s.write(configMap("denied"))
	_, err := s.plan()
	s.wantError(err, "ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io/NAMESPACE"+inTheWay)

	s.runAdvised(full(err))
	s.eventually("the policy has ended", func() bool { return !isDenied() })
	s.mustApply()
}
