package object

import (
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestWhichVariablesAreOverridden(t *testing.T) {
	spell := strings.NewReplacer(
		"A=1", "{name: A, value: one}", "A=2", "{name: A, value: two}", "B=1", "{name: B, value: one}",
		"A=$A", "{name: A, value: '$(A) more'}", "B=$A", "{name: B, value: '$(A)'}",
		"A=optional", "{name: A, valueFrom: {secretKeyRef: {name: s, key: k, optional: true}}}",
		"A=required", "{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}")
	const ports = "ports: [{name: a, containerPort: 80}, {name: b, containerPort: 80}]"
	const pod = "{containers: [{env: [ENV], " + ports + "}], initContainers: [{env: [ENV]}]}"

	for env, want := range map[string]string{
		"A=1, B=1, A=2": "B=1, A=2", "A=1, B=1, A=1": "B=1, A=1", "A=1, A=1, A=2": "A=2", "A=1, A=2, B=$A": "A=2, B=$A",
		"A=optional, A=1": "A=1", "A=1, A=required": "A=required",
		// These stay as they are.
		"A=1, A=1": "A=1, A=1", "A=1, A=$A": "A=1, A=$A", "A=1, B=$A, A=2": "A=1, B=$A, A=2",
		"A=1, A=optional": "A=1, A=optional", "{value: x}, {value: z}, 7": "{value: x}, {value: z}, 7",
	} {
		for manifest, isWorkload := range map[string]bool{
			"{apiVersion: v1, kind: Pod, spec: POD}":                                                      true,
			"{apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: POD}}}":                      true,
			"{apiVersion: batch/v1, kind: CronJob, spec: {jobTemplate: {spec: {template: {spec: POD}}}}}": true,
			"{apiVersion: example.com/v1, kind: Tool, spec: {template: {spec: POD}}}":                     false,
		} {
			with := func(env string) *unstructured.Unstructured {
				text := strings.Replace(manifest, "POD", strings.ReplaceAll(pod, "ENV", spell.Replace(env)), 1)
				obj := &unstructured.Unstructured{}
				if err := yaml.Unmarshal([]byte(text), &obj.Object); err != nil {
					t.Fatal(err)
				}
				return obj
			}

			got := with(env)
			DropOverriddenVariables(got)
			expected := with(env)
			if isWorkload {
				expected = with(want)
			}
			if !reflect.DeepEqual(got, expected) {
				t.Errorf("%s: got %v, want %v", env, got, expected)
			}
		}
	}
}
