package hook

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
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

// IsOrderOfCRDs reports whether an apply order is one that [Place] gives to the files of a chart's folder "crds".
func IsOrderOfCRDs(order string) bool {
	n, err := strconv.Atoi(order)
	return err == nil && n <= -2*usualSpan-2
}

// Place says when the objects of a chart are applied (rules-helm.md, "Helm hooks"). Existing
// annotations of the chart take precedence.
func Place(options Options, crds []object.Manifest, objects []Object) Placement {
	span := usualSpan
	for _, o := range objects {
		if o.Settings != nil && !o.Settings.IsSkipped() {
			span = max(span, o.Settings.offset(), -o.Settings.offset())
		}
	}
	var out Placement
	for _, crd := range crds {
		annotate(crd, options, map[string]string{"apply-order": strconv.Itoa(-2*span - 2), "delete-policy": "orphan"})
		out.Manifests = append(out.Manifests, crd)
	}
	var applied []Object
	for _, o := range objects {
		if o.Settings != nil {
			if o.Settings.unknown != "" {
				out.Notes = append(out.Notes,
					fmt.Sprintf("%s from %s is skipped, because Helm has no hook event %s.", o.ID(), o.Origin, o.Settings.unknown))
			}
			out.Hooks = append(out.Hooks, deleteHooks(options, o, span)...)
			awaitsFirstUpgrade := options.IsInstall && !o.Settings.install()
			if !o.Settings.applied() || awaitsFirstUpgrade {
				continue
			}
			o.Hook = stepsOf(options, o, span)
			o.Object = o.Object.DeepCopy()
			annotate(o.Manifest, options, hookAnnotations(o, span))
		}
		if keeps(o.Object) {
			annotate(o.Manifest, options, map[string]string{"delete-policy": "orphan"})
		}
		applied = append(applied, o)
	}
	out.add(applied, options.IsInstall)
	return out
}

// stepsOf returns how a hook runs in the rendered revision. It returns nil for a hook with its own
// reconcile-policy, which is applied like any other object.
func stepsOf(options Options, o Object, span int) *object.Hook {
	own := func(name string) bool {
		key, _ := object.Annotation(o.Object.GetAnnotations(), options.AnnotationPrefix, name)
		return key != ""
	}
	if own("reconcile-policy") {
		return nil
	}
	before := "pre-upgrade"
	after := "post-upgrade"
	if options.IsInstall {
		before = "pre-install"
		after = "post-install"
	}
	steps := o.Settings.describe(o.Object, own("purge-order"))
	// Workloads often share the account of a migration, and a new account makes the tokens of their pods invalid.
	isAccount := o.ID().GroupKind().String() == "ServiceAccount"
	steps.InPlace = isAccount && !steps.Temporary && !own("purge-order") && !own("update-policy")
	for _, event := range []string{before, after} {
		if !o.Settings.On(event) {
			continue
		}
		steps.Orders[event] = o.Settings.order(event == before, span)
		key, order := object.Annotation(o.Object.GetAnnotations(), options.AnnotationPrefix, "apply-order")
		if key != "" {
			// An invalid order is refused together with the other annotations.
			steps.Orders[event], _ = strconv.Atoi(order)
			steps.InWave = true
			break
		}
	}
	steps.Inactive = len(steps.Orders) == 0
	return steps
}

// describe returns what is the same for all events of a hook.
func (s *Settings) describe(obj *unstructured.Unstructured, ownPurge bool) *object.Hook {
	return &object.Hook{
		Orders:    map[string]int{},
		Weight:    s.weight,
		KindRank:  helmlib.KindRank(obj.GetKind()),
		InWave:    obj.GetAnnotations()[component.DependsOnAnnotation] != "",
		Temporary: slices.Contains(s.deletePolicies, "hook-succeeded") && !holdsOthers(obj) && !ownPurge,
	}
}

// OfDeletion returns how a hook runs that a record has stored for the deletion.
func OfDeletion(obj *unstructured.Unstructured, policies component.Policies) *object.Hook {
	// The items of a List have no annotations of Helm.
	found := cmp.Or(SettingsOf(obj.Object), &Settings{})
	ownPurge := policies.PurgeOrder != nil && *policies.PurgeOrder <= 2*usualSpan
	return found.describe(obj, ownPurge)
}

// turn says when an object of a chart is applied. Of several objects with the same ID, the one with the
// highest value gets the entry in the inventory.
type turn int

const (
	notInThisRevision turn = iota
	onlyBeforeWaves
	asOtherHook
	asRegularObject
)

func turnOf(o Object, install bool) turn {
	switch {
	case o.Settings == nil:
		return asRegularObject
	case !install && !o.Settings.upgrade():
		return notInThisRevision
	case o.Hook != nil && !o.Hook.InWave && slices.Max(slices.Collect(maps.Values(o.Hook.Orders))) < 0:
		return onlyBeforeWaves
	}
	return asOtherHook
}

// add adds the objects of a revision. A hook that runs before the waves may share its ID with a later
// object. Other objects with the same ID stay in the manifests, and are refused as duplicates.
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
		case own == onlyBeforeWaves && own < highest[id]:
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
