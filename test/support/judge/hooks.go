package judge

import (
	"slices"
	"strings"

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
			return id.isRunAs(w.ID) && !w.ByOthers && (w.Effect == Creates || w.Effect == Updates && id.Kind != "Job" && id.Kind != "Pod")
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
	case c.action == replaceFirst && len(c.names) == 1:
		return createFirstSkipsHooks
	case entryAdopts.MatchString(c.entryOf(id)) && !t.isFinishedHook(id):
		return adoptedJobStays
	case slices.Contains(c.details.hooksUnlessRun, id) && t.isFinishedHook(id):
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
	return finished && isHook(object.Before)
}

// checkHooksAreAnnounced checks the hooks that the provider has created. An object that it has deleted again no
// longer tells whether it was a hook, so it counts as one.
func (t *trial) checkHooksAreAnnounced() {
	for _, id := range t.cluster.Writes().objects() {
		writes := t.cluster.Writes().on(id)
		if !writes.have(Creates) {
			continue
		}
		object, ok := t.read(id)
		stays, wasRemoved := object.After != nil && isHook(object.After), object.After == nil && writes.have(Deletes)
		if !ok || !stays && !wasRemoved {
			continue
		}
		t.Hooks++
		isTest := t.runsTests && mayHaveEvent(object.After, "test")
		if !isTest && !slices.ContainsFunc(t.components, func(c *component) bool { return t.announcesHook(c, id, object) }) {
			t.report(t.whyUnannounced(id, object), "the hook %s has run, but the plan does not say so", id)
		}
	}
}

func isHook(object *unstructured.Unstructured) bool {
	return object.GetAnnotations()["helm.sh/hook"] != ""
}

// mayHaveEvent is true for a hook that is gone, too.
func mayHaveEvent(hook *unstructured.Unstructured, event string) bool {
	return hook == nil || strings.Contains(hook.GetAnnotations()["helm.sh/hook"], event)
}

// isRunAs reports whether an announced hook can be an object.
func (id ID) isRunAs(object ID) bool {
	return id.isNamed(object) || id.Name == generatedName && id.Kind == object.Kind
}

func (p *plan) announcesHook(c *component, id ID, object States) bool {
	// The overview only counts the objects that support a Job or a Pod.
	isSupport, runs := id.Kind != "Job" && id.Kind != "Pod", func(hook ID) bool { return hook.isRunAs(id) }
	inOverview := c.overview == nil || isSupport || slices.ContainsFunc(c.overview.hooks, runs) || c.overview.includes(hooksSection, id)
	if c.unknown || c.detailsUnknown {
		return c.mayHave(id, object) && inOverview
	}
	return inOverview && slices.ContainsFunc(c.details.hooks, runs)
}

// whyUnannounced returns the exception for a hook that the plan does not have.
func (t *trial) whyUnannounced(id ID, object States) Exception {
	if mayHaveEvent(object.After, "-delete") && slices.ContainsFunc(t.components, (*component).isDeleted) {
		return deleteHooksUnlisted
	}
	if object.After == nil && slices.ContainsFunc(t.components, func(c *component) bool { return c.overview != nil && c.overview.purges(id) }) {
		return purgeDeletes
	}
	return t.whyNoObject(id)
}
