package postbuild

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// hashesOf returns the hashes that a workload gets, without the prefix of their annotations.
func hashesOf(t *testing.T, manifests string, how ConfigHash) map[string]string {
	t.Helper()
	got, err := Apply(t.Context(), manifestsOf(t, manifests), Spec{ConfigHash: &how}, options)
	if err != nil {
		t.Fatal(err)
	}
	workload := got[len(got)-1].Object.Object
	annotations, _, _ := unstructured.NestedStringMap(workload, "spec", "template", "metadata", "annotations")
	hashes := map[string]string{}
	for key, value := range annotations {
		hashes[strings.TrimPrefix(key, options.AnnotationPrefix+"/")] = value
	}
	return hashes
}

// A change of what pods read changes a hash, however they read it, and no other change does.
func TestConfigHash(t *testing.T) {
	const configs = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: old, b: same}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: shop}, stringData: {a: old, b: same}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: another}, data: {a: other}}
---
`
	workload := func(kind, pod string) string {
		return "{apiVersion: apps/v1, kind: " + kind + ", metadata: {name: w}, spec: {template: {metadata: {annotations: }, spec: {" + pod + "}}}}"
	}
	for name, test := range map[string]struct{ kind, pod, want string }{
		"a volume":                             {"Deployment", "volumes: [{name: v, configMap: {name: c}}]", "config-hash"},
		"a volume of a Secret":                 {"StatefulSet", "volumes: [{name: v, secret: {secretName: s}}]", "secret-hash"},
		"a projected volume":                   {"DaemonSet", "volumes: [{name: v, projected: {sources: [{configMap: {name: c}}, {secret: {name: s}}]}}]", "config-hash secret-hash"},
		"the environment":                      {"Deployment", "containers: [{name: x, envFrom: [{configMapRef: {name: c}}, {secretRef: {name: s}}]}]", "config-hash secret-hash"},
		"a variable of an init container":      {"Deployment", "initContainers: [{name: x, env: [{name: A, value: x}, {name: B, valueFrom: {secretKeyRef: {name: s, key: a}}}]}]", "secret-hash"},
		"a variable from another entry":        {"Deployment", "containers: [{name: x, env: [{name: B, valueFrom: {configMapKeyRef: {name: c, key: b}}}]}]", ""},
		"some items of a volume":               {"Deployment", "volumes: [{name: v, configMap: {name: c, items: [{key: b, path: b}]}}]", ""},
		"a ConfigMap of somebody else":         {"Deployment", "volumes: [{name: v, configMap: {name: theirs}}]", ""},
		"nothing":                              {"Deployment", "containers: [{name: x}]", ""},
		"a ReplicaSet, which restarts nothing": {"ReplicaSet", "volumes: [{name: v, configMap: {name: c}}]", ""},
	} {
		t.Run(name, func(t *testing.T) {
			how := ConfigHash{Namespace: "shop"}
			before := hashesOf(t, configs+workload(test.kind, test.pod), how)
			after := hashesOf(t, strings.ReplaceAll(configs, "old", "new")+workload(test.kind, test.pod), how)
			var changed []string
			for _, name := range []string{configMapHash, object.SecretHash} {
				if before[name] != after[name] {
					changed = append(changed, name)
				}
			}
			if got := strings.Join(changed, " "); got != test.want {
				t.Errorf("changed are %q, want %q: %v, %v", got, test.want, before, after)
			}
		})
	}
}

// The same data have the same hash, whether they are encoded or not, and the hash follows an exported value.
func TestConfigHashOfTheSameData(t *testing.T) {
	const workload = "\n---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: w}, spec: {template: {spec: {volumes: [{name: v, secret: {secretName: s}}]}}}}"
	how := ConfigHash{Exports: []string{"address", "port"}}
	plain := hashesOf(t, "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: 'http://${address}'}}"+workload, how)
	encoded := hashesOf(t, "{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {a: aHR0cDovLyR7YWRkcmVzc30=}}"+workload, how)
	if plain[object.SecretHash] != encoded[object.SecretHash] || !strings.HasSuffix(plain[object.SecretHash], " ${address}") {
		t.Errorf("the hashes are %v and %v", plain, encoded)
	}
}

func TestACustomResourceDoesNotHideTheSecretWithItsName(t *testing.T) {
	const (
		custom   = "{apiVersion: cloud.example/v1, kind: Secret, metadata: {name: db}}\n---\n"
		secret   = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: first}}\n---\n"
		empty    = "{apiVersion: v1, kind: Secret, metadata: {name: db}}\n---\n"
		workload = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: w},
  spec: {template: {spec: {volumes: [{name: v, secret: {secretName: db}}]}}}}`
	)
	for name, test := range map[string]struct{ configs, like string }{
		"the custom resource comes first":              {custom + secret, secret},
		"the custom resource comes last":               {secret + custom, secret},
		"the custom resource alone still gives a hash": {custom, empty},
	} {
		t.Run(name, func(t *testing.T) {
			got := hashesOf(t, test.configs+workload, ConfigHash{Namespace: "shop"})[object.SecretHash]
			want := hashesOf(t, test.like+workload, ConfigHash{Namespace: "shop"})[object.SecretHash]
			if got == "" || got != want {
				t.Errorf("the hash is %q, want %q", got, want)
			}
		})
	}
}
