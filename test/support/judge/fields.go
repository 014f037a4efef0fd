package judge

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkFields compares the fields of "details" with the live objects.
func (t *trial) checkFields(c *component) {
	for _, line := range c.details.unreadable {
		t.report(noException, "this line of details cannot be read: %s", line)
	}
	for _, f := range c.details.fields {
		showsNothing := f.lines == nil && !f.after.absent && isMasked(f.after.value) || f.lines != nil && len(f.lines) == 0
		if showsNothing && !f.hidesText {
			continue
		}
		f.id = c.withWholeName(f.id)
		object, ok := t.read(f.id)
		// If an object is new to its component but exists already, its spec is only a manifest.
		if ok && (object.Before == nil || !c.isSpecOfNewObject(f)) {
			t.checkOldValue(c, f, object)
			t.checkField(c, f, object)
		}
	}
	for _, l := range c.details.labels {
		if l.after != "" {
			t.checkLabel(l)
		}
	}
}

// isSpecOfNewObject reports whether a field is the spec that an update prints for an object that joins the component.
func (c *component) isSpecOfNewObject(f field) bool {
	return f.path == ".spec" && f.isNew() && !entryKnowsFormer.MatchString(c.entryOf(f.id))
}

// withWholeName finds the new object whose name begins like one that ends in a star.
func (c *component) withWholeName(id ID) ID {
	stem, ok := strings.CutSuffix(id.Name, "*")
	for _, e := range c.entries {
		hash, begins := strings.CutPrefix(e.id.Name, stem)
		isHash := begins && strings.ContainsAny(hash, "0123456789") && !strings.Contains(hash, "-")
		if ok && isHash && e.before == "" && e.id.Kind == id.Kind {
			return e.id
		}
	}
	return id
}

func (t *trial) checkField(c *component, f field, object States) {
	t.Fields++
	mayBeHook := object.After == nil || isHook(object.After)
	if mayBeHook && entryIdle.MatchString(c.entryOf(f.id)) || t.warningsAbout(c).titled(titleOtherValues).cover(f.id, f.path) {
		return
	}
	if object.After == nil {
		t.report(t.whyAbsent(c, f.id), "details shows a change of %s %s, but the object does not exist", f.id, f.path)
		return
	}
	var was any
	if object.Before != nil {
		if before := (place{value: object.Before.Object}).find(f.path); len(before) > 0 {
			was = before[0].value
		}
	}
	places := place{value: object.After.Object}.find(f.path)
	if len(places) == 0 {
		places = []place{{}}
	}
	var left []place
	for _, p := range places {
		wrong := f.wrongParts(was, p)
		if len(wrong) == 0 {
			return
		}
		left = append(left, wrong...)
	}
	t.report(t.whyOtherValue(c, f, object, left), "%s %s is %.300s, but details says %s", f.id, f.path, encoded(places[0].value), f.claim())
}

// claim says what a field should be.
func (f field) claim() string {
	switch {
	case f.hidesText && len(f.texts("+-")) == 0:
		return "that it gets another value"
	case f.lines != nil:
		return "that it gains " + encoded(f.texts("+")) + " and loses " + encoded(f.texts("-"))
	case f.after.absent:
		return "that it is removed"
	}
	return encoded(f.after.value)
}

// wrongParts returns the parts of a live value that contradict the change. was is the value before the apply.
func (f field) wrongParts(was any, live place) []place {
	follows := true
	list, isList := live.value.([]any)
	_, isMap := live.value.(map[string]any)
	switch {
	case f.hidesText && reflect.DeepEqual(was, live.value):
		follows = false
	case f.lines == nil && f.after.absent:
		return remainsOf(f.before.value, live)
	case f.lines == nil && asksForDefault(f.after.value):
		follows = asksForDefault(live.value) || !reflect.DeepEqual(was, live.value)
	case f.lines == nil:
		former, _ := was.([]any)
		removed, _ := f.before.value.([]any)
		added, _ := f.after.value.([]any)
		follows = holds(live.value, f.after.value) && !keepsItem(former, list, removed, added)
	case isList:
		follows = f.listFollows(was, list)
	case isMap:
		if whole, ok := f.asWholeMap(); ok {
			return whole.wrongParts(was, live)
		}
	default:
		follows = f.textFollows(was, live.value)
	}
	if follows {
		return nil
	}
	return []place{live}
}

