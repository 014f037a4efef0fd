package object

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestTheNameAndThePVCsOfATrialPod(t *testing.T) {
	for name, c := range map[string]struct {
		manifest string
		want     []string
	}{
		"a StatefulSet creates its PVCs": {
			`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web},
			  spec: {template: {spec: {}}, volumeClaimTemplates: [{metadata: {name: data}}]}}`, []string{"web-0"},
		},
		"a Deployment requires a PVC with such a name": {
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
			  spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-web-0}}]}}}}`, []string{"web-0", "data-web-0"},
		},
		"a Pod keeps its name": {
			`{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-web}}]}}`,
			[]string{"web", "data-web"},
		},
	} {
		var workload unstructured.Unstructured
		if err := yaml.Unmarshal([]byte(c.manifest), &workload.Object); err != nil {
			t.Fatal(err)
		}
		pod := PodOf(&workload)
		got := []string{pod.Name}
		for _, required := range RequiredBy(pod) {
			got = append(got, required.ID.Name)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
