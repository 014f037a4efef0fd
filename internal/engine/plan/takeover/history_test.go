package takeover

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestWhichManifestsStandInForMissingObjects(t *testing.T) {
	const marked = "superseded by component shop/web; was "
	type revisions = []release.Release
	for name, test := range map[string]struct {
		// revisions begin with the newest.
		revisions revisions
		want      int
	}{
		"an upgrade has succeeded after a failure": {revisions{{Status: "deployed"}, {Status: "failed"}}, 0},
		"an upgrade has failed":                    {revisions{{Status: "failed"}, {Status: "deployed"}}, 1},
		"a rollback has failed":                    {revisions{{Status: "failed"}, {Status: "superseded"}}, 1},
		"a takeover has begun": {
			revisions{{Status: "uninstalled", Description: marked + "deployed"}, {Status: "superseded"}}, 0,
		},
		"the takeover of a failed upgrade has begun": {revisions{
			{Status: "uninstalled", Description: marked + "failed"},
			{Status: "uninstalled", Description: marked + "deployed"},
			{Status: "superseded"},
		}, 1},
	} {
		found := &release.History{}
		for i := range test.revisions {
			revision := &test.revisions[i]
			revision.Namespace = "shop"
			revision.Name = "web"
			revision.Chart = "web"
			revision.Manifest = fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: login, labels: {from: r%d}}}", i)
			revision.Hooks = []string{"{apiVersion: v1, kind: Secret, metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}}"}
			found.Earlier = append(found.Earlier, revision)
		}
		found.Release = found.Earlier[0]
		found.Earlier = found.Earlier[1:]

		access := &session.Access{Secrets: redact.New()}
		access.Options.AnnotationPrefix = "terraform-provider-component"
		history, err := readHistory(access, component.Identity{Namespace: "shop", Name: "web"}, found)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got := map[string]string{}
		for key, manifest := range history.deployedManifests() {
			got[key] = manifest.GetLabels()["from"]
		}
		if diff := cmp.Diff(map[string]string{"ConfigMap/shop/login": fmt.Sprint("r", test.want)}, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
