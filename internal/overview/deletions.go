package overview

import (
	"slices"
	"strings"
)

// The classes of deleted objects, by how much a reviewer needs to see them.
const (
	deletesData = iota
	deletesStatefulSet
	deletesWorkload
	deletesOther
	// deletesAccessory is for what usually leaves together with a workload.
	deletesAccessory
	classesOfDeletions
)

// classOfDeletion returns the first class that fits an object. A StatefulSet, often a database, has a class of its own
// before the other workloads.
func classOfDeletion(key string) int {
	switch group, kind := parseKey(key).group, groupKindOf(key); {
	case holdsData(key):
		return deletesData
	case kind == "StatefulSet.apps":
		return deletesStatefulSet
	case isWorkload(key):
		return deletesWorkload
	case group == rbacGroup, kind == "ConfigMap", kind == "ServiceAccount":
		return deletesAccessory
	}
	return deletesOther
}

// byClass returns the keys of each class, the worst first.
func byClass(keys []string) [][]string {
	classes := make([][]string, classesOfDeletions)
	for _, key := range keys {
		class := classOfDeletion(key)
		classes[class] = append(classes[class], key)
	}
	return classes
}

// deletedByClass returns the keys of the deleted objects of each class, the worst first.
func (c Change) deletedByClass() [][]string { return byClass(c.Deleted) }

// deletedLines names the deleted objects.
func (c Change) deletedLines() []string { return c.linesByClass("Deleted", c.deletedByClass()) }

// linesByClass names objects. If they do not fit on one line, each class gets its own. So neither
// ten PVCs nor ten ConfigMaps hide a Deployment.
func (c Change) linesByClass(title string, classes [][]string) (lines []string) {
	if all := c.shortNames(slices.Concat(classes...)); len(title+": "+strings.Join(all, ", ")) <= listWidth {
		return titledList(title, all)
	}

	for _, keys := range classes {
		lines = append(lines, titledList(title, c.shortNames(keys))...)
	}
	return lines
}
