package fields

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// builtinDefaults has common defaults of built-in kinds, by the end of their paths. The API server publishes none of
// them, and lists them under the manager that has written the map around them, such as a probe.
var builtinDefaults = map[string]string{
	"].protocol":                             "TCP",
	"].terminationMessagePath":               "/dev/termination-log",
	"].terminationMessagePolicy":             "File",
	"Probe.failureThreshold":                 "3",
	"Probe.periodSeconds":                    "10",
	"Probe.successThreshold":                 "1",
	"Probe.timeoutSeconds":                   "1",
	".httpGet.path":                          "/",
	".httpGet.scheme":                        "HTTP",
	".grpc.service":                          "",
	".defaultMode":                           "420",
	".fieldRef.apiVersion":                   "v1",
	".resourceFieldRef.divisor":              "0",
	".hostPath.type":                         "",
	".spec.dnsPolicy":                        "ClusterFirst",
	".spec.restartPolicy":                    "Always",
	".spec.schedulerName":                    "default-scheduler",
	".spec.terminationGracePeriodSeconds":    "30",
	".spec.progressDeadlineSeconds":          "600",
	".spec.revisionHistoryLimit":             "10",
	".spec.replicas":                         "1",
	".spec.strategy.type":                    "RollingUpdate",
	".strategy.rollingUpdate.maxSurge":       "25%",
	".strategy.rollingUpdate.maxUnavailable": "25%",
	".spec.internalTrafficPolicy":            "Cluster",
	".spec.externalTrafficPolicy":            "Cluster",
	".spec.sessionAffinity":                  "None",
	".spec.type":                             "ClusterIP",
	".spec.suspend":                          "false",
	".spec.volumeMode":                       "Filesystem",
}

// IsEmptyOrDefault reports whether nobody would miss a field of a live object. It is an empty map or list without a
// meaning, or the API server is known to set the same value again. Not all defaults are known.
func IsEmptyOrDefault(live *unstructured.Unstructured, path fieldpath.Path) bool {
	value, _ := At(live.Object, path)
	if value == nil {
		return true
	}
	// In a custom resource, even an empty map can switch something on, as selfSigned does in an Issuer.
	name := path[len(path)-1].FieldName
	if name == nil || !object.IsBuiltin(live.GroupVersionKind().Group) {
		return false
	}

	switch content := value.(type) {
	case map[string]any:
		// An empty label selector selects everything, and a missing one nothing.
		return len(content) == 0 && !strings.HasSuffix(strings.ToLower(*name), "selector")
	case []any:
		return len(content) == 0
	}

	// These keys are the user's, even if they are spelled like a field.
	inUserMap := slices.ContainsFunc(path, func(element fieldpath.PathElement) bool {
		return element.FieldName != nil && slices.Contains(userMaps, *element.FieldName)
	})
	return !inUserMap && (isDerivedDefault(live, path, value) || isConstantDefault(path, value))
}

var userMaps = []string{"labels", "annotations", "data", "binaryData"}

func isConstantDefault(path fieldpath.Path, value any) bool {
	name := path.String()
	for ending, text := range builtinDefaults {
		if strings.HasSuffix(name, ending) && fmt.Sprint(value) == text {
			return true
		}
	}
	return false
}

// isDerivedDefault reports whether a field has a default that depends on the kind, or on a field beside it.
func isDerivedDefault(live *unstructured.Unstructured, path fieldpath.Path, value any) bool {
	sibling := func(name string) any {
		found, _ := At(live.Object, Sibling(path, name))
		return found
	}

	switch *path[len(path)-1].FieldName {
	case "serviceAccount":
		return value == sibling("serviceAccountName")
	case "targetPort":
		return value == sibling("port")
	case "imagePullPolicy":
		image, _ := sibling("image").(string)
		return value == defaultPullPolicy(image)
	case "type":
		return live.GetKind() == object.SecretKind.Kind && value == "Opaque"
	}
	return false
}

// defaultPullPolicy returns Always for the tag "latest", which an image without a tag or a digest has, too.
func defaultPullPolicy(image string) string {
	name, _, hasDigest := strings.Cut(image[strings.LastIndex(image, "/")+1:], "@")
	_, tag, hasTag := strings.Cut(name, ":")
	if tag == "latest" || (!hasTag && !hasDigest) {
		return "Always"
	}
	return "IfNotPresent"
}
