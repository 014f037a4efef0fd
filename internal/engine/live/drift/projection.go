package drift

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Projection is a live object reduced to the fields that the component applies. The provider
// neither shows nor corrects other fields.
type Projection struct {
	Applied *typed.TypedValue
	Live    *typed.TypedValue
	// Fields are the leaves of the applied object.
	Fields *fieldpath.Set
	// converter has the schema of both objects. Values of another converter cannot be compared with
	// them, even if it only read the same schema again.
	converter managedfields.TypeConverter
	// published has the schema of the cluster, even if the objects do not fit it.
	published managedfields.TypeConverter
	// deduced means that the schema is not known, so that each list is one value.
	deduced bool
}

// Project reduces a live object to the fields of the applied one. It uses the schema of the
// cluster, so that items of lists match as they do on the API server.
func Project(ctx context.Context, s *session.Access, applied, live map[string]any) (*Projection, error) {
	appliedObj := &unstructured.Unstructured{Object: applied}
	liveObj := &unstructured.Unstructured{Object: live}
	converter, known, err := s.Cluster.Catalog.TypeConverter(ctx, liveObj.GroupVersionKind().GroupVersion())
	if err != nil {
		return nil, s.ConnectionError(err)
	}

	if known {
		if made, err := projectWith(converter, appliedObj, liveObj); err == nil {
			return made, nil
		}
		// The schema is too old for the type or a field, or there are duplicate list keys.
	}

	// Without a schema that fits, deduce one from the objects.
	made, err := projectWith(managedfields.NewDeducedTypeConverter(), appliedObj, liveObj)
	if err == nil {
		made.deduced = true
		made.published = converter
	}
	return made, err
}

// PrefetchSchemas starts to read the schemas that [Project] needs for the objects of an inventory. It does not wait
// for them, and ignores errors.
func PrefetchSchemas(ctx context.Context, s *session.Access, items []record.Item) {
	seen := map[schema.GroupVersion]bool{}
	for _, item := range items {
		gv := schema.FromAPIVersionAndKind(item.APIVersion, item.ID.Kind).GroupVersion()
		if !seen[gv] {
			seen[gv] = true
			go func() { _, _, _ = s.Cluster.Catalog.TypeConverter(ctx, gv) }()
		}
	}
}

// projectWith is [Project] with a given schema. It fails if one of the objects does not fit that.
func projectWith(converter managedfields.TypeConverter, applied, live *unstructured.Unstructured) (*Projection, error) {
	if applied.GetAPIVersion() != live.GetAPIVersion() {
		// The live object was read in another API version. Values of different versions cannot be compared.
		applied = applied.DeepCopy()
		applied.SetAPIVersion(live.GetAPIVersion())
	}

	// Applied items with the same key are an error here. Such objects are compared by whole lists.
	// The ports lose their empty protocols as in [cluster.Cluster.Apply], so that they match the live ones.
	typedApplied, err := converter.ObjectToTyped(object.WithStoredMergeKeys(applied))
	if err != nil {
		return nil, fmt.Errorf("reading the applied object by its schema: %w", err)
	}
	typedLive, err := converter.ObjectToTyped(live, typed.AllowDuplicates)
	if err != nil {
		return nil, fmt.Errorf("reading the live object by its schema: %w", err)
	}
	set, err := typedApplied.ToFieldSet()
	if err != nil {
		return nil, err
	}

	return &Projection{
		Applied:   typedApplied,
		Live:      typedLive,
		Fields:    set.Leaves(),
		converter: converter,
		published: converter,
	}, nil
}

// Hash returns a keyed hash of the live values of the applied fields.
func (p *Projection) Hash(key []byte) (string, error) {
	text, err := object.EncodeCanonical(p.reduced(p.Live).AsValue().Unstructured())
	if err != nil {
		return "", err
	}
	return object.KeyedHash(key, text), nil
}

// difference returns the fields in which the live object differs from a predicted one.
func (p *Projection) difference(predicted *unstructured.Unstructured) (*fieldpath.Set, error) {
	other, err := p.Typed(predicted)
	if err != nil {
		return nil, err
	}
	comparison, err := p.reduced(p.Live).Compare(p.reduced(other))
	if err != nil {
		return nil, err
	}
	return comparison.Added.Union(comparison.Modified).Union(comparison.Removed), nil
}

