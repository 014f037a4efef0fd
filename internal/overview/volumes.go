package overview

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// newVolumes describes the storage that a new object asks for or provides, and the paths of nodes that its
// pods mount. For an existing object, it only names new host paths, and the changed fields tell the rest.
func newVolumes(s states) []string {
	if s.before != nil {
		return s.newHostPaths()
	}

	spec := jsonvalue.At(s.after, "spec")
	var volumes []string
	switch o := parseKey(s.key); {
	case o.group == "" && o.kind == "PersistentVolumeClaim":
		volumes = append(volumes, s.describeStorage(spec, "resources", "requests", "storage"))
	case o.group == "" && o.kind == "PersistentVolume":
		volumes = append(volumes, s.describeStorage(spec, "capacity", "storage"))
	}
	for _, template := range jsonvalue.Items(jsonvalue.At(spec, "volumeClaimTemplates")) {
		storage := s.describeStorage(jsonvalue.At(template, "spec"), "resources", "requests", "storage")
		volumes = append(volumes, storage+" for each pod")
	}
	return append(volumes, s.newHostPaths()...)
}

// volumeLists are the paths to the volumes of a pod, a workload and a CronJob.
var volumeLists = [][]string{
	{"spec", "volumes"},
	{"spec", "template", "spec", "volumes"},
	{"spec", "jobTemplate", "spec", "template", "spec", "volumes"},
}

// newHostPaths describes the volumes that become host paths.
func (s states) newHostPaths() []string {
	var paths []string
	for _, list := range volumeLists {
		formerVolumes := jsonvalue.Items(diff.Reveal(listAt(s.before, list...)))

		for _, volume := range listAt(s.after, list...) {
			host := jsonvalue.At(volume, "hostPath")
			if host != nil && !mayHaveBeenHostPath(diff.Reveal(volume), formerVolumes) {
				paths = append(paths, strings.TrimSpace("host path "+s.printable(jsonvalue.At(host, "path"))))
			}
		}
	}
	return paths
}

// mayHaveBeenHostPath reports whether one of the former volumes can be a host path with the same name or path.
// A volume whose path changes does not count as new: the former path may be masked, and the new one can reveal it.
func mayHaveBeenHostPath(volume any, formerVolumes []any) bool {
	name := asText(jsonvalue.At(volume, "name"))
	path := asText(maskedAt(volume, "hostPath", "path"))

	return slices.ContainsFunc(formerVolumes, func(former any) bool {
		if maskedAt(former, "hostPath") == nil {
			return false
		}
		formerName := asText(maskedAt(former, "name"))
		formerPath := asText(maskedAt(former, "hostPath", "path"))

		// Equal masks can stand for different paths.
		isOnlyRenamed := formerPath == path && !isMask(path)
		// A masked name can be that of any volume.
		return formerName == name || isMask(formerName) || isMask(name) || isOnlyRenamed
	})
}

// describeStorage describes a PVC or a volume by its spec, such as "8Gi of class fast". size leads to the quantity.
func (s states) describeStorage(spec any, size ...string) string {
	text := s.printable(jsonvalue.At(spec, size...))
	if text == "" {
		text = "storage"
	}
	if class := s.printable(jsonvalue.At(spec, "storageClassName")); class != "" {
		text += " of class " + class
	}
	return text
}

// printable returns a value of the object as text. It is empty if no values are printed, as with plan_details =
// "fields".
func (s states) printable(value any) string {
	if s.hideValues {
		return ""
	}
	return asText(value)
}
