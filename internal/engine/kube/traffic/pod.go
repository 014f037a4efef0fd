package traffic

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Pod is what a Service sees of a pod, or of a pod template.
type Pod struct {
	Labels map[string]string
	Ports  []Port
}

// Port is a named port of a container.
type Port struct {
	Name     string
	Protocol corev1.Protocol
}

// IsReady reports whether a live pod can get new connections.
func IsReady(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && status.IsPodReady(pod)
}

// IsWorkload reports whether an object is a Pod, or keeps pods running. Jobs and CronJobs do not.
func IsWorkload(id object.ID) bool {
	_, hasTemplate := object.PodTemplateAt(id.GroupKind())
	return hasTemplate && id.Group != object.JobKind.Group
}

// PodOf returns the labels and ports of a live pod. Init containers count, because sidecars are among them.
func PodOf(live *corev1.Pod) Pod {
	pod := Pod{Labels: live.Labels}
	for _, container := range slices.Concat(live.Spec.Containers, live.Spec.InitContainers) {
		for _, port := range container.Ports {
			pod.Ports = append(pod.Ports, Port{Name: port.Name, Protocol: port.Protocol})
		}
	}
	return pod
}

// TemplateOf returns the labels and ports that a workload gives its pods. Its content may have masks in any field.
func TemplateOf(id object.ID, workload map[string]any) Pod {
	// A Pod is its own template.
	var template any = workload
	if pointer, _ := object.PodTemplateAt(id.GroupKind()); pointer != "" {
		template, _ = jsonvalue.ValueAt(workload, pointer)
	}

	pod := Pod{Labels: labelsAt(template, "metadata", "labels")}
	for _, list := range []string{"containers", "initContainers"} {
		jsonvalue.EachMap(jsonvalue.At(template, "spec", list), func(container map[string]any) {
			jsonvalue.EachMap(container["ports"], func(port map[string]any) { pod.Ports = append(pod.Ports, portIn(port, "name")) })
		})
	}
	return pod
}

// Without returns what a pod has beyond its template, such as the role that Patroni adds, or an injected port.
func (p Pod) Without(template Pod) Pod {
	labels := maps.Clone(p.Labels)
	for key := range template.Labels {
		delete(labels, key)
	}
	ports := slices.DeleteFunc(slices.Clone(p.Ports), func(port Port) bool { return slices.Contains(template.Ports, port) })
	return Pod{Labels: labels, Ports: ports}
}

// With returns a pod that also has the labels and ports of a template.
func (p Pod) With(template Pod) Pod {
	labels := map[string]string{}
	maps.Copy(labels, p.Labels)
	maps.Copy(labels, template.Labels)
	return Pod{Labels: labels, Ports: slices.Concat(p.Ports, template.Ports)}
}

// Equal reports whether no Service can tell two pods apart.
func (p Pod) Equal(other Pod) bool {
	return maps.Equal(p.Labels, other.Labels) && sets.New(p.Ports...).Equal(sets.New(other.Ports...))
}

// portIn reads a port of a container or a Service. nameField is "name" or "targetPort". If that field is a number, the
// result has no name.
func portIn(port map[string]any, nameField string) Port {
	protocol := corev1.Protocol(textAt(port, "protocol"))
	return Port{Name: textAt(port, nameField), Protocol: cmp.Or(protocol, corev1.ProtocolTCP)}
}

// labelsAt returns the labels or the selector at a path. A value that is no string becomes empty.
func labelsAt(content any, path ...string) map[string]string {
	written, _ := jsonvalue.At(content, path...).(map[string]any)
	labels := map[string]string{}
	for key := range written {
		labels[key] = textAt(written, key)
	}
	return labels
}
