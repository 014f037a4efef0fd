package acceptance

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

var (
	// ownMarks are the fields that name an owner, or that the cluster sets when it gets to it.
	ownMarks = regexp.MustCompile(`terraform-provider-component/|meta\.helm\.sh/|^\.metadata\.labels\.app\.kubernetes\.io/managed-by|` +
		`deployment\.kubernetes\.io/revision$|template\.generation$|\.annotations\.(pv|volume)\.|controller-uid$|^\.spec\.volumeName$`)
	// allocatedField matches the fields for which the API server draws a value.
	allocatedField = regexp.MustCompile(`^\.spec\.(clusterIP|ports\[\d+\]\.nodePort)`)
	// recordID matches the Secrets in which Helm and the provider keep their records.
	recordID = regexp.MustCompile(`^Secret/[^/]+/(sh\.helm\.release\.|component\.)`)
)

// stepResult is what a step of a life has done and left.
type stepResult struct {
	// hooks are in the order in which they ran. created are the other new objects, sorted.
	hooks, created []string
	objects        map[string]leaves
}

// result ends a step.
func (l *life) result() stepResult {
	r := stepResult{objects: map[string]leaves{}}
	for _, id := range l.track() {
		if o := l.tracked[id]; l.hooks[o.kind+"/"+o.name] {
			r.hooks = append(r.hooks, id)
		} else if l.isCompared(id) {
			r.created = append(r.created, id)
		}
	}
	slices.Sort(r.created)
	for id, o := range l.tracked {
		if !l.isCompared(id) {
			continue
		}
		if found := l.read(o); found != nil && found.GetDeletionTimestamp() == nil {
			r.objects[id] = leavesOfObject(found)
		}
	}
	for id, fields := range r.objects {
		// The autoscaler sets the replicas at any time.
		if parts := strings.Split(id, "/"); parts[0] == "HorizontalPodAutoscaler.autoscaling" {
			delete(r.objects[fields[".spec.scaleTargetRef.kind"]+".apps/"+parts[1]+"/"+fields[".spec.scaleTargetRef.name"]], ".spec.replicas")
		}
	}
	return r
}

func (l *life) isCompared(id string) bool {
	// Difference: the provider applies the folder crds in an upgrade, and Helm does not.
	upgraded := l.setup.first != l.setup.chart &&
		slices.ContainsFunc(l.definitions, func(d *unstructured.Unstructured) bool { return id == definitionKind+"/"+d.GetName() })
	return !upgraded && !recordID.MatchString(id)
}

func leavesOfObject(object *unstructured.Unstructured) leaves {
	metadata, _ := object.Object["metadata"].(map[string]any)
	object.Object["metadata"], object.Object["status"] = map[string]any{"labels": metadata["labels"], "annotations": metadata["annotations"]}, nil
	fields := leaves{}
	fields.add("", object.Object)
	maps.DeleteFunc(fields, func(at, _ string) bool { return !strings.HasPrefix(at, ".spec.versions[") && ownMarks.MatchString(at) })
	return fields
}

// withoutHookObjects returns what a destroy must leave, from what helm uninstall has left.
// Difference: a destroy deletes the objects of hooks, except with keep.
func (r stepResult) withoutHookObjects() stepResult {
	maps.DeleteFunc(r.objects, func(_ string, fields leaves) bool {
		return fields[".metadata.annotations.helm.sh/hook"] != "" && fields[".metadata.annotations.helm.sh/resource-policy"] != "keep"
	})
	return r
}

// withoutKeptPasswords leaves out the Secrets that only the component has kept.
// Difference: a destroy keeps a generated password beside its volumes, if its plan says so.
func (r stepResult) withoutKeptPasswords(plan string, ofHelm stepResult) stepResult {
	maps.DeleteFunc(r.objects, func(id string, fields leaves) bool {
		announced := strings.Contains(plan, " "+id+"   it may have the password for ")
		return fields[".kind"] == "Secret" && announced && ofHelm.objects[id] == nil
	})
	return r
}

// withoutDataOfRelease leaves out the data that only the component has kept.
// Difference: a destroy keeps the data that it has taken over with a Helm release, if its plan says so. The twin
// tells what that release had, so that no plan can excuse data which the component has created.
func (r stepResult) withoutDataOfRelease(plan string, twin twinResults) stepResult {
	maps.DeleteFunc(r.objects, func(id string, fields leaves) bool {
		isData := slices.Contains([]string{"PersistentVolumeClaim", "PersistentVolume", "Namespace", "CustomResourceDefinition"}, fields[".kind"])
		// The warning sums up the CRDs of a group.
		named := `(` + regexp.QuoteMeta(id) + `|\d+ CRDs of ` + regexp.QuoteMeta(fields[".spec.group"]) + `)`
		announced := regexp.MustCompile(` ` + named + ` +it existed before the component`).MatchString(plan)
		return isData && announced && twin.takeover.objects[id] != nil && twin.destroy.objects[id] == nil
	})
	return r
}

