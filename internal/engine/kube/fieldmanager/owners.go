package fieldmanager

import (
	"fmt"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Entry is one entry of managedFields.
type Entry = metav1.ManagedFieldsEntry

// Owner is an entry of an object's managedFields, with the role of its manager. Its fields are only parsed on
// demand, because those of a CRD are large.
type Owner struct {
	Entry
	// Role is that of [Roles.Of], except for a tool that updates the object and reports its status. That tool is the
	// object's operator, and so counts as [Other]. An example is helm-controller on a HelmRelease.
	Role Role

	roleByName Role
	hasOurName bool
}

// Owners says who has written which fields of an object. Its methods keep the order, and never change the receiver.
type Owners []Owner

// Read returns the owners of an object's fields.
func (r Roles) Read(live metav1.Object) (owners Owners) {
	entries := live.GetManagedFields()
	for _, entry := range entries {
		role := r.Of(entry)
		owner := Owner{Entry: entry, Role: role, roleByName: role, hasOurName: entry.Manager == r.Own}

		// A server-side apply deploys a manifest, so its manager stays a tool even if it also reports the status.
		isUpdateByTool := role == Tool && entry.Operation == metav1.ManagedFieldsOperationUpdate
		reportsStatus := func(e Entry) bool { return e.Manager == entry.Manager && e.Subresource == "status" }
		if isUpdateByTool && slices.ContainsFunc(entries, reportsStatus) {
			owner.Role = Other
		}
		owners = append(owners, owner)
	}
	return owners
}

// Read is [Roles.Read] for a caller that needs no roles, and so none of the provider's settings.
func Read(live metav1.Object) Owners { return Roles{}.Read(live) }

// HasOurName reports whether the manager is [Roles.Own], whichever subresource it has written.
func (o Owner) HasOurName() bool { return o.hasOurName }

// IsOurs reports whether [Roles.Own] has written the object itself, and not a subresource.
func (o Owner) IsOurs() bool { return o.hasOurName && o.Subresource == "" }

// IsOurApply is [Owner.IsOurs] for a server-side apply.
func (o Owner) IsOurApply() bool {
	return o.IsOurs() && o.Operation == metav1.ManagedFieldsOperationApply
}

// IsController reports whether an [Other] manager has written the object itself. Writing a subresource, such as the
// status, says nothing about the rest of an object.
func (o Owner) IsController() bool { return o.Subresource == "" && o.Role == Other }

// IsControllerByName is [Owner.IsController] for decisions about who owns the whole object. There, a deployment tool
// stays one although it reports the status, because a wrong guess could delete what it has deployed.
func (o Owner) IsControllerByName() bool { return o.Subresource == "" && o.roleByName == Other }

// IsAutoscaler reports whether an unknown manager has written the subresource scale.
func (o Owner) IsAutoscaler() bool { return o.Subresource == "scale" && o.roleByName == Other }

// IsOfStatus reports whether the manager has written the subresource status.
func (o Owner) IsOfStatus() bool { return o.Subresource == "status" }

// Anybody is the condition that each owner meets.
func Anybody(Owner) bool { return true }

// Named returns a condition for the entries of one manager.
func Named(manager string) func(Owner) bool {
	return func(o Owner) bool { return o.Manager == manager }
}

// Fields parses the fields of the entry.
func (o Owner) Fields() (*fieldpath.Set, error) {
	set := fieldpath.NewSet()
	if o.FieldsV1 == nil {
		return set, nil
	}
	if err := set.FromJSON(o.FieldsV1.GetRawReader()); err != nil {
		return nil, fmt.Errorf("reading the fields of manager %s: %w", o.Manager, err)
	}
	return set, nil
}

// With returns the owner with other fields.
func (o Owner) With(fields *fieldpath.Set) Owner {
	o.Entry = WithFields(o.Entry, fields)
	return o
}

// WithFields returns a copy of an entry with other fields.
func WithFields(entry Entry, fields *fieldpath.Set) Entry {
	// Writing cannot fail, because the set was read from JSON.
	text, _ := fields.ToJSON()
	entry.FieldsV1 = metav1.NewFieldsV1(string(text))
	return entry
}

// isSameManager reports whether the API server would merge two entries.
func (o Owner) isSameManager(other Owner) bool {
	return o.Manager == other.Manager && o.Operation == other.Operation &&
		o.Subresource == other.Subresource && o.APIVersion == other.APIVersion
}

// Any reports whether an owner meets a condition.
func (all Owners) Any(is func(Owner) bool) bool { return slices.ContainsFunc(all, is) }

// Without returns the owners that do not meet a condition.
func (all Owners) Without(is func(Owner) bool) Owners {
	return slices.DeleteFunc(slices.Clone(all), is)
}

// Where returns the owners that meet a condition.
func (all Owners) Where(is func(Owner) bool) Owners {
	return all.Without(func(o Owner) bool { return !is(o) })
}

// Entries returns the owners as managedFields.
func (all Owners) Entries() (entries []Entry) {
	for _, owner := range all {
		entries = append(entries, owner.Entry)
	}
	return entries
}

// Fields returns the fields that at least one of the owners has.
func (all Owners) Fields() (*fieldpath.Set, error) {
	union := fieldpath.NewSet()
	for _, owner := range all {
		set, err := owner.Fields()
		if err != nil {
			return nil, err
		}
		union = union.Union(set)
	}
	return union, nil
}

// Has reports whether an owner has a field. Fields that cannot be read do not count.
func (all Owners) Has(field fieldpath.Path) bool {
	return all.Any(func(o Owner) bool {
		set, err := o.Fields()
		return err == nil && set.Has(field)
	})
}

// Narrow leaves each owner that meets a condition the part of its fields that a function returns. An owner without
// fields keeps its entry.
func (all Owners) Narrow(is func(Owner) bool, part func(*fieldpath.Set) *fieldpath.Set) (Owners, error) {
	all = slices.Clone(all)
	for i, owner := range all {
		if !is(owner) {
			continue
		}
		set, err := owner.Fields()
		if err != nil {
			return nil, err
		}
		all[i] = owner.With(part(set))
	}
	return all, nil
}

// Take removes some fields from the owners that meet a condition.
func (all Owners) Take(from func(Owner) bool, fields *fieldpath.Set) (Owners, error) {
	return all.Narrow(from, func(set *fieldpath.Set) *fieldpath.Set { return set.Difference(fields) })
}

// Give adds the fields of further owners. A manager that has an entry already gets them there, with the later time.
// Any other gets a new entry at the end, unless it has no field.
func (all Owners) Give(further ...Owner) (Owners, error) {
	all = slices.Clone(all)
	for _, owner := range further {
		given, err := owner.Fields()
		if err != nil {
			return nil, err
		}

		at := slices.IndexFunc(all, owner.isSameManager)
		switch {
		case given.Empty():
		case at < 0:
			all = append(all, owner)
		default:
			had, err := all[at].Fields()
			if err != nil {
				return nil, err
			}
			all[at] = all[at].With(had.Union(given))
			if all[at].Time.Before(owner.Time) {
				all[at].Time = owner.Time
			}
		}
	}
	return all, nil
}

// Equal reports whether the same managers have the same fields, whatever their order and times.
func (all Owners) Equal(others Owners) bool {
	isInOthers := func(o Owner) bool {
		at := slices.IndexFunc(others, o.isSameManager)
		return at >= 0 && o.hasFieldsOf(others[at])
	}
	return len(all) == len(others) && len(all.Without(isInOthers)) == 0
}

// hasFieldsOf reports whether two owners have the same fields. It parses them only if their texts differ.
func (o Owner) hasFieldsOf(other Owner) bool {
	if reflect.DeepEqual(o.FieldsV1, other.FieldsV1) {
		return true
	}
	one, err := o.Fields()
	another, otherErr := other.Fields()
	return err == nil && otherErr == nil && one.Equals(another)
}
