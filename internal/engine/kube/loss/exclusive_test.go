package loss

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestExclusiveMounts(t *testing.T) {
	const (
		recreates = "strategy: {type: Recreate}, "
		templates = "volumeClaimTemplates: [{metadata: {name: data}}], "
		volume    = "volumes: [{name: v, persistentVolumeClaim: {claimName: files}}], "
		reader    = "containers: [{volumeMounts: [{name: v, readOnly: true}]}], "
	)
	for name, test := range map[string]struct{ kind, spec, pod, want string }{
		"a single replica has all its PVCs":      {"StatefulSet", templates, volume, "data-db-* files"},
		"several replicas share a named PVC":     {"StatefulSet", templates + "replicas: 2, ", volume, "data-db-*"},
		"a stopped workload may still have pods": {"Deployment", recreates + "replicas: 0, ", volume, "files"},
		"a Deployment is recreated":              {"Deployment", recreates, volume, "files"},
		"a Deployment rolls":                     {"Deployment", "", volume, ""},
		"the volume is read-only":                {"StatefulSet", "", strings.Replace(volume, "files", "files, readOnly: true", 1), ""},
		"all containers only read":               {"StatefulSet", "", volume + reader, ""},
		"an init container writes":               {"StatefulSet", "", volume + reader + "initContainers: [{volumeMounts: [{name: v}]}]", "files"},
		"the PVCs of a template are only read":   {"StatefulSet", templates, strings.Replace(reader, "name: v", "name: data", 1), ""},
	} {
		var content map[string]any
		if err := yaml.Unmarshal([]byte("spec: {"+test.spec+"template: {spec: {"+test.pod+"}}}"), &content); err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, mount := range ExclusiveMounts(object.ID{Group: "apps", Kind: test.kind, Name: "db"}, content) {
			names = append(names, mount.PVC.Name)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
