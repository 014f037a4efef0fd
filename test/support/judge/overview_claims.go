package judge

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// checkOverview checks the height of a component's overview, and its images, restarts, privileges, downtime, values and
// manual edits.
func (t *trial) checkOverview(c *component) {
	const maxLines = 25
	if c.overview != nil && c.overview.height > maxLines {
		t.report(noException, "the overview has %d lines, but at most %d are allowed", c.overview.height, maxLines)
	}
	if c.overview == nil || c.unknown {
		return
	}
	for _, r := range c.overview.rows(imagesSection) {
		for _, id := range c.objectsIn(r) {
			t.checkImage(id, r.text)
			if found := sureRestart.FindStringSubmatch(r.text); found != nil {
				t.checkRestart(c, id, found[1])
			}
		}
	}
	for _, r := range c.overview.rows(fieldsSection) {
		for _, id := range c.objectsIn(r) {
			t.checkValues(c, id, r.text)
			if found := restartedPods.FindStringSubmatch(r.names); found != nil && found[1] == "" {
				t.checkRestart(c, id, found[2])
			}
		}
	}
	t.checkRemovedEdits(c)
	t.checkImagesAreNamed(c)
	t.checkPrivilegesAreGained(c)
	t.checkPrivilegesAreNamed(c)
	t.checkDowntimeHappens(c)
	t.checkDowntimeIsNamed(c)
}

// objectsIn returns the full IDs of the objects of a row. An overview omits the namespace of its component.
func (c *component) objectsIn(r row) (ids []ID) {
	for _, short := range r.objects() {
		if short.Namespace == "" && len(c.names) > 0 {
			short.Namespace, _, _ = strings.Cut(c.names[len(c.names)-1], "/")
		}
		if i := slices.IndexFunc(c.entries, func(e entry) bool { return e.id.isNamed(short) }); i >= 0 {
			ids = append(ids, c.entries[i].id)
		}
	}
	return ids
}

// checkImage checks a text such as "nginx 1.27 -> 1.28".
func (t *trial) checkImage(id ID, text string) {
	var before, after string
	if found := newImage.FindStringSubmatch(text); found != nil {
		after = found[1]
	} else if found := imageChange.FindStringSubmatch(text); found != nil {
		before, after = imageOf(found[1], found[2]), imageOf(found[1], found[3])
	}
	t.Fields++
	hasOther := func(object *unstructured.Unstructured, image string) bool {
		return object != nil && !strings.Contains(encoded(contentOf(object)), image)
	}
	if object, _ := t.read(id); hasOther(object.Before, before) || hasOther(object.After, after) {
		t.report(t.whyEdited(id), "the overview says %q about %s, but it has other images", text, id)
	}
}

// imageOf joins a repository, which can be empty, with a tag or a digest.
func imageOf(repository, version string) string {
	if repository == "" || strings.HasPrefix(version, "@") {
		return repository + version
	}
	return repository + ":" + version
}

// checkValues checks a text such as "replicas 2 -> 3". It must agree with "details", which is compared with the cluster.
// A size is compared with the cluster itself, because "details" can have it inside a whole map.
func (t *trial) checkValues(c *component, id ID, text string) {
	for _, found := range valuesOfField.FindAllStringSubmatch(text, -1) {
		if nameOfSize.MatchString(found[1]) {
			t.checkSize(c, id, found[1], found[2])
			continue
		}
		if t.withoutFields || c.detailsUnknown {
			continue
		}
		agrees := slices.ContainsFunc(c.details.fields, func(f field) bool {
			isField := c.withWholeName(f.id).is(id) && strings.HasSuffix(itemOfPath.ReplaceAllString(f.path, ""), "."+found[1])
			// The overview prints a version without quotes.
			return isField && fmt.Sprintf("%v -> %v", f.before.value, f.after.value) == found[2]
		})
		if !agrees {
			t.report(noException, "the overview says %q about %s, but details does not", found[0], id)
		}
	}
}

// checkImagesAreNamed checks the workloads that the apply has given a new image.
func (t *trial) checkImagesAreNamed(c *component) {
	for _, e := range c.entries {
		if len(t.cluster.Writes().on(e.id)) == 0 || c.overview.includes(imagesSection, e.id) {
			continue
		}
		object, _ := t.read(e.id)
		if object.Before == nil && !entryCreates.MatchString(e.after) {
			continue // The cluster no longer has the former image of a hook that runs again.
		}
		for _, image := range surplus(imagesIn(object.After), imagesIn(object.Before)) {
			t.report(t.whyEdited(e.id), "%s has got the image %s, but the overview does not say so", e.id, image)
		}
	}
}

// imagesIn returns each image of a pod template once. The object can be nil.
func imagesIn(object *unstructured.Unstructured) (images []string) {
	if object == nil {
		return nil
	}
	for _, list := range []string{"initContainers", "containers"} {
		containers, _, _ := unstructured.NestedSlice(object.Object, "spec", "template", "spec", list)
		for _, container := range containers {
			fields, _ := container.(map[string]any)
			if image, ok := fields["image"].(string); ok && !slices.Contains(images, image) {
				images = append(images, image)
			}
		}
	}
	return images
}
