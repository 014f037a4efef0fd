package hook

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
)

// ForEvent is a hook for one event that has no entry of its own in the inventory. It runs when the
// component is deleted, or it shares its ID with another object.
type ForEvent struct {
	object.Manifest
	Event string
}

// Options are the parts of a rendering's input that decide about hooks.
type Options struct {
	// IsInstall is false for an upgrade.
	IsInstall bool
	// AnnotationPrefix is the prefix of policy annotations.
	AnnotationPrefix string
	// FormerPolicies writes the policies under [object.OperatorPrefix] instead of the default prefix.
	FormerPolicies bool
}

// Placement contains the objects of a chart by the time at which they are applied.
type Placement struct {
	Manifests []object.Manifest
	Hooks     []ForEvent
	Notes     []string
}

// Place says when the objects of a chart are applied (helm-charts.md). It turns Helm's annotations into
// the provider's own, such as apply-order. If the chart sets one of those itself, that takes precedence.
//
// A wave is a set of objects with the same apply-order, which are applied together. Hooks normally join no wave, but
// run one at a time, before or after the waves of the regular objects.
func Place(options Options, crds []object.Manifest, objects []Object) Placement {
	// The span covers the weights of all hooks, so that the pre- hooks come before order 0 and the post- hooks after
	// it.
	weightSpan := usualSpan
	for _, o := range objects {
		if o.Settings != nil && !o.Settings.IsSkipped() {
			weightSpan = max(weightSpan, o.Settings.clampedWeight(), -o.Settings.clampedWeight())
		}
	}

	// The objects in crds/ come right before the earliest possible hook. As in Helm, they are never deleted.
	var out Placement
	for _, crd := range crds {
		annotate(crd, options, map[string]string{"apply-order": strconv.Itoa(-2*weightSpan - 2), "delete-policy": "orphan"})
		out.Manifests = append(out.Manifests, crd)
	}

	var applied []Object
	for _, o := range objects {
		if o.Settings != nil {
			if o.Settings.unknown != "" {
				out.Notes = append(out.Notes,
					fmt.Sprintf("%s from %s is skipped, because Helm has no hook event %s.", o.ID(), o.Origin, o.Settings.unknown))
			}
			out.Hooks = append(out.Hooks, deleteHooks(options, o, weightSpan)...)

			// Leave out the hooks that are only for tests, rollbacks or the deletion. An installation also leaves out
			// pure upgrade hooks. But an upgrade still lists the install hooks, as inactive ones. They do not run, and
			// their objects stay as they are.
			awaitsFirstUpgrade := options.IsInstall && !o.Settings.onInstall()
			if !o.Settings.onInstallOrUpgrade() || awaitsFirstUpgrade {
				continue
			}
			o.Hook = stepsOf(options, o, weightSpan)
			o.Object = o.Object.DeepCopy()
			annotate(o.Manifest, options, hookAnnotations(o, weightSpan))
		}
		if hasKeepPolicy(o.Object) {
			annotate(o.Manifest, options, map[string]string{"delete-policy": "orphan"})
		}
		applied = append(applied, o)
	}

	out.add(applied, options.IsInstall)
	return out
}

// stepsOf returns how a hook runs in the rendered revision. It returns nil for a hook with its own
// reconcile-policy, which is applied like any other object.
func stepsOf(options Options, o Object, weightSpan int) *object.Hook {
	// chartSets reports whether the chart itself has given the hook one of the provider's annotations.
	chartSets := func(name string) bool {
		key, _ := object.Annotation(o.Object.GetAnnotations(), options.AnnotationPrefix, name)
		return key != ""
	}
	if chartSets("reconcile-policy") {
		return nil
	}

	preEvent := "pre-upgrade"
	postEvent := "post-upgrade"
	if options.IsInstall {
		preEvent = "pre-install"
		postEvent = "post-install"
	}

	steps := o.Settings.describe(o.Object, chartSets("purge-order"))
	steps.OnlyUpgrades = !o.Settings.onInstall()

	// Workloads often share the ServiceAccount of a migration, and recreating it makes the tokens of their pods invalid.
	// So it is updated in place. That is pointless if hook-succeeded or a purge-order deletes it anyway, and an
	// update-policy of the chart takes precedence.
	isAccount := o.ID().GroupKind().String() == "ServiceAccount"
	steps.InPlace = isAccount && !steps.Temporary && !chartSets("purge-order") && !chartSets("update-policy")

	for _, event := range []string{preEvent, postEvent} {
		if !o.Settings.On(event) {
			continue
		}
		steps.Orders[event] = o.Settings.order(event == preEvent, weightSpan)
		key, order := object.Annotation(o.Object.GetAnnotations(), options.AnnotationPrefix, "apply-order")
		if key != "" {
			// The hook joins the wave that the chart names, and runs once instead of once for each event.
			// An invalid order is refused together with the other annotations.
			steps.Orders[event], _ = strconv.Atoi(order)
			steps.InWave = true
			break
		}
	}
	// An install hook has no event in an upgrade.
	steps.Inactive = len(steps.Orders) == 0
	return steps
}

