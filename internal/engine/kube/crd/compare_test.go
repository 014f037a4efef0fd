package crd

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func crdWith(t *testing.T, versions string) *unstructured.Unstructured {
	t.Helper()
	var content map[string]any
	if err := yaml.Unmarshal([]byte("spec: {versions: "+versions+"}"), &content); err != nil {
		t.Fatal(err)
	}
	return &unstructured.Unstructured{Object: content}
}

func version(name, schema string) string {
	return fmt.Sprintf("{name: %s, served: true, schema: {openAPIV3Schema: %s}}", name, schema)
}

func TestWhatASchemaLacks(t *testing.T) {
	t.Parallel()
	const spec = "{type: object, properties: {spec: {type: object, " +
		"properties: {size: {type: integer}, tls: {type: object, properties: {cert: {type: string}}}, " +
		"list: {type: array, items: {type: object, properties: {a: {type: string}, b: {type: string}}}}, " +
		"map: {type: object, additionalProperties: {type: object, properties: {c: {type: string}}}}}}}}"
	for name, test := range map[string]struct {
		manifest, live string
		want           []string
	}{
		"nothing changes":  {version("v1", spec), version("v1", spec), nil},
		"a field is extra": {version("v1", strings.Replace(spec, "size: {type: integer}, ", "", 1)), version("v1", spec), nil},
		"a field is missing": {version("v1", spec), version("v1", strings.Replace(spec, "size: {type: integer}, ", "", 1)),
			[]string{"version v1: .spec.size is missing"}},
		"of a part nothing is said": {version("v1", spec),
			version("v1", strings.Replace(spec, "tls: {type: object, properties: {cert: {type: string}}}, ", "", 1)),
			[]string{"version v1: .spec.tls is missing"}},
		"a part is missing": {version("v1", spec),
			version("v1", strings.Replace(spec, ", properties: {cert: {type: string}}", "", 1)), []string{"version v1: .spec.tls.cert is missing"}},
		"unless all fields are kept": {version("v1", spec),
			version("v1", strings.Replace(spec, ", properties: {cert: {type: string}}", ", x-kubernetes-preserve-unknown-fields: true", 1)), nil},
		"of an item of a list": {version("v1", spec), version("v1", strings.Replace(spec, ", b: {type: string}", "", 1)),
			[]string{"version v1: .spec.list[].b is missing"}},
		"of an item of a map": {version("v1", spec), version("v1", strings.Replace(spec, ", properties: {c: {type: string}}", "", 1)),
			[]string{"version v1: .spec.map.*.c is missing"}},
		"another type": {version("v1", spec),
			version("v1", strings.Replace(spec, "size: {type: integer}", "size: {type: string}", 1)),
			[]string{"version v1: .spec.size is of type string, expected integer"}},
		"a version is missing": {version("v1", spec) + ", " + version("v2", spec), version("v2", spec), []string{"version v1 is not served"}},
		"a version is not served": {version("v1", spec), strings.Replace(version("v1", spec), "served: true", "served: false", 1),
			[]string{"version v1 is not served"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := Missing(crdWith(t, "["+test.live+"]"), crdWith(t, "["+test.manifest+"]"))
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhatACRDLacks(t *testing.T) {
	t.Parallel()
	const v1, v2 = "{name: v1, served: true, schema: {openAPIV3Schema: {properties: {a: {type: string}}}}}", "{name: v2, served: true}"
	crdOf := func(scope string, versions ...string) *unstructured.Unstructured {
		crd := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("spec: {scope: "+scope+", names: {kind: Tool}, versions: ["+strings.Join(versions, ", ")+"]}"),
			&crd.Object); err != nil {
			t.Fatal(err)
		}
		return crd
	}
	for name, test := range map[string]struct {
		live, manifest *unstructured.Unstructured
		want           []string
	}{
		"the same":               {crdOf("Cluster", v1), crdOf("Cluster", v1), nil},
		"a newer one":            {crdOf("Cluster", strings.Replace(v1, "{a:", "{b: {}, a:", 1), v2), crdOf("Cluster", v1), nil},
		"a missing version":      {crdOf("Cluster", v1), crdOf("Cluster", v1, v2), []string{"version v2 is not served"}},
		"a version that is over": {crdOf("Cluster", v1), crdOf("Cluster", v1, strings.Replace(v2, "true", "false", 1)), nil},
		"a version that is off": {crdOf("Cluster", strings.Replace(v1, "true", "false", 1)), crdOf("Cluster", v1),
			[]string{"version v1 is not served"}},
		"a missing field": {crdOf("Cluster", strings.Replace(v1, "{a:", "{b:", 1)), crdOf("Cluster", v1),
			[]string{"version v1: .a is missing"}},
		"a field of another type": {crdOf("Cluster", strings.Replace(v1, "string", "integer", 1)), crdOf("Cluster", v1),
			[]string{"version v1: .a is of type integer, expected string"}},
		"another scope": {crdOf("Cluster", v1), crdOf("Namespaced", v1), []string{".spec.scope is Cluster, expected Namespaced"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if diff := cmp.Diff(test.want, Missing(test.live, test.manifest)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