// resultOfApply ends a step of the component.
// Difference: a prune keeps what old pods may still need, if the plan or a warning says so. The destroy must delete it.
func (l *life) resultOfApply() stepResult {
	r, entries := l.result(), l.changes()["component.web"].Changes
	for id, fields := range r.objects {
		announced := strings.HasPrefix(entries[id], "kept for running pods") || strings.Contains(l.warned, " "+id+"   needed by pod")
		mountable := slices.Contains([]string{"ConfigMap", "Secret", "ServiceAccount", "PersistentVolumeClaim"}, fields[".kind"])
		if mountable && announced {
			l.Logf("%s is kept for running pods", id)
			delete(r.objects, id)
		}
	}
	return r
}

// configObjects returns the live ConfigMaps and Secrets of the chart.
func (l *life) configObjects() map[string]leaves {
	objects := map[string]leaves{}
	for id, o := range l.tracked {
		if o.kind != "ConfigMap" && o.kind != "Secret" || !l.isCompared(id) {
			continue
		}
		if found := l.read(o); found != nil {
			objects[id] = leavesOfObject(found)
		}
	}
	return objects
}

// expectKeptUnchanged checks that old pods still find what they had before an apply. The audit log has no contents.
func (l *life) expectKeptUnchanged(step string, before map[string]leaves, after shownObjects) {
	l.Helper()
	now := l.configObjects()
	for id, entry := range after.Changes {
		if !strings.HasPrefix(entry, "kept for running pods") {
			continue
		}
		l.Logf("after %s, %s has %d fields and is %s", step, id, len(now[id]), entry)
		isConfig := strings.HasPrefix(id, "ConfigMap/") || strings.HasPrefix(id, "Secret/")
		if isConfig && len(before[id]) == 0 {
			l.Errorf("%s is %s, but was not found before %s", id, entry, step)
		}
		if diff := cmp.Diff(before[id], now[id]); diff != "" {
			l.Errorf("%s has changed %s, which is %s (-before +after):\n%s", step, id, entry, diff)
		}
	}
}

// changedInEmptyFields returns the objects whose manifests only gain or lose empty fields, such as "annotations: {}".
// Difference: the plan shows such an update, but an object is not written if that would change nothing.
func changedInEmptyFields(before, after shownObjects) (ids []string) {
	valuesIn := func(text string) leaves {
		var content map[string]any
		_ = json.Unmarshal([]byte(text), &content) // A new object has no former text.
		values := leaves{}
		values.add("", content)
		return values
	}
	for id, text := range after.Objects {
		if values := valuesIn(text); text != before.Objects[id] && len(values) > 0 && maps.Equal(values, valuesIn(before.Objects[id])) {
			ids = append(ids, id)
		}
	}
	return ids
}

// fieldCheck reports whether a field may have another value than the expected one.
type fieldCheck func(id, at, want, got string) bool

func exactly(_, _, _, _ string) bool { return false }

// exceptRandom allows for the fields in which two histories with Helm differ, such as passwords and addresses.
// Such a field must exist. If the twin has kept its value, so must the component.
// Difference: the component also keeps the generated values in Secrets that Helm draws again.
func exceptRandom(twin, own stepResult) fieldCheck {
	return func(id, at, want, got string) bool {
		ofTwin, ofOwn := twin.objects[id][at], own.objects[id][at]
		switch {
		case want == "" || got == "":
			return false
		case ofTwin == "":
			return allocatedField.MatchString(at) && want != "None" && got != "None"
		case ofTwin == want, ofTwin != ofOwn && strings.HasPrefix(id, "Secret/"):
			return got == ofOwn
		}
		return ofTwin != ofOwn
	}
}

// expectResult reports every difference between two results.
func (l *life) expectResult(step string, want, got stepResult, mayDiffer fieldCheck) {
	l.Helper()
	l.Logf("%s: %d objects, %d hooks", step, len(got.objects), len(got.hooks))
	if diff := cmp.Diff(want.hooks, got.hooks); diff != "" {
		l.Errorf("%s runs other hooks (-want +got):\n%s", step, diff)
	}
	if diff := cmp.Diff(want.created, got.created); diff != "" {
		l.Errorf("%s creates other objects (-want +got):\n%s", step, diff)
	}
	ids := slices.Sorted(maps.Keys(want.objects))
	if diff := cmp.Diff(ids, slices.Sorted(maps.Keys(got.objects))); diff != "" {
		l.Errorf("%s leaves other objects (-want +got):\n%s", step, diff)
	}
	for _, id := range ids {
		wanted, found := want.objects[id], got.objects[id]
		for _, at := range differingLeaves(wanted, found) {
			if found != nil && !mayDiffer(id, at, wanted[at], found[at]) {
				l.Errorf("after %s, %s %s differs (-want +got):\n%s", step, id, at, cmp.Diff(wanted[at], found[at]))
			}
		}
	}
}
