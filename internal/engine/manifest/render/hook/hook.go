// Package hook turns the annotations of Helm hooks into orders and policies (helm-charts.md).
// It renders nothing, so it also serves the code that runs hooks from a record.
//
// Orders and policies are the provider's own annotations. Objects are applied in ascending apply-order, and those with
// the same order form a wave. An object with a purge-order is deleted again when all waves up to that order are ready.
//
// steps.go and plan/preview/hooks.go decide which hooks run.
package hook

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Helm's own annotations.
const (
	helmHook             = "helm.sh/hook"
	helmHookWeight       = "helm.sh/hook-weight"
	helmHookDeletePolicy = "helm.sh/hook-delete-policy"
	helmResourcePolicy   = "helm.sh/resource-policy"
)

// hookEvents maps the events of Helm 3 to the names that this package uses.
var hookEvents = map[string]string{
	"pre-install": "pre-install", "post-install": "post-install",
	"pre-upgrade": "pre-upgrade", "post-upgrade": "post-upgrade",
	"pre-delete": "pre-delete", "post-delete": "post-delete",
	"pre-rollback": "pre-rollback", "post-rollback": "post-rollback",
	"test": "test", "test-success": "test",
}

// Object is an object from a template.
type Object struct {
	object.Manifest
	// Settings is nil for an object that is not a Helm hook.
	Settings *Settings
}

// Settings contains the annotations of a Helm hook.
type Settings struct {
	events         []string
	weight         int
	deletePolicies []string
	// unknown is an event that Helm does not know. Such a hook has no events.
	unknown string
}

// SettingsOf reads the hook annotations of a document; nil if it is not a hook. As in Helm, an invalid
// weight counts as 0.
func SettingsOf(content map[string]any) *Settings {
	annotation := func(name string) string {
		text, _, _ := unstructured.NestedFieldNoCopy(content, "metadata", "annotations", name)
		value, _ := text.(string)
		return value
	}

	events := annotation(helmHook)
	if events == "" {
		return nil
	}

	found := &Settings{deletePolicies: words(annotation(helmHookDeletePolicy))}
	found.weight, _ = strconv.Atoi(annotation(helmHookWeight))
	for _, word := range words(events) {
		event, ok := hookEvents[word]
		if !ok {
			// Helm skips the whole document, even if it knows the other events.
			return &Settings{unknown: strconv.Quote(word)}
		}
		found.events = append(found.events, event)
	}
	return found
}

// words splits a comma-separated annotation in the same way as Helm.
func words(text string) []string {
	if text == "" {
		return nil
	}
	parts := strings.Split(text, ",")
	for i, part := range parts {
		parts[i] = strings.ToLower(strings.TrimSpace(part))
	}
	return parts
}

// On reports whether the hook has one of the events.
func (s *Settings) On(events ...string) bool {
	return slices.ContainsFunc(events, func(event string) bool { return slices.Contains(s.events, event) })
}

// These methods only consider the events of installations and upgrades.

func (s *Settings) isPre() bool              { return s.On("pre-install", "pre-upgrade") }
func (s *Settings) isPost() bool             { return s.On("post-install", "post-upgrade") }
func (s *Settings) onInstall() bool          { return s.On("pre-install", "post-install") }
func (s *Settings) onUpgrade() bool          { return s.On("pre-upgrade", "post-upgrade") }
func (s *Settings) onInstallOrUpgrade() bool { return s.isPre() || s.isPost() }

func (s *Settings) onDelete() bool {
	return s.On(PreDelete, PostDelete)
}

// IsSkipped reports whether the hook is only for tests, rollbacks or unknown events.
func (s *Settings) IsSkipped() bool { return !s.onInstallOrUpgrade() && !s.onDelete() }

// The events on which hooks run when a component is deleted.
const (
	PreDelete  = "pre-delete"
	PostDelete = "post-delete"
)

