package judge

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

var (
	// privilegeField matches the fields of a pod that give it access to its node. One of its groups has the name.
	privilegeField = regexp.MustCompile(`^\.spec(?:\.jobTemplate\.spec)?(?:\.template\.spec)?\.` +
		`(?:(hostNetwork|hostPID|hostIPC)|(?:initC|c)ontainers\[[^\]]*\]\.securityContext\.(?:(privileged)|capabilities\.add\[\d+\]))$`)
	// baselineCapability matches what the Pod Security Standard "baseline" lets a container add.
	baselineCapability = regexp.MustCompile(
		`^(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT)$`)
)

// checkPrivilegesAreGained checks lines such as "DaemonSet agent: privileged, hostPID".
func (t *trial) checkPrivilegesAreGained(c *component) {
	for _, e := range c.entries {
		for _, name := range c.privilegesOf(e.id) {
			t.Fields++
			object, ok := t.read(e.id)
			if !ok || object.After == nil {
				continue // A hook can be deleted again.
			}

			former, had := privilegesIn(object.Before)[name]
			if _, has := privilegesIn(object.After)[name]; !has {
				t.report(t.whyEdited(e.id), "the overview says that %s gains %s, but it lacks that", e.id, name)
			} else if had && entryKnowsFormer.MatchString(e.after) && !isSetByOthers(object.Before, former) {
				t.report(t.whyEdited(e.id), "the overview says that %s gains %s, but it had that before", e.id, name)
			}
		}
	}
}

// checkPrivilegesAreNamed checks the objects to which the apply has given privileges.
func (t *trial) checkPrivilegesAreNamed(c *component) {
	isCut := func(r row) bool { return countedRest.MatchString(r.names + r.text) }
	if slices.ContainsFunc(c.overview.rows(privilegesSection), isCut) {
		return
	}

	for _, e := range c.entries {
		if len(t.cluster.Writes().on(e.id)) == 0 {
			continue
		}
		object, _ := t.read(e.id)
		if object.Before == nil && !entryCreates.MatchString(e.after) {
			continue // The cluster no longer has the former state of a hook that runs again.
		}

		former := privilegesIn(object.Before)
		gained := privilegesIn(object.After)
		for _, name := range slices.Sorted(maps.Keys(gained)) {
			if former[name] == "" && c.printsValueAt(e, gained[name]) && !slices.Contains(c.privilegesOf(e.id), name) {
				t.report(t.whyEdited(e.id), "%s has gained %s, but the overview does not say so", e.id, name)
			}
		}
	}
}

// printsValueAt reports whether the plan shows that it does not hide a field. Of a new object, it prints only the image.
func (c *component) printsValueAt(e entry, path string) bool {
	if entryCreates.MatchString(e.after) {
		return slices.ContainsFunc(c.overview.rows(imagesSection), func(r row) bool {
			return slices.Contains(c.objectsIn(r), e.id) && newImage.MatchString(r.text)
		})
	}

	return slices.ContainsFunc(c.details.fields, func(f field) bool {
		isHidden := mask.MatchString(encoded([]any{f.before.value, f.after.value, f.texts("+-")}))
		return f.id.is(e.id) && overlap(f.path, path) && !isHidden
	})
}

// privilegesOf returns the privileges that the overview names for an object.
func (c *component) privilegesOf(id ID) (names []string) {
	for _, r := range c.overview.rows(privilegesSection) {
		// A full overview has several objects on one line.
		for part := range strings.SplitSeq(r.names+": "+r.text, "; ") {
			objects, list, _ := strings.Cut(part, ": ")
			if slices.Contains(c.objectsIn(row{names: objects}), id) {
				names = append(names, strings.Split(countedRest.ReplaceAllString(list, ""), ", ")...)
			}
		}
	}
	return names
}

// privilegesIn returns the path of a field that grants each privilege of an object's pods. The object can be nil.
func privilegesIn(object *unstructured.Unstructured) map[string]string {
	if object == nil {
		return nil
	}

	paths := map[string]string{}
	for _, path := range pathsBelow(".spec", object.Object["spec"]) {
		found := privilegeField.FindStringSubmatch(path)
		if found == nil {
			continue
		}
		for _, p := range (place{value: object.Object}).find(path) {
			switch value := p.value.(type) {
			case bool:
				if value {
					paths[found[1]+found[2]] = path
				}
			case string:
				if name := strings.TrimPrefix(strings.ToUpper(value), "CAP_"); !baselineCapability.MatchString(name) {
					paths[capabilityPrefix+name] = path
				}
			}
		}
	}
	return paths
}
