// Package testchange builds the changes that the rows of table tests are about.
package testchange

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Trait is one way in which a change differs from that of an ordinary object.
type Trait = func(*decide.Change)

// Of returns the change of an object such as "Deployment.apps/shop/web", with the default policies and the digest
// "new". The live object exists, unless the action is a create.
func Of(action decide.Action, id string, traits ...Trait) *decide.Change {
	manifest := testinput.Object(id)
	kind := manifest.GroupVersionKind()
	change := decide.Change{Want: &component.Want{
		Key:      id,
		ID:       testinput.ID(id),
		Type:     object.Type{GVK: kind, Resource: kind.GroupVersion().WithResource(strings.ToLower(kind.Kind) + "s")},
		Object:   manifest,
		Digest:   "new",
		Policies: component.Policies{Adoption: component.AdoptIfUnowned, Update: component.UpdateSSAOverride},
	}}
	if action != decide.Create {
		change.Live = testinput.Object(id)
	}

	for _, trait := range traits {
		trait(&change)
	}
	return decide.Assuming(action, change)
}

// Manifest gives the manifest the parts of [testinput.Object].
func Manifest(parts ...string) Trait {
	return func(c *decide.Change) { c.Object = testinput.Object(c.Key, parts...) }
}

// Live gives the live object the parts of [testinput.Object].
func Live(parts ...string) Trait {
	return func(c *decide.Change) { c.Live = testinput.Object(c.Key, parts...) }
}

// Recorded gives the object an entry in the record.
func Recorded(item record.Item) Trait { return func(c *decide.Change) { c.Recorded = &item } }

// UpdatePolicy sets the update policy.
func UpdatePolicy(policy component.UpdatePolicy) Trait {
	return func(c *decide.Change) { c.Policies.Update = policy }
}

// RunsAt makes the object a Helm hook that is due for an event.
func RunsAt(event string) Trait {
	return func(c *decide.Change) {
		Hook(c)
		c.HookStep = decide.HookStep{Event: event, Rerun: true}
	}
}

// Hook makes the object a Helm hook that this apply does not run.
func Hook(c *decide.Change) { c.Hook = &object.Hook{} }

// SharesID makes the object a Helm hook with the kind and name of another object.
func SharesID(c *decide.Change) { c.Hook = &object.Hook{SharesID: true} }

// Rerun says that a Helm hook writes the object in this apply.
func Rerun(c *decide.Change) { c.HookStep.Rerun = true }

// Absent removes the live object.
func Absent(c *decide.Change) { c.Live = nil }

// Unreadable says that the plan could not read the object.
func Unreadable(c *decide.Change) { c.DecideFromRecord() }

// Shared makes the object a CRD of another component.
func Shared(c *decide.Change) { c.KeepShared("component infra/base") }

// Patched gives the object the update policy patch.
func Patched(c *decide.Change) { c.Policies.Update = component.UpdatePatch }

// Once gives the object the reconcile policy once.
func Once(c *decide.Change) { c.Policies.Reconcile = component.ReconcileOnce }

// IfAbsent gives the object the reconcile policy if-absent.
func IfAbsent(c *decide.Change) { c.Policies.Reconcile = component.ReconcileIfAbsent }

// Purged gives the object a purge-order.
func Purged(c *decide.Change) { c.Policies.PurgeOrder = new(0) }

// Managed says that the component provides the kind of the object.
func Managed(c *decide.Change) { c.Managed = true }

// OrphanIf returns the action for an object that leaves its component, and either stays in the cluster or is deleted.
func OrphanIf(stays bool) leave.Action {
	if stays {
		return leave.Orphan
	}
	return leave.Delete
}
