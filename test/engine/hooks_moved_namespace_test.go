package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestAFormerHookGoesOnlyWithADeletedNamespace(t *testing.T) {
	t.Parallel()
	const (
		namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-app}}\n---\n"
		rest      = `{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}
{{ if .Release.IsInstall }}
---
{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: NAMESPACE-app, annotations: {helm.sh/hook: post-install}}}
{{ end }}`
		hook = "Secret/NAMESPACE-app/key"
	)
	for name, moves := range map[string]bool{"the Namespace moves": true, "the Namespace is pruned": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			app := r.chartStory("app", deletable(namespace)+rest)
			app.mustApply()
			spaces := r.story("spaces", namespace)
			spaces.component.Defaults.Adoption = component.AdoptAlways

			app.template(rest)
			run(t, app, spaces)
			if moves {
				spaces.mustPlan()
			}
			planned := app.mustPlan()
			_, listed := planned.Preview.Planned.Objects[r.place(hook)]
			_, err := app.execute(t.Context(), planned.Preview.Planned.Objects)

			r.must(err)
			r.compare(moves, listed)
			r.compare(moves, r.live(hook) != nil)
			if moves {
				spaces.mustApply()
				app.mustDestroy()
				spaces.mustDestroy()
			}
		})
	}
}
