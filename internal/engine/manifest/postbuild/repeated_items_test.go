package postbuild

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAMergeNamesTheItemsThatItDrops(t *testing.T) {
	const ports = "ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 80}]"
	const dns = "ports: [{name: tcp, containerPort: 53, protocol: TCP}, {name: udp, containerPort: 53, protocol: UDP}]"
	pod := func(container string) string {
		return "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, " + container + "}]}}"
	}
	for name, test := range map[string]struct{ container, patch, want string }{
		"a port has two names":      {ports, pod("image: b"), "drops .spec.containers[0].ports[0] (http),"},
		"a variable has two values": {"env: [{name: A, value: a}, {name: A, value: b}]", pod("image: b"), "] (A),"},
		"equal items lose nothing":  {"env: [{name: A, value: a}, {name: A, value: a}]", pod("image: b"), ""},
		"protocols differ":          {dns, pod("image: b"), ""},
		"the patch deletes an item": {dns, pod("ports: [{containerPort: 53, protocol: UDP, $patch: delete}]"), ""},
		"a JSON patch keeps both":   {ports, "[{op: add, path: /metadata/annotations/a, value: b}]", ""},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := Apply(t.Context(), manifestsOf(t, pod(test.container)), Spec{Patches: at(Target{Kind: "Pod"}, test.patch)}, Options{})
			if err != nil {
				t.Fatal(err)
			}
			if notes := out[0].Notes; len(notes) != min(len(test.want), 1) || !strings.Contains(strings.Join(notes, ""), test.want) {
				t.Errorf("got %q, want %q", notes, test.want)
			}
		})
	}
}

func TestAJSONPatchAddsTheFirstAnnotationLikeKustomize(t *testing.T) {
	spec := Spec{Patches: at(Target{Kind: "ConfigMap"}, "- {op: add, path: /metadata/annotations/a~1b, value: c}")}
	for _, annotations := range []string{"", ", annotations: null", ", annotations: {own: kept}"} {
		text := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a" + annotations + "}\n"
		out, err := Apply(t.Context(), manifestsOf(t, text), spec, Options{})
		if diff := cmp.Diff(kustomized(t, text, spec), printed(t, out)); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", text, err, diff)
		}
	}
}
