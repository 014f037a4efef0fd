package object

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ProtocolField is the field of a port that, together with the number, is its key in the list of ports.
const ProtocolField = "protocol"

// IsEmptyProtocol reports whether a protocol is null or an empty string, as when a template prints a value that is not
// set. The API server stores TCP for both.
func IsEmptyProtocol(value any) bool { return value == nil || value == "" }

// EmptyProtocols returns the JSON pointers to the null or empty protocols in the ports of a Service, or of the
// containers of a built-in workload.
func EmptyProtocols(obj *unstructured.Unstructured) (pointers []string) {
	addPortsOf := func(parent string) {
		ports, _ := jsonvalue.ValueAt(obj.Object, parent+"/ports")
		for i, item := range jsonvalue.Items(ports) {
			port, _ := item.(map[string]any)
			if protocol, isSet := port[ProtocolField]; isSet && IsEmptyProtocol(protocol) {
				pointers = append(pointers, fmt.Sprintf("%s/ports/%d/%s", parent, i, ProtocolField))
			}
		}
	}

	kind := obj.GroupVersionKind().GroupKind()
	if template, isWorkload := PodTemplateAt(kind); isWorkload {
		for _, list := range []string{"/spec/initContainers/*", "/spec/containers/*"} {
			for _, container := range jsonvalue.Expand(obj.Object, template+list) {
				addPortsOf(container)
			}
		}
	} else if kind.Group == "" && kind.Kind == "Service" {
		addPortsOf("/spec")
	}
	return pointers
}