// deleteHooks returns the copies of a hook that are applied on deletion, one for each event. The
// weight of the hook determines its order within an event. No weight of the chart is beyond ±weightSpan.
func deleteHooks(options Options, o Object, weightSpan int) []ForEvent {
	var hooks []ForEvent
	for _, event := range []string{PreDelete, PostDelete} {
		if !o.Settings.On(event) {
			continue
		}

		copied := object.Manifest{Object: o.Object.DeepCopy(), Origin: o.Origin, Substituted: o.Substituted, Notes: o.Notes}
		annotations := map[string]string{"apply-order": strconv.Itoa(o.Settings.clampedWeight())}
		if !loss.DeletionCascades(o.Object.GroupVersionKind().GroupKind()) {
			// Helm never patches a hook, and a Job cannot be patched. But a kind such as Namespace or PVC is neither
			// recreated nor purged, because its content would be lost.
			annotations["update-policy"] = "recreate"
			if slices.Contains(o.Settings.deletePolicies, "hook-succeeded") {
				// The object is deleted after all hooks of the event, whose orders are lower.
				annotations["purge-order"] = strconv.Itoa(2*weightSpan + 1)
			}
		}
		if hasKeepPolicy(o.Object) {
			annotations["delete-policy"] = "orphan"
		}
		annotate(copied, options, annotations)
		hooks = append(hooks, ForEvent{Manifest: copied, Event: event})
	}
	return hooks
}

// largestWeight limits the weights that become orders. Orders have 16 bits, and twice the span is used.
const largestWeight = 16_000

// usualSpan is the least weightSpan, so that the orders of a hook do not depend on other hooks with weights up to ±100.
// A larger weight widens the span for the whole chart. If a later rendering omits that hook, all orders change, and
// the upgrade hooks run once more.
const usualSpan = component.UsualHookSpan

// clampedWeight returns the weight of a hook, limited to ±[largestWeight].
func (s *Settings) clampedWeight() int { return min(max(s.weight, -largestWeight), largestWeight) }

// order returns the apply order of a hook. Regular objects have 0 by default. No weight of the chart is beyond
// ±weightSpan, so all pre- hooks get a negative order and all post- hooks a positive one.
func (s *Settings) order(isPre bool, weightSpan int) int {
	if isPre {
		return s.clampedWeight() - weightSpan - 1
	}
	return s.clampedWeight() + weightSpan + 1
}

// hookAnnotations returns the annotations for the earliest order and the policies of a hook. They are
// part of the digests in existing records, so a change would start a new revision and run the hooks.
//
// A hook is recreated regardless of its delete policy, because Helm never patches a hook, and a Job
// cannot be patched. Kinds whose deletion also deletes other objects are updated in place and kept.
func hookAnnotations(o Object, weightSpan int) map[string]string {
	annotations := map[string]string{
		"apply-order":      strconv.Itoa(o.Settings.order(o.Settings.isPre(), weightSpan)),
		"reconcile-policy": "once",
	}
	if o.Settings.onUpgrade() {
		// An install hook runs once, but an upgrade hook runs at each upgrade.
		annotations["reconcile-policy"] = "on-object-or-component-change"
	}
	if loss.DeletionCascades(o.Object.GroupVersionKind().GroupKind()) {
		return annotations
	}

	annotations["update-policy"] = "recreate"
	if slices.Contains(o.Settings.deletePolicies, "hook-succeeded") {
		// The object is deleted after the highest order that a post- hook can have. If it is only a pre- hook, it is
		// deleted after the highest order of those, and so before the regular objects.
		annotations["purge-order"] = strconv.Itoa(2*weightSpan + 1)
		if !o.Settings.isPost() {
			annotations["purge-order"] = "-1"
		}
	}
	return annotations
}

// hasKeepPolicy reports whether an object has the annotation "helm.sh/resource-policy: keep".
func hasKeepPolicy(obj *unstructured.Unstructured) bool {
	return strings.EqualFold(strings.TrimSpace(obj.GetAnnotations()[helmResourcePolicy]), "keep")
}

// annotate sets policy annotations, by their names without the prefix. It leaves out those that the object
// already has, under the configured prefix or under that of SAP's component-operator.
func annotate(manifest object.Manifest, options Options, annotations map[string]string) {
	prefix := options.AnnotationPrefix
	if options.FormerPolicies && prefix == object.AnnotationPrefix {
		// An old provider has applied the hooks with the default prefix of its time. They would run again if their
		// annotations changed. A prefix that the user has configured is not affected by the new default.
		prefix = object.OperatorPrefix
	}

	all := manifest.Object.GetAnnotations()
	if all == nil {
		all = map[string]string{}
	}
	for name, value := range annotations {
		if key, _ := object.Annotation(all, options.AnnotationPrefix, name); key == "" {
			all[prefix+"/"+name] = value
		}
	}
	manifest.Object.SetAnnotations(all)
}
