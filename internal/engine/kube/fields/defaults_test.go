package fields

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestIsEmptyOrDefault(t *testing.T) {
	for name, c := range map[string]struct {
		apiVersion, pointer, content string
		want                         bool
	}{
		"an empty map":                 {"v1", "/resources", `"resources":{}`, true},
		"an empty selector":            {"policy/v1", "/spec/selector", `"spec":{"selector":{}}`, false},
		"an empty custom map":          {"example.com/v1", "/spec/selfSigned", `"spec":{"selfSigned":{}}`, false},
		"a default":                    {"v1", "/livenessProbe/periodSeconds", `"livenessProbe":{"periodSeconds":10}`, true},
		"another value":                {"v1", "/livenessProbe/periodSeconds", `"livenessProbe":{"periodSeconds":11}`, false},
		"a resumed CronJob":            {"batch/v1", "/spec/suspend", `"spec":{"suspend":false}`, true},
		"a suspended CronJob":          {"batch/v1", "/spec/suspend", `"spec":{"suspend":true}`, false},
		"a custom resource":            {"example.com/v1", "/spec/replicas", `"spec":{"replicas":1}`, false},
		"a key of a ConfigMap":         {"v1", "/data/defaultMode", `"data":{"defaultMode":"420"}`, false},
		"the pull policy of none":      {"v1", "/imagePullPolicy", `"image":"r:5000/web","imagePullPolicy":"Always"`, true},
		"that of a tag":                {"v1", "/imagePullPolicy", `"image":"web:1","imagePullPolicy":"Always"`, false},
		"that of a digest":             {"v1", "/imagePullPolicy", `"image":"web@sha256:1","imagePullPolicy":"IfNotPresent"`, true},
		"the alias of an account":      {"v1", "/serviceAccount", `"serviceAccount":"a","serviceAccountName":"a"`, true},
		"another target port":          {"v1", "/targetPort", `"port":80,"targetPort":81`, false},
		"a null in a custom resource":  {"example.com/v1", "/spec/a", `"spec":{"a":null}`, true},
		"a filled map":                 {"v1", "/resources", `"resources":{"a":1}`, false},
		"an empty list":                {"v1", "/args", `"args":[]`, true},
		"a filled list":                {"v1", "/args", `"args":["a"]`, false},
		"the default of another field": {"v1", "/livenessProbe/timeoutSeconds", `"livenessProbe":{"timeoutSeconds":10}`, false},
		"the pull policy of latest":    {"v1", "/imagePullPolicy", `"image":"web:latest","imagePullPolicy":"Always"`, true},
		"another account":              {"v1", "/serviceAccount", `"serviceAccount":"a","serviceAccountName":"b"`, false},
		"the same target port":         {"v1", "/targetPort", `"port":80,"targetPort":80`, true},
		"the type of a Secret":         {"v1", "/type", `"kind":"Secret","type":"Opaque"`, true},
		"another type of Secret":       {"v1", "/type", `"kind":"Secret","type":"kubernetes.io/tls"`, false},
		"that type in another kind":    {"v1", "/type", `"type":"Opaque"`, false},
	} {
		t.Run(name, func(t *testing.T) {
			content, _ := jsonvalue.Object(`{"kind":"A","apiVersion":"` + c.apiVersion + `",` + c.content + "}").(map[string]any)
			if got := IsEmptyOrDefault(&unstructured.Unstructured{Object: content}, PathOf(c.pointer)); got != c.want {
				t.Errorf("got %v", got)
			}
		})
	}
}

func TestDefaultsInListItems(t *testing.T) {
	live := &unstructured.Unstructured{Object: parsed(t, `{apiVersion: v1, args: [a], ports: [{port: 53, protocol: TCP}]}`)}
	port := fieldpath.KeyByFields("port", 53)
	for name, c := range map[string]struct {
		path fieldpath.Path
		want bool
	}{
		"the protocol of a port": {fieldpath.MakePathOrDie("ports", port, "protocol"), true},
		"the port as a whole":    {fieldpath.MakePathOrDie("ports", port), false},
		"an argument":            {fieldpath.MakePathOrDie("args", 0), false},
	} {
		if got := IsEmptyOrDefault(live, c.path); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
