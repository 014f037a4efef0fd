package diagram

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// reference names an object by kind and name. An object can only refer to others in its own
// namespace, or to those without a namespace.
type reference struct{ kind, name string }

// nameFields says in which field below a key the name of another object is, and of which kind that is. For example,
// secretKeyRef.name names a Secret.
var nameFields = map[string][]struct{ field, kind string }{
	"configMap":             {{"name", "ConfigMap"}},
	"configMapRef":          {{"name", "ConfigMap"}},
	"configMapKeyRef":       {{"name", "ConfigMap"}},
	"secret":                {{"name", "Secret"}, {"secretName", "Secret"}},
	"secretRef":             {{"name", "Secret"}},
	"secretKeyRef":          {{"name", "Secret"}},
	"imagePullSecrets":      {{"name", "Secret"}},
	"tls":                   {{"secretName", "Secret"}},
	"persistentVolumeClaim": {{"claimName", "PersistentVolumeClaim"}},
	"service":               {{"name", "Service"}},
	"backendRefs":           {{"name", "Service"}},
}

// typedReferences lists the keys below which the kind of the other object is a field, too.
var typedReferences = map[string]bool{"scaleTargetRef": true, "roleRef": true, "subjects": true}

// referencesOf returns the objects that the fields of a manifest name.
func referencesOf(content map[string]any) []reference {
	var found []reference
	// key is that of the nearest map entry, so the items of a list such as imagePullSecrets get the key of the
	// list.
	var walk func(key string, value any)
	walk = func(key string, value any) {
		switch value := value.(type) {
		case []any:
			for _, item := range value {
				walk(key, item)
			}
		case map[string]any:
			for _, place := range nameFields[key] {
				found = append(found, reference{place.kind, textOf(value[place.field])})
			}
			if typedReferences[key] {
				found = append(found, reference{textOf(value["kind"]), textOf(value["name"])})
			}
			for key, child := range value {
				walk(key, child)
			}
		case string:
			if key == "serviceAccountName" {
				found = append(found, reference{"ServiceAccount", value})
			}
		}
	}

	walk("", content)
	return found
}

func textOf(value any) string {
	text, _ := value.(string)
	return text
}

// selectorOf returns the labels of the pods that an object selects, if it is of a kind that does so.
func selectorOf(id object.ID, content map[string]any) map[string]string {
	path := map[string][]string{
		"Service":             {"spec", "selector"},
		"PodDisruptionBudget": {"spec", "selector", "matchLabels"},
	}[id.Kind]
	if path == nil {
		return nil
	}
	selector, _, _ := unstructured.NestedStringMap(content, path...)
	return selector
}

// podLabelsOf returns the labels of the pods that a workload creates.
func podLabelsOf(content map[string]any) map[string]string {
	labels, _, _ := unstructured.NestedStringMap(content, "spec", "template", "metadata", "labels")
	return labels
}

// selects reports whether an object selects the pods of a workload.
func (i *item) selects(workload *item) bool {
	for key, value := range i.selector {
		if workload.podLabels[key] != value {
			return false
		}
	}
	// Most objects have no selector, and select nothing.
	return len(i.selector) > 0 && i.id.Namespace == workload.id.Namespace
}
