package sensitive

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// lookupCache answers the lookups of templates and remembers the answers. Values that a template reads
// from a Secret are secret inputs, and all renderings of an input must see the same cluster.
//
// One more rendering answers the lookups from memory, with placeholders. A Secret that the component
// itself installs counts as found before it exists. Otherwise, the second plan would mask what the
// first one showed.
type lookupCache struct {
	mu      sync.Mutex
	answers map[lookup.Query]answer
	// closed means that the cluster is not asked any more, so a new query finds nothing. A rendering with
	// placeholders may look up names that derive from them, and such objects do not exist.
	closed bool
}

// maxLookups is the maximum number of different objects and lists that the templates of a source
// can look up. The response time of the cluster does not count towards any other limit, so that
// charts work with a slow cluster, too.
const maxLookups = 2000

var errTooManyLookups = fmt.Errorf("the templates of this source look up more than %d different objects. Check them for an endless loop. "+
	"To read many objects of a kind, use one lookup without a name, and loop over items", maxLookups)

// secretKind is the type of Secrets.
var secretKind = schema.GroupVersionKind{Version: "v1", Kind: "Secret"}

// canonical returns the form of a query under which its answer is cached. There are several ways to write
// a version: "v1", "/v1", or an empty text for the preferred version of the API server.
func canonical(q lookup.Query) lookup.Query {
	gvk := schema.FromAPIVersionAndKind(q.APIVersion, q.Kind)
	if gvk == secretKind.GroupKind().WithVersion("") {
		// Secrets only have v1. [lookupCache.addOwnSecrets] looks for their queries under that version.
		gvk = secretKind
	}
	q.APIVersion = gvk.GroupVersion().String()
	q.HelmMarks = false // A source always asks for an object in the same way, which addOwnSecrets does not know.
	return q
}

// answer is the result of a lookup. content is nil if the object does not exist.
type answer struct {
	content map[string]any
	err     error
	// own means that the cluster lacks this Secret, but the component contains it. So the next plan will find it.
	own bool
}

func asksForSecrets(q lookup.Query) bool {
	return schema.FromAPIVersionAndKind(q.APIVersion, q.Kind).GroupKind() == secretKind.GroupKind()
}

// cacheLookups puts a new cache in front of the lookups of an input, and returns it.
func cacheLookups(in *spec.Input) *lookupCache {
	seen := &lookupCache{answers: map[lookup.Query]answer{}}
	in.Lookup = seen.cached(in.Lookup)
	return seen
}

// cached returns a lookup that asks the cluster only once for each query, and not at all after [lookupCache.close].
func (l *lookupCache) cached(cluster lookup.Func) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		l.mu.Lock()
		defer l.mu.Unlock()

		known, ok := l.answers[canonical(q)]
		if !ok && !l.closed {
			if len(l.answers) >= maxLookups {
				return nil, errTooManyLookups
			}
			known.content, known.err = cluster.Ask(q)
			l.answers[canonical(q)] = known
		}

		// A template may change the map that it is given.
		return runtime.DeepCopyJSON(known.content), known.err
	}
}

// close ends the requests to the cluster.
func (l *lookupCache) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
}

// secrets returns the decoded values that templates could read from Secrets, by their [pointerTo].
func (l *lookupCache) secrets() map[string]string {
	l.mu.Lock()
	defer l.mu.Unlock()

	all := map[string]string{}
	for q, found := range l.answers {
		if !asksForSecrets(q) {
			continue
		}
		for _, secret := range secretsIn(found.content) {
			for key, text := range contentOf(secret) {
				all[pointerTo(secret, key)] = text
			}
		}
	}
	return all
}

// pointerTo names a value of a Secret in the style of a JSON pointer, as in "/Secret/shop/db/password".
// So the search can treat it like a secret in the chart's values.
func pointerTo(secret map[string]any, key string) string {
	obj := unstructured.Unstructured{Object: secret}
	return "/Secret/" + obj.GetNamespace() + "/" + obj.GetName() + "/" + jsonvalue.Escape(key)
}

