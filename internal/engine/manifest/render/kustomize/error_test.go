package kustomize

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestAListOfObjectsInAMessageBecomesTheirNames(t *testing.T) {
	secret := func(name string) string {
		return `{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "` + name + `"}, "data": {"k": "s3cr3t"}}`
	}
	surveyed := &survey{}
	for _, name := range []string{"a", "b"} {
		id := object.ID{Kind: "Secret", Name: name}
		surveyed.written = append(surveyed.written, writtenObject{id: id, origin: object.Origin{File: name + ".yaml"}})
	}

	for message, want := range map[string]string{
		"found [" + secret("a") + "]":                      "found Secret/a (from a.yaml)",
		"found [" + secret("a") + ", " + secret("b") + "]": "found Secret/a (from a.yaml) and Secret/b (from b.yaml)",
		"no match for containers[0] in []":                 "no match for containers[0] in []",
	} {
		if got := namesForObjects(surveyed, message); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
