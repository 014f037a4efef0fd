package drift

import (
	"errors"
	"reflect"
	"slices"
	"strings"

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
		s.Managers().Read(live).Any(fieldmanager.Owner.IsController)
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

	owners := s.Managers().Read(live)
	managed, err := fieldsOfControllers(owners)
	if err != nil {
		return nil, err
	}
	remaining, err := p.withoutOmitted(s, live)
	if err != nil {
		return nil, err
	}
	fromArgoCDServer, err := owners.Where(fieldmanager.Owner.IsArgoCDServer).Fields()
	if err != nil {
		return nil, err
	}

	var all []fields.Addition
	for path := range p.Fields.Intersection(managed).All() {
		// This rule does not cover the metadata and the status. An addition to a pod template can run code, so it is
		// drift.
		if cluster.IsMetadataOrStatus(path) || fields.DescribesPods(live.Object, path) {
			continue
		}

		// The value as it was applied, the same without the empty keys that a controller has omitted, and as it is now.
		applied, _ := fields.At(p.Applied.AsValue().Unstructured(), path)
		was, _ := fields.At(remaining, path)
		is, _ := fields.At(live.Object, path)

		// intact means that the live value still has all that was applied. A contested value has been edited, too, so
		// an update repairs it.
		entries, intact := fields.Additions(was, is)
		addition := fields.Addition{Path: path.Copy(), Applied: applied, Entries: entries, Contested: !intact}
		if !intact {
			// An applied entry is missing or has changed, so the other entries may be part of that edit.
			addition.Entries = nil
		} else if fromArgoCDServer.Has(path) {
			// The web page of Argo CD writes what people enter, so a list entry from there is an edit.
			addition.Entries, addition.AppendedByHand = fields.WithoutAppended(applied, entries)
			addition.Contested = addition.AppendedByHand
		}
		// In a custom resource, a controller may also add keys to the user's list items, such as a weight to a route.
		if toleratesWriteBack(live.GroupVersionKind().GroupKind()) && !isStrict(live.Object, path) {
			addition.Keys = fields.KeysInItems(was, is)
		}

		extended := addition.Entries != nil || addition.AppendedByHand || !addition.Keys.IsEmpty()
		hasOmittedKeys := !reflect.DeepEqual(was, applied)
		if extended || hasOmittedKeys {
			all = append(all, addition)
		}
	}
	return all, nil
}

// appendedByHand returns the values with list entries that people have appended in the web page or the CLI of Argo CD,
// such as a role of an AppProject.
func (p *Projection) appendedByHand(s *session.Access, live *unstructured.Unstructured) (*fieldpath.Set, error) {
	appended := fieldpath.NewSet()
	if !fieldmanager.Read(live).Any(fieldmanager.Owner.IsArgoCDServer) {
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

	// In a copy of the live object, mark each ignored value.
	masked := live.DeepCopy().Object
	for _, pointer := range pointers {
		jsonvalue.SetValueAt(masked, pointer, fields.IgnoredMask)
	}

	var all []fields.Addition
	for path := range p.Fields.All() {
		applied, _ := fields.At(p.Applied.AsValue().Unstructured(), path)
		maskedValue, exists := fields.At(masked, path)
		content, isMap := applied.(map[string]any)
		isEmptyMap := isMap && len(content) == 0
		if !exists || maskedValue == fields.IgnoredMask || isEmptyMap {
			// A missing value has no keys. A value that is ignored as a whole is a field of its own, and so are the
			// entries of an applied empty map, such as "annotations: {}". [Projection.Select] finds those.
			continue
		}

		is, _ := fields.At(live.Object, path)
		keys := fields.IgnoredKeys(maskedValue, is)
		// An ignored key that the applied value already has is no addition.
		if !keys.IsEmpty() && !reflect.DeepEqual(keys.AddTo(applied), applied) {
			all = append(all, fields.Addition{Path: path.Copy(), Keys: keys})
		}
	}
	return all
}

// fieldsOfControllers returns the values that controllers manage. It leaves out those that they share with anybody but
// the provider, such as kubectl or Helm, because such a value may be an edit.
func fieldsOfControllers(owners fieldmanager.Owners) (*fieldpath.Set, error) {
	managed, errManaged := owners.Where(fieldmanager.Owner.IsController).Fields()
	edited, errEdited := owners.Without(fieldmanager.Owner.IsController).Without(fieldmanager.Owner.HasOurName).Fields()
	if err := errors.Join(errManaged, errEdited); err != nil {
		return nil, err
	}
	return managed.Leaves().Difference(edited), nil
}

// toleratesAdditions reports whether controllers may add entries to the objects of a kind. They may not if the kind
// grants access, runs pods, or is that of CRDs. The suffixes also cover the policies and roles of network plugins
// and meshes.
func toleratesAdditions(kind schema.GroupKind) bool {
	suffixes := []string{"Role", "RoleBinding", "NetworkPolicy", "AuthorizationPolicy"}
	grants := slices.ContainsFunc(suffixes, func(suffix string) bool {
		return strings.HasSuffix(kind.Kind, suffix)
	})
	return !grants && !object.ControlsPods(kind) && kind != crd.Kind
}
