package judge

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkRestartsAreAnnounced checks the workloads whose pod template the provider has changed.
func (t *trial) checkRestartsAreAnnounced() {
	for _, id := range t.cluster.Writes().objects() {
		if id.Group != "apps" || !slices.Contains([]string{"Deployment", "StatefulSet", "DaemonSet"}, id.Kind) {
			continue
		}
		object, ok := t.read(id)
		if !ok || !object.survives() || !replacesPods(object) {
			continue
		}
		t.Restarts++
		exception := t.whyEdited(id)
		announced := slices.ContainsFunc(t.components, func(c *component) bool { return t.announcesRestart(c, id, object) })
		switch {
		case slices.ContainsFunc(t.components, func(c *component) bool { return t.deniesRestart(c, id, object) }):
			t.report(exception, "%s has restarted its pods, but the plan says that it does not", id)
		case !announced && (!t.restartsByAction || restartedAt(object.Before) == restartedAt(object.After)):
			t.report(exception, "%s has restarted its pods, but the plan does not say so", id)
		case announced:
			t.checkRestartIsSaved(id, object)
		}
	}
}

const restartAnnotation = "kubectl.kubernetes.io/restartedAt"

func restartedAt(workload *unstructured.Unstructured) string {
	at, _, _ := unstructured.NestedString(workload.Object, "spec", "template", "metadata", "annotations", restartAnnotation)
	return at
}

// replacesPods reports whether a workload has another pod template, and Kubernetes replaces pods for that reason.
func replacesPods(workload States) bool {
	before, _, _ := unstructured.NestedMap(workload.Before.Object, "spec", "template")
	after, _, _ := unstructured.NestedMap(workload.After.Object, "spec", "template")
	paused, _, _ := unstructured.NestedBool(workload.After.Object, "spec", "paused")
	strategy, _, _ := unstructured.NestedString(workload.After.Object, "spec", "updateStrategy", "type")
	partition, _, _ := unstructured.NestedInt64(workload.After.Object, "spec", "updateStrategy", "rollingUpdate", "partition")
	return !reflect.DeepEqual(before, after) && !paused && strategy != "OnDelete" && min(podsOf(workload.Before), podsOf(workload.After)) > partition
}

// podsOf returns the number of pods that a workload asks for. A DaemonSet counts as one, unless it is stopped.
func podsOf(workload *unstructured.Unstructured) int64 {
	if replicas, ok, _ := unstructured.NestedInt64(workload.Object, "spec", "replicas"); ok {
		return replicas
	}
	selector, _, _ := unstructured.NestedStringMap(workload.Object, "spec", "template", "spec", "nodeSelector")
	for label := range selector {
		if strings.HasSuffix(label, "/"+stoppedMark) {
			return 0
		}
	}
	return 1
}

func (p *plan) announcesRestart(c *component, id ID, object States) bool {
	warned := p.warningsAbout(c)
	listed := slices.ContainsFunc(warned.statements(), func(line string) bool {
		return listsRestarts.MatchString(line) && (mentions(line, id) || countedRest.MatchString(line))
	})
	switch {
	case listed, warned.titled(titleRestarts).list(id):
		return true
	case c.unknown && c.overview == nil:
		return c.mayHave(id, object)
	case c.unknown:
		return c.overview.restarts(id)
	}
	return c.plansRestart(id)
}

// plansRestart reports whether the planned values announce a restart, or do not know the workload.
func (c *component) plansRestart(id ID) bool {
	entry := c.entryOf(id)
	if entry == unknownValue && (c.overview == nil || slices.ContainsFunc(c.details.unknown, id.is)) {
		return true
	}
	return (entry == unknownValue || entryRestarts.MatchString(entry)) && (c.overview == nil || c.overview.restarts(id))
}

func (p *plan) deniesRestart(c *component, id ID, object States) bool {
	warned := p.warnings.of(c)
	named := slices.ContainsFunc(warned.titled(titleNoRestart).allLines(), func(line string) bool { return beginsWith(line, id) })
	return named || warned.say(promisesNoRestart) && c.isOwner(mark(object.After, ownerMark))
}

// checkRestartsHappen checks the restarts that the entries and the warnings of a component call certain.
func (t *trial) checkRestartsHappen(c *component) {
	for _, e := range c.entries {
		if found := sureRestart.FindStringSubmatch(e.after); found != nil {
			t.checkRestart(c, e.id, found[1])
		}
	}
	for _, line := range t.warnings.of(c).titled(titleRestarts).allLines() {
		id, ok := subjectOf(line)
		if found := sureRestart.FindStringSubmatch(line); ok && found != nil {
			t.checkRestart(c, t.unmasked(id), found[1])
		}
	}
}

// unmasked returns the written object that a name in a warning stands for; the given ID if there is none.
func (t *trial) unmasked(id ID) ID {
	written := t.cluster.Writes().objects()
	if i := slices.IndexFunc(written, id.is); i >= 0 && strings.Contains(id.Name, maskedWord) {
		return written[i]
	}
	return id
}

// checkRestart checks that a workload replaces its pods. pods is their number, or a word.
func (t *trial) checkRestart(c *component, id ID, pods string) {
	object, ok := t.read(id)
	if !ok || t.warningsAbout(c).titled(titleNoRestart).list(id) {
		return
	}
	t.Restarts++
	exception := t.whyEdited(id)
	if object.Before == nil || object.After == nil || !replacesPods(object) {
		t.report(exception, "the plan says that %s restarts its pods, but it has not", id)
		return
	}
	replaced := min(podsOf(object.Before), podsOf(object.After))
	if said, err := strconv.ParseInt(pods, 10, 64); err == nil && said != replaced {
		t.report(exception, "the plan says that %s restarts %d pods, but they are %d", id, said, replaced)
	}
}