// changedByOthers returns the drifted fields without a dry run, which a user who may only read cannot send. The live
// object must stem from the applied one. Whoever changes or removes a field takes it from its manager. So a field that
// the provider still manages has not drifted, even if the API server has dropped, completed or respelled its value.
func (p *Projection) changedByOthers(s *session.Access, live *unstructured.Unstructured) (*fieldpath.Set, error) {
	own, err := OwnFields(s, live)
	if err != nil {
		return nil, err
	}
	comparison, err := p.reduced(p.Live).Compare(p.reduced(p.Applied))
	if err != nil {
		return nil, err
	}

	differing := comparison.Added.Union(comparison.Modified).Union(comparison.Removed)
	return fields.Filter(differing.Difference(own.Leaves()), func(path fieldpath.Path) bool {
		asked, _ := fields.At(p.Applied.AsValue().Unstructured(), path)
		// A value that the manifest does not set is a default.
		return asked != nil && !p.onlyGainedEntries(path)
	}), nil
}

// onlyGainedEntries reports whether an applied empty map, as in "annotations: {}", has only gained entries. That is not
// drift, unless the map is atomic, such as a selector.
func (p *Projection) onlyGainedEntries(path fieldpath.Path) bool {
	asked, _ := fields.At(p.Applied.AsValue().Unstructured(), path)
	live, _ := fields.At(p.Live.AsValue().Unstructured(), path)
	wanted, isMap := asked.(map[string]any)
	entries, _ := live.(map[string]any)
	wasEmptyMap := isMap && len(wanted) == 0
	if !wasEmptyMap || len(entries) == 0 {
		return false
	}

	// The entries of an ordinary map are fields of their own, which the reduction removes. An atomic map keeps them.
	reduced, _ := fields.At(p.reduced(p.Live).AsValue().Unstructured(), path)
	return reduced == nil
}

// withLive returns the applied object with the live values of the given fields. A list that has
// several live items with the same key cannot be merged item by item, and is taken as a whole.
func (p *Projection) withLive(differing *fieldpath.Set) (map[string]any, error) {
	lists, err := p.listsWithDuplicates()
	if err != nil || len(lists) == 0 {
		// This is the usual case. After an error, Replace fails in the same way.
		return p.Replace(differing, differing)
	}

	// First merge the fields outside of these lists.
	rest := fieldpath.NewSet()
	differing.Iterate(func(path fieldpath.Path) {
		isAbove := func(list fieldpath.Path) bool { return len(path) > len(list) && path[:len(list)].Equals(list) }
		if !slices.ContainsFunc(lists, isAbove) {
			rest.Insert(path.Copy())
		}
	})
	content, err := p.Replace(rest, rest)
	if err != nil {
		return nil, err
	}

	// Then copy the live lists, unless the applied object has nothing in them.
	live := p.reduced(p.Live).AsValue().Unstructured()
	for _, list := range lists {
		items, applied := fields.At(live, list)
		parent, _ := fields.At(content, list[:len(list)-1])
		if parent, ok := parent.(map[string]any); ok && applied {
			parent[*list[len(list)-1].FieldName] = items
		}
	}
	return content, nil
}

// listsWithDuplicates returns the live lists that have several items with the same key. Updates allow this,
// server-side apply does not.
func (p *Projection) listsWithDuplicates() ([]fieldpath.Path, error) {
	all, err := p.Live.ToFieldSet()
	if err != nil {
		return nil, err
	}

	var lists []fieldpath.Path
	all.Leaves().Iterate(func(path fieldpath.Path) {
		// Such an item is a leaf of the set, which lacks its fields. Any other item has at least its key below it.
		list := path[:len(path)-1]
		isItemWithKey := path[len(path)-1].Key != nil
		isNamedList := len(list) > 0 && list[len(list)-1].FieldName != nil
		if isItemWithKey && isNamedList && !slices.ContainsFunc(lists, list.Equals) {
			lists = append(lists, list.Copy())
		}
	})
	return lists, nil
}