// addOwnSecrets adds the Secrets of a rendering that its templates have looked up, but not found. The
// next rendering will find them. Values that derive from them must be masked now, too. Otherwise,
// the plan after the apply would not be empty.
func (l *lookupCache) addOwnSecrets(in spec.Input, out *spec.Output) {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, manifest := range out.Manifests {
		id := manifest.ID()
		if id.GroupKind() != secretKind.GroupKind() {
			continue
		}

		q := lookup.Query{
			APIVersion: secretKind.Version,
			Kind:       id.Kind,
			Namespace:  cmp.Or(id.Namespace, in.Release.Namespace),
			Name:       id.Name,
		}
		known, asked := l.answers[q]
		wasNotFound := asked && known.err == nil && known.content == nil
		if wasNotFound {
			l.answers[q] = answer{content: manifest.Object.Object, own: true}
		}
	}
}

// hasOwnSecrets reports whether [lookupCache.addOwnSecrets] has added a Secret.
func (l *lookupCache) hasOwnSecrets() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, found := range l.answers {
		if found.own {
			return true
		}
	}
	return false
}

// withPlaceholders returns a lookup that only has the cached answers. It returns placeholders for the data of
// Secrets, except for the values whose [pointerTo] is in staysReal.
func (l *lookupCache) withPlaceholders(staysReal map[string]bool) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		if q.Cluster == lookup.Other {
			// The template asks another cluster. If it has read the kubeconfig from a Secret, it now passes a
			// placeholder, but the answer is cached under the real kubeconfig.
			q.Kubeconfig = l.kubeconfigBehind(q.Kubeconfig)
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		known := l.answers[canonical(q)]
		content := runtime.DeepCopyJSON(known.content)
		if asksForSecrets(q) {
			for _, secret := range secretsIn(content) {
				hideSecret(secret, staysReal)
			}
		}
		return content, known.err
	}
}

// kubeconfigBehind returns the kubeconfig of an earlier query that has this placeholder. Any other text is
// returned as it is, because it may be a real kubeconfig.
func (l *lookupCache) kubeconfigBehind(placeholder string) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	for q := range l.answers {
		if q.Cluster == lookup.Other && placeholderDocument(q.Kubeconfig) == placeholder {
			return q.Kubeconfig
		}
	}
	return placeholder
}

// secretsIn returns the Secrets in an answer, which is a Secret or a list.
func secretsIn(content map[string]any) []map[string]any {
	if content == nil {
		return nil
	}
	items, isList := content["items"].([]any)
	if !isList {
		return []map[string]any{content}
	}

	var secrets []map[string]any
	for _, item := range items {
		if secret, ok := item.(map[string]any); ok {
			secrets = append(secrets, secret)
		}
	}
	return secrets
}

// contentOf returns the decoded data of a Secret.
func contentOf(secret map[string]any) map[string]string {
	data, _, _ := unstructured.NestedMap(secret, "data")
	texts := make(map[string]string, len(data))
	for key, value := range data {
		text, _ := value.(string)
		if raw, err := base64.StdEncoding.DecodeString(text); err == nil {
			texts[key] = string(raw)
		}
	}
	return texts
}

// hideSecret replaces the data of a Secret by placeholders, except for the values whose [pointerTo] is in staysReal.
func hideSecret(secret map[string]any, staysReal map[string]bool) {
	data, _ := secret["data"].(map[string]any)
	for key, value := range data {
		if text, ok := value.(string); ok && !staysReal[pointerTo(secret, key)] {
			data[key] = placeholderBase64(text)
		}
	}
	// kubectl apply keeps a copy of the manifest in this annotation, with the real data.
	unstructured.RemoveNestedField(secret, "metadata", "annotations", object.LastAppliedAnnotation)
}

// lookedUpLeaves returns the fields of objects that derive from Secrets that templates have looked
// up.
func (r *Renderer) lookedUpLeaves(
	ctx context.Context, in spec.Input, out *spec.Output, lookups *lookupCache,
) map[object.ID][]string {
	lookups.addOwnSecrets(in, out)
	if in.Secrets.OnlyNamesShown || len(lookups.secrets()) == 0 {
		return nil // Nobody will see the fields of this output, or no template has read a Secret.
	}

	// The values stay real here. Only the lookups get placeholders.
	search := &placeholderSearch{renderer: &r.plain, in: in, out: out, withPlaceholders: in.Values, lookups: lookups}
	return search.findSecretFields(ctx)
}
