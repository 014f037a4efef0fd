package notice

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// webhookRepair is a plan that creates a deleted webhook configuration, in a chart whose hook writes the caBundle.
type webhookRepair struct {
	preview      preview.Preview
	webhook, job *decide.Change
	clientConfig map[string]any
}

func newWebhookRepair() *webhookRepair {
	r := &webhookRepair{clientConfig: map[string]any{}}
	r.preview.Baseline.Prior = &record.Prior{}

	webhook := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "admissionregistration.k8s.io/v1",
		"kind":       "MutatingWebhookConfiguration",
		"webhooks": []any{
			map[string]any{"clientConfig": map[string]any{"caBundle": "Y2E="}},
			map[string]any{"clientConfig": r.clientConfig},
		},
	}}
	r.webhook = decide.Assuming(decide.Create, decide.Change{Want: &component.Want{Key: "webhook", Object: webhook}})

	r.job = decide.Assuming(decide.Keep, decide.Change{Want: &component.Want{
		Key:    "job",
		ID:     object.ID{Group: "batch", Kind: "Job"},
		Object: &unstructured.Unstructured{},
		Hook:   &object.Hook{},
	}})
	r.setEvents("post-install, post-upgrade")
	return r
}

func (r *webhookRepair) setEvents(events string) {
	r.job.Object.SetAnnotations(map[string]string{"helm.sh/hook": events})
}

func TestMissingCABundles(t *testing.T) {
	const changeAValue = "change one of the chart's values"
	for name, c := range map[string]struct {
		vary   func(*webhookRepair)
		advice string
	}{
		"a repair warns":           {func(*webhookRepair) {}, changeAValue},
		"so does a recreation":     {func(r *webhookRepair) { r.webhook = decide.Assuming(decide.Recreate, *r.webhook) }, changeAValue},
		"a placeholder is no CA":   {func(r *webhookRepair) { r.clientConfig["caBundle"] = "Cg==" }, changeAValue},
		"skip_hooks must go first": {func(r *webhookRepair) { r.preview.Component.SkipHooks = true }, "remove skip_hooks"},

		"not with a caBundle":        {vary: func(r *webhookRepair) { r.clientConfig["caBundle"] = "Y2E=" }},
		"not for an existing object": {vary: func(r *webhookRepair) { r.webhook = decide.Assuming(decide.Update, *r.webhook) }},
		"not for another kind":       {vary: func(r *webhookRepair) { r.webhook.Object.SetAPIVersion("example.org/v1") }},
		"not at an installation":     {vary: func(r *webhookRepair) { r.preview.Baseline.Prior = nil }},
		"not for other events":       {vary: func(r *webhookRepair) { r.setEvents("post-install,pre-upgrade") }},
		"not for other hooks":        {vary: func(r *webhookRepair) { r.job.ID = object.ID{Kind: "ConfigMap"} }},
		"not for a regular Job":      {vary: func(r *webhookRepair) { r.job.Hook = nil }},
		"not at an upgrade": {vary: func(r *webhookRepair) {
			r.preview.Planned.Hooks.Pending = []string{"post-upgrade", "post-upgrade job"}
		}},
		"not with cert-manager": {vary: func(r *webhookRepair) {
			r.webhook.Object.SetAnnotations(map[string]string{"cert-manager.io/inject-ca-from": "shop/ca"})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newWebhookRepair()
			c.vary(r)

			found := Findings{Preview: r.preview, Changes: []*decide.Change{r.webhook, r.job}}
			warnings := Warnings("shop/web", MissingCABundles(found))
			if (len(warnings) == 0) != (c.advice == "") {
				t.Fatalf("got %q", warnings)
			}
			for _, warning := range warnings {
				isOutage := warning.Threat == threat.Outage
				if !isOutage || warning.Lines[0] != " webhook" || !strings.Contains(warning.Lines[1], c.advice) {
					t.Errorf("want an outage with the advice %q, got %q", c.advice, warning)
				}
			}
		})
	}
}