// asLive returns the live values of all applied fields.
func (p *Projection) asLive() (map[string]any, error) { return contentOf(p.reduced(p.Live)) }

// Replace returns the applied object without the fields of the first set, and with the live values of the second.
func (p *Projection) Replace(without, fields *fieldpath.Set) (map[string]any, error) {
	liveFields, err := p.Live.ToFieldSet()
	if err != nil {
		return nil, err
	}

	// Only existing fields can be extracted.
	changed := p.Live.ExtractItems(fields.Intersection(liveFields), typed.WithAppendKeyFields())
	merged, err := p.Applied.RemoveItems(without).Merge(changed)
	if err != nil {
		return nil, err
	}

	all, err := merged.ToFieldSet()
	if err != nil {
		return nil, err
	}
	// The merge also adds keys of list items that the server has defaulted, such as the protocol of a port. Remove
	// them.
	return contentOf(merged.RemoveItems(all.Leaves().Difference(p.Fields).Difference(fields)))
}

// Select returns the leaves of both objects that match patterns of JSON pointers, as in ignore_fields. parts are
// pointers into values that the API server only replaces as a whole, such as an argument of a
// command. They are not fields.
func (p *Projection) Select(patterns []string) (fields *fieldpath.Set, parts []string, err error) {
	fields, err = p.leavesMatching(p.Live, patterns)
	if err != nil {
		return nil, nil, err
	}

	content, _ := p.Applied.AsValue().Unstructured().(map[string]any)
	for _, pointer := range jsonvalue.ExpandAll(content, patterns) {
		found, err := p.leavesMatching(p.Applied, []string{pointer})
		if err != nil {
			return nil, nil, err
		}
		if found.Empty() {
			// Removing the value removes no field, so it is only a part of one.
			parts = append(parts, pointer)
		}
		fields = fields.Union(found)
	}
	return fields, parts, nil
}

// leavesMatching returns the leaves of a value that match patterns of JSON pointers. Pointers address list items by
// index, and paths by key. So it removes all that matches, and looks which leaves have disappeared.
func (p *Projection) leavesMatching(value *typed.TypedValue, patterns []string) (*fieldpath.Set, error) {
	content, ok := jsonvalue.Without(value.AsValue().Unstructured(), patterns).(map[string]any)
	if !ok {
		// Nothing is left of the object.
		return fieldpath.NewSet(), nil
	}

	rest, err := p.Typed(&unstructured.Unstructured{Object: content})
	if err != nil {
		return nil, err
	}
	comparison, err := value.Compare(rest)
	if err != nil {
		return nil, err
	}
	if !comparison.Added.Empty() {
		// Without its key, an item would be a different one.
		return nil, fmt.Errorf("ignore_fields covers a field that identifies list items (%s)", strings.Join(patterns, ", "))
	}
	return comparison.Removed.Leaves(), nil
}

// Typed returns another state of the live object in the same schema.
func (p *Projection) Typed(obj *unstructured.Unstructured) (*typed.TypedValue, error) {
	return p.converter.ObjectToTyped(obj, typed.AllowDuplicates)
}

// reduced returns the applied fields of a value.
func (p *Projection) reduced(of *typed.TypedValue) *typed.TypedValue {
	return of.ExtractItems(p.Fields, typed.WithAppendKeyFields())
}

// contentOf returns a copy that the caller may change. A merge shares maps and lists with the live object, which
// other goroutines read.
func contentOf(value *typed.TypedValue) (map[string]any, error) {
	unchanged := func(leaf any) any { return leaf }
	content, ok := jsonvalue.Map(value.AsValue().Unstructured(), unchanged).(map[string]any)
	if !ok {
		return nil, errors.New("the object has no content")
	}
	return content, nil
}

// OwnFields returns the fields of a live object that this provider manages.
func OwnFields(s *session.Access, live *unstructured.Unstructured) (*fieldpath.Set, error) {
	return s.Managers().Read(live).Where(fieldmanager.Owner.IsOurs).Fields()
}
