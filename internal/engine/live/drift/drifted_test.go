package drift

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichAdditionsAPlanDoesNotShowAsRemoved(t *testing.T) {
	const (
		repaired = "spec: {routes: [{to: a}, {to: x}]}"
		asLive   = "spec: {routes: [{to: a, weight: 1}, {to: x}]}"
	)
	for name, c := range map[string]struct{ recorded, live, want string }{
		"a repair keeps the weight":            {"first", "first", repaired},
		"Helm has written the object":          {"first", "", repaired},
		"a killed run has written another one": {"first", "second", asLive},
		"the object is created once":           {record.CreateOnceDigest, "", asLive},
	} {
		projected, item, live := sample{aWidget, "spec: {routes: [{to: a}, {to: b}]}", asLive, "an-operator /spec/routes"}.project(t)
		item.Digest = c.recorded
		live.SetAnnotations(map[string]string{object.AnnotationPrefix + "/digest": c.live})
		got, err := projected.drifted(offlineAccess(), item, live, fieldpath.NewSet(keyedPath("/spec/routes")))
		if diff := cmp.Diff(manifestOf(aWidget, c.want).Object, got); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}
