package forecast

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Effects are what other components will do to the cluster.
type Effects []Effect

// EffectsOf returns what the announced applies will write and delete. That takes a rendering for each component with
// unknown values, so call it only for templates that ask the cluster.
func EffectsOf(ctx context.Context, announcements ...Announcement) (e Effects) {
	for _, announced := range announcements {
		e = append(e, announced(ctx))
	}
	return e
}

// IsGuessed reports whether the objects of some component are known only at apply, so it may write more than it
// announced.
func (e Effects) IsGuessed() bool {
	return slices.ContainsFunc(e, func(effect Effect) bool { return effect.Guessed })
}

// IDOf returns the object that a query asks for.
func IDOf(q lookup.Query) object.ID {
	group := schema.FromAPIVersionAndKind(q.APIVersion, q.Kind).Group
	return object.ID{Group: group, Kind: q.Kind, Namespace: q.Namespace, Name: q.Name}
}

// Match says that another component writes or deletes an object that a template looks up.
type Match struct {
	ID        object.ID
	Component string
	// Manifest is nil for a deletion.
	Manifest *unstructured.Unstructured
}

// Matches returns the changes that concern a lookup. A lookup without a name lists objects, so each change of its
// kind in its namespace concerns it.
func (e Effects) Matches(q lookup.Query) (matches []Match) {
	asked := IDOf(q)
	for _, effect := range e {
		for id, manifest := range effect.Objects {
			nameMatches := q.Name == "" || q.Name == id.Name
			// A lookup without a namespace covers all of them. For a cluster-scoped object, the namespace is ignored.
			namespaceMatches := q.Namespace == "" || id.Namespace == "" || q.Namespace == id.Namespace
			if id.GroupKind() == asked.GroupKind() && nameMatches && namespaceMatches {
				matches = append(matches, Match{ID: id, Component: effect.Component, Manifest: manifest})
			}
		}
	}
	return matches
}

// Answer returns what a lookup will find after the other components are applied. present is what it finds today: an
// object, a list with "items", or nil. New objects lack the fields that the cluster fills in, such as the clusterIP of
// a Service.
func (e Effects) Answer(q lookup.Query, present map[string]any) map[string]any {
	matches := e.Matches(q)
	if q.Name != "" || len(matches) == 0 {
		// The lookup asks for one object, or for a list that nobody changes. An object can have several changes,
		// as when one component deletes it and another writes it.
		for _, match := range matches {
			present = match.applyTo(present)
		}
		return present
	}

	// The lookup asks for a list. Apply each change to the item with its name, or add an item.
	byName := map[string]map[string]any{}
	listed, _ := present["items"].([]any)
	for _, item := range listed {
		content, _ := item.(map[string]any)
		live := unstructured.Unstructured{Object: content}
		byName[live.GetNamespace()+"/"+live.GetName()] = content
	}
	for _, match := range matches {
		name := match.ID.Namespace + "/" + match.ID.Name
		byName[name] = match.applyTo(byName[name])
	}

	// A deleted object is nil now, and leaves the list.
	items := []any{}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		if byName[name] != nil {
			items = append(items, byName[name])
		}
	}
	return map[string]any{"apiVersion": q.APIVersion, "kind": q.Kind + "List", "items": items}
}

// applyTo returns an object after its change; nil if it is deleted. live is nil if the object does not exist yet.
func (m Match) applyTo(live map[string]any) map[string]any {
	if m.Manifest == nil {
		return nil
	}

	// The live object keeps what the cluster has filled in.
	next := jsonvalue.Merge(live, m.Manifest.Object)
	// A merge would keep a key that the user has removed from a ConfigMap or Secret.
	if data, has := m.Manifest.Object["data"]; has {
		next["data"] = data
	}

	// The manifest may lack the namespace. Set it in a copy, because next shares maps with live and the manifest.
	placed := unstructured.Unstructured{Object: runtime.DeepCopyJSON(next)}
	placed.SetNamespace(m.ID.Namespace)
	return placed.Object
}
