package notice

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

var topicNoCABundle = &topic{
	title:  "{n} {webhook|webhooks} of component {component} will have no caBundle",
	threat: threat.Outage,
}

// MissingCABundles names the webhook configurations that an update creates without a caBundle, and without running the
// Job that may write it. Charts such as ingress-nginx have that Job as a hook, and the repair of drift runs no hook.
func MissingCABundles(f Findings) []Notice {
	// A create is an installation, in which upgrade hooks have no part.
	if f.Preview.Baseline.IsCreate() || !skipsPostUpgradeJobs(f.Preview.Planned.Hooks, f.Changes) {
		return nil
	}

	remedy := "change one of the chart's values"
	if f.Preview.Component.SkipHooks {
		remedy = "remove skip_hooks"
	}

	advice := " The chart's post-upgrade Job may be what writes the caBundle, but this apply does not run it. " +
		"Without a caBundle, the API server may refuse the requests that the webhook covers, or skip the webhook. " +
		"To run the upgrade hooks, including any migration, " + remedy + "."

	var notices []Notice
	for _, change := range f.Changes {
		isNew := change.Action() == decide.Create || change.Action() == decide.Recreate
		if isNew && lacksCABundle(change.Object) && !asksForInjection(change.Object) {
			notices = append(notices, Notice{topic: topicNoCABundle, lines: []string{" " + change.Key}, advice: advice})
		}
	}
	return notices
}

// skipsPostUpgradeJobs reports whether a chart has post-upgrade Jobs, and none of them is still to run.
func skipsPostUpgradeJobs(hooks preview.Hooks, changes []*decide.Change) bool {
	run := record.HookRun{Pending: hooks.Pending}

	found := false
	for _, change := range changes {
		if !isPostUpgradeJob(change) {
			continue
		}
		if run.AwaitsHook(change.Key) {
			return false
		}
		found = true
	}
	return found
}

func isPostUpgradeJob(change *decide.Change) bool {
	if change.Hook == nil || change.ID.GroupKind() != object.JobKind {
		return false
	}

	// During the first revision, the hook has only its install events, so ask its annotation.
	settings := hook.SettingsOf(change.Object.Object)
	return settings != nil && settings.On("post-upgrade")
}

// lacksCABundle reports whether an object is a webhook configuration in which at least one webhook has no caBundle.
func lacksCABundle(obj *unstructured.Unstructured) bool {
	if obj.GroupVersionKind().Group != "admissionregistration.k8s.io" {
		return false
	}

	webhooks, _ := obj.Object["webhooks"].([]any)
	return slices.ContainsFunc(webhooks, func(webhook any) bool {
		bundle, _ := jsonvalue.At(webhook, "clientConfig", "caBundle").(string)
		// "Cg==" is a line break, which generators of manifests write as a placeholder.
		return bundle == "" || bundle == "Cg=="
	})
}

// asksForInjection reports whether an annotation such as cert-manager.io/inject-ca-from leaves the caBundle to a
// controller.
func asksForInjection(obj *unstructured.Unstructured) bool {
	for name := range obj.GetAnnotations() {
		if strings.Contains(name, "/inject-") {
			return true
		}
	}
	return false
}
