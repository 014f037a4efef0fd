package desired

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichCapabilitiesTemplatesSee(t *testing.T) {
	served := component.Capabilities{KubeVersion: "v1.34.0", APIVersions: []string{"b/v1", "v1"}}
	for name, c := range map[string]struct {
		content component.Content
		want    component.Capabilities
	}{
		"those of the cluster": {component.Content{}, served},
		"another version":      {component.Content{KubernetesVersion: "v1.30.0"}, component.Capabilities{KubeVersion: "v1.30.0", APIVersions: served.APIVersions}},
		"further kinds":        {component.Content{APIVersions: []string{"b/v1", "a/v1"}}, component.Capabilities{KubeVersion: "v1.34.0", APIVersions: []string{"a/v1", "b/v1", "v1"}}},
	} {
		if diff := cmp.Diff(c.want, VisibleCapabilities(component.Component{Content: c.content}, served)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}

	adding := component.Component{Content: component.Content{APIVersions: []string{"a/v1"}}}
	if got := VisibleCapabilities(adding, component.Capabilities{}).APIVersions; !slices.Contains(got, "apps/v1") {
		t.Errorf("without a cluster, templates only see %q", got)
	}
}

func TestWhichFieldsAreSecretAndWriteOnly(t *testing.T) {
	in := func(pointer string) map[object.ID][]string {
		return map[object.ID][]string{testinput.ID(aJob): {pointer}}
	}
	for name, c := range map[string]struct {
		output       spec.Output
		allWriteOnly bool
		want         component.SecretFields
	}{
		"a sensitive value":    {spec.Output{Secrets: []map[object.ID][]string{in("/a")}}, false, component.SecretFields{"/a": false}},
		"only write-only ones": {spec.Output{Secrets: []map[object.ID][]string{in("/a")}}, true, component.SecretFields{"/a": true}},
		"both sorts":           {spec.Output{Secrets: []map[object.ID][]string{in("/a"), in("/b")}}, false, component.SecretFields{"/a": false, "/b": true}},
		"a looked-up Secret":   {spec.Output{LookedUp: in("/a")}, true, component.SecretFields{"/a": false}},
		"a decrypted file":     {spec.Output{Decrypted: in("/a")}, true, component.SecretFields{"/a": false}},
	} {
		applied, awaited, hook, other := wantWith(aJob), wantWith(aJob), wantWith(aJob), wantWith(aPVC)
		rendered := Rendered{Wants: []*component.Want{other, applied}, Awaited: []*component.Want{awaited}, Hooks: []EventHook{{Want: hook}}}
		rendered.addSecrets(&c.output, c.allWriteOnly)
		got := []component.SecretFields{applied.Secrets, awaited.Secrets, hook.Secrets, other.Secrets}
		if diff := cmp.Diff([]component.SecretFields{c.want, c.want, c.want, nil}, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
