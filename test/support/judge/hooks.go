package judge

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// updatedKinds are the kinds of hooks that are updated instead of recreated.
var updatedKinds = []string{"Namespace", "CustomResourceDefinition", "APIService", "PersistentVolume", "PersistentVolumeClaim"}

// checkHooksHaveRun checks the hooks that the plan of a component announces. A Job or a Pod only runs if it is created.
func (t *trial) checkHooksHaveRun(c *component) {
	hooks := c.details.hooks
	if c.unknown && c.overview != nil {
		hooks = c.overview.hooks
	}
	for _, id := range hooks {
		t.Hooks++
		ran := slices.ContainsFunc(t.cluster.Writes(), func(w Write) bool {
			same := id.isNamed(w.ID) || id.Name == generatedName && id.Kind == w.ID.Kind
			return same && !w.ByOthers && (w.Effect == Creates || w.Effect == Updates && id.Kind != "Job" && id.Kind != "Pod")
		})
		if !ran {
			t.report(t.whyNotRun(c, id), "the plan announces the hook %s, but it has not run", id)
		}
	}
}

// whyNotRun returns the exception for a hook that the apply has not written.
func (t *trial) whyNotRun(c *component, id ID) Exception {
	switch {
	case c.unfinished, len(t.warningsAbout(c).titled(titleResumes)) > 0:
		return hooksContinue
	case entryAdopts.MatchString(c.entryOf(id)) && !t.isFinishedHook(id):
		return adoptedJobStays
	case slices.Contains(updatedKinds, id.Kind):
		return unchangedNotWritten
	}
	return noException
}

// isFinishedHook reports whether a Job was left behind by Helm, which would run it again.
func (t *trial) isFinishedHook(id ID) bool {
	object, _ := t.read(id)
	if object.Before == nil {
		return false
	}
	_, finished, _ := unstructured.NestedString(object.Before.Object, "status", "completionTime")
	return finished && object.Before.GetAnnotations()["helm.sh/hook"] != ""
}