// describe returns what is the same for all events of a hook. ownPurge means that the chart sets a purge-order,
// which then decides when the object is deleted, instead of hook-succeeded.
func (s *Settings) describe(obj *unstructured.Unstructured, ownPurge bool) *object.Hook {
	return &object.Hook{
		Orders:   map[string]int{},
		Weight:   s.weight,
		KindRank: helmlib.KindRank(obj.GetKind()),
		// A hook with config.kubernetes.io/depends-on joins a wave, instead of running alone.
		InWave: obj.GetAnnotations()[component.DependsOnAnnotation] != "",
		// hook-succeeded spares a kind such as Namespace or PVC, whose content would be lost.
		Temporary: slices.Contains(s.deletePolicies, "hook-succeeded") && !loss.DeletionCascades(obj.GroupVersionKind().GroupKind()) && !ownPurge,
	}
}

// OfDeletion returns how a hook runs that a record has stored for the deletion.
func OfDeletion(obj *unstructured.Unstructured, policies component.Policies) *object.Hook {
	// The items of a List have no annotations of Helm.
	found := cmp.Or(SettingsOf(obj.Object), &Settings{})
	// [deleteHooks] turns hook-succeeded into a purge order above 2*usualSpan. So a lower one is the chart's own.
	ownPurge := policies.PurgeOrder != nil && *policies.PurgeOrder <= 2*usualSpan
	return found.describe(obj, ownPurge)
}

// turn says when an object of a chart is applied. The inventory, which lists the component's objects, has only one
// entry for each kind, namespace and name. Of several objects with the same ID, the one with the highest value gets it.
type turn int

const (
	notInThisRevision turn = iota
	onlyBeforeWaves
	asOtherHook
	asRegularObject
)

// turnOf returns when an object is applied in an installation, or else in an upgrade.
func turnOf(o Object, install bool) turn {
	switch {
	case o.Settings == nil:
		return asRegularObject
	case !install && !o.Settings.onUpgrade():
		// This is an install hook in an upgrade. It has no orders, so it must not reach the next case.
		return notInThisRevision
	case o.Hook != nil && !o.Hook.InWave && slices.Max(slices.Collect(maps.Values(o.Hook.Orders))) < 0:
		// Negative orders mean that the hook only runs at a pre- event. Two kinds of hooks do not count: one that the
		// chart has put into a wave, and one with its own reconcile-policy, whose Hook is nil.
		return onlyBeforeWaves
	}
	return asOtherHook
}

// add adds the objects of a revision. A pre- hook may share its ID with a regular object or a post- hook, and then goes
// into Hooks. Other objects with the same ID all stay in Manifests, and are later refused as duplicates.
func (p *Placement) add(objects []Object, install bool) {
	highest := map[object.ID]turn{}
	added := map[object.ID]bool{}
	for _, o := range objects {
		highest[o.ID()] = max(highest[o.ID()], turnOf(o, install))
	}

	for _, o := range objects {
		id := o.ID()
		own := turnOf(o, install)
		switch {
		case own == notInThisRevision && (own < highest[id] || added[id]):
			// The hook does not run, and another object has the entry for its ID. So it is left out.
		case own == onlyBeforeWaves && own < highest[id]:
			// For example, a ConfigMap is a pre-install hook for a migration, and also a regular object that replaces
			// it.
			o.Hook.SharesID = true
			for event := range o.Hook.Orders {
				p.Hooks = append(p.Hooks, ForEvent{Manifest: o.Manifest, Event: event})
			}
		default:
			p.Manifests = append(p.Manifests, o.Manifest)
			added[id] = true
		}
	}
}
