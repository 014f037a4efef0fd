package desired

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// build returns the objects of the component app/web, which has the given content and manifests.
func build(t *testing.T, content component.Content, manifests string) Set {
	t.Helper()
	content.Source, content.Defaults = source.Files{"all.yaml": manifests}, componentDefaults()
	c := component.Component{Namespace: "app", Name: "web", Content: content}
	set, err := offline().Build(t.Context(), Request{Component: c, Inputs: &inputs.Set{Source: c.Source}, Release: ReleaseState{Revision: 1}})
	if err != nil {
		t.Fatal(err)
	}
	return set
}

func TestPatternsOfCustomResources(t *testing.T) {
	const (
		bare      = `{apiVersion: example.org/v1, kind: Widget, metadata: {name: w}, spec: {a: 1, b: 2}}`
		placed    = `{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, namespace: shop}, spec: {a: 1, b: 2}}`
		elsewhere = `{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, namespace: other}, spec: {a: 1, b: 2}}`
		global    = bare + "\n---\n{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.org}, " +
			"spec: {group: example.org, scope: Cluster, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true}]}}"
	)
	for name, c := range map[string]struct {
		manifests, pattern, key string
		matches                 bool
	}{
		"any namespace":                         {bare, "Widget.example.org/*/*", "Widget.example.org/w", true},
		"the target namespace":                  {bare, "Widget.example.org/shop/w", "Widget.example.org/w", true},
		"the key":                               {bare, "Widget.example.org/w", "Widget.example.org/w", true},
		"not the namespace of the record":       {bare, "Widget.example.org/app/w", "Widget.example.org/w", false},
		"no namespace for the target namespace": {placed, "Widget.example.org/w", "Widget.example.org/shop/w", true},
		"another namespace has to be named":     {elsewhere, "Widget.example.org/w", "Widget.example.org/other/w", false},
		"a cluster-scoped kind has none":        {global, "Widget.example.org/*/*", "Widget.example.org/w", false},
		"the group is missing":                  {bare, "widget/*/w", "Widget.example.org/w", false},
	} {
		t.Run(name, func(t *testing.T) {
			rendered := build(t, component.Content{
				TargetNamespace: "shop",
				IgnoreFields:    component.FieldPaths{c.pattern: {"/spec/a"}}, SensitiveFields: component.FieldPaths{c.pattern: {"/spec/b"}},
				ReadyWhen: component.Conditions{c.pattern: "true"}, FailedWhen: component.Conditions{c.pattern: "false"},
			}, c.manifests).Rendered
			want := rendered.find(c.key)
			if want == nil {
				t.Fatalf("there is no key %s", c.key)
			}
			hints := want.Policies.StatusHints
			var notes []string
			for _, effect := range []struct {
				attribute string
				present   bool
			}{
				{"ignore_fields", len(want.Ignored) == 1}, {"sensitive_fields", len(want.Secrets) == 1},
				{"ready_when", hints.ReadyWhen == "true"}, {"failed_when", hints.FailedWhen == "false"},
			} {
				if effect.present != c.matches {
					t.Errorf("%s has an effect: %t", effect.attribute, effect.present)
				}
				if !c.matches {
					notes = append(notes, effect.attribute+`: no object matches "`+c.pattern+`" (objects of this kind: `+c.key+")")
				}
			}
			if diff := cmp.Diff(notes, rendered.Notes); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// Without the note, a user would believe that a leaked password has been replaced.
func TestAMisspeltPatternOfRegenerateGetsANote(t *testing.T) {
	for pattern, want := range map[string][]string{
		"*":              nil,
		"Secret/*/login": nil,
		"Secret/*/logni": {`regenerate: no object matches "Secret/*/logni" (objects of this kind: Secret/app/login)`},
	} {
		content := component.Content{Regenerate: map[string]string{pattern: "1"}}
		rendered := build(t, content, `{apiVersion: v1, kind: Secret, metadata: {name: login}}`).Rendered
		if diff := cmp.Diff(want, rendered.Notes); diff != "" {
			t.Errorf("%s: notes (-want +got):\n%s", pattern, diff)
		}
	}
}
