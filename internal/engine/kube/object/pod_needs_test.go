package object

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

func TestNeededByPods(t *testing.T) {
	const pod = "apiVersion: v1, kind: Pod, spec: "
	for name, c := range map[string]struct{ manifest, want string }{
		"a variable":           {pod + "{initContainers: [{envFrom: [{configMapRef: {name: x}}]}]}", "ConfigMap/a/x"},
		"an account":           {pod + "{serviceAccountName: x}", "ServiceAccount/a/x"},
		"a login for images":   {pod + "{imagePullSecrets: [{name: x}]}", "Secret/a/x"},
		"a PVC":                {pod + "{volumes: [{name: v, persistentVolumeClaim: {claimName: x}}]}", "PersistentVolumeClaim/a/x"},
		"logins for volumes":   {pod + "{volumes: [{csi: {nodePublishSecretRef: {name: x}}}, {iscsi: {secretRef: {name: z}}}]}", "Secret/a/x Secret/a/z"},
		"a Deployment":         {"apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: {serviceAccountName: x}}}", "ServiceAccount/a/x"},
		"a CronJob":            {"apiVersion: batch/v1, kind: CronJob, spec: {jobTemplate: {spec: {template: {spec: {serviceAccountName: x}}}}}", "ServiceAccount/a/x"},
		"an object of no pods": {"apiVersion: example.net/v1, kind: Pod, spec: {serviceAccountName: x, template: text}", ""},
	} {
		obj := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{metadata: {namespace: a}, "+c.manifest+"}"), &obj.Object); err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, id := range NeededByPods(obj) {
			got = append(got, id.String())
			if !PodsMayNeed(id) {
				t.Errorf("%s: PodsMayNeed does not know %s", name, id)
			}
		}
		if diff := cmp.Diff(c.want, strings.Join(got, " ")); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
