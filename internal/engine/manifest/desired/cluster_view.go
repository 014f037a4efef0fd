package desired

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// clusterView answers the lookups of templates. All renderings for one plan get the same answers,
// except for objects that a caller expects or hides. It is safe for concurrent use.
type clusterView struct {
	ask lookup.Func
	// used means that templates have asked the view.
	used atomic.Bool

	mu sync.Mutex
	// asked holds the answer to each query. answers holds the objects among them, in the first version that was found.
	asked   map[lookup.Query]map[string]any
	answers map[object.ID]map[string]any
	// expected are objects as the apply will leave them. hidden are objects that templates do not
	// find.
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

// forTemplates returns the lookups of templates. Those that read another cluster go past the view, to elsewhere.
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

// lookup answers a query for the cluster of the component.
func (v *clusterView) lookup(q lookup.Query) (map[string]any, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	id := forecast.IDOf(q)
	if q.Name != "" && v.hidden[id] {
		return nil, nil
	}
	if expected := v.expected[id]; expected != nil {
		return runtime.DeepCopyJSON(expected), nil
	}
	answer, known := v.asked[q]
	if !known {
		var err error
		if answer, err = v.ask(q); err != nil {
			return nil, err
		}
	}
	v.asked[q] = answer
	if q.Name != "" && v.answers[id] == nil {
		v.answers[id] = answer
	}
	return answer, nil
}

// queries returns the lookups of templates, except those for the Secrets and ConfigMaps of a rendering.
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

// expect makes templates find the Secrets and ConfigMaps of a rendering that they have looked up,
// but not found. It reports whether there are any.
func (v *clusterView) expect(out *spec.Output, namespace string) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	some := false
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
		some = true
	}
	return some
}

// assume makes templates find an object that does not exist.
func (v *clusterView) assume(id object.ID, content map[string]any) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.expected[id] = content
}

// expects reports whether templates find an object as the apply will create it.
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

// missed returns the objects that templates have looked up, but not found.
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

// unrendered returns the objects of the component that templates have found, but that a rendering
// does not contain. Some templates omit an object if it exists.
func (v *clusterView) unrendered(out *spec.Output, namespace string, owns func(*unstructured.Unstructured) bool) []object.ID {
	v.mu.Lock()
	defer v.mu.Unlock()
	has := map[object.ID]bool{}
	for _, manifest := range out.Manifests {
		has[placedIn(manifest.ID(), namespace)] = true
	}
	var ids []object.ID
	for id, answer := range v.answers {
		if !has[id] && answer != nil && owns(&unstructured.Unstructured{Object: answer}) {
			ids = append(ids, id)
		}
	}
	return ids
}

// hide makes templates not find some objects. Without ids, they find all of them again.
func (v *clusterView) hide(ids []object.ID) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.hidden = map[object.ID]bool{}
	for _, id := range ids {
		v.hidden[id] = true
	}
}

// replace makes templates find an object with some values of another one.
func (v *clusterView) replace(id object.ID, from map[string]any, pointers []string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	live := v.answers[id]
	if live == nil {
		return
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

// placedIn returns the id that a rendered object gets in the cluster, if it is namespaced.
func placedIn(id object.ID, namespace string) object.ID {
	if object.BuiltinScope(id.GroupKind()) != object.ClusterScoped {
		id.Namespace = cmp.Or(id.Namespace, namespace)
	}
	return id
}
