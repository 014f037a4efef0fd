package judge

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkDataIsNamed checks an object that the provider has deleted or recreated. If it held data, a warning of the approved
// plan must name it: neither an entry nor a count is enough. testcluster.WatchData checks the PVCs that Kubernetes deletes.
func (t *trial) checkDataIsNamed(id ID, before *unstructured.Unstructured) {
	names := namesOfData(id, before)
	warned := slices.ContainsFunc(t.warnings.titled(titleDataAtRisk).allLines(), func(line string) bool {
		return slices.ContainsFunc(names, func(name ID) bool { return beginsWith(line, name) })
	})
	if len(names) > 0 && !warned {
		t.report(noException, "%s was deleted, but no warning of the plan names its data", id)
	}
}

// namesOfData returns the objects by which a warning can name the data of an object; nil if there is none to lose. A
// Namespace covers its PVCs, and a PVC its volume.
func namesOfData(id ID, object *unstructured.Unstructured) []ID {
	if object == nil || object.GetDeletionTimestamp() != nil {
		return nil
	}
	text := func(path ...string) string {
		value, _, _ := unstructured.NestedString(object.Object, path...)
		return value
	}
	switch (ID{Kind: id.Kind, Group: id.Group}) {
	case ID{Kind: "Namespace"}, ID{Kind: "CustomResourceDefinition", Group: "apiextensions.k8s.io"}:
		return []ID{id}
	case ID{Kind: "PersistentVolume"}:
		return []ID{id, {Kind: "PersistentVolumeClaim", Namespace: text("spec", "claimRef", "namespace"), Name: text("spec", "claimRef", "name")}}
	case ID{Kind: "PersistentVolumeClaim"}:
		if text("spec", "volumeName") != "" {
			return []ID{id, {Kind: "Namespace", Name: id.Namespace}}
		}
	}
	return nil
}

// listBelowNamespace reports whether the warnings name an object among those that its Namespace takes along.
func (all warnings) listBelowNamespace(id ID) bool {
	isBelow := false
	for _, line := range all.allLines() {
		if indentOf(line) <= 1 {
			isBelow = beginsWith(line, ID{Kind: "Namespace", Name: id.Namespace})
		}
		if isBelow && strings.HasPrefix(strings.TrimSpace(line), "including "+id.Kind+"/"+id.Name+" ") {
			return true
		}
	}
	return false
}
