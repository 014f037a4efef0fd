package fields

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestIsEmptyOrDefault(t *testing.T) {
	for name, c := range map[string]struct {
		apiVersion, pointer, content string
		want                         bool
	}{
		"an empty map":            {"v1", "/resources", `"resources":{}`, true},
		"an empty selector":       {"policy/v1", "/spec/selector", `"spec":{"selector":{}}`, false},
		"an empty custom map":     {"example.com/v1", "/spec/selfSigned", `"spec":{"selfSigned":{}}`, false},
		"a default":               {"v1", "/livenessProbe/periodSeconds", `"livenessProbe":{"periodSeconds":10}`, true},
		"another value":           {"v1", "/livenessProbe/periodSeconds", `"livenessProbe":{"periodSeconds":11}`, false},
		"a resumed CronJob":       {"batch/v1", "/spec/suspend", `"spec":{"suspend":false}`, true},
		"a suspended CronJob":     {"batch/v1", "/spec/suspend", `"spec":{"suspend":true}`, false},
		"a custom resource":       {"example.com/v1", "/spec/replicas", `"spec":{"replicas":1}`, false},
		"a key of a ConfigMap":    {"v1", "/data/defaultMode", `"data":{"defaultMode":"420"}`, false},
		"the pull policy of none": {"v1", "/imagePullPolicy", `"image":"r:5000/web","imagePullPolicy":"Always"`, true},
		"that of a tag":           {"v1", "/imagePullPolicy", `"image":"web:1","imagePullPolicy":"Always"`, false},
		"that of a digest":        {"v1", "/imagePullPolicy", `"image":"web@sha256:1","imagePullPolicy":"IfNotPresent"`, true},
		"the alias of an account": {"v1", "/serviceAccount", `"serviceAccount":"a","serviceAccountName":"a"`, true},
		"another target port":     {"v1", "/targetPort", `"port":80,"targetPort":81`, false},
	} {
		t.Run(name, func(t *testing.T) {
			content, _ := jsonvalue.Object(`{"kind":"A","apiVersion":"` + c.apiVersion + `",` + c.content + "}").(map[string]any)
			if got := IsEmptyOrDefault(&unstructured.Unstructured{Object: content}, PathOf(c.pointer)); got != c.want {
				t.Errorf("got %v", got)
			}
		})
	}
}