// remainsOf returns what a live value still has of a removed one. Others can have their own keys and items in it.
func remainsOf(removed any, live place) (left []place) {
	fields, isMap := live.value.(map[string]any)
	list, isList := live.value.([]any)
	removedFields, wasMap := removed.(map[string]any)
	removedItems, wasList := removed.([]any)
	switch {
	case live.value == nil, removed == nil:
	case isMap && wasMap && len(fields) > 0:
		for name, value := range removedFields {
			left = append(left, remainsOf(value, live.below(step{field: name}, fields[name]))...)
		}
	case isList && wasList:
		if keepsItem(list, list, removedItems, nil) {
			left = append(left, live)
		}
	case isMap && wasMap && len(removedFields) > 0:
	default:
		left = append(left, live)
	}
	return left
}

// whyAbsent returns the exception for an object that the apply has created and deleted.
func (t *trial) whyAbsent(c *component, id ID) Exception {
	switch writes := t.cluster.Writes().on(id); {
	case len(writes) == 0:
		return noException
	case slices.ContainsFunc(c.details.hooks, id.is) && writes.have(Deletes):
		return hookIsDeleted
	case writes.have(Creates) && writes[len(writes)-1].Effect == Deletes:
		return purgeDeletes
	case t.cluster.Writes().editedByOthers(id):
		return editDuringApply
	}
	return noException
}

// whyOtherValue returns the exception for the parts of a field that contradict its change.
func (t *trial) whyOtherValue(c *component, f field, object States, wrong []place) Exception {
	removes := f.lines == nil && (f.after.absent || asksForDefault(f.after.value)) || f.lines != nil && len(f.texts("+")) == 0
	isIgnored := strings.Contains(encoded(f.before.value)+encoded(f.texts("-")), ignoredMask) ||
		slices.ContainsFunc(c.ignored, func(name string) bool { return strings.Contains(f.path, "."+name) })
	isReplicas := f.path == ".spec.replicas"
	switch {
	case t.cluster.Writes().editedByOthers(f.id):
		return editDuringApply
	case mark(object.Before, stoppedMark) != "" && restoredByStart.MatchString(f.path) && (removes || isIgnored):
		return startRestores
	case !removes:
		return noException
	case isIgnored, isReplicas && othersHaveReplicas(object.After):
		return leftToOthers
	case isReplicas && slices.ContainsFunc(c.entries, isNewAutoscaler):
		return autoscalerDecides
	case !slices.ContainsFunc(wrong, func(p place) bool { return !t.isDefault(object.After, p) }):
		return defaultsStay
	}
	return noException
}

func isNewAutoscaler(e entry) bool {
	return e.after != "" && (e.id.Kind == "HorizontalPodAutoscaler" || e.id.Kind == "ScaledObject")
}

func othersHaveReplicas(object *unstructured.Unstructured) bool {
	managers := managersOf(object, []step{{field: "spec"}, {field: "replicas"}})
	return slices.ContainsFunc(managers, func(manager string) bool { return manager != provider })
}

// isDefault reports whether the API server sets a value by itself if an object lacks it.
func (t *trial) isDefault(object *unstructured.Unstructured, p place) bool {
	if len(p.steps) == 0 {
		return false
	}
	lacking, _ := without(object.Object, p.steps).(map[string]any)
	if object.GetKind() == "Job" && len(p.steps) == 2 && p.steps[1].field == "completions" {
		// A Job only gets this default together with that of parallelism.
		unstructured.RemoveNestedField(lacking, "spec", "parallelism")
	}
	stored := t.cluster.Defaulted(&unstructured.Unstructured{Object: lacking})
	if stored == nil {
		return false
	}
	return reflect.DeepEqual(valueAt(stored.Object, p.steps), p.value)
}

// checkLabel checks a version label. The plan only counts its objects, and others can keep the former value.
func (t *trial) checkLabel(l label) {
	t.Fields++
	var outdated []ID
	for _, id := range t.cluster.Writes().objects() {
		object, ok := t.read(id)
		if !ok || object.After == nil {
			continue
		}
		for _, path := range []string{"", ".spec.template", ".spec.jobTemplate", ".spec.jobTemplate.spec.template"} {
			for _, p := range (place{value: object.After.Object}).find(path + ".metadata.labels." + l.key) {
				if p.value == l.after {
					return
				}
				if p.value == l.before {
					outdated = append(outdated, id)
				}
			}
		}
	}
	if len(outdated) > 0 {
		t.report(noException, "details says that the label %s becomes %q, but it is still %q in %v", l.key, l.after, l.before, outdated)
	}
}

// warningsAbout returns the warnings of the plan. If that could not check a component, those of the apply count, too.
func (p *plan) warningsAbout(c *component) warnings {
	// Terraform does not say which components have the warnings that it folds.
	mayBeUnchecked := p.warnings.titled(titleOfAnyReader).say(foldedWarnings)
	if own := p.warnings.of(c); !c.unknown && !mayBeUnchecked && len(own.titled(titleUnchecked)) == 0 {
		return own
	}
	return slices.Concat(p.warnings, p.applied).of(c)
}
