package engine_test

import (
	"strings"
	"testing"
)

// As in ingress-nginx, a hook stands for the Job that writes the caBundle of a webhook.
func TestAWebhookReturnsWithoutItsCABundle(t *testing.T) {
	t.Parallel()
	const webhook = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE"
	manifest := strings.Replace(deadWebhook, "resources: [configmaps]", "resources: [resourcequotas]", 1)

	r := newRig(t)
	r.leaves(r.parse(manifest)[0])
	s := r.chartStory("c", manifest+hookJob("certify", "post-install,post-upgrade", ""))
	s.wantNoWarning()
	s.mustApply()

	s.remove(webhook)
	s.wantSays(s.planWarnings(),
		"1 webhook of component NAMESPACE/c will have no caBundle", webhook, "or skip the webhook",
		"change one of the chart's values")
	s.compare("", s.createdDuring(func() { s.mustApply() }))

	s.remove(webhook)
	s.component.Values = map[string]any{"certified": "again"}
	s.component.Inputs = map[string]any{"values": s.component.Values}
	s.wantOmits(s.planWarnings(), "caBundle")
	s.compare("certify", s.createdDuring(func() { s.mustApply() }))

	// With skip_hooks, no value would run the Job.
	s.remove(webhook)
	s.component.SkipHooks = true
	s.component.Inputs = map[string]any{"values": s.component.Values, "skip_hooks": true}
	s.wantSays(s.planWarnings(), "will have no caBundle", "remove skip_hooks")
	s.compare("", s.createdDuring(func() { s.mustApply() }))

	s.component.SkipHooks = false
	s.component.Inputs = map[string]any{"values": s.component.Values}
	s.compare("certify", s.createdDuring(func() { s.mustApply() }))
}
