package drift

import (
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// MayHaveAdditions reports whether [Projection.Additions] can find anything in a live object.
func MayHaveAdditions(s *session.Access, live *unstructured.Unstructured) bool {
	return toleratesAdditions(live.GroupVersionKind().GroupKind()) &&
		slices.ContainsFunc(live.GetManagedFields(), s.Managers().IsController)
}

// Additions returns what controllers have added to the values of an object since it was applied. A value from
// which they have only omitted empty keys has an empty addition.
//
// Selectors and many lists are one value to the API server. So a controller that appends an entry, or adds a key
// to an item, becomes the manager of the whole value. That is no drift, and an update keeps it. The list
// entries that people append in Argo CD are left out.
func (p *Projection) Additions(s *session.Access, live *unstructured.Unstructured) ([]fields.Addition, error) {
	if !MayHaveAdditions(s, live) {
		return nil, nil
	}
	managed, err := fieldsOfControllers(s, live)
	if err != nil {
		return nil, err
	}
	remaining, err := p.withoutOmitted(s, live)
	if err != nil {
		return nil, err
	}
	argoCDEntries := slices.DeleteFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return !fieldmanager.IsArgoCDServer(entry)
	})
	fromArgoCDServer, err := cluster.FieldsOf(argoCDEntries...)
	if err != nil {
		return nil, err
	}
	var all []fields.Addition
	for path := range p.Fields.Intersection(managed).All() {
		if cluster.IsBookkeeping(path) || fields.DescribesPods(live.Object, path) {
			continue
		}
		whole, _ := fields.At(p.Applied.AsValue().Unstructured(), path)
		was, _ := fields.At(remaining, path)
		is, _ := fields.At(live.Object, path)
		entries, intact := fields.Additions(was, is)
		addition := fields.Addition{Path: path.Copy(), Applied: whole, Entries: entries, Contested: !intact}
		if !intact {
			addition.Entries = nil
		} else if fromArgoCDServer.Has(path) {
			addition.Entries, addition.AppendedByHand = fields.WithoutAppended(whole, entries)
			addition.Contested = addition.AppendedByHand
		}
		if toleratesWriteBack(live.GroupVersionKind().GroupKind()) && !isStrict(live.Object, path) {
			addition.Keys = fields.KeysInItems(was, is)
		}
		extended := addition.Entries != nil || addition.AppendedByHand || !addition.Keys.IsEmpty()
		hasOmittedKeys := !reflect.DeepEqual(was, whole)
		if extended || hasOmittedKeys {
			all = append(all, addition)
		}
	}
	return all, nil
}

// appendedByHand returns the values with list entries that people have appended in Argo CD.
func (p *Projection) appendedByHand(s *session.Access, live *unstructured.Unstructured) (*fieldpath.Set, error) {
	appended := fieldpath.NewSet()
	if !slices.ContainsFunc(live.GetManagedFields(), fieldmanager.IsArgoCDServer) {
		return appended, nil
	}
	additions, err := p.Additions(s, live)
	for _, addition := range additions {
		if addition.AppendedByHand {
			appended.Insert(addition.Path)
		}
	}
	return appended, err
}

// IgnoredAdditions returns the keys that match patterns of ignore_fields, and that only the live object has inside
// a list or map that is one value. It does not matter who has added them.
func (p *Projection) IgnoredAdditions(live *unstructured.Unstructured, patterns []string) []fields.Addition {
	pointers := jsonvalue.ExpandAll(live.Object, patterns)
	if len(pointers) == 0 {
		return nil
	}
	masked := live.DeepCopy().Object
	for _, pointer := range pointers {
		jsonvalue.SetValueAt(masked, pointer, fields.IgnoredMask)
	}
	var all []fields.Addition
	for path := range p.Fields.All() {
		asked, _ := fields.At(p.Applied.AsValue().Unstructured(), path)
		rest, exists := fields.At(masked, path)
		content, isMap := asked.(map[string]any)
		isEmptyMap := isMap && len(content) == 0
		if !exists || rest == fields.IgnoredMask || isEmptyMap {
			continue // These are fields of their own, which [Projection.Select] finds.
		}
		is, _ := fields.At(live.Object, path)
		keys := fields.IgnoredKeys(rest, is)
		if !keys.IsEmpty() && !reflect.DeepEqual(keys.AddTo(asked), asked) {
			all = append(all, fields.Addition{Path: path.Copy(), Keys: keys})
		}
	}
	return all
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
	suffixes := []string{"Role", "RoleBinding", "NetworkPolicy", "AuthorizationPolicy"}
	grants := slices.ContainsFunc(suffixes, func(suffix string) bool {
		return strings.HasSuffix(kind.Kind, suffix)
	})
	return !grants && !object.ControlsPods(kind) && kind != crd.Kind
}
