package judge

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

var (
	configMapKind = ID{Kind: "ConfigMap"}
	daemonSetKind = ID{Kind: "DaemonSet", Group: "apps"}
)

// checkSettingsReachPods checks that the pods of each workload have started with the present values of their env, envFrom
// and subPath, or that the plan has named the workload. It lists workloads only where the apply has changed such data.
func (t *trial) checkSettingsReachPods() {
	if !slices.ContainsFunc(t.components, func(c *component) bool { return c.action != create && c.action != destroy }) {
		return // A create cannot know what the objects that it adopts have had, and a destroy leaves no pods.
	}

	for _, id := range t.cluster.Writes().objects() {
		isRecord := recordName.MatchString(id.Name) || helmRecordName.MatchString(id.Name)
		if !id.isOf(configMapKind) && (!id.isOf(secretKind) || isRecord) {
			continue
		}

		config, ok := t.read(id)
		if !ok || reflect.DeepEqual(dataOf(config.Before), dataOf(config.After)) {
			continue
		}

		for _, kind := range []ID{deploymentKind, statefulSetKind, daemonSetKind} {
			kind.Namespace = id.Namespace
			workloads, err := t.cluster.List(kind)
			if err != nil {
				t.report(noException, "%s cannot be listed: %v", kind, err)
			}
			for _, workload := range workloads {
				if workload.survives() {
					t.checkReader(kind.withNameOf(workload.After), workload, id, config)
				}
			}
		}
	}
}

// checkReader checks a workload in the namespace of a ConfigMap or Secret whose data has changed.
func (t *trial) checkReader(id ID, workload States, configID ID, config States) {
	keys := staleKeys(workload.After, configID, config)
	if len(keys) == 0 || min(podsOf(workload.Before), podsOf(workload.After)) == 0 {
		return
	}

	t.Restarts++
	writes := t.cluster.Writes()
	if replacesPods(workload) && writes.lastIndex(id) > writes.lastIndex(configID) {
		return
	}

	exception := otherComponentsData
	if i := slices.IndexFunc(t.components, func(c *component) bool { return c.owns(config) && c.owns(workload) }); i >= 0 {
		c := t.components[i]
		if t.namesReader(c, id) {
			return
		}
		exception = t.whyReaderIsUnnamed(c, configID)
	}
	t.report(exception, "the pods of %s keep the former %s of %s, but the plan does not say so", id, strings.Join(keys, ", "), configID)
}

// namesReader reports whether the overview names a workload for its settings. A warning has the overview if that is no
// planned value.
func (p *plan) namesReader(c *component, id ID) bool {
	if c.overview != nil && c.overview.includes(settingsSection, id) {
		return true
	}
	if !c.overviewUnknown {
		return false
	}

	title := ""
	return slices.ContainsFunc(p.warnings.of(c).allLines(), func(line string) bool {
		if indentOf(line) <= indentOf(title) || !settingsSection.MatchString(strings.TrimSpace(title)) {
			title = line
		}
		return settingsSection.MatchString(strings.TrimSpace(title)) && (hasName(line, id) || countedRest.MatchString(line))
	})
}

// whyReaderIsUnnamed returns the exception for a change of data that is no change of the plan.
func (t *trial) whyReaderIsUnnamed(c *component, config ID) Exception {
	isRepaired := slices.ContainsFunc(c.entries, func(e entry) bool { return e.id.is(config) && entryOfDrift.MatchString(e.before) })
	switch {
	case isRepaired:
		return repairRestartsNothing
	case t.warnings.of(c).titled(titleWriteOnly).list(config):
		return writeOnlyIsWritten
	case c.unknown && c.overview == nil:
		return unknownHidesEffects
	case t.whyEdited(config) != noException:
		return editDuringApply
	}
	return t.whyUnrefreshed(c, config)
}

// staleKeys returns the changed keys of a ConfigMap or Secret that the containers of a workload read only at their start.
func staleKeys(workload *unstructured.Unstructured, id ID, config States) []string {
	before := dataOf(config.Before)
	after := dataOf(config.After)
	all := maps.Clone(before)
	maps.Copy(all, after)

	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(key string) bool {
		reads := func(reference map[string]any) bool {
			// Without a required object, no container has started, and none can start.
			mayRun := config.Before != nil && config.After != nil || reference["optional"] == true
			return mayRun && (reference["name"] == id.Name || reference["secretName"] == id.Name)
		}
		return before[key] == after[key] || !slices.ContainsFunc(referencesAtStart(workload, id.Kind, key), reads)
	})
}

// referencesAtStart returns the references by which the containers of a workload would get a key of a ConfigMap or
// Secret as a variable, or as a file with a subPath.
func referencesAtStart(workload *unstructured.Unstructured, kind, key string) (found []map[string]any) {
	field := strings.ToLower(kind[:1]) + kind[1:]
	pod := mapAt(workload.Object, "spec", "template", "spec")
	for _, container := range slices.Concat(mapsIn(pod["initContainers"]), mapsIn(pod["containers"])) {
		for _, source := range mapsIn(container["envFrom"]) {
			found = append(found, mapAt(source, field+"Ref"))
		}
		for _, variable := range mapsIn(container["env"]) {
			if reference := mapAt(variable, "valueFrom", field+"KeyRef"); reference["key"] == key {
				found = append(found, reference)
			}
		}
		for _, mount := range mapsIn(container["volumeMounts"]) {
			found = append(found, mountedReferences(pod, mount, field, key)...)
		}
	}
	return found
}

// mountedReferences returns the sources of a mount's volume from which its subPath shows the file of a key.
func mountedReferences(pod, mount map[string]any, field, key string) (found []map[string]any) {
	subPath, _ := mount["subPath"].(string)
	for _, volume := range mapsIn(pod["volumes"]) {
		if volume["name"] != mount["name"] {
			continue
		}
		for _, source := range append(mapsIn(mapAt(volume, "projected")["sources"]), volume) {
			reference := mapAt(source, field)
			items := mapsIn(reference["items"])
			if len(items) == 0 {
				items = []map[string]any{{"key": key, "path": key}}
			}

			isShown := func(item map[string]any) bool {
				file, _ := item["path"].(string)
				return item["key"] == key && (mount["subPathExpr"] != nil || strings.HasPrefix(file+"/", subPath+"/"))
			}
			if slices.ContainsFunc(items, isShown) {
				found = append(found, reference)
			}
		}
	}
	return found
}

// dataOf returns the entries of a ConfigMap or Secret, which can be nil.
func dataOf(config *unstructured.Unstructured) map[string]any {
	entries := map[string]any{}
	if config != nil {
		maps.Copy(entries, mapAt(config.Object, "data"))
		maps.Copy(entries, mapAt(config.Object, "binaryData"))
	}
	return entries
}

func mapAt(content map[string]any, path ...string) map[string]any {
	for _, field := range path {
		content, _ = content[field].(map[string]any)
	}
	return content
}

func mapsIn(list any) (found []map[string]any) {
	items, _ := list.([]any)
	for _, item := range items {
		if fields, ok := item.(map[string]any); ok {
			found = append(found, fields)
		}
	}
	return found
}
