package object

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

func TestWhichEmptyProtocolsAreDropped(t *testing.T) {
	const (
		written = `ports: [{name: a, protocol: null}, {name: b, protocol: ""}, {name: c, protocol: UDP}, {name: d}, {name: null}]`
		dropped = `ports: [{name: a}, {name: b}, {name: c, protocol: UDP}, {name: d}, {name: null}]`
		pod     = "spec: {initContainers: [{PORTS}], containers: [{name: portless}, {PORTS}]}"
	)
	for name, c := range map[string]struct{ manifest, want string }{
		"a Service":                 {"apiVersion: v1, kind: Service, spec: {PORTS}", dropped},
		"a Pod":                     {"apiVersion: v1, kind: Pod, " + pod, dropped},
		"a Deployment":              {"apiVersion: apps/v1, kind: Deployment, spec: {template: {" + pod + "}}", dropped},
		"a Job":                     {"apiVersion: batch/v1, kind: Job, spec: {template: {" + pod + "}}", dropped},
		"a CronJob":                 {"apiVersion: batch/v1, kind: CronJob, spec: {jobTemplate: {spec: {template: {" + pod + "}}}}", dropped},
		"a custom Service":          {"apiVersion: example.net/v1, kind: Service, spec: {PORTS}", written},
		"a custom workload":         {"apiVersion: example.net/v1, kind: Rollout, spec: {template: {" + pod + "}}", written},
		"ports that are not a list": {"apiVersion: v1, kind: Service, spec: {ports: {protocol: null}}", written},
	} {
		with := func(ports string) *unstructured.Unstructured {
			obj := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("{"+strings.ReplaceAll(c.manifest, "PORTS", ports)+"}"), &obj.Object); err != nil {
				t.Fatal(err)
			}
			return obj
		}

		manifest := with(written)
		if diff := cmp.Diff(with(c.want), WithStoredMergeKeys(manifest)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if diff := cmp.Diff(with(written), manifest); diff != "" {
			t.Errorf("%s: the manifest itself has changed: %s", name, diff)
		}
	}
}
