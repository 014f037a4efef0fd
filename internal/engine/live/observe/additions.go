package observe

import (
	"context"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// IsController reports whether an entry is of a manager that may be treated as a controller.
func IsController(s *session.Access, entry metav1.ManagedFieldsEntry) bool {
	return s.Managers().IsController(entry)
}

// MayHaveAdditions reports whether [Additions] can find anything in a live object.
func MayHaveAdditions(s *session.Access, live *unstructured.Unstructured) bool {
	return toleratesAdditions(live.GroupVersionKind().GroupKind()) &&
		slices.ContainsFunc(live.GetManagedFields(), s.Managers().IsController)
}

// Additions returns what controllers have added to the values of an object since it was applied.
//
// Selectors and many lists are one value to the API server. So a controller that appends an entry becomes
// the manager of the whole value. Such an entry is no drift, and an update keeps it.
func Additions(ctx context.Context, s *session.Access, applied map[string]any, live *unstructured.Unstructured) ([]fields.Addition, error) {
	if !MayHaveAdditions(s, live) {
		return nil, nil
	}
	managed, err := fieldsOfControllers(s, live)
	if err != nil {
		return nil, err
	}
	projected, err := Project(ctx, s, applied, live.Object)
	if err != nil {
		return nil, err
	}
	var all []fields.Addition
	for path := range projected.Fields.Intersection(managed).All() {
		was, _ := fields.At(applied, path)
		is, _ := fields.At(live.Object, path)
		if added, ok := fields.Additions(was, is); ok && added != nil && !cluster.IsBookkeeping(path) && !describesPods(live.Object, path) {
			all = append(all, fields.Addition{Path: path.Copy(), Entries: added})
		}
	}
	return all, nil
}

// fieldsOfControllers returns the values that controllers manage, and no tool does.
func fieldsOfControllers(s *session.Access, live *unstructured.Unstructured) (*fieldpath.Set, error) {
	var controllers, tools []metav1.ManagedFieldsEntry
	for _, entry := range live.GetManagedFields() {
		if s.Managers().IsController(entry) {
			controllers = append(controllers, entry)
		} else if entry.Manager != s.Options.FieldManager {
			tools = append(tools, entry)
		}
	}
	managed, err := cluster.FieldsOf(controllers...)
	if err != nil {
		return nil, err
	}
	edited, err := cluster.FieldsOf(tools...)
	if err != nil {
		return nil, err
	}
	return managed.Leaves().Difference(edited), nil
}

// toleratesAdditions reports whether a kind neither grants access nor runs code. The names also cover the
// policies and roles of network plugins and meshes.
func toleratesAdditions(kind schema.GroupKind) bool {
	grants := slices.ContainsFunc([]string{"Role", "RoleBinding", "NetworkPolicy", "AuthorizationPolicy"}, func(suffix string) bool {
		return strings.HasSuffix(kind.Kind, suffix)
	})
	return !grants && !object.ControlsPods(kind) && kind != crd.Kind
}

// describesPods reports whether a value is a template or the spec of a pod, or is part of one.
func describesPods(content map[string]any, path fieldpath.Path) bool {
	for i, element := range path {
		value, _ := fields.At(content, path[:i+1])
		inside, _ := value.(map[string]any)
		if inside["containers"] != nil || element.FieldName != nil && strings.Contains(strings.ToLower(*element.FieldName), "template") {
			return true
		}
	}
	return false
}
