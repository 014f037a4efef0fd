package overview

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// newVolumes describes the storage that a new object asks for or provides, and the paths of nodes that its
// pods mount. For an existing object, the changed fields tell.
func newVolumes(s states) []string {
	if s.before != nil {
		return nil
	}
	spec := jsonvalue.At(s.after, "spec")
	var volumes []string
	switch o := idOf(s.key); {
	case o.group == "" && o.kind == "PersistentVolumeClaim":
		volumes = append(volumes, s.storage(spec, "resources", "requests", "storage"))
	case o.group == "" && o.kind == "PersistentVolume":
		volumes = append(volumes, s.storage(spec, "capacity", "storage"))
	}
	for _, claim := range jsonvalue.Items(jsonvalue.At(spec, "volumeClaimTemplates")) {
		volumes = append(volumes, s.storage(jsonvalue.At(claim, "spec"), "resources", "requests", "storage")+" for each pod")
	}
	pods := []any{spec, jsonvalue.At(spec, "template", "spec"), jsonvalue.At(spec, "jobTemplate", "spec", "template", "spec")}
	for _, pod := range pods {
		for _, volume := range jsonvalue.Items(jsonvalue.At(pod, "volumes")) {
			if host := jsonvalue.At(volume, "hostPath"); host != nil {
				volumes = append(volumes, strings.TrimSpace("host path "+s.shown(jsonvalue.At(host, "path"))))
			}
		}
	}
	return volumes
}

// storage describes a claim or a volume by its spec, such as "8Gi of class fast". size leads to the quantity.
func (s states) storage(spec any, size ...string) string {
	text := s.shown(jsonvalue.At(spec, size...))
	if text == "" {
		text = "storage"
	}
	if class := s.shown(jsonvalue.At(spec, "storageClassName")); class != "" {
		text += " of class " + class
	}
	return text
}

// shown returns a value of the object as text. It is empty if no values are printed.
func (s states) shown(value any) string {
	if s.noValues {
		return ""
	}
	return plain(value)
}
