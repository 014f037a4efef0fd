package gitops

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// trackingID matches APPLICATION:GROUP/KIND:NAMESPACE/NAME. Its groups are the Application, the kind and the name.
var trackingID = regexp.MustCompile(`^([a-z0-9._-]+):(?:[^/:]*/([^/:]+):[^/]*/(.+))?`)

// trackingApplication returns the Argo CD Application that has deployed an object; empty if there is none. An
// Application outside the namespace of Argo CD is NAMESPACE/NAME.
func trackingApplication(live *unstructured.Unstructured) string {
	match := trackingID.FindStringSubmatch(live.GetAnnotations()[trackingAnnotation])
	if match == nil {
		return ""
	}

	application := match[1]
	kind := match[2]
	name := match[3]
	// The annotation need not name an object. If it names another one, an operator has copied it to a child, which
	// Argo CD ignores.
	namesOtherObject := kind != "" && (kind != live.GetKind() || name != live.GetName())
	if namesOtherObject {
		return ""
	}

	// Argo CD writes NAMESPACE_NAME.
	return strings.Replace(application, "_", "/", 1)
}
