package judge

import (
	"cmp"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkChangesAreShown checks the objects that exist before and after the apply, and that the provider has written.
func (t *trial) checkChangesAreShown() {
	for _, id := range t.cluster.Writes().objects() {
		object, ok := t.read(id)
		if !ok || object.Before == nil || object.After == nil {
			continue
		}
		for _, path := range t.writtenFields(object) {
			t.Fields++
			if !slices.ContainsFunc(t.components, func(c *component) bool { return t.showsChange(c, id, object, path) }) {
				t.report(t.whyUnshown(id, object, path), "%s %s has changed, but the plan does not say so", id, path)
			}
		}
	}
}

// writtenFields returns the changed fields of an object that a manifest can have set.
func (t *trial) writtenFields(object States) (paths []string) {
	restartedByAction := t.restartsByAction && restartedAt(object.Before) != restartedAt(object.After)
	for _, path := range changedFields("", contentOf(object.Before), contentOf(object.After)) {
		switch {
		case isSetByOthers(object.After, path):
		case !object.survives() && allocatedField.MatchString(path):
		case restartedByAction && overlap(path, ".spec.template.metadata.annotations."+restartAnnotation):
		case strings.HasSuffix(path, ".spec.serviceAccount"):
			paths = append(paths, path+"Name") // The API server stores this field under its former name, too.
		default:
			paths = append(paths, path)
		}
	}
	return paths
}

// isSetByOthers reports whether only others manage a field, as Kubernetes does with the binding of a PVC.
func isSetByOthers(object *unstructured.Unstructured, path string) bool {
	return slices.ContainsFunc(place{value: object.Object}.find(path), func(p place) bool {
		managers := managersOf(object, p.steps)
		return len(managers) > 0 && !slices.ContainsFunc(managers, func(name string) bool { return strings.HasPrefix(name, provider) })
	})
}

// allocatedField matches what the API server chooses for each new Job, Service, Pod or PVC.
var allocatedField = regexp.MustCompile(`controller-uid$|^\.spec\.(clusterIPs?|nodeName|volumeName)$`)

// contentOf returns the fields such as spec, data and rules.
func contentOf(object *unstructured.Unstructured) map[string]any {
	content := maps.Clone(object.Object)
	delete(content, "metadata")
	delete(content, "status")
	return content
}

// changedFields returns the paths at which two values differ. A list is one value.
func changedFields(path string, before, after any) (paths []string) {
	was, wasMap := before.(map[string]any)
	is, isMap := after.(map[string]any)
	switch {
	case reflect.DeepEqual(before, after):
		return nil
	case !wasMap || !isMap:
		return []string{path}
	}
	both := maps.Clone(was)
	maps.Copy(both, is)
	for _, name := range slices.Sorted(maps.Keys(both)) {
		paths = append(paths, changedFields(path+"."+name, was[name], is[name])...)
	}
	return paths
}

// showsChange reports whether the plan of a component has a changed field, or says that it does not know the object.
func (p *plan) showsChange(c *component, id ID, object States, path string) bool {
	switch {
	case p.warningsAbout(c).aboutChanges().cover(id, path):
		return true
	case c.unknown, c.detailsUnknown, c.isDeleted() && !object.survives():
		return c.mayHave(id, object)
	case c.isDeleted() && c.entryOf(id) == unknownValue:
		// A replacement keeps a Secret whose certificate it then generates again. A create has no fields in details.
		return true
	case p.withoutFields:
		return c.lists(id) || versionLabel.MatchString(path)
	}
	return c.changesOfExisting().shows(id, path)
}

// changesOfExisting returns "details" without the manifests of adopted objects, which do not say what changes.
func (c *component) changesOfExisting() details {
	changes := c.details
	changes.fields = slices.DeleteFunc(slices.Clone(changes.fields), c.isSpecOfNewObject)
	return changes
}

// shows reports whether a line is about a field, a part of it, or what contains it.
func (d details) shows(id ID, path string) bool {
	isField := func(f field) bool { return f.id.is(id) && overlap(f.path, path) }
	isLabel := func(l label) bool { return strings.HasSuffix(path, ".metadata.labels."+l.key) }
	isPermission := permissionField.MatchString(path) && slices.ContainsFunc(d.permissions, id.is)
	return slices.ContainsFunc(d.fields, isField) || slices.ContainsFunc(d.labels, isLabel) || isPermission || slices.ContainsFunc(d.unknown, id.is)
}

// whyUnshown returns the exception for a change that the plan does not have.
func (t *trial) whyUnshown(id ID, object States, path string) Exception {
	if isDefaulted(object.Before, path) && isDefaulted(object.After, path) {
		return defaultsFollow
	}
	listsOwnAsCreated := func(c *component) bool {
		if !entryCreates.MatchString(c.entryOf(id)) || !c.isOwner(mark(object.Before, ownerMark)) {
			return false
		}
		// A resumed create has the manifests of what the unfinished one has written.
		return len(t.warnings.titled(titleResumed)) == 0 || t.predatesRecord(c, object.Before)
	}
	if object.survives() && slices.ContainsFunc(t.components, listsOwnAsCreated) {
		return unrecordedIsCreated
	}
	return cmp.Or(t.whyEdited(id), t.whyNoObject(id))
}

// predatesRecord reports whether the last write of an object was before the creation of a component's record, as when
// a cluster-scoped object has outlived the namespace of an earlier installation.
func (t *trial) predatesRecord(c *component, object *unstructured.Unstructured) bool {
	return slices.ContainsFunc(c.names, func(name string) bool {
		record, _ := t.read(recordOf(name))
		if record.Before == nil {
			return false
		}
		created := record.Before.GetCreationTimestamp()
		writes := object.GetManagedFields()
		return len(writes) > 0 && !slices.ContainsFunc(writes, func(write metav1.ManagedFieldsEntry) bool {
			return !write.Time.Before(&created)
		})
	})
}

// isDefaulted reports whether a field is absent, or nobody has set it.
func isDefaulted(object *unstructured.Unstructured, path string) bool {
	return !slices.ContainsFunc(place{value: object.Object}.find(path), func(p place) bool {
		return len(object.GetManagedFields()) == 0 || len(managersOf(object, p.steps)) > 0
	})
}
