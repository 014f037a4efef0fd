package desired

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// clusterView answers the lookups of templates in the component's cluster. It asks each query once, so that
// successive renderings get the same answers. Between them, a caller can add, change or hide objects in the view.
// It is safe for concurrent use.
type clusterView struct {
	ask lookup.Func
	// used means that templates have asked the view.
	used atomic.Bool

	mu sync.Mutex
	// asked holds the cluster's answer to each query, including lists. answers holds the single objects among them,
	// in the first API version that was found. An entry is nil if the object does not exist.
	asked   map[lookup.Query]map[string]any
	answers map[object.ID]map[string]any
	// expected are objects as the apply will leave them, which templates get instead of the cluster's answer.
	// hidden are objects that templates do not find, even if they exist.
	expected map[object.ID]map[string]any
	hidden   map[object.ID]bool
}

func newClusterView(ask lookup.Func) *clusterView {
	return &clusterView{
		ask:      ask,
		asked:    map[lookup.Query]map[string]any{},
		answers:  map[object.ID]map[string]any{},
		expected: map[object.ID]map[string]any{},
		hidden:   map[object.ID]bool{},
	}
}

// forTemplates returns the function behind the templates' lookups. Queries for another cluster, as localLookup can
// make them, are passed to elsewhere instead of the view.
func (v *clusterView) forTemplates(reader *inputs.Reader, elsewhere lookup.Func) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		q.Cluster = reader.ClusterOf(q)
		if q.Cluster != lookup.Own {
			return elsewhere(q)
		}
		v.used.Store(true)
		return v.lookup(q)
	}
}

// lookup answers a query for the cluster of the component; nil if the object is not found. A query without a name
// asks for a list, which hidden and expected objects do not change.
func (v *clusterView) lookup(q lookup.Query) (map[string]any, error) {
	v.mu.Lock()
	defer v.mu.Unlock()

	id := forecast.IDOf(q)
	if q.Name != "" && v.hidden[id] {
		return nil, nil
	}
	if expected := v.expected[id]; expected != nil {
		return runtime.DeepCopyJSON(expected), nil // Templates can change what they get.
	}

	answer, known := v.asked[q]
	if !known {
		var err error
		if answer, err = v.ask(q); err != nil {
			return nil, err
		}
	}
	v.asked[q] = answer
	// A chart may try several API versions of an object. One that is not served must not erase the one that was found.
	if q.Name != "" && v.answers[id] == nil {
		v.answers[id] = answer
	}
	return answer, nil
}

// queries returns the lookups whose answers other components can change. It omits those for the Secrets and
// ConfigMaps that out contains, because the component writes these itself.
func (v *clusterView) queries(out *spec.Output, namespace string) []lookup.Query {
	v.mu.Lock()
	defer v.mu.Unlock()

	own := map[object.ID]bool{}
	for _, manifest := range out.Manifests {
		id := placedIn(manifest.ID(), namespace)
		own[id] = isStorage(id)
	}

	var queries []lookup.Query
	for q := range v.asked {
		if !own[forecast.IDOf(q)] {
			queries = append(queries, q)
		}
	}
	return queries
}

// expectRendered makes templates find those Secrets and ConfigMaps of out that they have looked up in vain, as they
// will after the apply. It reports whether it has added any, so that another rendering may differ.
func (v *clusterView) expectRendered(out *spec.Output, namespace string) bool {
	v.mu.Lock()
	defer v.mu.Unlock()

	added := false
	for _, manifest := range out.Manifests {
		id := placedIn(manifest.ID(), namespace)
		found, asked := v.answers[id]
		missed := asked && found == nil
		if !missed || v.expected[id] != nil || !isStorage(id) {
			continue
		}

		content := manifest.Object.DeepCopy()
		content.SetNamespace(id.Namespace)
		v.expected[id] = content.Object
		added = true
	}
	return added
}

// assume makes templates find an object that does not exist.
func (v *clusterView) assume(id object.ID, content map[string]any) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.expected[id] = content
}

// expects reports whether templates find an object only in this view, because the apply has yet to create it.
func (v *clusterView) expects(id object.ID) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.expected[id] != nil && v.answers[id] == nil
}

// found returns the objects of a rendering that templates have found in the cluster.
func (v *clusterView) found(out *spec.Output, namespace string) []object.ID {
	v.mu.Lock()
	defer v.mu.Unlock()
	var ids []object.ID
	for _, manifest := range out.Manifests {
		if id := placedIn(manifest.ID(), namespace); v.answers[id] != nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// foundKeptSecret reports whether templates have found a Secret that a component has left for its successor.
func (v *clusterView) foundKeptSecret(labels component.OwnerLabels) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	for id, answer := range v.answers {
		if id.GroupKind() == object.SecretKind && labels.IsDisowned(&unstructured.Unstructured{Object: answer}) {
			return true
		}
	}
	return false
}

// missed returns the objects that templates have looked up, and that neither exist nor are expected, in order.
func (v *clusterView) missed() []object.ID {
	v.mu.Lock()
	defer v.mu.Unlock()
	var ids []object.ID
	for id, answer := range v.answers {
		if answer == nil && v.expected[id] == nil {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b object.ID) int { return strings.Compare(a.String(), b.String()) })
	return ids
}

// unrendered returns the objects of the component that templates have found, but that a rendering does not contain.
// Some templates omit an object if it exists. The result maps the ID in each lookup to that of the live object.
func (v *clusterView) unrendered(
	out *spec.Output, namespace string, owns func(*unstructured.Unstructured) bool,
) map[object.ID]object.ID {
	v.mu.Lock()
	defer v.mu.Unlock()

	omitted := map[object.ID]object.ID{}
	for asked, answer := range v.answers {
		if answer == nil {
			continue
		}

		live := &unstructured.Unstructured{Object: answer}
		id := object.IDOf(live)
		isItsManifest := func(manifest object.Manifest) bool { return isManifestOf(id, manifest, namespace) }
		if !slices.ContainsFunc(out.Manifests, isItsManifest) && owns(live) {
			omitted[asked] = id
		}
	}
	return omitted
}

// isManifestOf reports whether a manifest describes a live object. namespace is that of manifests without one.
func isManifestOf(live object.ID, manifest object.Manifest, namespace string) bool {
	id := placedIn(manifest.ID(), namespace)
	if live.Namespace == "" {
		// The kind is cluster-scoped. As in Helm, a namespace in its manifest or in the lookup means nothing.
		id.Namespace = ""
	}
	return id == live
}

// hide makes templates not find some objects. It replaces the former list, so nil makes all objects visible again.
func (v *clusterView) hide(ids []object.ID) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.hidden = map[object.ID]bool{}
	for _, id := range ids {
		v.hidden[id] = true
	}
}

// forget makes the view ask the cluster again for some objects.
func (v *clusterView) forget(ids []object.ID) {
	v.mu.Lock()
	defer v.mu.Unlock()
	maps.DeleteFunc(v.asked, func(q lookup.Query, _ map[string]any) bool { return slices.Contains(ids, forecast.IDOf(q)) })
}

// overrideFields makes templates find a live object with some fields taken from a manifest, such as a Secret with a
// renewed password. The object must have been looked up before.
func (v *clusterView) overrideFields(id object.ID, from map[string]any, pointers []string) {
	v.mu.Lock()
	defer v.mu.Unlock()

	live := v.answers[id]
	if live == nil {
		return // The object does not exist, so templates find no old value either.
	}

	content := runtime.DeepCopyJSON(live)
	for _, pointer := range pointers {
		if value, ok := jsonvalue.ValueAt(from, pointer); ok {
			jsonvalue.PutValueAt(content, pointer, value)
		}
	}
	v.expected[id] = content
}

// isStorage reports whether templates may keep values in an object, to look them up later.
func isStorage(id object.ID) bool {
	return id.GroupKind() == object.SecretKind || id.GroupKind() == object.ConfigMapKind
}

// placedIn returns the ID that a rendered object gets in the cluster: namespace is added if it has none. Only the
// built-in kinds are known to be cluster-scoped, so a custom resource always gets a namespace.
func placedIn(id object.ID, namespace string) object.ID {
	if object.BuiltinScope(id.GroupKind()) != object.ClusterScoped {
		id.Namespace = cmp.Or(id.Namespace, namespace)
	}
	return id
}
